/**
 * Checks the history of a run as Jepsen's Kafka workload. A `send` returns the offset of its value, and a `poll` returns a
 * list of `[offset, value]`. Simulated clients keep no position, so a poll may begin at any offset.
 */
import type { Json, Operation } from '../../../history/history.js';
import { nameOfJson, showJson } from '../../objects/value.js';
import { malformedStep } from './steps.js';

export const asKafkaStep = (operation: Operation): Operation => {
  const { f, key = null, input, output, outcome } = operation;
  const sent = (message: Json): Json => [['send', key, message]];
  const result: Json = f === 'send' ? sent([output, input]) : [['poll', { [nameOfJson(key)]: output }]];
  return {
    ...operation,
    input: f === 'send' ? sent(input) : [['poll']],
    output: outcome === 'ok' ? result : null,
  };
};

/** Describes a result that the checker cannot read, if there is one. */
export function wrongResultIn(operations: readonly Operation[]): string | undefined {
  const wrong = operations.find((each) => malformedStep(asKafkaStep(each)) !== undefined);
  const expected = wrong?.f === 'send' ? 'the offset of its value' : 'a list of [offset, value]';
  return wrong && `a ${wrong.f} must return ${expected}, but one returned ${showJson(wrong.output)}`;
}
