/** Turns a failed linearizability search into an explanation with the relevant operations. */
import { byStart } from '../../kernel/collect.js';
import { type Json, type Operation, processName } from '../history/history.js';
import type { ModelResponse } from '../results/check-result.js';
import type { Explanation } from './evaluation.js';
import { explainFailedEffect } from './failed-effects.js';
import {
  type Call,
  type Contradiction,
  type ExplanationPart,
  ILLEGAL,
  type Specification,
  type State,
} from './objects/specification.js';

import { showJson } from './objects/value.js';
import type { Partition } from './partition.js';
import type { Prefix, Stuck } from './search/prefix.js';

export type LegalPrefix = NonNullable<NonNullable<ModelResponse['failure']>['longestPrefixes']>[number];

export interface LinearizabilityFailure extends Pick<Contradiction, 'advice'> {
  readonly key: Json | undefined;
  /** The first operation, in completion order, that cannot be linearized. */
  readonly stuckAt: Operation;
  /** The operations that show the contradiction, sorted by invocation. */
  readonly window: readonly Operation[];
  /** Position in the history at which the prefixes begin. */
  readonly since: number;
  /** The longest valid orders of the operations before `stuckAt`, one for each resulting state, longest first. */
  readonly longestPrefixes: readonly LegalPrefix[];
  /** The explanation, as one paragraph. */
  readonly explanation: string;
}

/** Maximum number of state changes shown per order. */
const CHANGES_SHOWN = 3;
const STATES_SHOWN = 4;

export function explainStuck(
  spec: Specification,
  { key, operations, refuted }: Pick<Partition, 'key' | 'operations' | 'refuted'>,
  stuck: Stuck,
  failed: readonly Operation[],
): Explanation & Pick<Contradiction, 'advice'> {
  const timed = operations.some(({ invokedAt }) => invokedAt !== 0);
  const best = stuck.prefixes[0];
  const stuckAt = stuck.operation;
  const missed = best === undefined ? undefined : lastLegalPoint(spec, best, stuckAt);
  // Blame a failed operation only if the result was not legal in any earlier state.
  const isKnown = spec.needs !== undefined || stuck.since <= (operations[0]?.start ?? 0);
  const states = isKnown ? stuck.prefixes.map(({ state }) => state) : [];
  const own =
    spec.explain?.(operations, stuckAt) ??
    (missed === undefined ? explainFailedEffect(spec, { states, stuckAt, operations, failed }) : undefined) ??
    (refuted?.latest?.id === stuckAt.id ? refuted.explain(operations, stuckAt) : undefined);
  if (own !== undefined) {
    const window = [...new Set([...own.window, stuckAt])].sort(byStart);
    return {
      window,
      explanation: explainContradiction(spec, key, operations, stuckAt, own),
      ...(own.advice && { advice: own.advice }),
    };
  }
  const shown = new Set<Operation>([
    stuck.operation,
    ...stuck.open.filter((open) => !isIncompleteRead(spec, open)),
  ]);
  for (const { from, steps } of stuck.prefixes) {
    for (const operation of lastChanges(spec, from, steps)) shown.add(operation);
  }
  if (missed?.ended !== undefined) shown.add(missed.ended);
  if (missed?.made !== undefined) shown.add(missed.made);
  // An order may contain an earlier, incomplete version of an operation; show the final version.
  const ids = new Set([...shown].map(({ id }) => id));
  const window = operations.filter(({ id }) => ids.has(id));
  const sentences = [
    opening(spec, key, stuck.operation, timed),
    statesSentence(spec, stuck),
    lastLegalSentence(spec, operations, stuck, missed, timed),
    concurrentSentence(spec, operations, stuck, timed),
  ];
  return { window, explanation: sentences.filter((sentence) => sentence !== '').join(' ') };
}

/** Explains a contradiction that the specification found itself. */
export function explainContradiction(
  spec: Specification,
  key: Json | undefined,
  operations: readonly Operation[],
  stuckAt: Operation,
  { because, whole }: Contradiction,
): string {
  const timed = operations.some(({ invokedAt }) => invokedAt !== 0);
  const text = because.map((part) => {
    if (typeof part === 'string') return part;
    if ('nameOf' in part) return operationName(spec, part.nameOf);
    const moment =
      'invocationOf' in part
        ? momentText(part.invocationOf.invokedAt, part.invocationOf.start, timed)
        : momentText(part.completionOf.completedAt, part.completionOf.end, timed);
    return `${part.preposition ?? 'at'} ${moment}`;
  });
  const timeline = text.join('');
  const first = opening(spec, key, stuckAt, timed);
  if (!whole) return `${first} ${timeline}`;
  const isNamed = because.some((part) => typeof part !== 'string' && operationIn(part).id === stuckAt.id);
  return isNamed ? timeline : `${timeline} ${first}`;
}

/** The last operations of an order that changed the state. */
function lastChanges(spec: Specification, from: State, steps: Prefix['steps']): Operation[] {
  const changes: Operation[] = [];
  for (let at = steps.length - 1; at >= 0 && changes.length < CHANGES_SHOWN; at--) {
    const before = at === 0 ? from : steps[at - 1]!.state;
    const step = steps[at] as Prefix['steps'][number];
    if (spec.key(before) !== spec.key(step.state)) changes.push(step.operation);
  }
  return changes;
}

interface LastLegalPoint {
  /**
   * The operation that produced the last state in which the call was legal. It is `undefined` if that is the first
   * state of the order.
   */
  readonly made: Operation | undefined;
  /** The operation that ended the last state in which the call was legal. */
  readonly ended: Operation | undefined;
  /** Whether the call and `ended` exclude each other, so that neither is legal after the other. */
  readonly excluded: boolean;
}

/** The last point of an order at which the call would have been legal. */
function lastLegalPoint(spec: Specification, prefix: Prefix, call: Call): LastLegalPoint | undefined {
  for (let at = prefix.steps.length - 1; at >= -1; at--) {
    const state = at === -1 ? prefix.from : prefix.steps[at]!.state;
    if (spec.step(state, call) === ILLEGAL) continue;
    const ended = prefix.steps[at + 1]?.operation;
    const after = spec.step(state, call);
    const excluded = ended !== undefined && after !== ILLEGAL && spec.step(after, ended) === ILLEGAL;
    return { made: prefix.steps[at]?.operation, ended, excluded };
  }
  return undefined;
}

function opening(spec: Specification, key: Json | undefined, operation: Operation, timed: boolean): string {
  const where = key === undefined ? '' : ` on key ${showJson(key)}`;
  const by = operation.node === undefined ? '' : `, served by ${operation.node},`;
  return `No order of the operations${where} explains ${operationName(spec, operation)}${by} which completed at ${momentText(operation.completedAt, operation.end, timed)}.`;
}

function statesSentence(spec: Specification, { prefixes, operation }: Stuck): string {
  if (prefixes.length === 0) return '';
  const differences = prefixes.flatMap(({ state }) => spec.difference?.(state, operation) ?? []);
  const [nearest] = differences.sort((a, b) => a.size - b.size);
  const compared =
    nearest === undefined
      ? ''
      : ` Compared with ${prefixes.length === 1 ? 'that state' : 'the closest of these states'}, the result ${nearest.text}.`;
  const states = prefixes.slice(0, STATES_SHOWN).map(({ state }) => spec.describeState(state));
  const more = prefixes.length > STATES_SHOWN ? ' or another state' : '';
  return `Every valid order of the earlier operations leaves the ${spec.name} as ${states.join(' or ')}${more}.${compared}`;
}

function lastLegalSentence(
  spec: Specification,
  operations: readonly Operation[],
  { operation, since }: Stuck,
  missed: LastLegalPoint | undefined,
  timed: boolean,
): string {
  if (missed === undefined) {
    const all = operations[0] !== undefined && since <= operations[0].start;
    return all ? 'The operation is not possible at any point of the longest valid order.' : '';
  }
  if (missed.ended === undefined) return '';
  const { ended, excluded } = missed;
  const next = operationName(spec, ended);
  const place =
    missed.made === undefined ? `before ${next}` : `between ${operationName(spec, missed.made)} and ${next}`;
  const timing =
    ended.end < operation.start
      ? `completed at ${momentText(ended.completedAt, ended.end, timed)}, before this operation was invoked (at ${momentText(operation.invokedAt, operation.start, timed)})`
      : `ran concurrently${excluded ? ', but only one of the two can have succeeded' : ''}`;
  return `The last place where this operation fits is ${place}. The operation of event ${ended.start} ${timing}.`;
}

/** Whether the operation is an incomplete read, which needs no explanation. */
const isIncompleteRead = (spec: Specification, operation: Operation): boolean =>
  operation.outcome === 'info' && spec.isRead?.(operation) === true;

function concurrentSentence(
  spec: Specification,
  operations: readonly Operation[],
  { operation, open }: Stuck,
  timed: boolean,
): string {
  const concurrent = open.filter((other) => other !== operation);
  if (concurrent.length === 0) {
    const isConcurrent = ({ id, start, end }: Operation) =>
      id !== operation.id && start < operation.end && end > operation.start;
    return operations.some(isConcurrent) ? '' : 'No other operation was in progress at that time.';
  }
  const others = concurrent.filter((other) => !isIncompleteRead(spec, other));
  if (others.length === 0) return 'The only concurrent operations were reads that never completed.';
  const unfinished = others.filter(({ outcome }) => outcome === 'info');
  const shown = others.slice(0, STATES_SHOWN).map((other) => {
    const since = `since ${momentText(other.invokedAt, other.start, timed)}`;
    return `${operationName(spec, other)} (${other.outcome === 'info' ? 'never completed, ' : ''}${since})`;
  });
  const more = others.length > STATES_SHOWN ? ` and ${others.length - STATES_SHOWN} more` : '';
  const count = unfinished.length > 0 ? `, ${unfinished.length} of which never completed` : '';
  return `Concurrent operations: ${shown.join(', ')}${more}${count}. None of them explains the result.`;
}

const operationIn = (part: Exclude<ExplanationPart, string>): Operation =>
  'nameOf' in part ? part.nameOf : 'invocationOf' in part ? part.invocationOf : part.completionOf;

/** Names an operation for use in a sentence, for example `"read 3" of process 5 (event 12)`. */
export function operationName(spec: Pick<Specification, 'describeCall'>, operation: Operation): string {
  const { f, name = f } = operation;
  return `"${spec.describeCall(operation).replace(f, name)}" of ${processName(operation)} (event ${operation.start})`;
}

/** The time in seconds if the history has times, else the position. */
export const momentText = (time: number | undefined, position: number, timed: boolean): string =>
  !timed || time === undefined ? `event ${position}` : `${Math.round(time / 1e3) / 1e6} s`;
