/**
 * Specifications of queues. `dequeue` returns the oldest element of a `queue`, and any element of an `unordered-queue`.
 * It returns `null` if the queue is empty.
 */
import type { Operation } from '../../history/history.js';
import { decideQueue } from './queue/decide.js';
import { FIFO, UNORDERED } from './queue/patterns.js';
import { type Call, ILLEGAL, type Lookahead, type Specification } from './specification.js';
import { createValueCodes, isList, jsonKey, showJson } from './value.js';

const FUNCTIONS = ['enqueue', 'dequeue'];

/** A FIFO queue, initially empty by default. With unique values it is checked without a search (see `queue/`). */
export function queue(): Specification<string> {
  const codes = createValueCodes();
  return {
    name: 'queue',
    functions: FUNCTIONS,
    initial: (option) => (option === undefined || isList(option) ? codes.codes(option ?? []) : ILLEGAL),
    step(state, call) {
      if (call.f === 'enqueue') return state + codes.code(call.input);
      if (call.outcome !== 'ok') return state === '' ? ILLEGAL : state.slice(2);
      if (call.output === null) return state === '' ? state : ILLEGAL;
      return state.startsWith(codes.code(call.output)) ? state.slice(2) : ILLEGAL;
    },
    key: (state) => state,
    describeState: (state) => showJson(codes.values(state)),
    describeCall,
    isRead: isEmptyResponse,
    decide: (operations, initial) => decideQueue(operations, codes.values(initial), FIFO, codes.codes),
  };
}

/**
 * Possible contents of the queue as sorted codes, one string for each possibility. There are several only after an
 * incomplete `dequeue`, whose value is unknown.
 */
type Bags = readonly string[];

/** A queue that returns elements in any order, initially empty by default. */
export function unorderedQueue(): Specification<Bags> {
  const codes = createValueCodes();
  const sorted = (elements: string) => (elements.match(/../gs) ?? []).sort().join('');
  const without = (bag: string, at: number) => bag.slice(0, at) + bag.slice(at + 2);
  const orIllegal = (bags: Bags) => (bags.length === 0 ? ILLEGAL : [...new Set(bags)].sort());
  return {
    name: 'unordered-queue',
    functions: FUNCTIONS,
    initial: (option) =>
      option === undefined || isList(option) ? [sorted(codes.codes(option ?? []))] : ILLEGAL,
    step(bags, call) {
      if (call.f === 'enqueue') return orIllegal(bags.map((bag) => sorted(bag + codes.code(call.input))));
      if (call.outcome !== 'ok') {
        return orIllegal(
          bags.flatMap((bag) => Array.from(bag.match(/../gs) ?? [], (_, at) => without(bag, 2 * at))),
        );
      }
      if (call.output === null) return bags.includes('') ? [''] : ILLEGAL;
      const element = codes.code(call.output);
      const places = bags.map((bag) => [bag, findCode(bag, element)] as const);
      return orIllegal(places.flatMap(([bag, at]) => (at === -1 ? [] : [without(bag, at)])));
    },
    key: (bags) => bags.map((bag) => `${bag.length}:${bag}`).join(''),
    describeState: (bags) => bags.map((bag) => showJson(codes.values(bag))).join(' or '),
    describeCall,
    decide: (operations, [bag = '', ...others]) =>
      others.length === 0
        ? decideQueue(operations, codes.values(bag), UNORDERED, (values) => [sorted(codes.codes(values))])
        : undefined,
    lookAhead: (operations) => lookAheadForBag(operations),
  };
}

/**
 * Determines how long incomplete operations matter. An incomplete `enqueue` matters only for dequeues of its element.
 * An incomplete `dequeue` matters only for operations that find the queue empty.
 */
function lookAheadForBag(operations: readonly Operation[]): Lookahead<Bags> {
  const takenUntil = new Map<string | number, number>();
  let emptyUntil = -1;
  for (const call of operations) {
    if (call.f !== 'dequeue' || call.outcome !== 'ok') continue;
    if (call.output === null) emptyUntil = Math.max(emptyUntil, call.end);
    const key = jsonKey(call.output);
    takenUntil.set(key, Math.max(call.end, takenUntil.get(key) ?? -1));
  }
  return {
    matters: (call) => (call.f === 'dequeue' ? emptyUntil : (takenUntil.get(jsonKey(call.input)) ?? -1)),
  };
}

/** Finds an element's position in a sequence of two-character codes, ignoring matches that straddle two codes. */
function findCode(state: string, code: string): number {
  let at = state.indexOf(code);
  while (at !== -1 && at % 2 === 1) at = state.indexOf(code, at + 1);
  return at;
}

/** Whether the call is a `dequeue` that found the queue empty, and so did not change it. */
const isEmptyResponse = (call: Call) => call.f === 'dequeue' && call.outcome === 'ok' && call.output === null;

function describeCall(call: Call): string {
  if (call.f === 'enqueue') return `enqueue ${showJson(call.input)}`;
  return call.outcome === 'ok' ? `dequeue ${showJson(call.output)}` : 'dequeue';
}
