/** The requests that Maelstrom's three key-value services share. */
import { type Body, DEFINITE_ERRORS, type Envelope } from '../../../src/plugin-private.js';

export type KeyValueRequest = Envelope<'read'> | Envelope<'write'> | Envelope<'cas'>;

export interface Effect {
  readonly response: Body;
  /** The new value of the key, if the request writes it. */
  readonly written?: Body[string];
}

/** Equal values have the same text, whatever the order of their fields. */
export const textOf = (value: Body[string]): string =>
  JSON.stringify(value ?? null, (_, each) =>
    typeof each === 'object' && each !== null && Object.getPrototypeOf(each) === Object.prototype
      ? Object.fromEntries(Object.entries(each).sort(([a], [b]) => (a < b ? -1 : 1)))
      : each,
  );

const error = (code: number, text: string): Effect => ({ response: { type: 'error', code, text } });

/** @param current the value of the request's key, or `undefined` if it has none */
export function effectOf({ kind, json }: KeyValueRequest, current: Body[string]): Effect {
  const response = { type: `${kind}_ok` };
  if (kind === 'write') return { response, written: json.value ?? null };
  if (current === undefined && !(kind === 'cas' && json.create_if_not_exists))
    return error(DEFINITE_ERRORS.keyDoesNotExist, 'key does not exist');
  if (kind === 'read') return { response: { ...response, value: current } };
  if (current === undefined || textOf(current) === textOf(json.from))
    return { response, written: json.to ?? null };
  return error(
    DEFINITE_ERRORS.preconditionFailed,
    `current value ${textOf(current)} is not ${textOf(json.from)}`,
  );
}
