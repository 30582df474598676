/** Replays the stored measurements of the real stack: the current models must still predict them. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { comparisonsIn, meetsTarget, repairsIn, TARGETS } from '../../bench/stack/comparison.js';
import { CAPACITY, EXPERIMENTS, FAILURE, FAILURE_MODES, P99_MS_MAX } from '../../bench/stack/experiments.js';
import { answerTo } from '../../bench/stack/predict.js';
import { quotationsOf } from '../../bench/stack/report.js';
import { PUBLISHED, Results } from '../../bench/stack/results.js';
import type { Design } from '../../bench/stack/scenario.js';
import { FOLDER } from '../../bench/stack/settings.js';
import { effort } from '../support/effort.js';
import { foretellIn } from '../support/foretell.js';

const results = new Results(PUBLISHED);
const comparisons = comparisonsIn(results);
const folder = mkdtempSync(join(tmpdir(), 'foretell-stack-'));
afterAll(() => rmSync(folder, { recursive: true }));
const foretell = foretellIn(folder);

const replayed = (design: Design, runs?: number) =>
  answerTo(design, results.imported, (...args) => foretell(...args, '--jobs', '1').stdout, runs);

test('every experiment has a valid measurement, which is later than its first prediction', () => {
  for (const { first, measured } of comparisons) expect(first!.at < measured!.at).toBe(true);
});

const RUNS = effort(10, 20);
const DISTINCT = EXPERIMENTS.filter(({ isReplication }) => !isReplication);

test.each(DISTINCT)('$name meets its targets', (experiment) => {
  const { name, runs, asksCollapse } = experiment;
  const answer = replayed(experiment, asksCollapse ? undefined : effort(RUNS, runs ?? RUNS));
  // Only the campaign has the runs that the mean of such an experiment needs.
  const isTooNoisy = (quantity: string) => effort(runs !== undefined && quantity === 'meanMs', false);
  const own = comparisons.filter((each) => each.name === name && !isTooNoisy(each.quantity));
  expect(own).not.toEqual([]);
  expect(own.filter(({ quantity, measured }) => !meetsTarget(quantity, answer, measured))).toEqual([]);
});

test('the p99 reaches the SLO within 10 % of the measured capacity', () => {
  const { value } = results.measurement(CAPACITY.name)!.capacityPerS!;
  const [below, above] = [-1, 1].map((sign) => {
    const ratePerS = Math.round(value * (1 + sign * TARGETS.capacityPerS));
    return replayed({ ratePerS, duration: CAPACITY.duration }, effort(5, 20)).p99Ms!.value;
  });
  expect(below).toBeLessThan(P99_MS_MAX);
  expect(above).toBeGreaterThan(P99_MS_MAX);
});

test.each(repairsIn(results))(
  'the remedy for $experiment.name has its measured outcome',
  ({ experiment, remedy, after }) => {
    const changes = { ...experiment.changes, ...remedy!.set };
    expect(replayed({ ...experiment, changes }, experiment.asksCollapse ? undefined : RUNS).slo).toBe(
      after!.slo,
    );
  },
);

test('after a pause of Redis, the mean latency falls below the SLO within 3 s of the measured recovery', () => {
  const { name, fault } = FAILURE_MODES.find(({ fault }) => fault.kind === 'stall-redis')!;
  const recoveredAt = fault.at + results.of('failure-modes').read('measured')[name]!.recoveryS!.value;
  const [before, after] = [recoveredAt - 3, recoveredAt + 2].map((from) => {
    const design = { ratePerS: FAILURE.ratePerS, duration: Math.round(from) + 1, faults: [fault] };
    return replayed({ ...design, changes: { warmUp: `${Math.round(from)}s` } }, 10).meanMs!.value;
  });
  expect([before! > P99_MS_MAX, after! < P99_MS_MAX]).toEqual([true, true]);
});

test('a wrong model misses the targets', () => {
  const experiment = EXPERIMENTS.find(({ name }) => name === 'halved-pool')!;
  const answer = replayed({ ...experiment, changes: {} }, 2);
  expect(meetsTarget('meanMs', answer, results.measurement(experiment.name))).toBe(false);
});

test.each(Object.entries(quotationsOf(results)))('%s quotes the stored results', (path, quotations) => {
  for (const quotation of quotations)
    expect(readFileSync(join(FOLDER, '../..', path), 'utf8')).toContain(quotation);
});
