/**
 * Checkers that count operations and answers, for queues, sets, counters and ids, and for two anomalies of reads over
 * several keys. Defined like the checkers of Jepsen and Maelstrom with the same names, so that they give the same
 * results.
 *
 * They need no search: linear time, a million operations in seconds.
 */
import { groupedBy } from '../../kernel/collect.js';
import type { Json, Operation } from '../history/history.js';
import { byDeliveryName, TALLY_FUNCTIONS, type TallyName } from '../history/tally-names.js';
import { validOf, worst } from '../verdict.js';
import { jsonKey, nameOfJson } from './objects/value.js';
import { bank } from './tallies/bank.js';
import { causalReverse } from './tallies/causal-reverse.js';
import { counter } from './tallies/counter.js';
import { delivery } from './tallies/delivery.js';
import { longFork } from './tallies/long-fork.js';
import { pnCounter } from './tallies/pn-counter.js';
import { queue } from './tallies/queue.js';
import { set } from './tallies/set.js';
import { setFull } from './tallies/set-full.js';
import {
  FAILURES_MAX,
  type Tally,
  type TallyChecker,
  type TallyMap,
  type TallyOptions,
} from './tallies/tally.js';
import { totalQueue } from './tallies/total-queue.js';
import { uniqueIds } from './tallies/unique-ids.js';

export type { Tally, TallyChecker, TallyOptions };

const CHECKERS: { readonly [name in TallyName]: TallyChecker } = {
  queue,
  'total-queue': totalQueue,
  set,
  'set-full': setFull,
  counter,
  'pn-counter': pnCounter,
  'unique-ids': uniqueIds,
  'long-fork': longFork,
  'causal-reverse': causalReverse,
  comments: causalReverse,
  bank,
  ...byDeliveryName(delivery),
  lag: delivery('lag'),
};

export const tallyCheckerOf = (name: TallyName): TallyChecker => CHECKERS[name];

/** Judges each key separately. Operations must be sorted by invocation, and include failed ones. */
export function checkTally(
  operations: readonly Operation[],
  name: TallyName,
  options: TallyOptions = {},
): Tally {
  const checker = tallyCheckerOf(name);
  const refused = operations.find(({ f }) => checker.refuses?.[f] !== undefined);
  if (refused !== undefined) {
    const reason = `there is a ${refused.f} (event ${refused.start}): ${checker.refuses?.[refused.f]}`;
    return { verdict: 'inconclusive', reason, judged: 0, map: { error: reason }, failures: [] };
  }
  const known = operations.filter(({ f }) => TALLY_FUNCTIONS[name].includes(f));
  const keyed = known.filter(({ key }) => key !== undefined);
  const byKey = groupedBy(keyed, ({ key }) => jsonKey(key!));
  if (byKey.size === 0 || checker.knowsKeys) return checker.check(known, options);
  const parts = [...byKey.values()].map((own) => ({ key: own[0]!.key!, tally: checker.check(own, options) }));
  return together(parts);
}

interface Part {
  readonly key: Json;
  readonly tally: Tally;
}

/** Combines the keys as in Jepsen's independent checker: `results` by key, and the failed keys in `failures`. */
function together(parts: readonly Part[]): Tally {
  const verdict = worst(parts.map(({ tally }) => tally.verdict));
  const undecided = parts.find(({ tally }) => tally.verdict === 'inconclusive');
  const named = ({ key, tally }: Part): [string, TallyMap] => [nameOfJson(key), mapWithVerdict(tally)];
  return {
    verdict,
    ...(verdict === 'inconclusive' && {
      reason: `key ${JSON.stringify(undecided?.key)}: ${undecided?.tally.reason}`,
    }),
    judged: parts.reduce((sum, { tally }) => sum + tally.judged, 0),
    map: {
      results: Object.fromEntries(parts.map(named)),
      failures: parts.filter(({ tally }) => tally.verdict !== 'pass').map(({ key }) => key),
    },
    failures: parts
      .flatMap(({ key, tally }) =>
        tally.failures.map((failure) => ({
          ...failure,
          explanation: `key ${JSON.stringify(key)}: ${failure.explanation}`,
        })),
      )
      .slice(0, FAILURES_MAX),
  };
}

/** The result in Jepsen's format. */
export const mapWithVerdict = ({ verdict, map }: Tally): TallyMap & { 'valid?': boolean | 'unknown' } =>
  Object.assign({ 'valid?': validOf(verdict) }, map);
