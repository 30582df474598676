/** Replays experiments on etcd 3.4.23, ZooKeeper 3.8 and kazoo. Times are in seconds from the kill. */
import { expect, test } from 'vitest';
import { contest, locked, overlaps, seconds } from './lock-rig.js';

const ETCD = { like: 'etcd@3.4', lease: '5s' };
const ZOOKEEPER = { like: 'zookeeper@3.8', lease: '5s' };
const RUNS = 21;

/** The time from the kill until `b` gets the lock. With `a` among the victims, `a` holds the lock when it is killed. */
function medianDelay(params: object, victims: Readonly<Record<string, number>>): number {
  const delays = Array.from({ length: RUNS }, (_, run) => {
    const kill = 10 + (10 * run) / RUNS;
    const faults = Object.entries(victims).map(([crash, before]) => ({ at: seconds(kill - before), crash }));
    const holder = 'a' in victims && { a: [5, locked('wait 60s')] as const };
    const services = { ...holder, b: [kill + 0.001, locked('wait 1ms')] as const };
    return contest({ count: 3, params, services, faults, duration: kill + 10 }, run).by('b')!.from - kill;
  });
  return delays.sort((x, y) => x - y)[(RUNS - 1) / 2]!;
}

const LEADER = 'leader(locks)';
/** In the experiments on etcd, the lease was renewed at a known time. */
const JUST_RENEWED = { ...ETCD, renewEvery: '200ms' };

test.each([
  ['etcd grants again after its leader is killed', ETCD, { [LEADER]: 0 }, 1.33],
  ['etcd frees the lock of a dead client', JUST_RENEWED, { a: 0 }, 5.3],
  ['a new etcd leader restarts a full lease', JUST_RENEWED, { a: 0, [LEADER]: 0 }, 7.6],
  ['a new etcd leader restarts a lease that has 1 s left', JUST_RENEWED, { a: 4, [LEADER]: 0 }, 7.6],
  ['ZooKeeper grants again after its leader is killed', ZOOKEEPER, { [LEADER]: 0 }, 0.76],
  ['ZooKeeper frees the lock of a dead client', ZOOKEEPER, { a: 0 }, 4.8],
  ['a new ZooKeeper leader restarts the sessions', ZOOKEEPER, { a: 0.02, [LEADER]: 0 }, 6.9],
])('%s: the median is within 15 percent of the measured one', (title, params, victims, measured) => {
  const median = medianDelay(params, victims);
  if (process.env.SHOW_MEDIANS) console.log(`${title}: ${median.toFixed(2)} s, measured ${measured} s`);
  expect(Math.abs(median / measured - 1), `${median} s`).toBeLessThan(0.15);
});

test.each([
  ['etcd@3.4', '1s', 2, 0.5],
  ['zookeeper@3.8', '1s', 4, 2],
  ['zookeeper@3.8', '100s', 40, 2],
])('%s turns a lease of %s into %i s', (like, lease, granted, tick) => {
  const services = { a: [1, locked('wait 60s')], b: [2, locked('wait 1ms')] } as const;
  const params = { like, lease, renewEvery: '100ms' };
  const freed =
    contest({ params, services, faults: [{ at: '3s', crash: 'a' }], duration: 50 }).by('b')!.from - 3;
  expect(freed).toBeGreaterThan(granted - 0.1);
  expect(freed).toBeLessThan(granted + tick + 0.1);
});

test('a ZooKeeper client keeps its lock when the leader is killed, in 22 of 22 runs', () => {
  const services = { a: [3, locked('wait 20s')], b: [4, locked('wait 1ms')] } as const;
  for (let run = 0; run < 22; run++) {
    const faults = [{ at: seconds(5 + run / 7), crash: LEADER }];
    const given = { count: 3, params: { ...ZOOKEEPER, lease: '10s' }, services, faults, duration: 25 };
    expect(contest(given, run).by('b')!.from).toBeGreaterThan(23);
  }
});

test('etcd tells three paused waiters at the same moment that they hold the lock, and ZooKeeper does not', () => {
  const job = locked('wait 1s');
  const services = { a: [1, locked('wait 10s')], b: [2, job], c: [2, job], d: [2, job] } as const;
  const faults = [{ at: '3s', for: '7s', pause: ['b', 'c', 'd'] }];
  const held = (like: string) => contest({ params: { like, lease: '2s' }, services, faults }).held;
  expect(held(ETCD.like).map(({ from }) => Math.round(from))).toEqual([1, 11, 11, 11]);
  expect(held(ZOOKEEPER.like).map(({ from }) => Math.round(from))).toEqual([1, 11, 12, 13]);
});

test('a kazoo holder that was paused for 9 s still acts as the holder 6 s later', () => {
  const services = { a: [1, locked('wait 20s')], b: [2, locked('wait 20s')] } as const;
  const faults = [{ at: '3s', for: '9s', pause: 'a' }];
  const { held, by } = contest({ params: { ...ZOOKEEPER, lease: '4s' }, services, faults });
  expect(overlaps(held)).toBe(1);
  expect(by('a')!.to).toBeGreaterThan(3 + 9 + 6);
});

// Measured on etcd 3.5.16 and 3.4.23, with renewals at a third of the lease.
test.each([
  ['pause', { lease: '3s' }, 12],
  ['pause', { lease: '8s' }, 0],
  ['pause', { lease: '20s' }, 0],
  ['crash', { lease: '3s' }, 0],
  ['pause', { lease: '3s', renewTimeout: '500ms' }, 0],
])('a %s of the etcd leader for 12 s, with %j, costs the lease in %i of 12 runs', (kind, stated, lost) => {
  const services = { a: [5, locked('wait 60s')] } as const;
  const losses = Array.from({ length: 12 }, (_, run) => {
    const faults = [{ at: seconds(8 + run / 4), [kind]: LEADER }];
    const given = { count: 3, params: { ...ETCD, ...stated }, services, faults, duration: 20 + run / 4 };
    return contest(given, run).record.counters.some(({ name }) => name === 'leases-expired');
  });
  expect(losses.filter(Boolean).length).toBe(lost);
});

test('as in etcd 3.5.16, a transfer of leadership after 6 s makes a lease of 10 s last 17.4 s', () => {
  const services = { a: [4, locked('wait 60s')], b: [5, locked('wait 1ms')] } as const;
  const faults = [
    { at: '6s', crash: 'a' },
    { at: '12s', request: LEADER, f: 'transfer' },
  ];
  const { by } = contest({
    count: 3,
    params: { ...JUST_RENEWED, lease: '10s' },
    services,
    faults,
    duration: 25,
  });
  expect(Math.abs(by('b')!.from - 6 - 17.4)).toBeLessThan(0.5);
});
