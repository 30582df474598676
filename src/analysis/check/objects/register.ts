/**
 * Registers: read and write, and compare-and-set.
 *
 * `read` returns the value, `write` sets it, and `cas` takes `[expected, new]`. Unlike in Knossos, a read that returns
 * `null` saw the value `null`. For recorded histories, see `check-history.ts`.
 */
import type { Json, Operation } from '../../history/history.js';
import { type Call, ILLEGAL, type Lookahead, type Specification } from './specification.js';
import { isList, jsonKey, sameJson, showJson } from './value.js';

/** A register with `read` and `write`. Initially `null` by default. */
export function register(): Specification<Json> {
  return registerLike('register', ['read', 'write']);
}

/** A register that also supports `cas [expected, new]`. Initially `null` by default. */
export function casRegister(): Specification<Json> {
  return registerLike('cas-register', ['read', 'write', 'cas']);
}

function registerLike(name: string, functions: readonly string[]): Specification<Json> {
  return {
    name,
    functions,
    initial: (option) => option ?? null,
    step,
    key: jsonKey,
    describeState: (state) => (state === FADED ? 'a value that is never read again' : showJson(state)),
    describeCall,
    malformed: (call) =>
      call.f === 'cas' && pairOf(call) === undefined ? 'a value [expected, new]' : undefined,
    informativeWhenFailed: (call) => call.f === 'cas',
    isRead: (call) => call.f === 'read' || call.outcome === 'fail',
    isBlind: (call) => call.f === 'write',
    needs: (call) => {
      if (call.outcome === 'fail') return undefined;
      if (call.f === 'read') return call.outcome === 'ok' ? jsonKey(call.output) : undefined;
      return call.f === 'cas' ? jsonKey((pairOf(call) as readonly [Json, Json])[0]) : undefined;
    },
    leaves: (call) => {
      if (call.outcome === 'fail') return undefined;
      if (call.f === 'write') return jsonKey(call.input);
      return call.f === 'cas' ? jsonKey((pairOf(call) as readonly [Json, Json])[1]) : undefined;
    },
    lookAhead,
  };
}

function pairOf(call: Call): readonly Json[] | undefined {
  return isList(call.input) && call.input.length === 2 ? call.input : undefined;
}

function step(state: Json, call: Call): Json | typeof ILLEGAL {
  if (call.f === 'write') return call.input;
  if (call.f === 'read') return call.outcome !== 'ok' || sameJson(state, call.output) ? state : ILLEGAL;
  const [expected, next] = pairOf(call) as readonly [Json, Json];
  const matches = sameJson(state, expected);
  if (call.outcome === 'fail') return matches ? ILLEGAL : state;
  return matches ? next : ILLEGAL;
}

function describeCall(call: Call): string {
  if (call.f === 'read') return call.outcome === 'ok' ? `read ${showJson(call.output)}` : 'read';
  if (call.f === 'write') return `write ${showJson(call.input)}`;
  const [expected, next] = pairOf(call) as readonly [Json, Json];
  return `cas ${showJson(expected)} -> ${showJson(next)}${call.outcome === 'fail' ? ' (refused)' : ''}`;
}

/** A placeholder that stands for all values that no later operation needs. */
const FADED: Json = { faded: true };

/** An incomplete `write` or `cas` matters only while a later operation may need its value. */
function lookAhead(operations: readonly Operation[]): Lookahead<Json> {
  const neededUntil = new Map<string | number, number>();
  let anyUntil = -1;
  const need = (value: Json, until: number): boolean => {
    const key = jsonKey(value);
    if (until <= (neededUntil.get(key) ?? -1)) return false;
    neededUntil.set(key, until);
    return true;
  };
  const unfinished: (readonly [Json, Json])[] = [];
  /** For each value, the last position at which an operation needs the value or was refused because of it. */
  const distinguishedUntil = new Map<string | number, number>();
  for (const call of operations) {
    if (call.f === 'read' && call.outcome === 'ok') need(call.output, call.end);
    if (call.f !== 'cas') continue;
    const pair = pairOf(call) as readonly [Json, Json];
    if (call.outcome === 'ok') need(pair[0], call.end);
    else if (call.outcome === 'info') unfinished.push(pair);
    // A refused `cas` needs any value other than the expected one.
    else {
      anyUntil = Math.max(anyUntil, call.end);
      const key = jsonKey(pair[0]);
      distinguishedUntil.set(key, Math.max(call.end, distinguishedUntil.get(key) ?? -1));
    }
  }
  const untilOf = (value: Json) => Math.max(anyUntil, neededUntil.get(jsonKey(value)) ?? -1);
  // An incomplete `cas` needs its expected value for as long as another operation needs the value that it writes.
  for (let changed = true, round = 0; changed; round++) {
    changed = false;
    for (const [expected, next] of unfinished) {
      if (need(expected, round > unfinished.length ? Infinity : untilOf(next))) changed = true;
    }
  }
  return {
    fade: (state, position) => {
      const key = jsonKey(state);
      const until = Math.max(neededUntil.get(key) ?? -1, distinguishedUntil.get(key) ?? -1);
      return until < position ? FADED : state;
    },
    matters: (call) => {
      if (call.f === 'write') return untilOf(call.input);
      return call.f === 'cas' ? untilOf((pairOf(call) as readonly [Json, Json])[1]) : Infinity;
    },
  };
}
