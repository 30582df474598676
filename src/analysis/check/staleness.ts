/**
 * Measures the staleness of reads, in time and in versions.
 *
 * A read misses a version if that version is newer than the read's result and was acknowledged before the read began.
 * Staleness in versions is the number of missed versions. Staleness in time runs from the first missed acknowledgement
 * to the start of the read. See P. Bailis et al., "Probabilistically bounded staleness", VLDB 2012, §2.
 *
 * The order of versions is known if it was recorded (`order`), and for lists each read shows it. Otherwise it is
 * inferred from real time: a write is newer than every version that took effect before it began. The inferred order
 * gives a lower bound on staleness. The check applies to registers and lists whose written
 * values are unique. It takes O(operations × log(operations per key)) time.
 */
import type { Duration } from '../../kernel/time.js';
import type { Operation } from '../history/history.js';
import type { GuaranteeOptions } from './guarantee.js';
import { NONE, readHistory, type SessionHistory } from './sessions/history.js';
import { readLists } from './sessions/lists.js';
import type { KnownOrder } from './sessions/order.js';
import { countMissed, indexByPosition, type WritesByPosition } from './staleness/later.js';
import { placesOf } from './staleness/places.js';

export interface StalenessOptions extends GuaranteeOptions {
  /** The order in which the writes of a key took effect, if known. */
  readonly order?: KnownOrder;
}

export interface StaleRead {
  readonly read: Operation;
  /** The first acknowledged write that the read missed. */
  readonly missed: Operation;
  readonly time: Duration;
  readonly versions: number;
}

export interface Staleness {
  /** Number of reads whose staleness can be determined. */
  readonly checked: number;
  /** Whether any checked read began after a write of its key was acknowledged. */
  readonly couldBeStale: boolean;
  /** Stale reads, sorted by invocation. */
  readonly stale: readonly StaleRead[];
}

/** Checks operations, which must be sorted by invocation. */
export function measureStaleness(operations: readonly Operation[], options: StalenessOptions): Staleness {
  const { object, of = () => true, order } = options;
  const isList = object === 'list-append';
  const history = readHistory(operations, options);
  const places = placesOf(history, isList ? readLists(history) : undefined, order);
  const later = indexWritesByKey(history, places.write);
  const late: { read: number; missed: number; after: number }[] = [];
  let checked = 0;
  let couldBeStale = false;
  operations.forEach((operation, read) => {
    const after = places.shown[read]!;
    if (Number.isNaN(after) || operation.outcome !== 'ok' || !of(operation)) return;
    checked++;
    const own = later[history.key[read]!];
    if (own === undefined) return;
    couldBeStale ||= operations[own.writes[0]!]!.end < operation.start;
    const missed = own.firstAfter(after);
    if (missed !== NONE && operations[missed]!.end < operation.start) late.push({ read, missed, after });
  });
  const versions = countMissed(late, history, later);
  const stale = late.map(({ read, missed }, i): StaleRead => {
    const [one, other] = [operations[read]!, operations[missed]!];
    const time = Math.max(0, one.invokedAt - (other.completedAt ?? one.invokedAt));
    return { read: one, missed: other, time, versions: versions[i]! };
  });
  return { checked, couldBeStale, stale };
}

/** For each key, indexes the acknowledged writes whose position in the version order is known. */
function indexWritesByKey(
  { operations, key, keys, writes }: SessionHistory,
  place: Float64Array,
): readonly (WritesByPosition | undefined)[] {
  const own: number[][] = Array.from({ length: keys }, () => []);
  for (let i = 0; i < operations.length; i++)
    if (writes[i] === 1 && operations[i]!.outcome === 'ok' && !Number.isNaN(place[i]!)) own[key[i]!]!.push(i);
  return own.map((each) => (each.length === 0 ? undefined : indexByPosition(each, place, operations)));
}
