/** The counting checkers of `foretell check`: Jepsen's checkers for sets, queues, counters and unique ids. */

import type { CountingMap } from '../../../analysis/check/counting/checker.js';
import {
  type CountingHistoryOptions,
  checkCountingHistory,
} from '../../../analysis/check/counting/from-text.js';
import { mapWithVerdict } from '../../../analysis/check/counting.js';
import { formatCount } from '../../../analysis/format.js';
import type { CountingCheckerName } from '../../../analysis/history/counting-names.js';
import type { HistoryText } from '../../../analysis/history/event-fields.js';
import { parseQuantity } from '../../../language/quantity.js';
import { UsageError } from '../exit.js';
import type { Named } from './guarantee.js';
import { accepted, type CheckOutput, failureText, resultText, wrapped } from './output.js';

export interface CountingFlags extends Omit<CountingHistoryOptions, 'accounts' | 'faults'> {
  readonly accounts?: string;
}

const FAILURES_SHOWN = 3;
const ONLY_RANGES =
  'as in Jepsen, each read was only compared with the least and the greatest possible value; --object counter checks that the additions can give its exact value';

export function checkCountingOf(
  file: string,
  history: HistoryText,
  { name: checker, bound }: Named<CountingCheckerName>,
  { accounts, ...flags }: CountingFlags,
): CheckOutput {
  const { result, summary, notes } = accepted(
    file,
    checkCountingHistory(history, checker, {
      ...flags,
      ...(checker === 'lag' && { lagMax: lagOf(bound) }),
      ...(accounts !== undefined && { accounts: accounts.split(/[,\s]+/).filter((each) => each !== '') }),
    }),
  );
  const { checked, map, failures } = result;
  // `valid?` keeps the answer of Jepsen, which accepts such a history.
  const isEmpty = checked === 0 && result.verdict === 'pass';
  const verdict = isEmpty ? 'inconclusive' : result.verdict;
  const reason = isEmpty ? 'the history contains nothing to check' : result.reason;
  const { operations, ok, fail, info, others, skippedEvents } = summary;
  const [failure = null, ...otherFailures] = failures;
  const metrics = Object.entries(map).flatMap(metricText);
  return {
    verdict,
    failure: failures[0],
    json: {
      history: file,
      checker,
      ...mapWithVerdict(result),
      verdict,
      reason: reason ?? null,
      checked,
      failure,
      otherFailures,
      summary: { ...summary, notes },
    },
    text: resultText({
      verdict,
      title: `${file} by ${checker}`,
      reason,
      shown: [
        ...failures.slice(0, FAILURES_SHOWN).flatMap(failureText),
        ...(failures.length > FAILURES_SHOWN ? ['… and more (see --json)', ''] : []),
        ...wrapped(metrics.join(', ')),
      ],
      counts: [`${operations} operations: ${ok} ok, ${fail} fail, ${info} info; ${checked} checked`],
      notes: [
        ...notes,
        ...(checker === 'counter' && verdict === 'pass' ? [ONLY_RANGES] : []),
        ...(others > 0
          ? [
              `${formatCount(others, 'operation')} that ${checker} does not support ${others === 1 ? 'was' : 'were'} ignored`,
            ]
          : []),
        ...(skippedEvents > 0
          ? [`${skippedEvents} events of processes other than clients were skipped`]
          : []),
      ],
    }),
  };
}

/** Parses a bound such as `< 5s` and returns the maximum allowed lag in ns. */
function lagOf(bound = ''): number {
  const [, comparison, duration = ''] = /^(<=?)(.*)$/.exec(bound) ?? [];
  const read = parseQuantity('duration', duration);
  if (read.ok) return comparison === '<' ? read.value - 1 : read.value;
  throw new UsageError(`lag needs an upper bound, as in --expect "lag < 5s"${bound && `, not ${bound}`}`);
}

/** Formats a count, or latencies by quantile. Lists are omitted here and appear only in the JSON output. */
function metricText([name, value]: [string, CountingMap[string]]): string[] {
  if (typeof value === 'number') return [`${name} ${value}`];
  if (!name.endsWith('-latencies')) return [];
  const quantiles = Object.entries(value as CountingMap).sort(([p], [q]) => Number(p) - Number(q));
  return [`${name} ${quantiles.map(([q, ms]) => `${ms} ms (${Number(q) * 100} %)`).join(' ')}`];
}
