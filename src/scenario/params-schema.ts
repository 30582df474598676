/** Builds the JSON Schema of a model's parameters, and defines the building blocks that the scenario's schema shares. */
import type { Json } from '../kernel/json.js';
import { quantityPattern } from '../language/field.js';
import { LARGE_NUMBER } from '../language/large-number.js';
import { spellingsOf } from '../language/spelling.js';
import type { AnyModel } from '../model/model.js';
import { COUNT_MAX, type ParamSpec, type ParamsSpec } from '../model/params.js';

export type Schema = { readonly [key: string]: Json };

export const GROUP_NAME = '^[A-Za-z][A-Za-z0-9_-]*$';

export const expressionRef = (kind: string): Schema => ({ $ref: `#/$defs/${kind}` });

export function paramsSchema(model: AnyModel): Schema {
  const specs: ParamsSpec = model.params;
  const spellings = spellingsOf(Object.keys(specs)).map(({ from, to }) => [
    `^${from}$`,
    paramSchema(specs[to]!),
  ]);
  return {
    type: 'object',
    description: `Parameters of ${model.name}. ${model.about}`,
    properties: Object.fromEntries(Object.entries(specs).map(([name, spec]) => [name, paramSchema(spec)])),
    // As patterns, the American spellings are valid without being listed as further parameters.
    ...(spellings.length > 0 && { patternProperties: Object.fromEntries(spellings) }),
    additionalProperties: false,
  };
}

const countSchema = (minimum: number, maximum: number): Schema => ({
  type: ['integer', 'string'],
  minimum,
  maximum,
  pattern: LARGE_NUMBER,
});

function paramSchema(spec: ParamSpec): Schema {
  const common: Schema = { description: spec.doc, default: spec.default };
  const keywords = [
    ...('unlimited' in spec && spec.unlimited === true ? [{ const: 'unlimited' }] : []),
    ...(spec.none === undefined ? [] : [{ const: 'none' }]),
  ];
  const orKeyword = (schema: Schema): Schema =>
    keywords.length > 0 ? { ...common, anyOf: [schema, ...keywords] } : { ...common, ...schema };
  const distribution = expressionRef('distribution');
  switch (spec.kind) {
    case 'duration':
    case 'ratio':
    case 'rate':
    case 'size':
    case 'bandwidth':
      return orKeyword({ type: ['string', 'number'], pattern: quantityPattern(spec.kind) });
    case 'delay':
      return orKeyword(distribution);
    case 'delays': {
      const byOperation = {
        additionalProperties: distribution,
        anyOf: [{ required: ['other'] }, { required: ['write'] }],
      };
      return { ...common, anyOf: [distribution, { ...namedValues, ...byOperation }] };
    }
    case 'count': {
      return orKeyword(countSchema(spec.min ?? 0, spec.max ?? COUNT_MAX));
    }
    case 'flag':
      return { ...common, type: 'boolean' };
    case 'choice': {
      const names = [...new Set(spec.options.flatMap((each) => [each.split('@')[0]!, each]))];
      // YAML reads an unquoted 1 as a number.
      return { ...common, enum: [...names, ...names.filter((name) => /^\d+$/.test(name)).map(Number)] };
    }
    case 'routes': {
      const share = { type: ['string', 'number'], pattern: quantityPattern('ratio') };
      return { description: spec.doc, ...namedValues, additionalProperties: share };
    }
    case 'nodes':
    case 'list':
      return {
        description: spec.doc,
        anyOf: [{ type: 'string' }, { type: 'array', items: { type: 'string' } }],
      };
    case 'structured':
      return { title: spec.form, description: spec.doc };
    case 'counts': {
      const one = countSchema(0, COUNT_MAX);
      return { description: spec.doc, anyOf: [one, { type: 'array', items: one }] };
    }
    case 'durations': {
      const one = { type: ['string', 'number'], pattern: quantityPattern('duration') };
      return { description: spec.doc, anyOf: [one, { type: 'array', items: one }] };
    }
    case 'steps':
      return {
        ...common,
        anyOf: [expressionRef('step'), { ...namedValues, additionalProperties: expressionRef('step') }],
      };
    case 'names': {
      const name = { type: 'string', pattern: GROUP_NAME };
      return { description: spec.doc, anyOf: [name, { type: 'array', items: name }] };
    }
  }
}

const namedValues = { type: 'object', propertyNames: { pattern: GROUP_NAME } };
