/** The whole procedure on synthetic records. Nothing is simulated, so the truth is known and a large system costs nothing. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { evaluation } from '../../../src/analysis/check/evaluation.js';
import { emptyMetrics } from '../../../src/analysis/metrics/metrics.js';
import { windowStep } from '../../../src/analysis/metrics/windows.js';
import { PROJECTION_HORIZON } from '../../../src/analysis/record/stocks.js';
import { SATURATED, VIOLATING_SHARE_MAX } from '../../../src/analysis/results/subject.js';
import { ERRORS_MIN, OVERLOAD_MIN } from '../../../src/analysis/stats/drift.js';
import { schedulesOf } from '../../../src/experiment/run/schedules.js';
import type { RunSummary } from '../../../src/experiment/run/summary.js';
import { addedWorkOf } from '../../../src/experiment/verdict/budget.js';
import {
  ALLOWANCE,
  BEGINNING,
  BUDGET,
  CEILING,
  CHOICES_MAX,
  CLEAR_FACTOR,
  FLOOR,
  GROWTH,
  INPUTS,
  LEAD,
  LENGTH,
  LENGTHENINGS_MAX,
  MOVES,
  PROGRAM_WEIGHT,
  RUN_OVERHEAD,
  SEEDS,
  SEEDS_PER_CHOICE,
} from '../../../src/experiment/verdict/constants.js';
import { MILLISECOND, SECOND } from '../../../src/kernel/time.js';
import { boundedBy } from '../../../src/scenario/expectations/bounded.js';
import { holds } from '../../../src/scenario/expectations/holds.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { USUAL_DURATION } from '../../../src/scenario/timing.js';
import { normal, stream, times } from '../../analysis/stats/experiments.js';
import { decidedBy } from '../../support/decided.js';
import { parsed } from '../../support/evaluated.js';
import type { Settings } from '../../support/small-scenario.js';

const FILE = `
duration: 60s
warmUp: 0s
nodes:
  api: { model: service, params: { operations: [ wait 1ms ] } }
clients:
  users: { target: api, arrivals: poisson(50/s) }
expect: [ "p99(users) < 100ms in every 10s" ]`;

interface System {
  /** The value of every bound in a run, in ms. `noise` is standard normal, and times are in seconds. */
  value?(run: { noise: number; from: number; to: number; faultAt: number; jobAt: number }): number;
  /** The use of a resource whose limit is 1,000. */
  use?(second: number): number;
  /** The length of its queue, which has no limit. */
  queue?(second: number): number;
  readonly eventsPerSecond?: number;
  readonly recoveredAt?: number;
}

function recordOf(
  { value = () => 50, use, queue, eventsPerSecond = 5000, recoveredAt }: System,
  scenario: Scenario,
  seed: string,
): RunSummary {
  const { warmUp, duration, faults } = scenario;
  const run = { from: warmUp / SECOND, to: duration / SECOND, faultAt: (faults[0]?.at ?? 0) / SECOND };
  const own =
    MILLISECOND *
    value({
      ...run,
      jobAt: (schedulesOf(scenario)[0]?.period ?? Infinity) / SECOND,
      noise: normal(stream(seed)),
    });
  const step = windowStep(duration);
  const stockOf = (kind: 'use' | 'queue', limit: number, levelAt?: (second: number) => number) => {
    const levels = levelAt && times(Math.floor(duration / step), (i) => levelAt(((i + 1) * step) / SECOND));
    return levels ? [{ group: 'api', name: 'threads', kind, limit, grain: 1, levels }] : [];
  };
  return {
    seed,
    engine: { name: 'general', reason: '' },
    digest: '',
    events: eventsPerSecond * run.to,
    endedAt: duration,
    stopped: undefined,
    ...(recoveredAt && { recoveredAt }),
    metrics: { ...emptyMetrics(scenario), runs: 1 },
    stocks: [...stockOf('use', 1000, use), ...stockOf('queue', Infinity, queue)],
    evaluations: scenario.expect.map((each) =>
      evaluation(holds(boundedBy(each)!, own) ? 'pass' : 'fail', '', 1000, { value: own }),
    ),
    collected: new Map(),
    faults: [],
    outages: [],
    counters: [],
    measures: [],
    violations: [],
    informational: [],
  };
}

function verdictOf(system: System, settings: Settings = {}, runs?: number, workLeft?: number) {
  const read = parsed(FILE, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  let work = 0;
  const decision = decidedBy(
    (scenario, seed) => {
      const summary = recordOf(system, scenario, seed);
      work += addedWorkOf(scenario, summary);
      return { kind: 'finished', seed, summary, span: undefined };
    },
    read.scenario,
    runs,
    undefined,
    workLeft,
  );
  const { warmUp, duration } = decision.shown.scenario;
  return { ...decision, work, runs: decision.seeds.length, from: warmUp / SECOND, to: duration / SECOND };
}

describe('the floor', () => {
  test.each([
    [5000, 10],
    [500, 40],
  ])('gives a pass with %i events a second %i seeds of the stated duration', (eventsPerSecond, runs) => {
    expect(verdictOf({ eventsPerSecond })).toMatchObject({ verdict: 'pass', runs, to: 60 });
  });

  test('does not apply to a clear failure, or to a stated number of runs', () => {
    expect(verdictOf({ value: () => 500 })).toMatchObject({ verdict: 'fail', runs: 3 });
    expect(verdictOf({}, {}, 2)).toMatchObject({ verdict: 'pass', runs: 2 });
  });

  test('keeps the number of windows if the duration is left out', () => {
    expect(verdictOf({ eventsPerSecond: 500 }, { duration: 'null' })).toMatchObject({ runs: 40, to: 60 });
  });

  test('has four seeds for each node that a fault may hit', () => {
    const store = {
      'nodes.api': '{ model: raft, count: 5 }',
      faults: '[{ at: 9s, for: 1s, crash: random(api) }]',
    };
    expect(verdictOf({}, store).runs).toBe(20);
  });

  test('finds what one run in three shows, whereas a single run often passes', () => {
    const passes = (runs?: number) =>
      times(20, (i) =>
        verdictOf({ value: ({ noise }) => (noise > 0.43 ? 900 : 50) }, { seed: `${1000 * i}` }, runs),
      ).filter(({ verdict }) => verdict === 'pass').length;
    // Ten seeds all miss it with a probability of 1.7 %, and three of 20 experiments with one of 0.5 %.
    expect(passes()).toBeLessThan(3);
    expect(passes(1)).toBeGreaterThan(7);
  });
});

describe('the ceiling', () => {
  const large = { eventsPerSecond: 1e6 };

  test('leaves a large system three seeds, and the result says so', () => {
    expect(verdictOf(large)).toMatchObject({ verdict: 'pass', followUp: { belowFloor: { runs: 3 } } });
  });

  test('is scaled by effort', () => {
    const { runs, followUp } = verdictOf(large, { effort: '20' });
    expect([runs, followUp]).toEqual([10, {}]);
  });

  test('ends an open bound, and later if the scenario compiles', () => {
    const close: System = { eventsPerSecond: 16_600, value: ({ noise }) => 100 + noise - 1.28 };
    expect(verdictOf(close)).toMatchObject({ verdict: 'inconclusive', runs: 50 });
    expect(verdictOf(close, { 'nodes.api': '{ model: raft, count: 3 }' }).runs).toBe(20);
  });
});

test.each([80, 85, 87, 89, 95])(
  'with a mean of %i ms, the verdict agrees with the printed interval',
  (centre) => {
    const { verdict, expectations } = verdictOf({ value: ({ noise }) => centre + 10 * noise });
    const { ciLow, ciHigh } = expectations[0]!.metric!;
    expect(verdict).toBe(ciHigh! < 100 ? 'pass' : ciLow! >= 100 ? 'fail' : 'inconclusive');
    expect(verdict).not.toBe(centre + 12.8 < 100 ? 'fail' : 'pass');
  },
);

test('a bound that holds beside a failure is cut short, unless it has had all its checks', () => {
  const both = { expect: '["p99(users) < 10ms in every 10s", "p90(users) < 1s in every 10s"]' };
  expect([undefined, 3].map((runs) => verdictOf({}, both, runs).expectations[1]!.isCutShort)).toEqual([
    true,
    undefined,
  ]);
});

describe('a stock', () => {
  const leak: System = {
    eventsPerSecond: 1000,
    use: (second) => Math.min(1000, 2 * second),
    value: ({ to }) => (to > 500 ? 900 : 50),
  };

  test('that fills is followed until the bound fails, unless only the stated period matters', () => {
    const { verdict, followUp } = verdictOf(leak);
    expect([verdict, Math.round(followUp.heldUntil_s! / 100)]).toEqual(['fail', 5]);
    expect(verdictOf(leak, { continue: 'false' }).verdict).toBe('pass');
  });

  test('that still fills at the ceiling is inconclusive', () => {
    expect(verdictOf(leak, { effort: '0.002' })).toMatchObject({
      verdict: 'inconclusive',
      reasons: [{ kind: 'drift' }],
    });
  });

  test('is followed only as far as the share of the verdict in the budget of its command', () => {
    const [small, large] = [1e6, 1e7].map((work) =>
      verdictOf({ ...leak, eventsPerSecond: 5000 }, {}, 1, work),
    );
    expect([small!.verdict, large!.verdict]).toEqual(['inconclusive', 'fail']);
    // The measured period has 300,000 events.
    expect(small!.work).toBeLessThan(1.3e6);
    expect(large!.work).toBeGreaterThan(1.3e6);
  });

  test('is followed to its limit if that is within the ceiling, although twice the time is not', () => {
    const late: System = {
      eventsPerSecond: 25_000,
      use: (second) => Math.min(1000, second),
      value: ({ to }) => (to > 1000 ? 900 : 50),
    };
    expect(verdictOf(late).verdict).toBe('fail');
    expect(verdictOf(late, { effort: '0.9' }).verdict).toBe('inconclusive');
  });

  test('of a saturated resource is followed although it shows no drift yet, if the runs are small', () => {
    const slight = {
      eventsPerSecond: 100,
      queue: () => 5,
      value: ({ to }: { to: number }) => (to > 500 ? 900 : 50),
    };
    expect([960, 900].map((level) => verdictOf({ ...slight, use: () => level }).verdict)).toEqual([
      'fail',
      'pass',
    ]);
    expect(verdictOf({ ...slight, use: () => 960, eventsPerSecond: 10_000 }).followUp).toEqual({});
  });

  test('that creeps like a high-water mark is not followed', () => {
    expect(verdictOf({ use: (second) => 100 + 20 * Math.log(second) }).followUp).toEqual({});
  });
});

test('a pass states the later value of a bound, if a lasting change has made it worse', () => {
  const slower: System = {
    use: (second) => (second > 50 ? 900 : 100),
    value: ({ from }) => (from >= 50 ? 80 : 50),
  };
  const change = { faults: '[{ at: 50s, slow: api, by: 2 }]' };
  expect(verdictOf(slower, change)).toMatchObject({
    verdict: 'pass',
    followUp: { laterValues: [{ value: 80 }] },
  });
  const { followUp } = verdictOf({ ...slower, value: () => 50 }, change);
  expect([followUp.continuedTo_s! > 60, followUp.laterValues]).toEqual([true, undefined]);
});

test('a verdict without any budget left still waits for a timer, and moves its faults', () => {
  const cache = {
    'nodes.api': '{ model: cache, params: { ttl: 200s } }',
    'clients.users.keys': 'uniform(10)',
  };
  expect(verdictOf({ value: ({ to }) => (to > 200 ? 900 : 50) }, cache, 1, 0).verdict).toBe('fail');
  const fault = {
    'nodes.api.params.schedule': '{ flush: 10s }',
    faults: '[{ at: 30s, for: 1s, pause: api }]',
  };
  const [without, usual] = [0, undefined].map(
    (work) => verdictOf({ eventsPerSecond: 1000 }, fault, undefined, work).followUp.faultTimes,
  );
  expect(usual).toBeGreaterThan(SEEDS.min);
  expect(without).toBe(usual);
});

describe('a stated duration', () => {
  const election: System = {
    use: (second) => (second <= 2 ? 500 : 10),
    value: ({ from }) => (from < 2 ? 900 : 50),
  };

  test('gets a warm-up if the start differs from the rest', () => {
    expect(verdictOf(election, { warmUp: 'null' })).toMatchObject({ verdict: 'pass', from: 4, to: 60 });
    expect(verdictOf({}, { warmUp: 'null' }).from).toBe(0);
  });

  test.each<Settings>([
    { warmUp: '0s' },
    { continue: 'false' },
    { 'clients.users.until': '50s' },
    { faults: '[{ at: 0s, for: 1s, pause: api }]' },
    { 'nodes.api': '{ model: cache, params: { start: cold } }', 'clients.users.keys': 'uniform(10)' },
  ])('gets none with %j', (settings) => {
    expect(verdictOf(election, { warmUp: 'null', ...settings })).toMatchObject({ verdict: 'fail', from: 0 });
  });
});

describe('without a duration, a run', () => {
  const open = { duration: 'null', warmUp: 'null' };

  test('is long against the slowest work', () => {
    expect(verdictOf({}, { ...open, 'nodes.api.params.operations': '[wait 100s]' })).toMatchObject({
      from: 100,
      to: 500,
    });
  });

  test('ends once every timer has had its time, if the system stays as it is', () => {
    const lost = { ...open, faults: '[{ at: 30s, pause: api }]' };
    // A minute and a window follow the fault, and that time grows once.
    expect(verdictOf({ recoveredAt: Infinity }, lost)).toMatchObject({ verdict: 'pass', to: 30 + 4 * 70 });
  });

  test.each([
    ['2s', 30 + 2 + 60],
    ['55s', 30 + 55 + 55 + 10],
  ])(
    'waits for the recovery from a fault of %s as long as that lasted, and for a window, but at least a minute',
    (length, to) => {
      const fault = { ...open, faults: `[{ at: 30s, for: ${length}, pause: api }]` };
      expect(verdictOf({}, fault).to).toBe(to);
    },
  );

  describe('of a job that is too rare for all seeds', () => {
    const job = { ...open, 'nodes.api.params.schedule': '{ reindex: 15min }' };
    const distant = { ...job, effort: '0.5' };
    const harmful: System = { eventsPerSecond: 25_000, value: ({ to, jobAt }) => (to > jobAt ? 900 : 50) };

    test('is a whole period of one seed, as far as the ceiling allows', () => {
      const { verdict, from, to } = verdictOf(harmful, job);
      expect([verdict, to - from]).toEqual(['fail', 900]);
    });

    test('is otherwise a shorter period, which the replay states', () => {
      const { verdict, followUp, settings, from, to } = verdictOf(harmful, distant);
      const { names, period_s } = followUp.shortened!;
      expect([verdict, names]).toEqual(['fail', ['reindex of api']]);
      expect([from < period_s, to > period_s, to < 2 * period_s]).toEqual([true, true, true]);
      expect(settings).toContainEqual({ path: 'nodes.api.params.schedule.reindex', value: `${period_s}s` });
    });

    test('is also a shorter period if the budget of the command is spent', () => {
      const { verdict, followUp } = verdictOf(harmful, job, undefined, 0);
      expect([verdict, followUp.shortened?.names]).toEqual(['fail', ['reindex of api']]);
    });

    test('passes without a warning if the job does no harm', () => {
      const { verdict, followUp } = verdictOf({ eventsPerSecond: 25_000 }, distant);
      expect([verdict, followUp.shortened?.names, followUp.notReached]).toEqual([
        'pass',
        ['reindex of api'],
        undefined,
      ]);
    });
  });

  test('covers a nightly batch', () => {
    const cron = { 'clients.cron': '{ target: api, arrivals: "every(24h, batch=1000)" }' };
    const { from, to } = verdictOf({ eventsPerSecond: 150 }, { ...open, ...cron });
    expect([from > 0, to - from]).toEqual([true, 86_400]);
  });
});

test('a fault moves against regular work, unless it is pinned', () => {
  const system: System = { value: ({ faultAt }) => (faultAt % 20 < 1 ? 900 : 50) };
  const settings = {
    'clients.job': '{ target: api, arrivals: constant(3/min) }',
    faults: '[{ at: 30s, for: 1s, pause: api }]',
  };
  expect(verdictOf(system, settings)).toMatchObject({ verdict: 'fail', followUp: { moved: { from_s: 30 } } });
  expect(verdictOf(system, { ...settings, 'faults.0.pinned': 'true' }).verdict).toBe('pass');
});

test('a lower bound moves with a fault only if it is about the time of that fault', () => {
  const system: System = { value: ({ faultAt }) => (faultAt === 30 ? 150 : 50) };
  const verdictWith = (bound: string) =>
    verdictOf(system, {
      'clients.job': '{ target: api, arrivals: constant(3/min) }',
      faults: '[{ at: 30s, for: 1s, pause: api }]',
      expect: `[${bound}]`,
    }).verdict;
  expect(['max(users) > 100ms during faults', 'max(users) > 100ms'].map(verdictWith)).toEqual([
    'fail',
    'pass',
  ]);
});

test('the table in the documentation has the values of the code', () => {
  const page = readFileSync(new URL('../../../docs/contributing/verdicts.md', import.meta.url), 'utf8');
  const cells = page
    .split('## Constants')[1]!
    .split('\n## ')[0]!
    .match(/[^|]*\|$/gm)!;
  const numbers = cells
    .join(' ')
    .match(/\d[\d,.]*/g)!
    .map((each) => Number(each.replaceAll(',', '')));
  const ofWork = [FLOOR, SEEDS, CEILING, BUDGET, ALLOWANCE, PROGRAM_WEIGHT, RUN_OVERHEAD];
  const ofTimes = [USUAL_DURATION, LENGTH, LEAD, GROWTH, LENGTHENINGS_MAX, MOVES];
  const ofStopping = [SEEDS_PER_CHOICE, CHOICES_MAX, CLEAR_FACTOR, VIOLATING_SHARE_MAX];
  const all = [
    ...ofWork,
    ...ofTimes,
    ...ofStopping,
    1 / BEGINNING,
    PROJECTION_HORIZON,
    ERRORS_MIN,
    OVERLOAD_MIN,
    SATURATED,
    INPUTS.far,
  ]
    .flatMap((each) => (typeof each === 'number' ? each : Object.values(each)))
    .map((value) => (value >= SECOND ? value / SECOND : value));
  expect(numbers.toSorted()).toEqual(all.toSorted());
});
