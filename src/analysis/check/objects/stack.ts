/**
 * A stack: `push` takes an element, `pop` returns the newest one or `null` if it is empty, `len` returns the number of
 * elements.
 */
import { refute } from './queue/decide.js';
import { pairValues } from './queue/pairing.js';
import { ILLEGAL, type Specification } from './specification.js';
import { createValueCodes, isList, showJson } from './value.js';

/** Specifies a stack that is initially empty by default. */
export function stack(): Specification<string> {
  const codes = createValueCodes();
  return {
    name: 'stack',
    functions: ['push', 'pop', 'len'],
    initial: (option) => (option === undefined || isList(option) ? codes.codes(option ?? []) : ILLEGAL),
    step(state, call) {
      if (call.f === 'push') return state + codes.code(call.input);
      if (call.f === 'len')
        return call.outcome !== 'ok' || call.output === state.length / 2 ? state : ILLEGAL;
      if (call.outcome !== 'ok') return state === '' ? ILLEGAL : state.slice(0, -2);
      if (call.output === null) return state === '' ? state : ILLEGAL;
      return state.endsWith(codes.code(call.output)) ? state.slice(0, -2) : ILLEGAL;
    },
    key: (state) => state,
    describeState: (state) => showJson(codes.values(state)),
    describeCall: (call) => {
      if (call.f === 'push') return `push ${showJson(call.input)}`;
      return call.outcome === 'ok' ? `${call.f} ${showJson(call.output)}` : call.f;
    },
    decide: (operations, initial) => refute(pairValues(operations, codes.values(initial))),
    isRead: (call) => call.f === 'len' || (call.f === 'pop' && call.outcome === 'ok' && call.output === null),
  };
}
