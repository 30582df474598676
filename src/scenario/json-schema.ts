/**
 * Builds the JSON Schema (draft 2020-12) of scenario files, for completion and checks in editors.
 *
 * Walks the declarations of the keys, and the parameters of the given families. Rules that a schema cannot express
 * (existing names, sums of shares) are checked only by the parser.
 */

import type { KeywordKind, OwnKeywords } from '../language/outside.js';
import type { Schema, Setting, Settings } from '../language/setting.js';
import { spellingsOf } from '../language/spelling.js';
import type { AnyModel } from '../model/model.js';
import { POLICY_KEYS } from '../sim/calls/policy.js';
import { faultsWith } from '../sim/faults/index.js';
import { keysOfFault } from '../sim/faults/read.js';
import { EXPRESSION_KINDS } from './expression/meanings.js';
import { keywordsOf } from './family.js';
import { CLIENT } from './keys/client.js';
import { LINK_RULE, NETWORK } from './keys/network.js';
import { NODE } from './keys/node.js';
import { listOf, MODULE_PATH, ref } from './keys/shared.js';
import { TOP } from './keys/top.js';
import { acceptedNamesOf } from './model-names.js';
import { productNamesOf } from './products.js';
import type { Family } from './scenario.js';
import { mappingSchema, schemaOf } from './setting-schema.js';

/** The keys that each group needs. */
const COMPLETE_GROUPS: Schema = {
  nodes: {
    type: 'object',
    additionalProperties: { type: 'object', anyOf: [{ required: ['model'] }, { required: ['code'] }] },
  },
  clients: {
    additionalProperties: {
      required: ['target'],
      anyOf: [
        { required: ['arrivals'] },
        { required: ['script'] },
        { required: ['schedule'] },
        { required: ['sessions'] },
      ],
    },
  },
};

const DRAFT = 'https://json-schema.org/draft/2020-12/schema';

/** Returns the schema of a scenario file. */
export function fileJsonSchema(
  families: readonly Family[],
  { charts }: { readonly charts?: readonly string[] } = {},
): Schema {
  const keywords = keywordsOf(families);
  const mapping = (keys: Settings) => mappingSchema(keys, keywords);
  const models = families.flatMap((family) => family.models);
  const network = withSchema(TOP.network, ref('network'));
  const report = charts ? withSchema(TOP.report, listOf({ type: 'string', enum: charts })) : TOP.report;
  return {
    $schema: DRAFT,
    title: 'Foretell scenario',
    ...mapping({ ...TOP, network, report }),
    required: ['nodes'],
    // The entry for one copy of a stack only overrides values.
    if: { required: ['stacks'] },
    else: { properties: COMPLETE_GROUPS },
    $defs: {
      nodeGroup: nodeGroup(models, families, keywords),
      // A script, a schedule or sessions replace the arrivals.
      clientGroup: { ...mapping(CLIENT), required: ['target'] },
      policy: {
        ...mapping(POLICY_KEYS),
        description:
          'A call policy controls how requests are sent. A client group takes these keys directly, and a node group takes them under calls, once for each group that it calls. The mechanisms wrap each other in this order, from outermost to innermost: deadline, fallback, attempts with backoff and budget, pace, hedge, breaker, limit, timeout, and balance with eject and reconnect. For example, the breaker is inside the retry loop, so it counts each attempt. Each client and each node has its own breakers, budgets, connections and latency statistics.',
      },
      network: mapping(NETWORK),
      link: mapping(LINK_RULE),
      fault: { anyOf: faultsWith(keywords.fault).map((keyword) => mapping(keysOfFault(keyword))) },
      ...expressionSchemas(keywords),
      ...Object.fromEntries(models.map((model) => [paramsName(model), paramsSchema(model, keywords)])),
    },
  };
}

const withSchema = ({ doc = '' }: Setting, schema: Schema): Setting => ({
  kind: 'custom',
  optional: true,
  doc,
  schema,
});

/** Builds schemas that only document keywords for editors. They accept any value, because the parser checks the syntax. */
const expressionSchemas = (others: OwnKeywords): Schema =>
  Object.fromEntries(
    Object.entries(EXPRESSION_KINDS).map(([kind, { about, keywords, type = ['string', 'number'] }]) => {
      const anyOf = [...keywords, ...(others[kind as KeywordKind] ?? [])].map(
        ({ name, about: description, example }) => ({
          title: name,
          description,
          examples: [example],
        }),
      );
      return [kind, { type, description: about, anyOf }];
    }),
  );

/** Builds the schema of a node group, whose valid parameters depend on its model. */
function nodeGroup(models: readonly AnyModel[], families: readonly Family[], keywords: OwnKeywords): Schema {
  const byName = new Map(models.map((one) => [one.name, one]));
  const namesOf = (one: AnyModel) => [...acceptedNamesOf(one, byName), ...productNamesOf(one, families)];
  const names = models.flatMap((one) =>
    namesOf(one).map((name) => ({ const: name, description: one.about })),
  );
  const model = withSchema(NODE.model, {
    anyOf: [
      ...names,
      { type: 'string', pattern: MODULE_PATH },
      { type: 'string', pattern: '^[\\w-]+@[\\d.]+$' },
    ],
  });
  return {
    ...mappingSchema({ ...NODE, model }, keywords),
    not: { type: 'object', required: ['model', 'code'] },
    allOf: models.map((one) => ({
      if: { properties: { model: { enum: namesOf(one) } }, required: ['model'] },
      // biome-ignore lint/suspicious/noThenProperty: `then` is a JSON Schema keyword
      then: { properties: { params: ref(paramsName(one)) } },
    })),
  };
}

function paramsSchema({ name, about, params }: AnyModel, keywords: OwnKeywords): Schema {
  const { required: _, ...schema } = mappingSchema(params, keywords);
  const spellings = spellingsOf(Object.keys(params)).map(({ from, to }) => [
    `^${from}$`,
    schemaOf(params[to], keywords),
  ]);
  return {
    ...schema,
    description: `Parameters of ${name}. ${about}`,
    // As patterns, the American spellings are valid without being listed as further parameters.
    ...(spellings.length > 0 && { patternProperties: Object.fromEntries(spellings) }),
  };
}

/** The key of a model's parameters in `$defs`. Slashes become dots, so that references need no escaping. */
export const paramsName = (model: AnyModel): string => `params.${model.name.replaceAll('/', '.')}`;
