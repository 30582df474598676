/**
 * Prints a JSON Schema compactly. Each part that repeats moves to `$defs`, and each simple key takes one line.
 *
 * A shared part is named after its least deeply nested use, such as `params.service.servers`. The name does not depend on
 * the contents of the part, so an edit to the part changes none of the references to it.
 */

import type { Json } from '../kernel/json.js';
import type { Schema } from '../language/setting.js';
import { quantityPattern } from './setting-schema.js';
import { widened } from './sharing/editor-schema.js';

interface Part {
  readonly name: string;
  uses: number;
}

/** A part with fewer characters is easier to read in place, and a reference would save little. */
const SHARED_LENGTH_MIN = 120;

/** The types of values that unrelated keys have in common. */
const QUANTITIES = (['duration', 'ratio', 'size'] as const).map((kind) => ({
  name: `quantity.${kind}`,
  schema: widened({ type: ['string', 'number'], pattern: quantityPattern(kind) }),
}));

/** Returns the JSON text of an equivalent schema. The existing definitions keep their names. */
export function schemaText({ $defs, ...top }: Schema): string {
  const defined = Object.entries($defs as Readonly<Record<string, Schema>>);
  const parts = partsOf([['scenario', top], ...defined]);
  const shared = new Map<string, Schema>();
  const withReferences = (schema: Schema): Schema =>
    mapChildren(schema, (child) => {
      const { own, common } = split(child);
      const { name, uses } = parts.get(JSON.stringify(common))!;
      if (uses < 2 || !isWorthSharing(common)) return withQuantity(withReferences(child));
      if (!shared.has(name)) shared.set(name, withQuantity(withReferences(common)));
      return { ...own, $ref: `#/$defs/${name}` };
    });
  return print({
    ...withReferences(top),
    $defs: Object.fromEntries([
      ...defined.map(([name, schema]) => [name, withReferences(schema)]),
      ...QUANTITIES.map(({ name, schema }) => [name, schema]),
      ...[...shared.keys()].sort().map((name) => [name, shared.get(name)]),
    ]),
  });
}

/** Finds the distinct parts breadth first, keyed by their JSON text. The contents of a repeated part count only once. */
function partsOf(roots: readonly (readonly [string, Schema])[]): ReadonlyMap<string, Part> {
  const parts = new Map<string, Part>();
  const named = new Map(roots);
  // The iterator of a Map also yields the entries that are added during the loop.
  for (const [parent, schema] of named)
    mapChildren(schema, (child, label) => {
      const { common } = split(child);
      const text = JSON.stringify(common);
      if (!parts.has(text)) {
        const path = `${parent}.${label.replace(/[^\w-]/g, '')}`;
        let name = path;
        for (let n = 2; named.has(name); n++) name = `${path}-${n}`;
        named.set(name, common);
        parts.set(text, { name, uses: 0 });
      }
      parts.get(text)!.uses++;
      return child;
    });
  return parts;
}

/** Separates what may be shared from what stays beside the reference: each use of a mapping has its own description. */
function split(schema: Schema): { readonly own: Schema; readonly common: Schema } {
  const { description, ...common } = schema;
  return description !== undefined && 'properties' in schema
    ? { own: { description }, common }
    : { own: {}, common: schema };
}

/** Parts without any description may be equal by coincidence, and the name of one would misdescribe the others. */
const isWorthSharing = (schema: Schema): boolean =>
  hasDescription(schema) && JSON.stringify(schema).length >= SHARED_LENGTH_MIN;

const hasDescription = (value: Json): boolean => JSON.stringify(value).includes('"description":');

function withQuantity(schema: Schema): Schema {
  const { type, pattern, ...rest } = schema;
  const text = JSON.stringify({ type, pattern });
  const quantity = QUANTITIES.find((each) => JSON.stringify(each.schema) === text);
  return quantity === undefined ? schema : { ...rest, $ref: `#/$defs/${quantity.name}` };
}

/** Replaces the schemas of keys, items and alternatives. Conditions stay in place, where `hints.ts` reads them. */
function mapChildren(schema: Schema, replace: (child: Schema, label: string) => Schema): Schema {
  return mapValues(schema, (value, keyword) => {
    if (typeof value !== 'object') return value;
    switch (keyword) {
      case 'properties':
      case 'patternProperties':
        return mapValues(value as Schema, (child, key) => replace(child as Schema, key));
      case 'items':
        return replace(value as Schema, 'item');
      case 'additionalProperties':
        return replace(value as Schema, 'value');
      case 'anyOf':
      case 'oneOf':
        return (value as readonly Schema[]).map((child, _, all) => replace(child, labelOf(child, all)));
      default:
        return value;
    }
  });
}

/** Names an alternative by its type, or among mappings by its discriminant or first key, because its position may change. */
function labelOf({ properties = {}, type = 'form' }: Schema, alternatives: readonly Schema[]): string {
  if (alternatives.filter((each) => 'properties' in each).length < 2) return String([type].flat()[0]);
  const keys = properties as Readonly<Record<string, Schema>>;
  return String(keys.kind?.const ?? Object.keys(keys)[0] ?? type);
}

const mapValues = (object: Schema, map: (value: Json, key: string) => Json): Schema =>
  Object.fromEntries(Object.entries(object).map(([key, value]) => [key, map(value, key)]));

/** A value takes several lines if it lists keys or conditions, or has parts with their own descriptions. */
function print(value: Json, indent = '', key = ''): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const entries = Object.entries(value).filter(([, each]) => each !== undefined);
  const isList = key === 'properties' || key === 'allOf';
  if (!isList && !entries.some(([name, each]) => name === 'properties' || hasDescription(each)))
    return JSON.stringify(value);
  const inner = `${indent}  `;
  const isArray = Array.isArray(value);
  const lines = entries
    .map(([name, each]) => `${inner}${isArray ? '' : `${JSON.stringify(name)}: `}${print(each, inner, name)}`)
    .join(',\n');
  return isArray ? `[\n${lines}\n${indent}]` : `{\n${lines}\n${indent}}`;
}
