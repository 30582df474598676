/**
 * Widens the schema of a whole scenario to that of any of its files, which is all that an editor sees. A file may state
 * a part of a mapping, remove a key with null, and write a variable in place of a value.
 */
import type { Json } from '../../kernel/json.js';
import type { Schema } from '../../language/setting.js';
import { listOf, ref } from '../keys/shared.js';
import { EXTENSION } from './keys.js';

const VARIABLE = String.raw`\$\{`;
const OPEN_VALUE = { type: ['string', 'null'], pattern: VARIABLE };
const EXTENSIONS = { patternProperties: { [`^${EXTENSION}`]: {} } };

const DROP = {
  type: 'object',
  properties: { drop: { type: 'string', description: 'An inherited expectation that this file removes.' } },
  required: ['drop'],
  additionalProperties: false,
};

/** The definitions of list items. A list is replaced as a whole, so each of its items is complete. */
const ITEMS = ['fault', 'link'];

export function forEditors({ $defs, ...top }: Schema): Schema {
  const whole = widened(top);
  const properties = whole.properties as Record<string, Schema>;
  const defs = mapValues($defs as Schema, (def, name) => widened(def as Schema, ITEMS.includes(name)));
  const withDrops = (key: string) => ({
    ...properties[key],
    ...listOf({ anyOf: [ref('expectation'), DROP] }),
    type: properties[key]!.type!,
  });
  return {
    ...whole,
    ...EXTENSIONS,
    type: 'object',
    properties: { ...properties, expect: withDrops('expect'), observe: withDrops('observe') },
    if: { anyOf: [top.if!, { required: ['extends'] }] },
    $defs: mapValues(defs, (def, name) =>
      /^(node|client)Group$/.test(name) ? { ...(def as Schema), ...EXTENSIONS } : def,
    ),
  };
}

/** @param isComplete whether mappings must still have their required keys */
export function widened(schema: Schema, isComplete = false): Schema {
  const inner = (child: Json) => widened(child as Schema, isComplete);
  const {
    required,
    enum: choices,
    ...rest
  } = mapValues(schema, (value, keyword) => {
    if (typeof value !== 'object') return value;
    if (keyword === 'properties' || keyword === 'patternProperties') return mapValues(value as Schema, inner);
    if (keyword === 'additionalProperties' || keyword === 'then') return inner(value);
    if (keyword === 'anyOf' || keyword === 'allOf') return (value as readonly Json[]).map(inner);
    return keyword === 'items' ? widened(value as Schema, true) : value;
  });
  const own: Schema = isComplete && required !== undefined ? { ...rest, required } : rest;
  if (choices !== undefined) {
    const { type: _, ...untyped } = own;
    return { ...untyped, anyOf: [{ enum: choices }, OPEN_VALUE] };
  }
  if (own.type === undefined) return own;
  const types = [own.type].flat() as string[];
  const isSingle = types.some((type) => type !== 'object' && type !== 'array');
  const pattern = types.includes('string')
    ? own.pattern && `${own.pattern}|${VARIABLE}`
    : isSingle && VARIABLE;
  return {
    ...own,
    type: [...new Set([...types, ...(isSingle ? ['string'] : []), 'null'])],
    ...(pattern ? { pattern } : {}),
  };
}

const mapValues = (object: Schema, map: (value: Json, key: string) => Json): Schema =>
  Object.fromEntries(Object.entries(object).map(([key, value]) => [key, map(value, key)]));
