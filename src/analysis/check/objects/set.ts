/**
 * A set. `add` and `remove` take an element, and `read` returns all elements. `contains` returns whether an element is
 * present: its result is `[element, boolean]`, or only the boolean if the invocation names the element.
 */
import { countHolding } from '../../../kernel/collect.js';
import type { Json, Operation } from '../../history/history.js';
import { differenceOf } from './difference.js';
import { isMalformedRead } from './list-append.js';
import { LOST, lookAheadForGrowth } from './lookahead.js';
import { type Call, ILLEGAL, type Lookahead, type Specification } from './specification.js';
import {
  bothEnds,
  compareJson,
  createValueCodes,
  isList,
  listOf,
  showJson,
  type ValueCodes,
} from './value.js';

/** Specifies a set that is initially empty by default. A read that returns `null` saw the empty set. */
export function set(): Specification<string> {
  const codes = createValueCodes();
  const responses = new WeakMap<readonly Json[], string>();
  /** Encodes a list as a state, which consists of the sorted codes of the elements. */
  const setOf = (list: Json): string => {
    if (!isList(list)) return '';
    let text = responses.get(list);
    if (text === undefined) {
      text = [...new Set(list.map(codes.code))].sort().join('');
      responses.set(list, text);
    }
    return text;
  };
  return {
    name: 'set',
    functions: ['add', 'remove', 'contains', 'read'],
    initial: (option) => (option === undefined || isList(option) ? setOf(option ?? []) : ILLEGAL),
    step: (state, call) => step(state, call, codes, setOf),
    key: (state) => state,
    describeState: (state) =>
      state === LOST
        ? 'a set whose contents no later operation observes'
        : `{${bothEnds(codes.values(state).sort(compareJson), ', ')}}`,
    describeCall,
    difference: (state, call) =>
      call.f === 'read' && state !== LOST
        ? differenceOf(codes.values(state).sort(compareJson), listOf(call.output), false)
        : undefined,
    malformed: (call) => (isMalformedRead(call) ? 'a list of elements as the result of a read' : undefined),
    isRead: (call) => call.f === 'read' || call.f === 'contains',
    lookAhead: (operations) => lookAhead(operations, codes, setOf),
  };
}

function step(
  state: string,
  call: Call,
  codes: ValueCodes,
  setOf: (list: Json) => string,
): string | typeof ILLEGAL {
  if (call.f === 'read') return call.outcome !== 'ok' || setOf(call.output) === state ? state : ILLEGAL;
  if (call.f === 'contains') {
    if (call.outcome !== 'ok') return state;
    const response = isList(call.output) ? call.output[1] : call.output;
    const element = isList(call.input) && isList(call.output) ? (call.input[0] as Json) : call.input;
    return hasElement(state, codes.code(element)) === (response === true) ? state : ILLEGAL;
  }
  if (state === LOST) return LOST;
  const element = codes.code(call.input);
  const at = placeOf(state, element);
  const there = state.startsWith(element, at);
  if (call.f === 'add') return there ? state : state.slice(0, at) + element + state.slice(at);
  return there ? state.slice(0, at) + state.slice(at + 2) : state;
}

const hasElement = (state: string, element: string) => state.startsWith(element, placeOf(state, element));

/** Position of an element, or where it would be inserted. */
const placeOf = (state: string, element: string): number =>
  2 * countHolding(state.length / 2, (i) => state.slice(2 * i, 2 * i + 2) < element);

function describeCall(call: Call): string {
  if (call.f === 'read') return call.outcome === 'ok' ? `read ${showJson(call.output)}` : 'read';
  const response = call.f === 'contains' && call.outcome === 'ok' ? `: ${showJson(call.output)}` : '';
  return `${call.f} ${showJson(call.input)}${response}`;
}

/** Prunes the search if the history has no removals, because every later read must then contain all current elements. */
function lookAhead(
  operations: readonly Operation[],
  codes: ValueCodes,
  setOf: (list: Json) => string,
): Lookahead<string> {
  if (operations.some((call) => call.f === 'remove' || call.f === 'contains')) return {};
  const reads = operations.filter((call) => call.f === 'read' && call.outcome === 'ok');
  const responseOf = (read: Operation) => setOf(read.output);
  return {
    ...lookAheadForGrowth(reads, codes, responseOf, (seen, state) => missing(state, seen) !== undefined),
    reach(state, read, open) {
      const goal = setOf(read.output);
      const elements = state === LOST ? undefined : missing(state, goal);
      if (elements === undefined || elements.length === 0 || elements.length > open.length) return undefined;
      const added = open.map((call) => codes.code(call.input));
      const way: number[] = [];
      for (const element of elements) {
        const index = soonest(open, added, element);
        if (index === -1) return undefined;
        way.push(index);
      }
      return way;
    },
  };
}

/** Finds the call that completes first among the calls that add the element. Returns -1 if there is none. */
function soonest(calls: readonly Operation[], added: readonly string[], element: string): number {
  let found = -1;
  for (const [index, call] of calls.entries()) {
    if (added[index] !== element) continue;
    if (found === -1 || call.end < calls[found]!.end) found = index;
  }
  return found;
}

/** Returns the elements of `large` that `small` lacks, or `undefined` if `small` is not a subset of `large`. */
function missing(small: string, large: string): string[] | undefined {
  if (small.length > large.length) return undefined;
  const found: string[] = [];
  let from = 0;
  for (let at = 0; at < large.length; at += 2) {
    const same =
      large.charCodeAt(at) === small.charCodeAt(from) &&
      large.charCodeAt(at + 1) === small.charCodeAt(from + 1);
    if (same) from += 2;
    else found.push(large.slice(at, at + 2));
    // The small set has elements that the large one lacks.
    if (small.length - from > large.length - at - 2) return undefined;
  }
  return found;
}
