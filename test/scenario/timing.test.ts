/** The times that a file may leave out or pin, and the same scenario at other times. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { timeSettings, withTimes } from '../../src/experiment/run/other-times.js';
import { simulate } from '../../src/experiment/run/simulate.js';
import { parseScenario } from '../../src/host/builtin.js';
import { SECOND } from '../../src/kernel/time.js';
import { assumptionsOf } from '../../src/scenario/assumptions.js';
import { withHuntDefaults } from '../../src/scenario/defaults/apply.js';
import { withFault, withFaultTime } from '../../src/scenario/edit.js';
import { printScenario } from '../../src/scenario/print.js';
import type { Scenario } from '../../src/scenario/scenario.js';
import type { Override } from '../../src/scenario/settings.js';
import { effort } from '../support/effort.js';
import { models } from '../support/small-scenario.js';

const textOf = (top: string, faults = '', load = 'arrivals: poisson(0.1/s)') => `${top}
nodes: { api: { model: service, params: { operations: [ wait 5ms ] } } }
clients: { users: { target: api, ${load} } }
faults: [${faults}]`;

const parse = (text: string, settings: readonly Override[] = []) =>
  parseScenario(text, { file: 'a.yaml', models, settings });

function read(text: string, settings?: readonly Override[]): Scenario {
  const parsed = parse(text, settings);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

const timesOf = ({ warmUp, duration, faults, clients }: Scenario) => ({
  warmUp,
  duration,
  faults,
  load: clients.map(({ arrivals, until }) => [arrivals, until]),
});

test.each([
  ['', '{ crash: api }', ['duration', 'warmUp', 'at']],
  ['warmUp: 0s', '{ at: 5min, crash: api }', ['duration']],
  ['duration: 9s', '{ crash: api }', ['at']],
])('"%s" with the fault %s leaves %j open', (top, fault, open) => {
  const { timing, faults, duration } = read(textOf(top, fault));
  expect(timing).toMatchObject({ open, isContinued: true });
  expect(faults[0]!.at).toBeGreaterThan(0);
  expect(faults[0]!.at).toBeLessThan(duration);
});

test.each([
  ['continue: 5s', '', 'continue', /true or false/],
  ['', '{ at: 1s, crash: api, pinned: 1s }', 'faults.0.pinned', /true or false/],
  ['', '{ crash: api, pinned: true }', 'faults.0.at', /pinned fault/],
  ['', '{ crash: api, for: 1s, every: 5s, until: 20s }', 'faults.0.at', /until/],
  ['', '{ at: 1s, crash: api }, { pause: api }', 'faults.1.at', /several faults/],
  ['', '{ at: 1s, clock: api, jump: 1ms, every: 1ms }', 'faults.0', /at most 10000/],
])('"%s" with the faults "%s" is an error at %s', (top, faults, path, message) => {
  const parsed = parse(textOf(top, faults));
  const problems = parsed.ok ? [] : parsed.problems;
  expect(problems.map((each) => each.path.replace(/\[(\d)\]/, '.$1'))).toEqual([path]);
  expect(JSON.stringify(problems)).toMatch(message);
});

const files = fc
  .tuple(
    fc.subarray(['duration: 60s', 'continue: false']),
    fc.constantFrom('', 'warmUp: 0s', 'warmUp: 5s'),
    fc.constantFrom(
      '',
      '{ for: 2s, crash: api }',
      '{ for: 2s, every: 25s, crash: api }',
      '{ at: 10s, for: 1s, every: 7s, until: 90s, crash: api }, { at: 20s, for: 1s, pause: api, pinned: true }',
      '{ at: 0s, slow: api, by: 2 }, { at: 30s, for: 1s, every: 100s, crash: api }',
    ),
    fc.constantFrom('poisson(0.1/s)', '"daily(0.1/s, peak=2)"', '"daily(0.1/s, peak=2, day=40s)"'),
    fc.constantFrom('', ', until: 30s', ', until: 60s'),
  )
  .map(([top, warmUp, faults, arrivals, until]) =>
    textOf([...top, warmUp].join('\n'), faults, `arrivals: ${arrivals}${until}`),
  );
const SAMPLE = { seed: 1, numRuns: effort(25, 1000) };

test('a printed file states, pins and leaves out the same times', async () => {
  const factsOf = (each: Scenario) => ({ ...timesOf(each), ...each.timing, timers: [] });
  const property = fc.property(files, (text) => {
    const scenario = read(text);
    expect(factsOf(read(printScenario(scenario, models)))).toEqual(factsOf(scenario));
  });
  await fc.assert(property, SAMPLE);
});

test('a repetition that was removed stays removed in the printed file', () => {
  const whole = read(textOf('duration: 30s', '{ at: 1s, for: 1s, every: 10s, crash: api }'));
  const { faults } = read(printScenario({ ...whole, faults: whole.faults.toSpliced(1, 1) }, models));
  expect(faults.map(({ at }) => at / SECOND)).toEqual([1, 21]);
});

test('the settings for other times give the same scenario and the same run', async () => {
  const seconds = (...values: number[]) => fc.constantFrom(...values.map((each) => each * SECOND));
  const times = fc.record({
    warmUp: seconds(0, 8),
    duration: seconds(60, 75, 240, effort(300, 9000)),
    shift: seconds(0, -3.5, 9),
  });
  const factsOf = (each: Scenario) => [timesOf(each), simulate(each, models, { seed: '1' }).record.digest];
  const property = fc.property(files, times, (text, other) => {
    const stated = read(text);
    const variant = withTimes(stated, other);
    expect(factsOf(read(text, timeSettings(stated, variant)))).toEqual(factsOf(variant));
  });
  await fc.assert(property, SAMPLE);
});

test('a move leaves out pinned faults and those at the start', () => {
  const faults = '{ at: 0s, slow: api, by: 2 }, { at: 5s, pause: api, pinned: true }, { at: 8s, crash: api }';
  const moved = withTimes(read(textOf('', faults)), { shift: SECOND });
  expect(moved.faults.map(({ at }) => at / SECOND)).toEqual([0, 5, 9]);
});

test('a hunt has fixed times, and faults that are independent of each other', () => {
  const { timing, faults } = withHuntDefaults(read(textOf('', '{ for: 1s, every: 25s, crash: api }')));
  expect([timing, ...faults.map(({ repeats }) => repeats)]).toEqual([undefined, undefined, undefined]);
});

test('the assumptions name no time that has yet to be chosen', () => {
  const listed = (top: string) =>
    JSON.stringify(assumptionsOf({ scenario: read(textOf(top, '{ crash: api }')), models }));
  expect(listed('')).not.toMatch(/at 20|simulated time/);
  expect(listed('duration: 60s')).toMatch(/at 20.*simulated time/);
});

test.each([
  ['{ crash: api }', 7],
  ['{ at: 3s, crash: api }', 3],
])('a second fault can be added to %s', (fault, at_s) => {
  const { faults } = read(withFault(withFaultTime(textOf('', fault), '7s'), '{ at: 9s, pause: api }'));
  expect(faults.map(({ at }) => at / SECOND)).toEqual([at_s, 9]);
});

test('a timer may be in minutes with the unit m, but millicores are no timer', () => {
  const { timing } = read(`
nodes:
  api: { model: service, resources: { limits: { cpu: 500m } } }
  cache: { model: caching/cache, params: { upstream: api, ttl: 5m } }
clients: { users: { target: cache, arrivals: poisson(30/m) } }`);
  expect(timing!.timers).toMatchObject([{ path: 'nodes.cache.params.ttl', length: 300 * SECOND }]);
});
