/** `foretell check --checker`: Jepsen's checkers for sets, queues, counters and unique ids. */
import { checkTallyHistory, type TallyHistoryOptions } from '../../../analysis/check/tallies/from-text.js';
import type { TallyMap } from '../../../analysis/check/tallies/tally.js';
import { mapWithVerdict } from '../../../analysis/check/tallies.js';
import type { HistoryText } from '../../../analysis/history/event-fields.js';
import type { TallyName } from '../../../analysis/history/tally-names.js';
import { parseQuantity } from '../../../language/quantity.js';
import { UsageError } from '../exit.js';
import { type Answer, accepted, answerText, failureText, wrapped } from './answer.js';

export interface TallyFlags extends Omit<TallyHistoryOptions, 'accounts' | 'faults'> {
  readonly accounts?: string;
  readonly bound?: string;
}

const FAILURES_SHOWN = 3;

export function checkTallyOf(
  file: string,
  history: HistoryText,
  checker: TallyName,
  { accounts, bound, ...flags }: TallyFlags,
): Answer {
  const { result, summary, notes } = accepted(
    file,
    checkTallyHistory(history, checker, {
      ...flags,
      ...(checker === 'lag' && { lagMax: lagOf(bound) }),
      ...(accounts !== undefined && { accounts: accounts.split(/[,\s]+/).filter((each) => each !== '') }),
    }),
  );
  const { verdict, reason, judged, map, failures } = result;
  const { operations, ok, fail, info, others, skippedEvents } = summary;
  const [failure = null, ...otherFailures] = failures;
  const figures = Object.entries(map).flatMap(figureText);
  return {
    verdict,
    json: {
      ...{ history: file, checker, ...mapWithVerdict(result), verdict, reason: reason ?? null, judged },
      ...{ failure, otherFailures, summary: { ...summary, notes } },
    },
    text: answerText({
      verdict,
      title: `${file} by ${checker}`,
      reason: verdict === 'inconclusive' ? reason : undefined,
      shown: [
        ...failures.slice(0, FAILURES_SHOWN).flatMap(failureText),
        ...(failures.length > FAILURES_SHOWN ? ['… and more (--json has them)', ''] : []),
        ...wrapped(figures.join(', ')),
      ],
      counts: [`${operations} operations: ${ok} ok, ${fail} fail, ${info} info; ${judged} judged`],
      notes: [
        ...notes,
        ...(others > 0 ? [`${others} operations that ${checker} does not know were left out`] : []),
        ...(skippedEvents > 0
          ? [`${skippedEvents} events of processes that are no clients were skipped`]
          : []),
        ...(judged === 0 && verdict === 'pass' ? ['nothing was there to be judged'] : []),
      ],
    }),
  };
}

function lagOf(bound = ''): number {
  const read = parseQuantity('duration', bound);
  if (read.ok) return read.value;
  throw new UsageError(`--checker lag needs a duration, as in --bound 5s${bound && `, not ${bound}`}`);
}

/** Shows counts, and latencies by quantile; lists are only in the JSON output. */
function figureText([name, value]: [string, TallyMap[string]]): string[] {
  if (typeof value === 'number') return [`${name} ${value}`];
  if (!name.endsWith('-latencies')) return [];
  const quantiles = Object.entries(value as TallyMap).sort(([p], [q]) => Number(p) - Number(q));
  return [`${name} ${quantiles.map(([q, ms]) => `${ms} ms (${Number(q) * 100} %)`).join(' ')}`];
}
