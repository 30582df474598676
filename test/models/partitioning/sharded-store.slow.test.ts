/** The sharded store: which node responds, and what a membership change moves, how fast, and its effect on requests. */
import { describe, expect, test } from 'vitest';
import { JOIN, meanOf, measured, P, runOf, S } from './sharded-store.js';

const TIMEOUT = 60_000;
const NOTHING = { ...JOIN, duration: '2s', faults: '[]' };

/** The nodes that responded for each key. */
function servedBy(record: ReturnType<typeof runOf>): ReadonlyMap<string, ReadonlySet<string>> {
  const nodes = new Map<string, Set<string>>();
  for (const { key, outcome, node } of record.clients[0]!.operations) {
    if (outcome !== 'ok' || node === undefined) continue;
    const name = JSON.stringify(key);
    nodes.set(name, (nodes.get(name) ?? new Set<string>()).add(node));
  }
  return nodes;
}

describe('while nothing moves', () => {
  test.each(['forward', 'redirect'])('each key is served by one node (%s)', (routing) => {
    const nodes = servedBy(runOf({ ...NOTHING, [`${P}.routing`]: routing }));
    expect(nodes.size).toBeGreaterThan(250);
    expect([...nodes.values()].every((each) => each.size === 1)).toBe(true);
    const all = new Set([...nodes.values()].flatMap((each) => [...each]));
    expect([...all].sort()).toEqual(['store/2', 'store/3', 'store/4', 'store/5', 'store/6']);
  });

  test('redirected requests take longer than forwarded ones', () => {
    const meanMs = (routing: string) =>
      meanOf(
        runOf({ ...NOTHING, [`${P}.routing`]: routing }).clients[0]!.operations.flatMap(
          ({ outcome, completedAt, invokedAt }) =>
            outcome === 'ok' && completedAt !== undefined ? [(completedAt - invokedAt) / 1e6] : [],
        ),
      );
    // A redirect adds one hop of slightly over half a millisecond.
    const difference = meanMs('redirect') - meanMs('forward');
    expect(difference).toBeGreaterThan(0.3);
    expect(difference).toBeLessThan(2);
  });

  test('a single node works as a store', () => {
    const record = runOf({ ...NOTHING, 'nodes.store.count': '1', [`${P}.initialMembers`]: '0' });
    expect(record.violations).toEqual([]);
    expect(new Set([...servedBy(record).values()].flatMap((each) => [...each]))).toEqual(
      new Set(['store/1']),
    );
  });
});

describe('a node that joins', { timeout: TIMEOUT }, () => {
  const joined = (partitioner: string, settings = {}) =>
    runOf({ ...JOIN, [`${P}.partitioner`]: partitioner, ...settings });

  // Modulo moves five in six keys. Minimal algorithms move a sixth, within the granularity of 128 slots.
  test.each([
    ['modulo', 0.75, 0.92],
    ['ring', 0.05, 0.3],
    ['rendezvous', 0.08, 0.26],
    ['jump', 0.08, 0.26],
    ['maglev', 0.1, 0.32],
    ['anchor', 0.08, 0.26],
    ['multi-probe', 0.08, 0.26],
    ['directory', 0.12, 0.22],
    ['bounded', 0.05, 0.45],
  ])('moves the fraction of keys that is expected for %s', (partitioner, low, high) => {
    const record = joined(partitioner);
    expect(record.violations).toEqual([]);
    expect(measured(record, 'change')).toHaveLength(1);
    expect(meanOf(measured(record, 'moved'))).toBeGreaterThan(low);
    expect(meanOf(measured(record, 'moved'))).toBeLessThan(high);
    const late = record.clients[0]!.operations.filter(({ invokedAt }) => invokedAt > 7 * S);
    const owners = new Set(late.flatMap(({ node }) => node ?? []));
    expect(owners.has('store/7')).toBe(true);
  });

  test('gets its keys sooner at a higher transfer rate', () => {
    const seconds = (moveRate: string) =>
      meanOf(measured(joined('modulo', { [`${P}.moveRate`]: moveRate }), 'change')) / S;
    const slow = seconds('20KiB/s');
    const fast = seconds('200KiB/s');
    // About 5/6 of 250 keys move. Five nodes send concurrently, 40 keys each.
    expect(slow).toBeGreaterThan(1.6);
    expect(slow).toBeLessThan(4);
    expect(fast).toBeLessThan(slow / 3);
  });

  test('is found through redirects from old owners, which increase with the keys moved', () => {
    const byKey = { [`${P}.routing`]: 'redirect', 'clients.app.balance': 'by-key' };
    const [many, few] = ['modulo', 'ring'].map((each) => meanOf(measured(joined(each, byKey), 'forwarded')));
    expect(many).toBeGreaterThan(20);
    expect(few).toBeLessThan(many! / 2);
  });

  test('takes over slots without leaving them unowned', () => {
    expect(Math.max(...measured(joined('modulo'), 'ownerless')) / 1e6).toBeLessThan(50);
  });
});

test('nodes that leave hand over everything first', { timeout: TIMEOUT }, () => {
  const faults = '[{ at: 2s, request: coordinator(store), f: change-membership, nodes: [store/3, store/4] }]';
  const record = runOf({ ...JOIN, faults });
  expect(record.violations).toEqual([]);
  const late = record.clients[0]!.operations.filter(({ invokedAt }) => invokedAt > 7 * S);
  expect(new Set(late.flatMap(({ node }) => node ?? []))).toEqual(new Set(['store/3', 'store/4']));
});

test('the coordinator alone cannot hold keys, and such a request is rejected', () => {
  const faults = '[{ at: 200ms, request: coordinator(store), f: change-membership, nodes: [store/1] }]';
  const record = runOf({ ...NOTHING, faults });
  expect(record.faults.map(({ affected }) => affected)).toEqual([0]);
  expect(record.violations).toEqual([]);
});
