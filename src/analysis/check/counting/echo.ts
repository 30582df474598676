/** `echo`: each reply has the payload of its request, as in Maelstrom. Linear time. */
import { type Json, type Operation, processName } from '../../history/history.js';
import { sameJson, showJson } from '../objects/value.js';
import { type CountingChecker, type CountingResult, eventOf, explainSome } from './checker.js';

/** The result of an operation is the body of its reply. */
const echoOf = ({ output }: Operation): Json | undefined => (output as { readonly echo?: Json } | null)?.echo;

export const echo: CountingChecker = {
  malformed: (operation) =>
    operation.outcome === 'ok' && echoOf(operation) === undefined
      ? 'a body with the field echo as its result'
      : undefined,
  check(operations): CountingResult {
    const answered = operations.filter(({ outcome }) => outcome === 'ok');
    const errors = answered.filter((each) => !sameJson(each.input, echoOf(each) ?? null));
    return {
      verdict: errors.length === 0 ? 'pass' : 'fail',
      checked: answered.length,
      map: { 'error-count': errors.length, errors: errors.map(eventOf) },
      failures: explainSome(errors, (each) => ({
        explanation: `${processName(each)} sent ${showJson(each.input)}, but received ${showJson(echoOf(each) ?? null)} (event ${each.end})`,
        window: [each],
      })),
    };
  },
};
