/**
 * Compares an estimate with runs, item by item. An item is a resource with a capacity, or a line of the cost.
 *
 * - **Tolerance.** An estimate agrees if it is within 10 % of the measured value.
 * - **Small values.** A relative error of a value near 0 cannot be measured, and decides nothing. Below a utilisation of
 *   1 % or a cost of 1 per month, the tolerance is therefore 10 % of that floor.
 * - **Noise.** Runs with independent seeds are added until the 95 % interval of each mean lies wholly inside or wholly
 *   outside the tolerance. The mean then decides, also if the runs are used up. A wide interval thus never excuses a miss.
 * - **Busiest key.** A run reports the largest of many random counts, which exceeds the largest expected count. The
 *   estimate may therefore be exceeded by the factor that the maximum of Poisson counts has on average.
 */
import { resourcesIn, utilisationOf } from '../../../src/analysis/metrics/resource.js';
import type { EstimatedResource, EstimateResult } from '../../../src/analysis/results/estimate.js';
import { meanInterval } from '../../../src/analysis/stats/interval.js';
import { hottestOf, popularityOf } from '../../../src/experiment/predict/estimate/keys.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { metricsOfRun } from '../../../src/experiment/run/summary.js';
import { sumOf } from '../../../src/kernel/collect.js';
import { SECOND } from '../../../src/kernel/time.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { models } from '../../support/small-scenario.js';

type Kind = 'resource' | 'cost';

/** One item in one run. `busiest` is the utilisation of the busiest node. */
export interface Reading {
  readonly kind: Kind;
  readonly group: string;
  readonly name: string;
  readonly value: number;
  readonly busiest?: number;
}

export interface Comparison {
  readonly kind: Kind;
  readonly group: string;
  readonly name: string;
  readonly estimated: number | undefined;
  readonly measured: number;
  readonly isWithin: boolean;
  readonly isDecided: boolean;
  /** `absent` is an item that the estimate neither has nor lists as ignored, however small it is. */
  readonly outcome: 'agrees' | 'ignored' | 'disagrees' | 'absent';
}

const TOLERANCE = 0.1;
const FLOOR = { resource: 0.01, cost: 1 };
const RUNS_MIN = 3;
const RUNS_MAX = 20;

export function readingsOf(scenario: Scenario, seed: number): readonly Reading[] {
  const { record } = simulate(scenario, models, { seed: String(seed), histories: 'needed', isShown: false });
  const metrics = metricsOfRun(scenario, record);
  const resources = resourcesIn(metrics).flatMap((resource, i): Reading[] => {
    const { group, name, time, busy, busiest } = resource;
    const utilisation = utilisationOf(resource);
    if (utilisation === undefined) return [];
    const isStation = i < metrics.stations.size;
    const values = isStation ? { value: busy / time, busiest: busiest / time } : { value: utilisation };
    return [{ kind: 'resource', group, name, ...values }];
  });
  const costs = (record.costs ?? []).map(
    ({ group, item, perMonth }): Reading => ({ kind: 'cost', group, name: item, value: perMonth }),
  );
  return [...resources, ...costs];
}

/** `run` returns the readings of a seed. */
export function compare(
  estimate: EstimateResult,
  scenario: Scenario,
  run = (seed: number) => readingsOf(scenario, seed),
): readonly Comparison[] {
  const runs: (readonly Reading[])[] = [];
  for (;;) {
    runs.push(run(runs.length + 1));
    if (runs.length < RUNS_MIN) continue;
    const all = comparisonsOf(estimate, scenario, runs);
    if (runs.length === RUNS_MAX || all.every((each) => each.isDecided || each.outcome === 'ignored'))
      return all;
  }
}

function comparisonsOf(estimate: EstimateResult, scenario: Scenario, runs: readonly (readonly Reading[])[]) {
  // An estimated resource that no run reports has been idle.
  const unused = estimate.resources.map(
    ({ group, resource }): Reading => ({ kind: 'resource', group, name: resource, value: 0 }),
  );
  const items = Map.groupBy(
    [...runs.flat(), ...unused],
    (each) => `${each.kind} ${each.group} ${rowOf(each.name)}`,
  );
  return [...items.values()].map((readings): Comparison => {
    const { kind, group } = readings[0]!;
    const name = rowOf(readings[0]!.name);
    const resource = estimate.resources
      .filter((each) => kind === 'resource' && each.group === group && rowOf(each.resource) === name)
      .sort((a, b) => b.utilisation - a.utilisation)[0];
    const cost = estimate.groups.find((each) => each.name === group)?.costs.find(({ item }) => item === name);
    const estimated = kind === 'cost' ? cost?.perMonth : resource?.utilisation;
    const valueIn = (run: readonly Reading[], part: string) => {
      const own = run.find((each) => each.kind === kind && each.group === group && each.name === part);
      return (resource?.scope === 'node' ? own?.busiest : undefined) ?? own?.value ?? 0;
    };
    const values = [...new Set(readings.map((each) => each.name))]
      .map((part) => runs.map((run) => valueIn(run, part)))
      .sort((a, b) => meanOf(b) - meanOf(a))[0]!;
    const measured = meanOf(values);
    const least = estimated ?? 0;
    const most = (estimated ?? 0) * excessOf(resource, scenario);
    const low = Math.min(least / (1 + TOLERANCE), least - TOLERANCE * FLOOR[kind]);
    const high = Math.max(most / (1 - TOLERANCE), most + TOLERANCE * FLOOR[kind]);
    const interval = meanInterval(values)!;
    const isWithin = low <= measured && measured <= high;
    const isDecided =
      interval.high < low || interval.low > high || (low <= interval.low && interval.high <= high);
    const isIgnored = estimate.omitted.some(
      (each) =>
        each.group === group && each.kind === kind && (each.name === null || rowOf(each.name) === name),
    );
    const isAbsent = estimated === undefined && measured > 0;
    const outcome = isIgnored ? 'ignored' : isAbsent ? 'absent' : isWithin ? 'agrees' : 'disagrees';
    return { kind, group, name, estimated, measured, isWithin, isDecided, outcome };
  });
}

const meanOf = (values: readonly number[]) => sumOf(values, (each) => each) / values.length;

/**
 * One side has a row for each partition, class of keys or subscription, and the other has one row for the busiest of
 * them. Returns the name that these rows share.
 */
const rowOf = (name: string): string =>
  name
    .replace(/^partition \d+$/, 'busiest partition')
    .replace(/^partition (.+)\/\d+$/, 'busiest partition of $1')
    .replace(/^(per-key limit|consumer slots) (of class|for) .+$/, '$1');

/** The expected count of the busiest key in one run, divided by the expected count of the most popular key. */
function excessOf(resource: EstimatedResource | undefined, { clients, duration, warmUp }: Scenario): number {
  if (resource?.scope !== 'key') return 1;
  const expected = (resource.rate * (duration - warmUp)) / SECOND;
  // Above this count, the excess is a few percent and the probabilities would underflow.
  if (expected > 700) return 1;
  const factors = clients.map(({ keys, count }) => {
    const popularity = popularityOf(keys, count);
    const bands = popularity.bands.map(({ end, each }, i) => {
      const mean = (expected * each) / hottestOf(popularity);
      return { keys: end - (popularity.bands[i - 1]?.end ?? 0), mean, at: Math.exp(-mean), upTo: 0 };
    });
    // The mean of a count is the sum over n of the probability that it exceeds n.
    let maximum = 0;
    for (let n = 0; n < 2 * expected + 50; n++) {
      for (const band of bands) {
        band.upTo += band.at;
        band.at *= band.mean / (n + 1);
      }
      maximum += 1 - bands.reduce((product, { keys, upTo }) => product * Math.min(1, upTo) ** keys, 1);
    }
    return maximum / expected;
  });
  return Math.max(1, ...factors);
}
