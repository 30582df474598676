/** `runVariants` executes only the runs that are wanted, and each of them once. */
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, test } from 'vitest';
import { disturbanceOf } from '../../../src/experiment/run/disturbance.js';
import { earlierOf, withEarlier } from '../../../src/experiment/run/earlier-runs.js';
import type { Point } from '../../../src/experiment/run/job.js';
import { MEMO_BYTES_MAX, MEMO_RUNS_MAX } from '../../../src/experiment/run/memo.js';
import type { Job, Outcome, Runner } from '../../../src/experiment/run/runs.js';
import { isSameData } from '../../../src/experiment/run/same-data.js';
import { seedsOf, simulate } from '../../../src/experiment/run/simulate.js';
import { PILOTS, withWarmUp } from '../../../src/experiment/run/warm-up.js';
import { runJob } from '../../../src/experiment/run-one.js';
import { runScenario } from '../../../src/experiment/run-scenario.js';
import { compareScenarios } from '../../../src/experiment/search/compare/run.js';
import {
  collectFinished,
  GROWING_MAX,
  runVariant,
  runVariants,
} from '../../../src/experiment/verdict/variants.js';
import { openScenario } from '../../../src/host/files/scenario-file.js';
import { type LoadedScenario, NO_MODEL_FILES, type ScenarioFile } from '../../../src/scenario/source.js';
import { scenarioWith, service } from '../../sim/spans/followed.js';
import { listOf, runnerOf } from '../../support/runner.js';
import { models } from '../../support/small-scenario.js';

function pointOf(rest: object = {}) {
  const scenario = scenarioWith({ a: service(['wait 1ms']) }, { arrivals: 'poisson(10/s)' }, rest);
  return {
    name: 'a',
    scenario,
    models,
    modelFiles: NO_MODEL_FILES,
    sweep: [],
    hunting: {} as LoadedScenario['hunting'],
  };
}

/** A runner that lists the jobs that reach its executor. */
function counting(outcomeOf = ({ point, seed }: Job): Outcome => runJob(point, seed)) {
  const jobs: Job[] = [];
  const run = async (job: Job) => {
    jobs.push(job);
    return outcomeOf(job);
  };
  return Object.assign(runnerOf({ atOnce: 4, run, async end() {} }), { jobs });
}

const stub = ({ seed }: Job) => ({ kind: 'finished', seed, summary: { events: 100 } }) as Outcome;
const collect = () => collectFinished(({ seed }) => seed);
const run = (point: Point, runs: number, runner: Runner) =>
  runVariant(point, { seeds: seedsOf('1', runs), collect }, runner);
const CRASH = { faults: [{ at: '2s', for: '3s', crash: 'a' }], expect: ['availability(users) > 95%'] };

/** Wants 1, 3 and then 6 runs. */
function growing() {
  const { add, values } = collect();
  return {
    add,
    values,
    get wanted() {
      return [1, 3].find((runs) => runs > values.length) ?? 6;
    },
  };
}

describe('rounds', () => {
  test('start no surplus run, share one progress line, and let the measured cost choose the executor', async () => {
    const runner = counting(stub);
    const shown: string[] = [];
    const rounds: unknown[] = [];
    const watched: Runner = {
      ...runner,
      executor(runs, isPart) {
        rounds.push([runs, isPart]);
        return runner.executor(runs);
      },
      progress: ({ runs = '?' }) => ({
        update: (done) => shown.push(`${done}/${runs}`),
        end: () => shown.push('end'),
      }),
    };
    await runVariant(pointOf(), { seeds: seedsOf('1', 200), collect: growing }, watched);
    expect(runner.jobs.map(({ seed }) => seed)).toEqual(seedsOf('1', 6));
    expect(shown).toEqual(['1/?', '2/?', '3/?', '4/?', '5/?', '6/?', 'end']);
    expect(rounds).toEqual([
      [1, false],
      [2, true],
      [3, true],
    ]);
  });

  test.each([
    [1, collect],
    [GROWING_MAX, growing],
  ])('keep at most %i collectors in memory', async (limit, create) => {
    const point = pointOf();
    const variants = Array.from({ length: 3 * GROWING_MAX }, () => ({ ...point }));
    let created = 0;
    let completed = 0;
    let most = 0;
    const counted = () => {
      most = Math.max(most, ++created - completed);
      return create();
    };
    for await (const { isComplete } of runVariants(
      { variants, seeds: seedsOf('1', 8), collect: counted },
      counting(stub),
    ))
      if (isComplete) completed += 1;
    expect([most, completed]).toEqual([limit, variants.length]);
  });
});

describe('the memo', () => {
  test('serves an equal variant, but no other seed, scenario or requested data', async () => {
    const runner = counting(stub);
    const jobsFor = async (point: Point, runs: number) => {
      await run(point, runs, runner);
      return runner.jobs.splice(0).length;
    };
    expect(await jobsFor(pointOf(), 2)).toBe(2);
    expect(await jobsFor(pointOf(), 3)).toBe(1);
    expect(await jobsFor(pointOf({ maxEvents: 101 }), 3)).toBe(0);
    expect(await jobsFor(pointOf({ maxEvents: 99 }), 3)).toBe(3);
    expect(await jobsFor(pointOf({ duration: '11s' }), 3)).toBe(3);
    expect(await jobsFor({ ...pointOf(), followed: '1' }, 3)).toBe(1);
    expect(await jobsFor({ ...pointOf(), models: new Map() }, 3)).toBe(3);
  });

  test('repeats only the seed that continues an earlier run', async () => {
    const runner = counting(stub);
    const point = pointOf();
    const earlier = earlierOf({
      ...point,
      evaluator: { runs: [{ seed: '2', endedAt: point.scenario.duration }] },
    });
    await run(point, 3, runner);
    await run({ ...point, scenario: withEarlier(point.scenario, earlier) }, 3, runner);
    expect(runner.jobs.map(({ seed }) => seed)).toEqual(['1', '2', '3', '2']);
  });

  test.each([
    ['lost runs', ({ seed }: Job): Outcome => ({ kind: 'lost', seed, why: '' }), 2, 2],
    [
      'outcomes beyond its size',
      (job: Job) => ({ ...stub(job), ballast: new Uint8Array(MEMO_BYTES_MAX / 4) }),
      5,
      2,
    ],
    ['large work', stub, MEMO_RUNS_MAX + 1, MEMO_RUNS_MAX + 1],
  ])('does not keep %s', async (_, outcomeOf, runs, repeated) => {
    const runner = counting(outcomeOf);
    await run(pointOf(), runs, runner);
    await run(pointOf(), runs, runner);
    expect(runner.jobs).toHaveLength(runs + repeated);
  });

  test('distinguishes values that have the same JSON', () => {
    const values = () => [
      null,
      Infinity,
      {},
      new Map([[1, 2]]),
      new Map([[1, 3]]),
      new Set([1]),
      Math.min,
      Math.max,
    ];
    for (const [i, a] of values().entries())
      for (const [k, b] of values().entries()) expect(isSameData([a], [b])).toBe(i === k);
  });

  test.each([
    ['10s', 3],
    ['11s', 6],
  ])('lets a comparison of 10s with %s take %i runs', async (duration, runs) => {
    const runner = counting();
    const side = (rest: object) => ({ name: 'a', file: 'a.yaml', settings: [], loaded: pointOf(rest) });
    const result = await compareScenarios([side({}), side({ duration })], {}, runner);
    expect([result!.seeds.length, runner.jobs.length]).toEqual([3, runs]);
  });

  test('serves the base of a sensitivity analysis, and no reader changes an outcome', async () => {
    const outcomes: Outcome[] = [];
    const copies: Outcome[] = [];
    const runner = counting(({ point, seed }) => {
      const outcome = runJob(point, seed);
      outcomes.push(outcome);
      copies.push(structuredClone(outcome));
      return outcome;
    });
    const source = openScenario('scenarios/capacity/api-servers.yaml');
    const settings = [
      { path: 'duration', value: '1s' },
      { path: 'warmUp', value: '0s' },
    ];
    const loaded = await source.load(settings);
    const ran = await runScenario(source, loaded, { settings, runs: 2, sensitivity: true }, runner);
    expect(ran!.result.sensitivity!.runs).toBeGreaterThan(0);
    const inputsOf = ({ point }: Job) =>
      JSON.stringify([point.scenario.nodes, point.scenario.clients, point.scenario.network]);
    const unchanged = runner.jobs.filter((job) => inputsOf(job) === inputsOf(runner.jobs[0]!));
    expect(unchanged.filter(({ seed }) => ran!.result.seeds.includes(seed))).toHaveLength(2);
    expect(isDeepStrictEqual(structuredClone(outcomes), copies)).toBe(true);
  });
});

test('two or more seeds have the same pilot runs, which are simulated once', async () => {
  const point = pointOf({ warmUp: '10 operations' });
  const runner = counting();
  const warmUpOf = async (runs: number) => {
    const seeds = seedsOf('1', runs);
    const [first] = await listOf(runVariants({ variants: [point], seeds, collect }, runner));
    expect(first!.variant.scenario.warmUp).toBe(withWarmUp(point.scenario, models, seeds).warmUp);
    return first!.variant.scenario.warmUp;
  };
  const pilots = () => runner.jobs.filter((job) => job.point === point).length;
  await warmUpOf(1);
  expect(pilots()).toBe(1);
  const ofTwo = await warmUpOf(2);
  expect(pilots()).toBe(PILOTS);
  expect([await warmUpOf(7), pilots()]).toEqual([ofTwo, PILOTS]);
});

test('the trials of a cause run on the executor, and a lost trial confirms nothing', async () => {
  const causeWith = async (runner: Runner) =>
    (await runScenario({ file: 'a.yaml' } as ScenarioFile, pointOf(CRASH), { runs: 1 }, runner))!.result
      .cause;
  expect(await causeWith(counting())).toMatchObject({ faults: ['crash a at 2s for 3s'], complete: true });
  const losing = counting(({ point, seed }) =>
    point.scenario.faults.length > 0 ? runJob(point, seed) : { kind: 'lost', seed, why: '' },
  );
  expect(await causeWith(losing)).toMatchObject({ faults: [], complete: false });
});

test('runs that differ only in their faults share the baseline of `recovers`, but other seeds do not', () => {
  const baselineOf = (at: string, seed: string) => {
    const { scenario } = pointOf({ faults: [{ at, for: '1s', crash: 'a' }] });
    return disturbanceOf(scenario, simulate(scenario, models, { seed }).record, models, {})!.without();
  };
  const first = baselineOf('1s', '1');
  expect([baselineOf('2s', '1') === first, baselineOf('2s', '2') === first]).toEqual([true, false]);
});
