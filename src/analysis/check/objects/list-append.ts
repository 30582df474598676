/** An append-only list: `append` takes an element, `read` returns all elements in order. */
import { differenceOf } from './difference.js';
import { LOST, lookAheadForGrowth } from './lookahead.js';
import { type Call, ILLEGAL, type Specification } from './specification.js';
import { createValueCodes, isList, listOf, showJson } from './value.js';

/** Specifies a list that is initially empty by default. A read that returns `null` saw the empty list, as in Elle. */
export function listAppend(): Specification<string> {
  const codes = createValueCodes();
  const responseOf = (call: Call) => (isList(call.output) ? codes.codes(call.output) : '');
  return {
    name: 'list-append',
    functions: ['append', 'read', 'r'],
    initial: (option) => (option === undefined || isList(option) ? codes.codes(option ?? []) : ILLEGAL),
    step(state, call) {
      if (call.f === 'append') return state === LOST ? LOST : state + codes.code(call.input);
      return call.outcome !== 'ok' || responseOf(call) === state ? state : ILLEGAL;
    },
    key: (state) => state,
    describeState: (state) =>
      state === LOST ? 'a list whose contents no later read observes' : showJson(codes.values(state)),
    describeCall: (call) => {
      if (call.f === 'append') return `append ${showJson(call.input)}`;
      return call.outcome === 'ok' ? `read ${showJson(call.output)}` : 'read';
    },
    difference: (state, call) =>
      state === LOST ? undefined : differenceOf(codes.values(state), listOf(call.output), true),
    malformed: (call) => (isMalformedRead(call) ? 'a list as the result of a read' : undefined),
    isRead: (call) => call.f !== 'append',
    lookAhead: (operations) => {
      const reads = operations.filter((call) => call.f !== 'append' && call.outcome === 'ok');
      return {
        ...lookAheadForGrowth(reads, codes, responseOf, (seen, state) => seen.startsWith(state)),
        isUnreadable: (state) => state === LOST,
      };
    },
  };
}

export function isMalformedRead(call: Call): boolean {
  return (
    (call.f === 'read' || call.f === 'r') &&
    call.outcome === 'ok' &&
    call.output !== null &&
    !isList(call.output)
  );
}
