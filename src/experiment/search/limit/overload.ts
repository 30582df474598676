/** Runs peaks of 1.2 and 2 times the limit, to measure success rate and latency during each, and recovery after it. */

import type { Evaluation } from '../../../analysis/check/evaluation.js';
import { measureQuantile, p99Of } from '../../../analysis/metrics/measure.js';
import {
  createOperationStats,
  emptyMetrics,
  type Metrics,
  mergeMetrics,
  mergeOperationStats,
  windowsOf,
} from '../../../analysis/metrics/metrics.js';
import type { Overload } from '../../../analysis/results/limit.js';
import { SECOND } from '../../../kernel/time.js';
import { type Expectation, withoutWindow } from '../../../scenario/expectations/index.js';
import type { Setting } from '../../../scenario/settings.js';
import type { ScenarioFile } from '../../../scenario/source.js';
import { qualifiersOf } from '../../evaluate/bounds/pooled.js';
import { goodputOf, totalOf } from '../../evaluate/goodput.js';
import type { Load } from '../../run/load.js';
import type { Runner } from '../../run/runs.js';
import { collectFinished, runVariant } from '../../run/variants.js';
import { withBacklogs } from './backlogs-after.js';
import { type Recovery, withMetrics } from './metrics-after.js';
import { FROM, joining, stepOf, TO, WITHIN, withPeak } from './peak.js';

const FACTORS = [1.2, 2];
const RUNS = 2;
/** The backlog of a peak with this many operations hardly depends on chance, so it gets one run. */
const LARGE_PEAK = 5000;
/** The load outside the peak is the file's load, clamped to these shares of the limit so that a backlog can drain. */
const [USUAL_MIN, USUAL_MAX] = [0.2, 0.8];

/** A scenario at its limit. */
export interface AtLimit {
  readonly source: ScenarioFile;
  readonly settings: readonly Setting[];
  readonly load: Load;
  /** The merged metrics of the runs at the limit. */
  readonly metrics: Metrics;
  readonly seeds: readonly string[];
}

/** Runs the overloads. `stated` is the load in the file. An overload with a lost or interrupted run is left out. */
export async function runOverloads(
  limit: AtLimit,
  stated: number,
  runner: Runner,
): Promise<readonly Overload[]> {
  const { source, settings, load } = limit;

  const round = (value: number) => (load.unit === 'count' ? Math.ceil(value) : Number(value.toPrecision(4)));
  const at = (value: number) => source.loadAgain([...settings, ...load.settingsAt(value)]);
  const usual = round(Math.min(USUAL_MAX * load.stated, Math.max(USUAL_MIN * load.stated, stated)));
  const loaded = at(usual);
  const { duration, warmUp, runs } = limit.metrics;
  const measured = totalOf(goodputOf(limit.metrics, []), 'offered') / runs / ((duration - warmUp) / SECOND);
  const step = stepOf(
    { ...loaded.scenario, warmUp },
    Math.max(measured, load.unit === '1/s' ? load.stated : 0),
    usual / load.stated,
  );
  const seeds = limit.seeds.slice(0, (measured * (TO - FROM) * step) / SECOND < LARGE_PEAK ? RUNS : 1);
  const slo = loaded.scenario.expect
    .map(withoutWindow)
    .flatMap((each) => (each.kind === 'bound' ? [each, { ...each, of: joining(each.of) }] : []));
  const overloads: Overload[] = [];
  for (const factor of FACTORS) {
    const high = round(factor * load.stated);
    const scenario = withPeak(loaded.scenario, at(high - usual).scenario, load, step);
    const point = { ...loaded, scenario, name: `${source.file}: ${factor} times the limit` };
    const metrics = emptyMetrics(scenario);
    const checks = collectFinished(({ summary }) => {
      mergeMetrics(metrics, summary.metrics);
      return summary.informational;
    });
    await runVariant(point, { seeds, isPart: true, collect: () => checks }, runner);
    if (metrics.runs < seeds.length) continue;
    const ofClients = withBacklogs(afterPeak(checks.values.flat(), step / SECOND), metrics, loaded.scenario);
    const recovery = await withMetrics(ofClients, loaded.scenario.expect, { point, seeds, step }, runner);
    if (recovery === undefined) continue;
    overloads.push({
      factor,
      load: high,
      usual,
      ...recovery,
      ...metricsOf(metrics, slo),
    });
  }
  return overloads;
}

/** `informational` has one evaluation per entry of {@link WITHIN}, for each client group of each run. */
function afterPeak(informational: readonly Evaluation[], stepS: number): Recovery {
  const checks = WITHIN.map((_, i) => informational.filter((_, k) => k % WITHIN.length === i));
  const has = (all: readonly Evaluation[] = [], wanted: string) =>
    all.find(({ verdict }) => verdict === wanted);
  const first = checks.findLastIndex((all) => has(all, 'fail')) + 1;
  // A client group with too few operations has no verdict, so the remaining groups decide.
  const stopped = informational.find(({ verdict, idle }) => verdict === 'inconclusive' && idle === undefined);
  if (!stopped && has(checks[first], 'pass'))
    return { after: 'recovers', within_s: WITHIN[first]! * stepS, why: null };
  const failed = has(checks.at(-1), 'fail');
  const { observed } = failed ?? stopped ?? checks[first]![0]!;
  return { after: failed ? 'collapses' : 'unknown', within_s: WITHIN.at(-1)! * stepS, why: observed };
}

function metricsOf(metrics: Metrics, slo: readonly Expectation[]) {
  const { runs } = metrics;
  const stepS = metrics.step / SECOND;
  const windows = goodputOf(metrics, slo);
  const peak = windows.slice(FROM, TO);
  const stats = createOperationStats();
  for (const client of metrics.clients.keys())
    for (const window of windowsOf(metrics, client, undefined).slice(FROM, TO))
      mergeOperationStats(stats, window);
  const p99 = measureQuantile(stats, 0.99, p99Of('all clients'));
  return {
    from_s: FROM * stepS,
    to_s: TO * stepS,
    runs,
    succeeded: totalOf(peak, 'offered') === 0 ? null : totalOf(peak, 'succeeded') / totalOf(peak, 'offered'),
    p99: { value: p99.kind === 'measured' ? p99.value / 1e6 : null, ...qualifiersOf(p99) },
    windows: windows.map(({ offered, succeeded, good }, i) => ({
      time_s: i * stepS,
      offered_per_s: offered / runs / stepS,
      good_per_s: good / runs / stepS,
      failed_per_s: (offered - succeeded) / runs / stepS,
    })),
  };
}
