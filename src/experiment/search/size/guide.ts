/**
 * Predicts from the runs so far where a resource saturates, and where a metric reaches its bound.
 *
 * By the utilisation law, utilisation is proportional to the arrival rate and inversely proportional to the capacity.
 * Caches, batching and retries break this proportion, so a prediction only chooses the next value. It never decides one.
 */

import { utilisationsOf } from '../../../analysis/metrics/resource.js';
import { log } from '../../../kernel/math/log.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { usedBy } from '../../explain/interventions/score.js';
import { changeOf } from '../../run/constant-load.js';
import { relevantResources } from '../../run/key-classes.js';
import type { Axis } from './axis.js';
import type { Tried } from './outcome.js';
import type { Guide } from './search.js';

/** A run with this many events takes a noticeable part of a second. */
const COSTLY_EVENTS = 200_000;
/** A metric that uses this share of its bound may be close to failing. */
const NEAR_BOUND = 0.5;
/** Metrics that differ by more than this factor say little about the values between them. */
const INTERPOLATED_MAX = 8;

export const isCostly = ([first]: readonly Tried[]): boolean =>
  (first?.evaluation.events ?? 0) >= COSTLY_EVENTS;

/** `tried` grows as the search goes on. */
export function guideOf(tried: readonly Tried[], saturation?: (value: Tried) => number | undefined): Guide {
  const at = (value: number) => tried.find(({ number }) => number === value)!;
  return {
    saturation: (value) => saturation?.(at(value)),
    crossing: (passed, failed) => crossingOf(at(passed), at(failed)),
    isCostly: () => isCostly(tried),
  };
}

/** Interpolates the logarithm of each metric, because queues make it rise ever faster. */
function crossingOf(passed: Tried, failed: Tried): number | undefined {
  if (failed.evaluation.verdict !== 'fail' || failed.evaluation.isGrowing) return undefined;
  const shares = failed.evaluation.bounds.flatMap((bound, i) => {
    const [below, above] = [usedBy(passed.evaluation.bounds[i]!), usedBy(bound)];
    return above > 1 && below < 1 && above < INTERPOLATED_MAX * below ? log(below) / log(below / above) : [];
  });
  return shares.length === 0
    ? undefined
    : passed.number + Math.min(...shares) * (failed.number - passed.number);
}

/** Returns `undefined` unless the parameter is the arrival rate, or the node count or capacity of a busiest resource. */
export function saturationOf(
  { path, unit }: Axis['parameter'],
  scenario: Scenario,
  { number, evaluation: { load, busiest, bounds, verdict, metrics } }: Tried,
): number | undefined {
  // A design that is near its bound may be limited by its busiest period, such as that of a fault.
  const isNear = verdict === 'pass' && bounds.some((each) => usedBy(each) >= NEAR_BOUND);
  if (load && isNear && path === 'load' && unit === '1/s' && changeOf(scenario))
    return (
      number /
      Math.max(load, ...relevantResources(scenario, metrics).flatMap((each) => utilisationsOf(each, metrics)))
    );
  // Under a changing load, the mean utilisation says little about the peak.
  if (!load || changeOf({ ...scenario, faults: [] })) return undefined;
  if (path === 'load') return unit === '1/s' ? number / load : undefined;
  const [section, group, key] = path.split('.');
  const isVaried = busiest.some(
    (each) => each.group === group && (key === 'count' || each.capacity === number),
  );
  return section === 'nodes' && isVaried ? number * load : undefined;
}
