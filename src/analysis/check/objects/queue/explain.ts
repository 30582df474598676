/**
 * Explains the violations of a queue, with the operations that show them.
 *
 * An explanation describes the moment at which the violation first shows. Operations that completed later count as
 * incomplete.
 */
import { byStart } from '../../../../kernel/collect.js';
import { invariant } from '../../../../kernel/invariant.js';
import type { Json, Operation } from '../../../history/history.js';
import { describeCommonCause } from '../../shared.js';
import type { Contradiction, ExplanationPart } from '../specification.js';
import { jsonKey, showJson } from '../value.js';
import { type Item, isPutting, isTaking, type Pairing } from './pairing.js';
import type { Violation } from './patterns.js';

/** The maximum number of other values to list that an unfinished dequeue may have removed. */
const RIVALS_SHOWN = 16;
const HELD_SHOWN = 4;

export function explainViolation(
  violation: Violation,
  pairing: Pairing,
  history: readonly Operation[],
  stuckAt: Operation,
): Contradiction {
  const description = partOf(violation, pairing, history);
  const { window, because } = description;
  const lost = violation.kind === 'overtaken' ? explainLost(history, stuckAt) : undefined;
  if (lost !== undefined) {
    // The first illegal completion may have a cause other than the loss, so check whether the loss involves it.
    const isShown = lost.window.some(({ id }) => id === stuckAt.id);
    return isShown ? lost : { ...lost, window: [...lost.window, ...window] };
  }
  if (window.some(({ id }) => id === stuckAt.id)) return description;
  // `stuckAt` matters only because it completed without removing the value, so the explanation says so.
  const late = [' Before it completed, ', { nameOf: stuckAt }, ' could still have removed the value.'];
  return { window: [...window, stuckAt], because: [...because, ...late] };
}

function partOf(violation: Violation, pairing: Pairing, history: readonly Operation[]): Contradiction {
  switch (violation.kind) {
    case 'too often':
      return explainTooOften(violation.dequeue, pairing, history);
    case 'overtaken':
      return overtaken(violation.first, violation.second, pairing, history);
    case 'never empty':
      return neverEmpty(violation.dequeue, violation.held, pairing);
  }
}

/** Explains a value that was dequeued more often than it had been enqueued. */
export function explainTooOften(
  last: Operation,
  { initial }: Pairing,
  history: readonly Operation[],
): Contradiction {
  const key = jsonKey(last.output);
  const value = showJson(last.output);
  const puts = history.filter((one) => isPutting(one) && jsonKey(one.input) === key);
  const takes = history
    .filter((one) => isTaking(one) && jsonKey(one.output) === key && one.end <= last.end)
    .sort((a, b) => a.end - b.end);
  const window = [...puts, ...takes].sort(byStart);
  const times =
    initial.filter((each) => jsonKey(each) === key).length +
    puts.filter(({ start }) => start < last.end).length;
  const [first] = takes;
  if (times === 0 || first === undefined) {
    const [late] = puts;
    if (late === undefined) return { window, because: [`${value} was never enqueued.`] };
    const only: ExplanationPart[] = [{ nameOf: late }, ' was invoked only ', { invocationOf: late }, '.'];
    return { window, because: [`${value} had not been enqueued by then: `, ...only] };
  }
  const because: ExplanationPart[] = [
    `${value} was enqueued ${times === 1 ? 'once' : `at most ${times} times`}, but dequeued ${takes.length} times: first by `,
    { nameOf: first },
    ' ',
    { completionOf: first },
    ', last by ',
    { nameOf: last },
    ' ',
    { completionOf: last },
    '.',
  ];
  return { window, because, whole: true };
}

function overtaken(
  first: Item,
  second: Item,
  pairing: Pairing,
  history: readonly Operation[],
): Contradiction {
  const { dequeue } = second;
  invariant(dequeue !== undefined, 'a value that overtakes another was dequeued');
  const gone: ExplanationPart[] = [
    ' The first value was still in the queue when ',
    { nameOf: dequeue },
    ' completed ',
  ];
  const left = explainStillQueued(first, pairing, history);
  return {
    window: [...operationsOf(first), ...operationsOf(second), ...left.window],
    because: [
      ...inFront(first, second),
      ...gone,
      { completionOf: dequeue },
      ', having dequeued the second value: ',
      ...left.because,
    ],
  };
}

function inFront(first: Item, second: Item): ExplanationPart[] {
  const both = `${showJson(first.value)} was in front of ${showJson(second.value)}`;
  if (first.enqueue === undefined) return [`${both}, because it was in the queue from the start.`];
  invariant(second.enqueue !== undefined, 'an initial value is never behind a value that was enqueued later');
  return [
    `${both}, because `,
    { nameOf: first.enqueue },
    ' completed ',
    { completionOf: first.enqueue },
    ', before ',
    { nameOf: second.enqueue },
    ' was invoked ',
    { invocationOf: second.enqueue },
    '.',
  ];
}

/** Explains why a value cannot have been dequeued in time. */
function explainStillQueued(item: Item, pairing: Pairing, history: readonly Operation[]): Contradiction {
  const { rank, rivals, takers } = rivalsOf(item, pairing);
  if (rank > 0)
    return { window: [...rivals.flatMap(operationsOf), ...takers], because: [tooFewDequeues(rank), '.'] };
  if (rank === -1 && item.dequeue !== undefined) {
    const invoked: ExplanationPart[] = [
      ' dequeued it, but was invoked only ',
      { invocationOf: item.dequeue },
      '.',
    ];
    return { window: [], because: [{ nameOf: item.dequeue }, ...invoked] };
  }
  const later = history.find((one) => isDequeueOf(one, item.value));
  const none = 'no unfinished dequeue can have removed it by then';
  if (later === undefined)
    return { window: [], because: [`${none}, and none is known to have removed it later.`] };
  const invoked: ExplanationPart[] = [' was invoked only ', { invocationOf: later }, '.'];
  return {
    window: [later],
    because: [`${none}, and `, { nameOf: later }, ', which dequeued it,', ...invoked],
  };
}

function neverEmpty(dequeue: Operation, held: readonly Item[], pairing: Pairing): Contradiction {
  const window = [dequeue, ...held.flatMap(operationsOf)];
  const because: ExplanationPart[] = ['The queue was never empty during this dequeue: '];
  for (const [index, item] of held.slice(0, HELD_SHOWN).entries()) {
    const { rank, rivals, takers } = rivalsOf(item, pairing);
    window.push(...rivals.flatMap(operationsOf), ...takers);
    if (index > 0) because.push('; ');
    because.push(`${showJson(item.value)} was in the queue`);
    if (item.enqueue === undefined) because.push(' from the start');
    else because.push(' since ', { nameOf: item.enqueue }, ' completed ', { completionOf: item.enqueue });
    if (item.dequeue === undefined)
      because.push(rank === 0 ? ', and no unfinished dequeue can have removed it by then' : '');
    else because.push(' until ', { nameOf: item.dequeue }, ' was invoked ', { invocationOf: item.dequeue });
    if (rank > 0) because.push(`, or another value was, because ${tooFewDequeues(rank)}`);
  }
  const more = held.length - HELD_SHOWN;
  because.push(more > 0 ? `; and ${more} more values, each enqueued before the previous one left.` : '.');
  return { window, because };
}

/**
 * Finds the values that have no known dequeue and were certainly in the queue before `item`. Also finds the incomplete
 * dequeues that are assumed to have taken them. `rank` is -1 if `item` has a known dequeue.
 */
function rivalsOf(item: Item, { unclaimed, unfinished }: Pairing) {
  const rank = unclaimed.indexOf(item);
  const shown = Math.max(0, Math.min(rank, RIVALS_SHOWN));
  return { rank, rivals: unclaimed.slice(0, shown), takers: unfinished.slice(0, shown) };
}

const tooFewDequeues = (rank: number) =>
  `the ${rank === 1 ? 'only unfinished dequeue' : `${rank} unfinished dequeues`} cannot have removed both this value and the ${rank === 1 ? 'value' : `${rank} values`} ahead of it`;

function operationsOf({ enqueue, dequeue }: Item): Operation[] {
  return [enqueue, dequeue].filter((operation) => operation !== undefined);
}

const isDequeueOf = ({ f, outcome, output }: Operation, value: Json) =>
  f === 'dequeue' && outcome === 'ok' && value !== null && jsonKey(output) === jsonKey(value);

/** Explains a lost value, preferably with `stuckAt` as the evidence. Returns `undefined` if nothing was lost. */
function explainLost(history: readonly Operation[], stuckAt: Operation): Contradiction | undefined {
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
