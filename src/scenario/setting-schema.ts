/** Builds the JSON Schema of a setting: of a key, or of the parameter of a model. */
import { LARGE_NUMBER } from '../language/large-number.js';
import type { OwnKeywords } from '../language/outside.js';
import { type ReadKind, unitPattern } from '../language/quantity.js';
import { countRange, isRequired, type Schema, type Setting, type Settings } from '../language/setting.js';
import type { StructuredSpec } from '../model/structured.js';
import { EXPRESSION_KINDS } from './expression/meanings.js';
import { byName, GROUP_NAME, listOf, ref } from './keys/shared.js';

/** Regular expression for quantities, for editors. */
export function quantityPattern(kind: ReadKind): string {
  const isTime = kind === 'time' || kind === 'duration';
  const sign = isTime || kind === 'ratio' ? '[+-]?' : '';
  const one = `[0-9.][0-9.,]*([eE][+-]?[0-9]+)?${kind === 'rate' ? '([kM] )?' : ''}\\s*`;
  const unit = `(${unitPattern(kind)})`;
  const quantity = isTime ? `(${one}${unit} ?)+|${one}` : `${one}${unit}?`;
  return `^\\s*${sign}(${kind === 'bandwidth' ? 'unlimited|' : ''}${quantity})\\s*$`;
}

/** The schema of a mapping that allows only these keys. */
export function mappingSchema(
  keys: Settings,
  keywords: OwnKeywords,
): Schema & { readonly properties: Schema } {
  const entries = Object.entries(keys);
  return {
    type: 'object',
    properties: Object.fromEntries(entries.map(([key, setting]) => [key, schemaOf(setting, keywords)])),
    additionalProperties: false,
    required: entries.flatMap(([key, setting]) => (isRequired(setting) ? key : [])),
  };
}

export function schemaOf(declared: Setting, keywords: OwnKeywords): Schema {
  const setting = { ...declared, ...declared.withKeywords?.(keywords) };
  const { doc, unlimited, none, repeats, default: byDefault = setting.implied } = setting;
  const words = [
    ...(unlimited ? [{ const: 'unlimited' }] : []),
    ...(none === undefined ? [] : [{ const: 'none' }]),
  ];
  const one = valueSchema(setting, keywords);
  return {
    ...(doc !== undefined && { description: doc }),
    ...(byDefault !== undefined && byDefault !== '' && { default: byDefault }),
    ...(repeats ? { ...listOf(one), minItems: 1 } : words.length > 0 ? { anyOf: [one, ...words] } : one),
  };
}

const quantity = (kind: ReadKind): Schema => ({ type: ['string', 'number'], pattern: quantityPattern(kind) });
const oneOrList = (one: Schema): Schema => ({ anyOf: [one, listOf(one)] });

function valueSchema(setting: Setting, keywords: OwnKeywords): Schema {
  const { kind, keys = {}, schema = {}, options = [], min, max } = setting;
  if (typeof kind === 'function') return expressionSchema(setting);
  switch (kind) {
    case 'mapping':
      return mappingSchema(keys, keywords);
    case 'custom':
    case 'json':
      return typeof schema === 'function' ? schema((other) => schemaOf(other, keywords)) : schema;
    case 'count':
      return countSchema(setting);
    case 'counts':
      return oneOrList(countSchema(setting));
    case 'number':
      return {
        type: ['number', 'string'],
        ...(min !== undefined && { minimum: min }),
        ...(max !== undefined && { maximum: max }),
        pattern: LARGE_NUMBER,
      };
    case 'flag':
      return { type: 'boolean' };
    case 'name':
    case 'text':
      return { type: 'string' };
    case 'choice': {
      const names = [...new Set(options.flatMap((each) => [each.split('@')[0]!, each]))];
      if (setting.orPath) return { anyOf: [{ enum: names }, { type: 'string', pattern: '^\\.\\.?/' }] };
      // YAML reads an unquoted 1 as a number.
      return { enum: [...names, ...names.filter((name) => /^\d+$/.test(name)).map(Number)] };
    }
    case 'delay':
      return ref('distribution');
    case 'delays': {
      const hasFallback = { anyOf: [{ required: ['other'] }, { required: ['write'] }] };
      return { anyOf: [ref('distribution'), { ...byName(ref('distribution')), ...hasFallback }] };
    }
    case 'durations':
      return oneOrList(quantity('duration'));
    case 'routes':
      return byName(quantity('ratio'));
    case 'nodes':
    case 'list':
      return oneOrList({ type: 'string' });
    case 'names':
      return oneOrList({ type: 'string', pattern: GROUP_NAME });
    case 'steps':
      return { anyOf: [ref('step'), byName(ref('step'))] };
    case 'structured':
      return { title: (setting as StructuredSpec).form };
    default:
      return quantity(kind === 'amount' ? 'duration' : kind);
  }
}

function countSchema(setting: Setting): Schema {
  const { min, max } = countRange(setting);
  return {
    type: ['integer', 'string'],
    minimum: min,
    maximum: Math.min(max, Number.MAX_SAFE_INTEGER),
    pattern: LARGE_NUMBER,
  };
}

/** An expression whose examples are those of a kind of keywords refers to their documentation. */
function expressionSchema({ examples = [], expected = '', options }: Setting): Schema {
  if (options !== undefined) return { enum: options };
  const [kind] =
    Object.entries(EXPRESSION_KINDS).find(
      ([, { keywords }]) => String(keywords.map(({ example }) => example)) === String(examples),
    ) ?? [];
  if (kind !== undefined) return ref(kind);
  return { type: ['string', 'number'], title: expected, ...(examples.length > 0 && { examples }) };
}
