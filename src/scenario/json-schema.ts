/**
 * Builds the JSON Schema (draft 2020-12) of scenario files, for completion and checks in editors.
 *
 * Uses the parser's field definitions, and the parameters of the given families. Rules that a schema cannot express
 * (existing names, sums of shares) are checked only by the parser.
 */

import * as z from 'zod';
import type { Json } from '../kernel/json.js';
import { type KeywordKind, NOTHING_OUTSIDE, type OwnKeywords } from '../language/outside.js';
import type { Fields } from '../language/section.js';
import type { AnyModel } from '../model/model.js';
import { faultsWith } from '../sim/faults/index.js';
import { timeFields } from '../sim/faults/read.js';
import { gcFields } from '../sim/pods/gc-settings.js';
import { memoryUseFields } from '../sim/pods/memory-use.js';
import { amountFields, resourcesFields, runtimeFields } from '../sim/pods/resources.js';
import { connectionsFields } from '../sim/world/server-connections.js';
import { EXPRESSION_KINDS } from './expression/meanings.js';
import { keywordsOf } from './family.js';
import { type AllFields, allFields, scheduledFields, weightField } from './fields.js';
import { keyClassesSchema } from './key-classes.js';
import { acceptedNamesOf } from './model-names.js';
import { expressionRef, GROUP_NAME, paramsSchema, type Schema } from './params-schema.js';
import { placeSchemas } from './places/schema.js';
import { priceFields, trafficFields } from './price.js';
import type { Family } from './scenario.js';
import { bandwidthFields } from './sizes.js';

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
/** A user-defined model is a file path relative to the scenario. */
const MODEL_FILE = '^\\.\\.?/';

/** Returns the schema of a scenario file. */
export function fileJsonSchema(
  families: readonly Family[],
  options: { readonly charts?: readonly string[] } = {},
): Schema {
  const outside = { ...NOTHING_OUTSIDE, keywords: keywordsOf(families) };
  const fields = allFields(outside);
  const all = families.flatMap(({ models }) => models);
  const faults = faultsWith(outside.keywords.fault);
  const places = placeSchemas(section);
  return {
    $schema: DRAFT,
    title: 'Foretell scenario',
    ...section(fields.top, sectionsOf(fields, places, options.charts), ['nodes']),
    // The entry for one copy of a stack only overrides values.
    if: { required: ['stacks'] },
    else: { properties: COMPLETE_GROUPS },
    $defs: {
      nodeGroup: nodeGroup(fields, all, places.ofNodes),
      clientGroup: {
        ...section(fields.client, {
          placement: places.ofClients,
          operations: operations(),
          size: sizes(
            'The size of the data (payload): of the response for a read, and of the request for any other operation.',
          ),
          requestSize: sizes(
            'The size of a request (payload, upload). Calls, messages and replication that pass its data on have the same size. If `operations` has both reads and writes, a single size skips the reads.',
          ),
          responseSize: sizes(
            'The size of a successful response (download), also in the calls that fetch its data. If `operations` has both reads and writes, a single size skips the writes. The operation push stands for the frames that sessions receive.',
          ),
          schedule: {
            type: 'array',
            description:
              'A list of operations with their times, such as { at: 10ms, client: 1, f: write, key: 0, value: 1, to: db/2 }. It replaces the keys arrivals, operations and keys. Shrinking writes such lists.',
            items: section(scheduledFields),
            minItems: 1,
          },
          transactions: named(
            'The transactions that the clients run, keyed by name. All are equally frequent, unless you set their shares under operations. The target receives every transaction as the operation txn.',
            '#/$defs/transaction',
            1,
          ),
        }),
        // A script, a schedule or sessions replace the arrivals.
        required: ['target'],
      },
      policy: {
        ...section(fields.call),
        description:
          'A call policy controls how requests are sent. A client group takes these keys directly, and a node group takes them under calls, once for each group that it calls. The mechanisms wrap each other in this order, from outermost to innermost: deadline, fallback, attempts with backoff and budget, pace, hedge, breaker, limit, timeout, and balance with eject and reconnect. For example, the breaker is inside the retry loop, so it counts each attempt. Each client and each node has its own breakers, budgets, connections and latency statistics.',
      },
      network: section(fields.network, {
        price: {
          ...section(trafficFields),
          description: 'The prices of traffic between places. The group that sends the data pays.',
        },
        links: {
          type: 'array',
          description: 'Overrides for specific links. The first matching entry applies.',
          items: { $ref: '#/$defs/link' },
        },
      }),
      link: section(fields.linkRule),
      fault: {
        anyOf: faults.map((keyword) =>
          section({ ...keyword.fields(outside), ...timeFields(keyword, outside) }),
        ),
      },
      ...expressionSchemas(outside.keywords),
      ...Object.fromEntries(all.map((model) => [paramsName(model), paramsSchema(model)])),
    },
  };
}

/** The top-level keys that hold mappings and lists. */
function sectionsOf(
  fields: AllFields,
  places: ReturnType<typeof placeSchemas>,
  chartNames: readonly string[] | undefined,
): Schema {
  const charts: Schema = chartNames === undefined ? {} : { enum: chartNames };
  return {
    plugins: {
      type: 'array',
      description:
        'The paths of plugin modules. Each module exports either a family of models or one keyword, such as a distribution, a fault or an expectation.',
      items: { type: 'string', pattern: MODEL_FILE },
      examples: [['./my-family.js']],
    },
    operations: {
      type: 'object',
      description: 'Declares operation names as reads or writes, for checkers, stores, caches and retries.',
      additionalProperties: { enum: ['read', 'write'] },
      examples: [{ view: 'read', upload: 'write' }],
    },
    keyClasses: keyClassesSchema,
    regions: places.regions,
    stacks: places.stacks,
    nodes: named('The groups of server nodes, keyed by name.', '#/$defs/nodeGroup', 1),
    network: {
      $ref: '#/$defs/network',
      description: 'The default properties of all links, and overrides for specific links.',
    },
    clients: named('The groups of clients that generate load, keyed by name.', '#/$defs/clientGroup', 0),
    faults: {
      type: 'array',
      description: 'The faults to inject, and when to inject them.',
      items: { $ref: '#/$defs/fault' },
    },
    expect: {
      type: 'array',
      description: 'The expectations (assertions), such as SLOs. A run fails if any of them fails.',
      items: expressionRef('expectation'),
    },
    observe: {
      type: 'array',
      description: 'Expectations that are checked and reported, but do not affect the verdict of the run.',
      items: expressionRef('expectation'),
    },
    unknown: {
      type: 'array',
      description:
        'The paths of settings whose real values are not known, such as nodes.api.params.cores. Until such a setting has a value, the commands warn that their answer ignores it. An item with the keys `setting`, `guess` and `reason` records a guessed value instead. The commands print its reason for as long as the setting has that value.',
      items: {
        anyOf: [
          { type: 'string' },
          {
            type: 'object',
            properties: { setting: { type: 'string' }, guess: {}, reason: { type: 'string' } },
            required: ['setting', 'reason'],
            additionalProperties: false,
          },
        ],
      },
    },
    report: {
      type: 'array',
      description:
        'The charts to draw. The default is all applicable charts. They are written as SVG, and also as PNG with --png.',
      items: { type: 'string', ...charts },
    },
    ...variationSections(fields),
  };
}

/** The keys that say what `foretell sweep` and `foretell hunt` vary. */
const variationSections = (fields: AllFields): Schema => ({
  sweep: {
    type: 'object',
    additionalProperties: { anyOf: [...listed, alternatives] },
    description:
      'The settings that foretell sweep varies by default. An entry maps a path to a list of values, or maps a name of your choice to named sets of settings (alternatives). A value may contain a range: poisson(100/s..900/s:9) expands to nine rates. For logarithmic steps, write 1..1000:4log. To run a single alternative, use foretell run FILE --set size=small.',
    examples: [
      { 'nodes.db.count': [3, 5, 7] },
      { size: { small: { 'nodes.db.count': 3 }, large: { 'nodes.db.count': 7 } } },
    ],
  },
  hunt: {
    ...section(fields.hunt, {
      vary: {
        ...varied,
        description:
          'Values that are randomised for each seed. Each entry is a path with a list of values or with a range. Sampling from a range gives each order of magnitude a similar chance.',
        examples: [
          { 'nodes.db.params.reads': ['log', 'lease'], 'clients.users.arrivals': 'poisson(50/s..400/s)' },
        ],
      },
    }),
    description:
      'The settings of foretell hunt, which define what it randomises for each seed. The faults in the file are injected too, unless you pass --set faults=[].',
  },
});

const listed: readonly Schema[] = [
  { type: 'array', minItems: 1 },
  { type: ['string', 'number', 'boolean'], examples: ['poisson(100/s..900/s:9)', '1..1000:4log'] },
];

/** A map of paths to values. */
const varied: Schema = { type: 'object', additionalProperties: { anyOf: listed } };

/** The schema of named alternatives, which maps each name to its settings. */
const alternatives: Schema = {
  type: 'object',
  minProperties: 1,
  additionalProperties: { type: ['object', 'null'] },
};

/** Builds the schema of a mapping that allows only these fields. `more` adds or replaces properties. */
function section(fields: Fields, more: Schema = {}, required: readonly string[] = []): Schema {
  const { $schema: _, ...schema } = z.toJSONSchema(z.strictObject(fields), { io: 'input' }) as unknown as {
    readonly $schema: string;
    readonly properties: Schema;
    readonly required?: readonly string[];
  };
  return {
    ...schema,
    properties: { ...Object.fromEntries(Object.entries(schema.properties).map(withExamples)), ...more },
    required: [...(schema.required ?? []), ...required],
  };
}

/**
 * Converts field metadata to JSON Schema: `samples` becomes `examples`, and `ifLeftOut` becomes `default`. A field that
 * holds an expression gets a reference to the documentation of its keywords instead of examples.
 */
const withExamples = ([key, property]: [string, Json]): [string, Json] => {
  const { samples, ifLeftOut, ...own } = property as Schema;
  const rest: Schema = ifLeftOut === undefined ? own : { ...own, default: ifLeftOut };
  if (!Array.isArray(samples) || samples.length === 0) return [key, rest];
  const kind = EXPRESSIONS.find(
    ([, { keywords }]) => String(keywords.map(({ example }) => example)) === String(samples),
  )?.[0];
  if (kind === undefined) return [key, { ...rest, examples: samples }];
  const { type: _, title: _title, anyOf, ...annotations } = rest;
  const one = expressionRef(kind);
  return [
    key,
    anyOf === undefined ? { ...annotations, ...one } : { ...annotations, anyOf: [one, listOf(one)] },
  ];
};

const EXPRESSIONS = Object.entries(EXPRESSION_KINDS);

const listOf = (items: Schema): Schema => ({ type: 'array', minItems: 1, items });

/** Builds schemas that only document keywords for editors. They accept any value, because the parser checks the syntax. */
const expressionSchemas = (others: OwnKeywords): Schema =>
  Object.fromEntries(
    EXPRESSIONS.map(([kind, { about, keywords, type = ['string', 'number'] }]) => {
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

const named = (description: string, of: string, minProperties: number): Schema => ({
  type: 'object',
  description,
  propertyNames: { pattern: GROUP_NAME },
  additionalProperties: { $ref: of },
  minProperties,
});

const sizes = (about: string): Schema => ({
  title: 'a size or a distribution, or a mapping from operations to them',
  type: ['string', 'number', 'object'],
  additionalProperties: { type: ['string', 'number'] },
  description: `${about} Write a size, a distribution, or one of them for each operation.`,
  examples: ['20kB', 'exponential(1MB)'],
});

const trafficOfNodes = (): Schema => ({
  bandwidth: {
    ...section(bandwidthFields),
    title: 'a bandwidth, or a mapping with in and out',
    type: ['string', 'number', 'object'],
    description:
      'The bandwidth of the network card (NIC) of each node, such as 1Gbps, or { in: 10Gbps, out: 1Gbps }. All transfers in one direction share it fairly. The default is unlimited.',
  },
  requestSize: sizes(
    'The size of the requests that the group receives, and of the values that it stores. The default is the size of the request for which the call is made. A single size skips reads, unless one list of steps serves all operations.',
  ),
  responseSize: sizes(
    'The size of the successful responses of the group. The default is the size that the clients state, or else that of the data which the group holds or has fetched. A single size skips writes, unless one list of steps serves all operations.',
  ),
});

function operations(): Schema {
  const { $schema: _, ...weight } = z.toJSONSchema(weightField, { io: 'input' }) as unknown as Schema;
  return {
    type: 'object',
    description:
      'The operations that the clients send, each with its share of the load. The shares must add up to 100%. By default, clients send the operations that their target offers, in equal shares. A store offers read and write.',
    propertyNames: { pattern: GROUP_NAME },
    additionalProperties: weight,
  };
}

/** Builds the schema of a node group, whose valid parameters depend on its model. */
function nodeGroup(fields: AllFields, models: readonly AnyModel[], placement: Schema): Schema {
  const byName = new Map(models.map((one) => [one.name, one]));
  const model: Schema = {
    description:
      'The model that the nodes run: the name of a model, or a file with a custom model, such as ./register.mjs.',
    anyOf: [
      ...models.flatMap((one) =>
        acceptedNamesOf(one, byName).map((name) => ({ const: name, description: one.about })),
      ),
      { type: 'string', pattern: MODEL_FILE },
    ],
  };
  const parts: Schema = {
    model,
    placement,
    params: { type: 'object', description: 'Parameters of the model.' },
    env: {
      type: 'object',
      description: 'The environment variables of a program.',
      additionalProperties: { anyOf: [{ type: 'string' }, { type: 'number' }, { type: 'boolean' }] },
    },
    files: {
      description:
        'The files and folders that a program can read, such as [./.env, ./migrations], or the contents of files by their paths.',
      anyOf: [{ type: 'string' }, { type: 'array', items: { type: 'string' } }, { type: 'object' }],
    },
    calls: {
      type: 'object',
      description: 'The call policy for each node group that these nodes call.',
      propertyNames: { pattern: GROUP_NAME },
      additionalProperties: { $ref: '#/$defs/policy' },
    },
    connections: {
      ...section(connectionsFields),
      description: 'How the nodes treat the connections and sessions of their callers.',
    },
    resources: {
      ...section(resourcesFields, {
        requests: { ...section(amountFields.requests), description: 'What is reserved for each node.' },
        limits: { ...section(amountFields.limits), description: 'What each node may use at most.' },
      }),
      description: 'The CPU and memory of each node, as in Kubernetes.',
    },
    runtime: {
      ...section(runtimeFields, {
        memory: { ...section(memoryUseFields), description: 'How much memory the process uses.' },
        gc: {
          ...section(gcFields),
          description: 'Garbage collection. The live heap is what `memory` states.',
        },
      }),
      description: 'How the process of each node uses its CPU and memory.',
    },
    lifecycle: {
      ...section(fields.lifecycle),
      description:
        'How nodes start and stop in a group that changes size, or that has `runtime.memory`. An orchestrator then lists the ready nodes, so callers and balancers stop using a crashed node after `discovery`, even without health checks.',
    },
    ...trafficOfNodes(),
    price: {
      ...section(priceFields),
      description: 'The prices from which the cost of the group is computed.',
    },
    versions: {
      type: 'object',
      description: 'The versions that a rollout can release. The nodes run v1 when the run begins.',
      propertyNames: { pattern: GROUP_NAME },
      additionalProperties: section(fields.version, {
        params: { type: 'object', description: 'The parameters that differ from those of the group.' },
      }),
    },
    clock: { ...section(fields.clock), description: 'The offset and drift of the nodes’ clocks.' },
    disk: {
      ...section(fields.disk),
      description: 'The sync latency and crash behaviour of the nodes’ disks.',
    },
  };
  return {
    ...section(fields.node, parts),
    not: { required: ['model', 'code'] },
    allOf: models.map((one) => ({
      if: { properties: { model: { enum: acceptedNamesOf(one, byName) } }, required: ['model'] },
      // biome-ignore lint/suspicious/noThenProperty: `then` is a JSON Schema keyword
      then: { properties: { params: { $ref: `#/$defs/${paramsName(one)}` } } },
    })),
  };
}

/** The key of a model's parameters in `$defs`. Slashes become dots, so that references need no escaping. */
export const paramsName = (model: AnyModel): string => `params.${model.name.replaceAll('/', '.')}`;
