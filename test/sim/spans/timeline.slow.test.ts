/** The timeline lists what was saturated and whether the system recovered. It is empty if nothing happened. */
import { expect, test } from 'vitest';
import type { System } from '../../../src/analysis/results/system.js';
import { simulateAndFollow } from '../../../src/experiment/run/follow.js';
import { effort } from '../../support/effort.js';
import { models, type Settings, scenarioOf } from '../../support/small-scenario.js';
import { edgeTo, followed, service, station, users } from './followed.js';

const shipped = (name: string, settings: Settings = {}) =>
  simulateAndFollow(scenarioOf(`services/${name}.yaml`, settings), models, { seed: '1' }, 'system').system!;
const firstFull = (timeline: System['timeline']) => timeline.find(({ kind }) => kind === 'full');
const kinds = ({ timeline }: System) => timeline.map(({ kind }) => kind);

test('a slow dependency exhausts the threads of its caller, unless a bulkhead fills first', () => {
  expect(firstFull(shipped('slow-dependency').timeline)).toMatchObject({ at: 'site', resource: 'threads' });
  const { timeline } = shipped('slow-dependency', { protection: 'bulkhead' });
  expect(firstFull(timeline)).toMatchObject({ kind: 'full', at: 'site → reviews' });
  expect(timeline.filter(({ text }) => /search|threads/.test(text))).toEqual([]);
});

test('a pool runs out while all cores are mostly idle', () => {
  const { timeline, nodes, paths } = shipped('empty-pool');
  expect(firstFull(timeline)).toMatchObject({ kind: 'full', at: 'api → db' });
  expect(paths[1]!.hops[0]!.part).toBe('pool');
  for (const { resources } of nodes) expect(resources[0]!.utilisation).toBeLessThan(0.2);
});

test('deadline propagation saves most of the wasted work', () => {
  const wasted = (deadline: string) => shipped('deadlines', { deadline }).nodes[2]!.abandoned;
  expect(wasted('handed down')).toBeLessThan(wasted('not handed down') / 2);
});

test('among eight hops, one dominates the mean and another the tail', () => {
  expect(
    shipped('eight-hops', { duration: '15s' })
      .paths.slice(0, 2)
      .map(({ hops }) => hops[0]!.at),
  ).toEqual(['pricing', 'stock']);
});

const SERVER = { a: station({ servers: 2, service: 'exponential(20ms)' }) };
const LOAD = { arrivals: 'poisson(50/s)', timeout: '300ms' };

test('a retry storm outlasts its fault; without retries the system recovers', () => {
  const rest = { duration: '20s', faults: [{ at: '5s', for: '3s', slow: 'a', by: 5 }] };
  const storm = kinds(followed(SERVER, { ...LOAD, attempts: 4 }, rest));
  expect(storm.filter((kind) => kind !== 'slow' && kind !== 'delayed')).toEqual([
    'fault',
    'full',
    'failing',
    'retries',
    'failed',
    'not recovered',
  ]);
  expect(kinds(followed(SERVER, LOAD, rest)).at(-1)).toBe('recovered');
});

test('clients that leave during their own peak do not count as still affected', () => {
  const clients = {
    users: users(LOAD),
    crowd: users({ ...LOAD, arrivals: 'poisson(150/s)', from: '5s', until: '7s' }),
  };
  const seen = followed(SERVER, {}, { duration: '20s', clients });
  expect(seen.timeline).toContainEqual(expect.objectContaining({ kind: 'failed', at: 'crowd' }));
  expect(kinds(seen).at(-1)).toBe('recovered');
});

test('servers that are all busy for only a part of an episode are reported with that share of the time', () => {
  const { timeline } = followed(
    { a: station({ servers: 4, service: 'exponential(5ms)' }) },
    { arrivals: 'poisson(100/s)' },
    { duration: '20s', faults: [{ at: '5s', for: '10s', slow: 'a', by: 6.8 }] },
  );
  expect(firstFull(timeline)!.text).toMatch(
    /exhausted [5-8]\d % of the time: utilisation is \d\d % on average/,
  );
});

test('one overloaded node of four is named, although their mean is low', () => {
  const { timeline, nodes } = followed(
    { a: station({ service: '150ms' }, { count: 4 }) },
    { balance: 'pinned', timeout: '1min' },
  );
  expect(nodes[0]!.resources[0]!.utilisation).toBeLessThan(0.3);
  expect(firstFull(timeline)!.text).toContain('are exhausted on a/1:');
});

test('a fault without consequences has no symptoms in nine of ten runs', () => {
  const nodes = { a: service(['compute 0.1ms', 'call b', 'fail 1%']), b: SERVER.a };
  const faults = [{ at: '20s', for: '5s', slow: 'a', by: 1.1 }];
  const runs = Array.from({ length: effort(10, 200) }, (_, seed) =>
    kinds(followed(nodes, LOAD, { duration: '30s', seed, faults })).join(),
  );
  expect(runs.filter((sequence) => sequence !== 'fault,unnoticed').slice(runs.length / 10)).toEqual([]);
});

test('without a baseline period, no fault is reported as having no effect', () => {
  expect(
    kinds(followed({ a: service(['wait 1ms']) }, {}, { faults: [{ at: '0s', slow: 'a', by: 9 }] })),
  ).toEqual(['fault']);
});

test('with several faults, the recovery entry names the fault that it follows', () => {
  const faults = ['3s', '7s'].map((at) => ({ at, for: '1s', fail: 'a' }));
  expect(followed(SERVER, LOAD, { faults }).timeline.at(-1)).toMatchObject({
    kind: 'recovered',
    text: expect.stringContaining('began at 7'),
  });
});

test.each([
  ['remedies', { remedy: 'LIFO' }, 30, /^The clients recover.*still saturated at api/],
  [
    'store-gone',
    { mode: 'fail open', 'faults.0.for': '4s', duration: '30s' },
    28,
    /^The system returns to its earlier state.* keep failing/,
  ],
])(
  'recovery is reported despite a remaining backlog or a client group that always fails: %s',
  (name, settings, by, text) => {
    const scenario = scenarioOf(`overload/${name}.yaml`, settings);
    const last = simulateAndFollow(scenario, models, { seed: '1' }, 'system').system!.timeline.at(-1)!;
    expect(last).toMatchObject({ kind: 'recovered', text: expect.stringMatching(text) });
    expect(last.time_s).toBeLessThan(by);
  },
);

test.each([
  ['a', []],
  ['b', ['a → b']],
])('after a crash of %s, the failures of clients are not repeated for their edge', (crash, edges) => {
  const { timeline } = followed(
    { a: service(['call b']), b: service(['wait 1ms']) },
    {},
    { faults: [{ at: '4s', for: '2s', crash }] },
  );
  expect(timeline.filter(({ kind }) => kind === 'failing').map(({ at }) => at)).toEqual(edges);
});

test('a system has recovered if its last operation succeeded and no more arrive', () => {
  const calls = { b: { attempts: 'unlimited', backoff: 'constant(200ms)' } };
  const nodes = { a: service(['call b'], { calls }), b: service(['wait 1ms']) };
  const last = (client: object, fault: object) =>
    followed(
      nodes,
      { timeout: '30s', ...client },
      { duration: '20s', faults: [{ at: '4s', fail: 'b', ...fault }] },
    ).timeline.at(-1)!;
  const ended = last({ until: '6s' }, { for: '4s' });
  expect(ended).toMatchObject({ kind: 'recovered', text: expect.stringContaining('no traffic') });
  expect(ended.time_s).toBeCloseTo(8.2, 0);
  expect(last({ until: '6s' }, {}).kind).toBe('not recovered');
});

test('a call in progress at the end is not a failure, but one that is stuck is', () => {
  const nodes = {
    a: { model: 'messaging/queue', params: { consumers: 'b' } },
    b: service(['call c'], { calls: { c: { timeout: '1min' } } }),
    c: service(['wait 1s']),
  };
  const edge = (faults: object[]) =>
    edgeTo(followed(nodes, { operations: { job: '100%' }, arrivals: 'constant(2/s)' }, { faults }), 'c');
  expect(edge([])).toMatchObject({ failed: 0, attemptsFailed: 0, errors: [] });
  expect(edge([{ at: '5s', pause: 'c' }]).failed).toBeGreaterThan(0);
});

test('clients are called unaffected only if their operations succeed', () => {
  const endOf = (queueLimit: number) => {
    const nodes = {
      a: service(['wait 5ms', 'publish jobs'], {}, { threads: 1, queueLimit }),
      jobs: { model: 'messaging/queue', params: { consumers: 'b', prefetch: 1 } },
      b: service(['wait 20ms'], { count: 2 }, { threads: 1 }),
    };
    const faults = [{ at: '5s', slow: 'b', by: 10 }];
    return followed(nodes, { arrivals: 'poisson(40/s)' }, { faults }).timeline;
  };
  expect(endOf(0).at(-1)!.text).toMatch(/\d+ % .*clients fail/);
  const timeline = endOf(100);
  expect(timeline.at(-1)!.text).toContain('not affected');
  expect(timeline).toContainEqual(
    expect.objectContaining({ kind: 'full', at: 'b', resource: 'threads', nodes: 2 }),
  );
});
