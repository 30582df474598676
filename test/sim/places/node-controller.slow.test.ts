/** Replays the measurements of Kubernetes 1.34.3. Times are in seconds after the last heartbeat. */
import { expect, test } from 'vitest';
import { nodeController } from '../../../models/scaling/node-controller.js';
import { SECOND } from '../../../src/kernel/time.js';
import type { AnyModel } from '../../../src/model/index.js';
import { models } from '../../support/small-scenario.js';
import { run } from './support.js';

/** All machines send a heartbeat at this time. */
const ZERO = 20;
const TOLERANCE = 3;

/** `size` machines in each of three zones, with one pod on each unless `set` says otherwise. */
function observe(size: number, faults: readonly string[], set: Record<string, string> = {}, more = '') {
  const seen = { unknown: [], unready: [], tainted: [], untainted: [], evicted: [] } as Record<
    Event,
    number[]
  >;
  const spreads: string[] = [];
  const tick: typeof nodeController.on.tick = (state, message, ctx) => {
    const plane = ctx.controlPlane();
    const now = Math.round(plane.now() / SECOND) - ZERO;
    const pods = () => plane.deployment('api')!.instances();
    const ready = () => pods().filter(({ phase }) => phase === 'ready');
    const unknown = () =>
      plane
        .deployment('pool')!
        .instances()
        .filter(({ isReachable }) => !isReachable);
    const before = { pods: pods(), ready: ready(), unknown: unknown(), taints: [...state.taints.keys()] };
    nodeController.on.tick(state, message, ctx);
    if (now === 0) for (const node of state.heartbeats.keys()) state.heartbeats.set(node, ZERO);
    const note = <T>(event: Event, all: readonly T[], except: readonly T[]) =>
      seen[event].push(...all.filter((each) => !except.includes(each)).map(() => now));
    note('unknown', unknown(), before.unknown);
    note('unready', before.ready, ready());
    note('tainted', [...state.taints.keys()], before.taints);
    note('untainted', before.taints, [...state.taints.keys()]);
    note('evicted', before.pods, pods());
    const inZone = (zone: string) => ready().filter(({ node }) => plane.placeOf(node)?.zone === zone).length;
    const pending = pods().filter(({ phase }) => phase === 'pending').length;
    spreads[now] =
      `${['us-a', 'us-b', 'us-c'].map(inZone).join('/')}${pending > 0 ? `, ${pending} pending` : ''}`;
  };
  const watched = { ...nodeController, on: { ...nodeController.on, tick } } as unknown as AnyModel;
  const file = `
duration: 600s
regions: { us: { zones: 3 } }
nodes:
  pool: { model: scaling/machine, count: ${3 * size} }
  api: { model: service, count: ${3 * size}, lifecycle: { machines: pool, start: 0s }, params: { operations: [wait 1ms] } }
  controller: { model: scaling/node-controller, params: { machines: pool } }
  ${more}
clients:
  users: { target: api, arrivals: constant(0.01/s), timeout: 1s }
faults: [${faults.join(', ')}]
`;
  run(file, set, new Map([...models, [nodeController.name, watched]]));
  return { ...seen, spreads };
}
type Event = 'unknown' | 'unready' | 'tainted' | 'untainted' | 'evicted';

const silent = (nodes: string, until = 1000, from = 0) =>
  `{ at: ${ZERO + from + 0.5}s, for: ${Math.min(until, 579) - from}s, outage: "${nodes}" }`.replace(
    /"(\[.*\])"/,
    '$1',
  );
/** `count` machines of the third zone. */
const some = (count: number, first = 1) =>
  `[${Array.from({ length: count }, (_, i) => `pool/${3 * (first + i)}`).join(', ')}]`;

/** Replaces each time that is close to the measured one by it, so that a failure shows both lists. */
function expectTimes(actual: readonly number[], measured: readonly number[]): void {
  expect(actual.map((time, i) => (Math.abs(time - measured[i]!) <= TOLERANCE ? measured[i] : time))).toEqual(
    measured,
  );
}

test('D1: one silent machine', () => {
  const { unknown, unready, tainted, evicted } = observe(5, [silent(some(1))]);
  expectTimes([...unknown, ...unready, ...tainted, ...evicted], [53, 53, 54, 354]);
});

test('D2: four of ten machines are tainted 10 s apart', () => {
  const { unknown, tainted, evicted } = observe(10, [silent(some(4))]);
  expectTimes(unknown, [56, 56, 56, 56]);
  expectTimes(tainted, [57, 68, 76, 87]);
  expectTimes(evicted, [357, 368, 376, 387]);
});

test('D3: a zone that is wholly down is tainted at the normal rate, but 10 s earlier than measured', () => {
  const { unknown, tainted } = observe(4, [silent(some(4))]);
  expectTimes(unknown, [56, 56, 56, 56]);
  // Kubernetes sometimes sets the first taint one interval late, as in this measurement. The model does not.
  expectTimes(tainted.slice(1), [67, 77, 87]);
  expect(tainted[0]).toBe(unknown[0]);
});

test('D4: of three lost machines out of four, only those that were Unknown before the third are tainted', () => {
  expect(observe(4, [silent(some(3))])).toMatchObject({ tainted: [], evicted: [] });
  expect(observe(4, [silent(some(2)), silent(some(1, 3), 1000, 30)]).evicted).toHaveLength(2);
});

test('D5: 30 of 51 machines are tainted 100 s apart', () => {
  const set = { duration: '500s', 'nodes.api.count': '3' };
  expectTimes(observe(51, [silent(some(30), 470)], set).tainted, [58, 158, 258, 358, 458]);
});

test('D6: nothing is evicted while all zones are down, and there is no new grace period', () => {
  const zones = [silent('zone(us-a, pool)', 400), silent('zone(us-b, pool)'), silent('zone(us-c, pool)')];
  const { unready, tainted, evicted } = observe(3, zones);
  expectTimes(unready, Array(9).fill(56));
  expectTimes(tainted, [412, 412, 422, 422, 432, 432]);
  expect(evicted).toEqual([]);
});

test('D7: a machine that returns loses its taint within 7 s, and keeps its pods', () => {
  expect(observe(5, [silent(some(1), 31)])).toMatchObject({ unknown: [], tainted: [], evicted: [] });
  const { tainted, untainted, evicted } = observe(5, [silent(some(1), 79)]);
  expectTimes(tainted, [54]);
  expect(untainted.map((time) => time > 79 && time <= 86)).toEqual([true]);
  expect(evicted).toEqual([]);
});

test('D9: a restart of the controller starts the 300 s anew', () => {
  const restart = `{ at: ${ZERO + 259}s, for: 1s, crash: controller }`;
  const { tainted, evicted } = observe(5, [silent(some(1)), restart]);
  expectTimes([...tainted, ...evicted], [54, 260, 560]);
});

const STRICT = { 'nodes.api.placement': '{ whenUnsatisfiable: DoNotSchedule }' };

test('D11: with DoNotSchedule, two pods are pending until the zone returns', () => {
  const { spreads } = observe(2, [silent('zone(us-c)', 500)], STRICT);
  expect([spreads[499], spreads[510]]).toEqual(['2/2/0, 2 pending', '2/2/2']);
});

test('D12: otherwise they move to the other zones, and stay there', () => {
  const { spreads } = observe(2, [silent('zone(us-c)', 500)]);
  expect([spreads[350], spreads[370], spreads[570]]).toEqual(['2/2/0', '3/3/0', '3/3/0']);
});

test('D13: old pods count during a rollout, so it can end uneven despite DoNotSchedule', () => {
  const rollout =
    'push: { model: releases/rollout, params: { group: api, version: v2, at: 30s, strategy: rolling } }';
  const set = {
    ...STRICT,
    duration: '90s',
    'nodes.api.versions': '{ v2: {} }',
    'nodes.api.lifecycle.start': 'uniform(3s, 8s)',
  };
  const { spreads } = observe(2, [], set, rollout);
  // Measured: 2/2/2 became 2/1/3. Which zone gets which number depends on how ties are broken.
  expect([spreads[0], spreads.at(-1)!.split('/').sort().join('/')]).toEqual(['2/2/2', '1/2/3']);
});

test('pods are evicted when their toleration has passed since the taint', () => {
  const { tainted, evicted } = observe(2, [silent(some(1))], { 'nodes.controller.params.toleration': '30s' });
  expect(evicted).toEqual([tainted[0]! + 30]);
});
