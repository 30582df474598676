/** Hunts on systems of services put faults on any node and edge, with durations based on the callers' timeouts. */
import { expect, test } from 'vitest';
import { distinctTimes } from '../../../src/experiment/hunt/own-times.js';
import { groupsOf } from '../../../src/language/selectors/selector.js';
import type { Fault } from '../../../src/sim/faults/index.js';
import { selectorsOf } from '../../../src/sim/faults/index.js';
import { casesOf, generated, models, read } from './systems.js';

const SHOP = `
duration: 20s
nodes:
  shop:
    model: service
    count: 2
    params: { operations: [ call stock, call payments ] }
    calls: { payments: { timeout: 700ms, attempts: 2, backoff: 'constant(30ms)', breaker: 'failures(5, open=4s)' } }
  stock: { model: service }
  payments: { model: service, params: { operations: [ call bank ] }, calls: { bank: { deadline: 600ms } } }
  bank: { model: service }
clients:
  users: { target: shop, arrivals: poisson(50/s), timeout: 3s }
expect: [ recovers(users) within 2s ]
`;
const STORE = `
duration: 20s
nodes: { db: { model: consensus/raft, count: 3 } }
clients: { users: { target: db, arrivals: poisson(50/s), timeout: 3s } }
expect: [ linearizable(users) ]
`;

const plan = generated(casesOf(SHOP), 400).flatMap(({ faults }) => faults);

/** The two ends of a fault that affects exactly two groups, such as `payments bank`. */
const edgeOf = ({ action }: Fault): string | undefined => {
  const sides = selectorsOf(action).map((selector) => [...groupsOf(selector)]);
  const [left, right] = sides;
  const narrow = sides.length === 2 && left!.length === 1 && right!.length === 1 && left![0] !== right![0];
  return narrow ? [left![0], right![0]].toSorted().join(' ') : undefined;
};

test('every edge is cut, held and degraded, but no pair of groups that never call each other', () => {
  const edges = (kind: string) =>
    [
      ...new Set(plan.filter(({ action }) => action.kind === kind).flatMap((fault) => edgeOf(fault) ?? [])),
    ].sort();
  const all = ['bank payments', 'payments shop', 'shop stock', 'shop users'];
  for (const kind of ['partition', 'hold', 'degrade'])
    expect(edges(kind).filter((edge) => all.includes(edge))).toEqual(all);
  // One seed in ten ignores the call graph, so a few faults affect groups that never communicate.
  const unrelated = plan.flatMap((fault) => edgeOf(fault) ?? []).filter((edge) => !all.includes(edge));
  expect(unrelated.length).toBeLessThan(plan.length / 50);
});

test.each(['crash', 'pause', 'slow', 'delay'])('every service is hit by %s', (kind) => {
  const hit = plan.filter(({ action }) => action.kind === kind).flatMap(({ action }) => selectorsOf(action));
  expect([...new Set(hit.flatMap((selector) => [...groupsOf(selector)]))].toSorted()).toEqual([
    'bank',
    'payments',
    'shop',
    'stock',
  ]);
});

test('control: in a store, no link is degraded for only one of its ends', () => {
  const faults = generated(casesOf(STORE), 200).flatMap((each) => each.faults);
  const degradations = faults.filter(({ action }) => action.kind === 'degrade');
  expect(degradations.length).toBeGreaterThan(20);
  expect(degradations.filter((fault) => edgeOf(fault) !== undefined)).toEqual([]);
});

test('timeouts, backoffs and breaker durations count as time scales of the system', () => {
  const times = distinctTimes(read(SHOP).scenario, models).map(({ name, length }) => [name, length / 1e6]);
  expect(times).toEqual([
    ['shop.payments.breaker', 4000],
    ['users.timeout', 3000],
    ['shop.stock.timeout', 1000], // the default
    ['shop.payments.timeout', 700],
    ['payments.bank.deadline', 600],
    ['shop.payments.backoff', 30],
  ]);
});

test('control: the client timeout of a store does not count as a time scale', () => {
  const names = distinctTimes(read(STORE).scenario, models).map(({ name }) => name);
  expect(names).toContain('db.electionTimeout');
  expect(names.filter((name) => !name.startsWith('db.'))).toEqual([]);
});

test('many faults last about as long as the longest time scale', () => {
  // The duration of a schedule's fault is the time for which it is armed, and not the length of its effect.
  const isTimed = ({ at, action }: Fault) => at > 0 && action.kind !== 'interrupt';
  const within = (from: number, to: number, all: readonly Fault[], faults = all.filter(isTimed)) =>
    faults.filter(({ duration = 0 }) => duration >= from * 1e9 && duration <= to * 1e9).length /
    faults.length;
  const shortTimeouts = SHOP.replace('open=4s', 'open=40ms').replace('timeout: 3s', 'timeout: 50ms');
  const others = generated(casesOf(shortTimeouts), 400).flatMap(({ faults }) => faults);
  expect(within(1.5, 6, plan)).toBeGreaterThan(1.3 * within(1.5, 6, others));
});

test('the edge from a load balancer to its servers is known', () => {
  const { probeResults } = casesOf(`
duration: 1s
nodes: { lb: { model: traffic/load-balancer, params: { upstream: api } }, api: { model: service } }
clients: { users: { target: lb, arrivals: poisson(50/s) } }
`);
  expect(probeResults?.groups.map(({ sendsTo }) => sendsTo)).toEqual([['api'], []]);
});
