/**
 * Outages: periods in which operations were in progress but none succeeded.
 *
 * This file computes them from the whole history of a run, and `record/outages.ts` during the run. Times are in ns.
 *
 * Definitions:
 * - A success is `ok`, `no` or a fallback response. An outage lies between two consecutive successes. It begins at the
 *   first success or at the start of the next operation, whichever is later. It ends at the second success or at the
 *   end of the run.
 * - An operation is in progress from its intended start (`intendedAt`, else `invokedAt`) until its client receives a
 *   response or gives up.
 * - A pause, in which no operation is in progress, shows neither an outage nor a recovery. It is part of an outage only
 *   if the next operation also fails, or waits for longer than the pause lasted. Otherwise the last failure ends it.
 * - An operation is ignored if one that started later succeeded sooner, because its delay may be due to one lost message.
 * - The time before the first success is start-up and counts only after the first fault. If no operation succeeds, the
 *   outage lasts from the first operation to the end.
 * - Only the time between the end of the warm-up and the scenario's duration counts.
 */
import { groupedBy } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { type Classifier, classifier, type KeyClass } from '../../language/keys/classes.js';
import { hasResponse, type Operation } from '../history/history.js';
import { isIdle, type Outage, type Outages, type RunRecord } from '../run-record.js';

export type { Outage, Outages };

/** The time from a request to the next success. No operation was in progress from `pausedAt` until `resumedAt`. */
export interface Gap extends Outage {
  /** The end of the last failure before `resumedAt`. */
  readonly pausedAt: Instant;
  /** The start of the oldest operation that is still in progress at `to`, or else `to`. */
  readonly resumedAt: Instant;
}

interface Classified {
  readonly keyClasses?: readonly KeyClass[] | undefined;
  readonly faults?: readonly unknown[];
}

/** Reports show outages only if there are faults, so other runs do not spend time on those of each class of keys. */
const outageClassifier = ({ keyClasses = [], faults = [] }: Classified): Classifier =>
  classifier(faults.length > 0 ? keyClasses : []);

/**
 * The outages of each client group in a run: first for all operations together, then for each operation name in order
 * of first appearance, and then for each class of keys.
 */
export function outagesOf(
  record: Pick<RunRecord, 'clients' | 'endedAt' | 'faults'>,
  scenario: { readonly warmUp: Instant; readonly duration: Instant } & Classified,
): readonly Outages[] {
  const { warmUp, duration } = scenario;
  const classOf = outageClassifier(scenario);
  const { endedAt, faults } = record;
  const firstFaultAt = faults.reduce(
    (first, fault) => (isIdle(fault) ? first : Math.min(first, fault.from)),
    Infinity,
  );
  return record.clients.flatMap(({ name: client, operations, outages: found }) => {
    if (found !== undefined) return found.map((each) => withStartUp(each, firstFaultAt));
    const byName = groupedBy(operations, ({ f, name = f }) => name);
    const byClass = [...groupedBy(operations, ({ key }) => classOf(key))].filter(
      ([name]) => name !== undefined,
    );
    return [[undefined, operations] as const, ...byName, ...byClass].map(([operation, own]): Outages => {
      const hasOperations = own.some((each) => endOf(each, endedAt) > warmUp && startOf(each) < duration);
      const outages = findGaps(own, endedAt, firstFaultAt).flatMap((gap) => outagesIn(gap, warmUp, duration));
      return {
        client,
        operation,
        outages: hasOperations ? outages : undefined,
      };
    });
  });
}

function withStartUp({ startUp = [], ...found }: Outages, firstFaultAt: Instant): Outages {
  const early = startUp
    .filter(({ to }) => to > firstFaultAt)
    .map(({ from, to }) => ({ from: Math.max(from, firstFaultAt), to }));
  return { ...found, outages: found.outages && [...early, ...found.outages] };
}

/** Length of the longest outage, 0 if there was none; `undefined` without operations. */
export function longestOutage({ outages }: Pick<Outages, 'outages'>): Duration | undefined {
  return outages?.reduce((max, each) => Math.max(max, lengthOf(each)), 0);
}

/** Finds all gaps, sorted by time. Before the first success, only the time after `startUpUntil` counts. */
export function findGaps(
  operations: readonly Operation[],
  endedAt: Instant,
  startUpUntil: Instant = Infinity,
): readonly Gap[] {
  const from = new Float64Array(operations.map(startOf));
  const to = new Float64Array(operations.map((operation) => endOf(operation, endedAt)));
  const witnesses = orderBy(from);
  const successes = orderBy(to).filter((i) => hasResponse(operations[i]!));
  const gaps: Gap[] = [];
  let last = -1;
  let overtaken = -1;
  let next = 0;
  const upTo = (end: Instant, earliest = last) => {
    while (next < witnesses.length) {
      const i = witnesses[next]!;
      // An operation that is skipped here stays irrelevant, because completion times only increase.
      if (from[i]! >= overtaken && to[i]! > last) break;
      next++;
    }
    const first = next < witnesses.length ? from[witnesses[next]!]! : end;
    const start = Math.max(first, earliest);
    if (start >= end) return;
    let pausedAt = first;
    while (next < witnesses.length && to[witnesses[next]!]! < end)
      pausedAt = Math.max(pausedAt, to[witnesses[next++]!]!);
    const resumedAt = next < witnesses.length ? Math.min(from[witnesses[next]!]!, end) : end;
    gaps.push({ from: start, to: end, pausedAt, resumedAt });
  };
  for (const i of successes) {
    upTo(to[i]!, last < 0 ? startUpUntil : last);
    last = to[i]!;
    overtaken = Math.max(overtaken, from[i]!);
  }
  upTo(endedAt);
  return gaps;
}

/** The outages in a gap, as far as they lie between `start` and `end`. */
export function outagesIn({ from, to, pausedAt, resumedAt }: Gap, start: Instant, end: Instant): Outage[] {
  const part = (a: Instant, b: Instant) => ({ from: Math.max(a, from, start), to: Math.min(b, end) });
  const isContinuous = resumedAt - pausedAt <= to - resumedAt;
  const parts = isContinuous ? [part(from, to)] : [part(from, pausedAt), part(resumedAt, to)];
  return parts.filter((each) => lengthOf(each) > 0);
}

/** Indices sorted by value, stable. Histories are almost sorted, which makes this fast. */
function orderBy(values: Float64Array): number[] {
  return Array.from(values, (_, i) => i).sort((a, b) => values[a]! - values[b]! || a - b);
}

/** When the operation should have started. */
const startOf = ({ intendedAt, invokedAt }: Operation): Instant => intendedAt ?? invokedAt;

/** When the operation completed or was abandoned, or else when the run ended. */
const endOf = (operation: Operation, endedAt: Instant): Instant =>
  Math.max(operation.completedAt ?? endedAt, startOf(operation));

const lengthOf = ({ from, to }: Outage): Duration => to - from;
