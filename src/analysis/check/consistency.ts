/** Selects and runs the checker for causal consistency, sequential consistency, lost updates or bounded staleness. */
import { greatest } from '../../kernel/collect.js';
import { formatCount, formatDuration, formatRatio } from '../format.js';
import type { ConsistencyName, StalenessBound } from '../history/guarantee-names.js';
import type { Operation } from '../history/history.js';
import { checkCausal } from './causal.js';
import type { SessionResult } from './guarantee.js';
import { checkLostUpdates, type LostUpdatesOptions } from './lost-updates.js';
import { checkSequential } from './sequential.js';
import { completionDescriber } from './sessions/explain.js';
import { isRead, writtenBy } from './sessions/history.js';
import { measureStaleness, type Staleness, type StalenessOptions, type StaleRead } from './staleness.js';
import { withWitness } from './witness.js';

const CHECKERS = { sequential: checkSequential, causal: checkCausal, 'no-lost-updates': checkLostUpdates };

export const checkConsistency = (
  operations: readonly Operation[],
  name: ConsistencyName,
  options: LostUpdatesOptions,
): SessionResult => withWitness(operations, (part) => CHECKERS[name](part, options));

export interface BoundedStaleness extends SessionResult {
  /** Description of the staleness found. */
  readonly observed: string;
  /** The maximum staleness, in the unit of the bound. */
  readonly value: number;
}

/** Checks whether all reads are within the bound. */
export const checkStaleness = (
  operations: readonly Operation[],
  bound: StalenessBound,
  options: StalenessOptions,
): BoundedStaleness => withWitness(operations, (part) => checkBound(part, bound, options));

function checkBound(
  operations: readonly Operation[],
  { unit, limit, inclusive }: StalenessBound,
  options: StalenessOptions,
): BoundedStaleness {
  const staleness = measureStaleness(operations, options);
  const { checked, couldBeStale, stale } = staleness;
  if (!couldBeStale)
    return { verdict: 'pass', checked: 0, reason: whyNothing(operations, checked), observed: '', value: 0 };
  const of = (each: StaleRead) => (unit === 'time' ? each.time : each.versions);
  const worst = greatest(stale, of);
  const value = worst === undefined ? 0 : of(worst);
  const seen = { observed: describeStaleness(staleness), value };
  if (unit === 'time' && stale.length > 0 && !operations.some(({ invokedAt }) => invokedAt !== 0))
    return {
      verdict: 'inconclusive',
      reason: 'the history has no timestamps, so staleness can be checked only in versions',
      checked,
      ...seen,
    };
  if (worst === undefined || (inclusive ? value <= limit : value < limit))
    return { verdict: 'pass', checked, ...seen };
  const { read, missed } = worst;
  const failure = { explanation: explainStale(worst, options.object), window: [missed, read] };
  return { verdict: 'fail', checked, failure, ...seen };
}

function whyNothing(operations: readonly Operation[], reads: number): string {
  const why =
    reads > 0
      ? 'no read could be stale, because none followed an acknowledged write to the same key and target'
      : 'no read returned a value that can be traced to exactly one write to the same target';
  const other = operations.find((each) => !isRead(each.f) && writtenBy(each) === undefined);
  return other === undefined
    ? why
    : `${why}. The staleness check supports read, write, cas and append, but not ${other.f}`;
}

/** Summarises staleness, for example `at most 340 ms and 2 versions behind; 4.2 % of 9,800 reads were stale`. */
function describeStaleness({ checked, stale }: Staleness): string {
  if (stale.length === 0) return `none of ${formatCount(checked, 'read')} was stale`;
  const most = (of: (each: StaleRead) => number) => stale.reduce((max, each) => Math.max(max, of(each)), 0);
  const time = formatDuration(most(({ time }) => time));
  const versions = formatCount(
    most(({ versions }) => versions),
    'version',
  );
  return `at most ${time} and ${versions} behind; ${formatRatio(stale.length / checked)} of ${formatCount(checked, 'read')} stale`;
}

/** Explains one stale read: how far it was behind, and what it should have returned. */
export function explainStale({ read, missed, time, versions }: StaleRead, object: string): string {
  const describe = completionDescriber(object, read.invokedAt !== 0 || missed.invokedAt !== 0);
  const behind = time === 0 ? '' : ` by ${formatDuration(time)}`;
  const count = formatCount(versions, 'version');
  const far = behind === '' ? ` by ${count}` : `${behind} (${count})`;
  return (
    `${describe(read)} is stale${far}: ${describe(missed)} had been acknowledged ` +
    'before the read began, and is newer than the value that the read returned.'
  );
}
