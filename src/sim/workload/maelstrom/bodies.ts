/** The forms of message bodies. As in Maelstrom, a reply must have exactly the fields of its type. */
import { isList, showJson } from '../../../analysis/check/objects/value.js';
import type { Json } from '../../../kernel/json.js';

export type Body = { readonly [field: string]: Json };

export interface Form {
  /** Such as `an integer`. */
  readonly name: string;
  has(value: Json): boolean;
}

export type Fields = Readonly<Record<string, Form>>;

const isBody = (value: Json): value is Body => typeof value === 'object' && value !== null && !isList(value);

export const ANY: Form = { name: 'any value', has: () => true };
export const INTEGER: Form = { name: 'an integer', has: Number.isInteger };

/** Maelstrom takes `null` for an empty list, which is how Go encodes a nil slice. */
export const listOf = (item: Form, name: string): Form => ({
  name,
  has: (value) => value === null || (isList(value) && value.every(item.has)),
});

export const LIST = listOf(ANY, 'a list');

export const mapOf = (item: Form): Form => ({
  name: `an object with ${item.name} for each key`,
  has: (value) => isBody(value) && Object.values(value).every(item.has),
});

/** Says what is wrong with the reply to a request of this type, if anything is. */
export function flawOf(reply: Json, type: string, fields: Fields): string | undefined {
  if (!isBody(reply) || reply.type !== `${type}_ok`) return `expected the type ${type}_ok`;
  for (const [field, form] of Object.entries(fields)) {
    const value = reply[field];
    if (value === undefined) return `expected the field ${field}, with ${form.name}`;
    if (!form.has(value)) return `expected ${form.name} in the field ${field}, not ${showJson(value)}`;
  }
  const extra = Object.keys(reply).find((field) => field !== 'type' && !Object.hasOwn(fields, field));
  return extra === undefined ? undefined : `${type}_ok must not have the field ${extra}`;
}
