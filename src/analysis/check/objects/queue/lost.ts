/** Finds values that a queue lost: their enqueue was acknowledged, but only later values were dequeued. */
import { byStart } from '../../../../kernel/collect.js';
import type { Operation } from '../../../history/history.js';
import { describeCommonCause } from '../../shared.js';
import type { Contradiction } from '../specification.js';
import { jsonKey, showJson } from '../value.js';

/** Explains a lost value, preferably with `stuckAt` as the evidence. Returns `undefined` if nothing was lost. */
export function explainLost(history: readonly Operation[], stuckAt: Operation): Contradiction | undefined {
  const taken = new Map<string | number, Operation>();
  for (const one of history)
    if (one.f === 'dequeue' && one.outcome === 'ok' && one.output !== null)
      taken.set(jsonKey(one.output), one);
  const puts = history.filter(({ f }) => f === 'enqueue');
  const isTaken = ({ input }: Operation) => taken.has(jsonKey(input));
  const last = puts.findLast(isTaken);
  if (last === undefined) return undefined;
  const lost = puts
    .filter((put) => put.outcome === 'ok' && put.end < last.start && !isTaken(put))
    .sort((a, b) => a.end - b.end);
  // Each incomplete dequeue may have taken one of the missing values.
  const withoutResponse = history.filter(({ f, outcome }) => f === 'dequeue' && outcome === 'info').length;
  const [first] = lost;
  if (first === undefined || lost.length <= withoutResponse) return undefined;
  const isBehind = (put: Operation) => put.start > first.end && isTaken(put);
  const stuck = puts.find((put) => isBehind(put) && taken.get(jsonKey(put.input))!.id === stuckAt.id);
  const behind = stuck ?? puts.find(isBehind)!;
  const by = taken.get(jsonKey(behind.input))!;
  const many = lost.length > 1;
  const count = many ? `${lost.length} values were` : `${showJson(first.input)} was`;
  const maybe =
    withoutResponse === 0
      ? ''
      : ` (dequeues with an unknown outcome may have removed ${withoutResponse} of them)`;
  return {
    window: [first, behind, by].sort(byStart),
    because: [
      `${count} confirmed and never seen again${maybe}, ${describeCommonCause(lost, [])}. `,
      many ? 'The first was added by ' : 'It was added by ',
      { nameOf: first },
      `; ${showJson(behind.input)}, which was enqueued after it, was dequeued by `,
      { nameOf: by },
      ' ',
      { completionOf: by },
      '.',
    ],
    whole: true,
  };
}
