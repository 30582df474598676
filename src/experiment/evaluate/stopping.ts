/**
 * The stopping rule: when runs are checked, and how strong their evidence must be.
 *
 * A verdict depends only on the runs: a bound is decided if its 95 % interval lies on one side of it. Stopping at the
 * first such verdict would favour lucky streaks. An experiment therefore stops early only if a 99 % interval decides the
 * bound too. Even for a true value right at the bound, each wrong verdict then has a probability of about 5 %.
 *
 * Source: Haybittle, Br. J. Radiol. 44 (1971); Peto et al., Br. J. Cancer 34 (1976).
 */

import { maxOf, valuesNeeded } from '../../analysis/metrics/histogram.js';
import type { Metrics } from '../../analysis/metrics/metrics.js';
import type { Verdict } from '../../analysis/verdict.js';
import { groupsOf, type Selector } from '../../language/selectors/selector.js';
import { scalable } from '../../model/control-plane.js';
import { electsLeader } from '../../model/extensions.js';
import { reachedFrom } from '../../scenario/called-groups.js';
import { boundedBy, isStatistical } from '../../scenario/expectations/bounded.js';
import { type Expectation, isMetric, withoutWindow } from '../../scenario/expectations/index.js';
import { modelOf } from '../../scenario/model-of.js';
import type { Scenario } from '../../scenario/scenario.js';
import { selectorsOf } from '../../sim/faults/index.js';
import type { Finding, Standard } from './bounds/finding.js';
import { undetectedShareOf, verdictOf } from './bounds/result.js';
import { placementChoices } from './placement.js';

/** The evidence that a verdict needs. `confidence` is one-sided, and covers the whole experiment. */
export const standardOf = (confidence: number, tolerance: number): Standard => ({
  confidence,
  sequential: confidence,
  tolerance,
});

/** The error probability of each early check, as a share of that of the last check. */
const EARLY_ERROR = 0.2;

/** The evidence that stopping needs. */
export const earlyStandardOf = (standard: Standard): Standard => ({
  ...standard,
  isEarly: true,
  confidence: 1 - EARLY_ERROR * (1 - standard.confidence),
});

/** The numbers of runs after which an experiment may stop. Beyond the last, the number doubles. */
const CHECKPOINTS = [1, 2, 3, 4, 6, 10, 16];

/** The next number of runs at which to check. */
export const checkpointAfter = (runs: number): number => CHECKPOINTS.find((each) => each > runs) ?? 2 * runs;

/** The budget of `foretell run`. It counts simulated work, so that it is the same on every machine. */
export const BUDGET = { events: 20_000_000, runsMin: 6, runsMax: 200 };

/** The number of runs that the budget allows, if each has this many events. */
export const affordableRuns = (events: number): number =>
  Math.min(BUDGET.runsMax, Math.max(BUDGET.runsMin, Math.floor(BUDGET.events / events)));

/** Fewer runs than this hardly show what differs from seed to seed, such as the placement of keys or clients. */
export const RUNS_FOR_SPREAD = 3;
/** A single operation sets a maximum, so a few runs with a large one can dominate the mean. */
const RUNS_FOR_MAXIMUM = 16;
/** With fewer runs, a value must also differ from its bound by this factor. */
export const CLEAR_FACTOR = 1.5;

/** The verdict on which an experiment may stop after this many runs, or `undefined` if it must go on. */
export function settledVerdict(
  expectation: Expectation,
  found: Finding,
  standard: Standard,
  runs: number,
  isSteady: boolean,
): Verdict | undefined {
  if (found.test === undefined) return found.verdict;
  const verdict = verdictOf(found, earlyStandardOf(standard));
  if (verdict === 'inconclusive' || verdict !== verdictOf(found, standard)) return undefined;
  if (verdict === 'pass' && hasThinTail(expectation, found)) return undefined;
  const { unit, bound, isMaximum } = boundedBy(withoutWindow(expectation))!;
  const isExtreme = verdict === 'pass' && isMaximum;
  if (runs >= (isExtreme ? RUNS_FOR_MAXIMUM : RUNS_FOR_SPREAD)) return verdict;

  const sizes = [found.value!, bound].map((each) => (unit === 'ratio' && bound > 0.5 ? 1 - each : each));
  const isClear = Math.max(...sizes) >= CLEAR_FACTOR * Math.min(...sizes);
  return isClear && (isSteady || verdict === 'fail' || runs >= RUNS_FOR_SPREAD) ? verdict : undefined;
}

/** No sample proves a share of exactly 0 or 100 %, so such a bound gets the evidence that 99.999 % would need. */
const UNDETECTED_SHARE_MAX = 1e-5;

export const mayMissRareViolations = (
  expectation: Expectation,
  found: Finding,
  standard: Standard,
): boolean => (undetectedShareOf(expectation, found, standard) ?? 0) >= UNDETECTED_SHARE_MAX;

/** Slow operations come in bursts, which the smallest sample that has a percentile easily misses. */
const hasThinTail = (bound: Expectation, { checked }: Finding): boolean =>
  isMetric(bound) && bound.metric.kind === 'quantile' && checked < 2 * valuesNeeded(bound.metric.quantile);

/** With this many runs for each node, a particular node is left out with a probability of about 1 %. */
const RUNS_PER_NODE = 4;
const LOTTERY_RUNS_MAX = 24;

/**
 * The runs needed if one random choice decides a whole run: whether a fault hits the leader, in which region the leader
 * is elected, or where lasting connections go. A few runs can then agree closely and all miss the case that matters.
 */
export function runsForLottery(scenario: Scenario, metrics: Metrics): number {
  const selectors = scenario.faults.flatMap(({ action }) => selectorsOf(action));
  const counts = scenario.nodes.map((group) => {
    const model = modelOf(scenario, group);
    if (model === undefined || group.count === 1 || scalable.of(model)) return 0;
    const isElected = electsLeader.of(model) === true;
    const own = selectors.filter((each) => groupsOf(each).size === 0 || groupsOf(each).has(group.name));
    return (isElected && scenario.regions !== undefined) || own.some((each) => isBlind(each, isElected))
      ? group.count
      : 0;
  });
  const forRoles = Math.min(LOTTERY_RUNS_MAX, RUNS_PER_NODE * Math.max(0, ...counts));
  return Math.max(forRoles, runsForPlacement(scenario, metrics));
}

/** Two connections meet at one of n nodes in one run of n, and a larger group is often the remedy that is being tested. */
const PLACEMENT_RUNS_MAX = 64;

/** The part of {@link runsForLottery} that is due to connections. */
export const runsForPlacement = (scenario: Scenario, metrics: Metrics): number =>
  Math.min(PLACEMENT_RUNS_MAX, RUNS_PER_NODE * placementChoices(scenario, metrics));

/** Whether the roles of the selected nodes differ from run to run. */
function isBlind(selector: Selector, isElected: boolean): boolean {
  switch (selector.kind) {
    case 'random':
    case 'majority':
    case 'minority':
      return selector.of.kind !== 'role';
    case 'node':
    case 'zone':
    case 'region':
      return isElected;
    case 'others':
      return isBlind(selector.of, isElected) || isBlind(selector.but, isElected);
    case 'union':
      return selector.of.some((each) => isBlind(each, isElected));
    default:
      return false;
  }
}

/** Whether the stopping rule decides the number of runs, because the file does not and has statistical bounds. */
export const addsRuns = ({ runs, expect }: Scenario): boolean =>
  runs === undefined && expect.some(isStatistical);

/** A collapse that happens in one run of five is missed in this many runs with a probability of about 1 %. */
const COLLAPSE_RUNS = 20;
const SATURATED = 0.9;

/**
 * The runs needed before a system passes in which retries could sustain an overload: requests come near their timeout
 * at a resource that cannot serve all their attempts. Some runs then collapse, while the others show no sign of it.
 */
export function runsForRetries({ clients, nodes }: Scenario, { stations }: Metrics): number {
  const calls = nodes.flatMap((group) =>
    Object.entries(group.calls).map(([target, policy]) => ({ ...policy, target })),
  );
  const mayCollapse = [...clients, ...calls].some(
    ({ target, attempts = 1, timeout = Infinity }) =>
      attempts > 1 &&
      [...stations.values()].some(
        ({ group, areas, time, servers, all }) =>
          attempts * areas.busy >= SATURATED * time * servers &&
          2 * (maxOf(all.wait) ?? 0) >= timeout &&
          reachedFrom(nodes, target).has(group),
      ),
  );
  return mayCollapse ? COLLAPSE_RUNS : 0;
}
