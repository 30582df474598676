/**
 * Compares the error rate, the percentiles and the calls per request of a run with the measurements.
 *
 * A difference counts only if it is large, and if the sampling errors of both sides cannot explain it.
 */
import { formatDuration, formatNumber, formatQuantile, formatRatio } from '../analysis/format.js';
import { type Counts, shareInterval } from '../analysis/stats/share-interval.js';
import { greatest, sumOf } from '../kernel/collect.js';
import { listed } from '../kernel/text.js';
import { type Duration, MILLISECOND } from '../kernel/time.js';
import type { Quantile } from './found.js';
import type { Simulated, Simulation, Subject } from './simulation.js';
import { type Edge, edgesOf, type Operation, type Service, type System } from './traces/system.js';

/** The requests or messages of one subject, as they were measured. */
export interface Observed {
  readonly name: string;
  readonly subject: Subject;
  /** The traced operation that does the work. */
  readonly operation: Operation | undefined;
  /** The number of latencies, and their known quantiles. */
  readonly samples: number;
  readonly quantiles: readonly Quantile[];
  readonly failures: Counts | undefined;
}

/** One comparison. `difference` is a sentence, and is absent if the two sides agree. */
export interface Checked {
  readonly statistic: 'error rate' | 'percentiles' | 'calls per request';
  readonly operation: Operation | undefined;
  readonly difference: string | undefined;
}

export const QUANTILES = [0.5, 0.99];
/** The relative differences that matter: `SMALL` for a precise measurement, and otherwise `LARGE`. */
export const SMALL = 0.08;
export const LARGE = 0.25;
export const STANDARD_ERRORS = 4;
/** Larger samples count as this large, so that their intervals can be computed. */
const SAMPLES_MAX = 1e6;

/** The least difference of latencies that matters. The delays of a simulated broker are not fitted to the traces. */
export const leastFor = (subject: Subject): Duration => ('done' in subject ? 2 : 0.1) * MILLISECOND;

export function checksOf(
  all: readonly Observed[],
  system: System,
  simulation: Simulation,
): readonly Checked[] {
  const ofRequests = all.flatMap((each) => {
    const simulated = simulation.of(each.subject);
    return simulated ? [...checkErrors(each, simulated), ...checkPercentiles(each, simulated)] : [];
  });
  const ofCalls = comparableCallers(system).flatMap((caller) =>
    edgesOf(caller).flatMap(([callee, edge]) => checkCalls(caller, callee, edge, simulation)),
  );
  return [...ofRequests, ...ofCalls];
}

function intervalOf(share: number, samples: number) {
  const count = Math.min(samples, SAMPLES_MAX);
  return shareInterval({ part: share * count, count, effect: 0, batches: count });
}

const sentence = (name: string, simulated: string, measured: string, verb = 'was'): string =>
  `The imported scenario gives ${name} ${simulated}, but ${measured} ${verb} measured.`;

function checkErrors({ name, operation, failures }: Observed, simulated: Simulated): readonly Checked[] {
  if (!failures?.count || !simulated.failures?.count) return [];
  const rateOf = ({ part, count }: Counts) => ({ rate: part / count, ...intervalOf(part / count, count) });
  const theirs = rateOf(failures);
  const own = rateOf(simulated.failures);
  const differs =
    (own.low > theirs.high || own.high < theirs.low) &&
    Math.abs(own.rate - theirs.rate) > LARGE * theirs.rate;
  const text = sentence(name, `an error rate of ${formatRatio(own.rate)}`, formatRatio(theirs.rate));
  return [{ statistic: 'error rate', operation, difference: differs ? text : undefined }];
}

/** A source that lacks the p50 or the p99, such as a histogram, is compared at its nearest quantiles. */
function checkPercentiles(observed: Observed, simulated: Simulated): readonly Checked[] {
  const { name, operation, quantiles } = observed;
  if (quantiles.length === 0 || simulated.succeeded === 0) return [];
  const nearest = new Set(
    QUANTILES.map((q) => greatest(quantiles, ({ quantile }) => -Math.abs(quantile - q))!),
  );
  const off = [...nearest].filter((each) => isOff(each, observed, simulated));
  const own = off.map(
    ({ quantile }) => `a ${formatQuantile(quantile)} of ${formatDuration(simulated.quantile(quantile))}`,
  );
  const theirs = off.map(({ value }) => formatDuration(value));
  const text = sentence(name, listed(own), listed(theirs), off.length > 1 ? 'were' : 'was');
  return [{ statistic: 'percentiles', operation, difference: off.length > 0 ? text : undefined }];
}

/** Finds the ranks of the run between which the measured value should lie. Beyond its extremes, a run shows nothing. */
function isOff(
  { quantile: q, value }: Quantile,
  { samples, subject }: Observed,
  simulated: Simulated,
): boolean {
  const { succeeded } = simulated;
  const measured = intervalOf(q, samples);
  const { low } = intervalOf(measured.low, succeeded);
  const { high } = intervalOf(measured.high, succeeded);
  const margin = Math.max(LARGE * value, leastFor(subject));
  return (
    (low * succeeded >= 1 && simulated.quantile(low) > value + margin) ||
    ((1 - high) * succeeded >= 1 && simulated.quantile(high) < value - margin)
  );
}

/** A consumer may be traced once for a batch of messages, and recursive calls are replaced by waits. */
function comparableCallers({ services, topics }: System): readonly Service[] {
  return [...services.values()].filter(
    (service) =>
      ![...topics.values()].some(({ subscriptions }) => subscriptions.has(service)) &&
      ![...service.operations.values()].some(({ slots }) => slots.some(({ isRecursive }) => isRecursive)),
  );
}

function checkCalls(
  caller: Service,
  callee: Service,
  { perVisit }: Edge,
  simulation: Simulation,
): readonly Checked[] {
  const { attempts, requests } = simulation.calls(caller.name, callee.name);
  if (requests === 0) return [];
  const operations = [...caller.operations.values()];
  const visits = sumOf(operations, (each) => each.visits);
  const theirs = perVisit.sum / caller.requests;
  const own = attempts / requests;
  const ofTraces =
    Math.max(0, perVisit.squares - (perVisit.sum * perVisit.sum) / visits) /
    (caller.requests * caller.requests);
  const standardError = Math.sqrt(ofTraces * (1 + visits / requests));
  const differs = Math.abs(own - theirs) > Math.max(SMALL * theirs, STANDARD_ERRORS * standardError);
  const text = sentence(
    caller.name,
    `${formatNumber(own)} calls to ${callee.name} per request, including retries`,
    formatNumber(theirs),
    'were',
  );
  const operation = greatest(operations, ({ slots }) =>
    sumOf(slots, (slot) => (slot.callee.service === callee ? slot.calls : 0)),
  );
  return [{ statistic: 'calls per request', operation, difference: differs ? text : undefined }];
}
