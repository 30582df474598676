/** Output of commands that run no simulation, with `--json`: `theory`, `partition`, `models`. */
import * as z from 'zod';
import { count, flag, list, number, record, type TypeOf, text, textOrNull, texts } from './definition.js';
import { row } from './result.js';

export const theoryResult = record('Output of foretell theory.', {
  theory: text('Name of the theory.'),
  exact: flag('Whether the results are exact. False for a limiting case, a bound or an approximation.'),
  limit: text('The limiting case that the theory describes, if any.').exactOptional(),
  source: text('The publication that the theory comes from.'),
  assumes: text('The assumptions of the theory.'),
  warnings: texts('Warnings.'),
  rows: list('The predicted metrics, in the same format as simulated metrics, with runs set to 0.', row),
});

const id = z
  .union([z.string(), z.number()])
  .describe('The name of a node, or its number if only a node count was specified.');
const ids = z.array(id);
const tooLong = 'null if the list would be too long.';

const balance = record('Node loads as multiples of each node’s fair share.', {
  mean: number('The mean load.'),
  maxOverMean: number('Largest load relative to the mean.'),
  minOverMean: number('Smallest load relative to the mean.'),
  standardError: number('Coefficient of variation: population standard deviation divided by the mean.'),
  low99: number('99 % of the nodes have at least this load.'),
  high99: number('99 % of the nodes have at most this load.'),
});

const node = record('A node.', {
  id,
  weight: number('Weight of the node; 1 by default.'),
  zone: text('Zone of the node, if it has one.').exactOptional(),
  keys: count('Number of keys that the node owns.'),
  share: number('Share of all keys that the node owns.'),
  copies: count('Number of keys of which the node has a copy.').exactOptional(),
  space: number('Share of all possible hashes that the node owns, if that is known exactly.').exactOptional(),
  limit: count('Largest number of keys that the node accepts.').exactOptional(),
});

const spread = {
  balance: balance.describe(
    'Statistics of node load, where load is a node’s number of keys relative to its fair share.',
  ),
  space: balance
    .nullable()
    .describe('How evenly the hash space is divided among the nodes, or null if it is not known exactly.'),
  nodes: z.array(node).nullable().describe(`The nodes; ${tooLong}`),
  owners: ids.nullable().describe(`Owner of each key, in the order of the keys; ${tooLong}`),
  replicas: z
    .array(ids)
    .nullable()
    .describe(`Replicas of each key, the owner first; ${tooLong}`)
    .exactOptional(),
};
const points = z
  .array(z.tuple([z.string(), id]))
  .nullable()
  .describe(`The ring: position and node of each point; ${tooLong}`)
  .exactOptional();

const change = record('A membership change: a node is added, removed or given a new weight.', {
  kind: z.enum(['add', 'remove', 'weight']),
  id,
  weight: number('Weight of an added node, or the new weight.').exactOptional(),
  zone: text('Zone of an added node.').exactOptional(),
});

const moved = record('The keys that moved as a result of all changes.', {
  keys: count('Number of all keys.'),
  moved: count('Number of keys whose owner changed.'),
  movedRatio: number('Share of all keys that moved.'),
  leastRatio: number('The smallest share that must move to give every node its fair share.'),
  strays: count(
    'Number of keys that moved unnecessarily. A move is necessary only from a node whose fair share shrank to a node whose fair share grew.',
  ),
  flows: list(
    'The number of keys that moved between each pair of nodes, largest first. A very long list is truncated.',
    record('The keys that moved from one node to another.', {
      from: id,
      to: id,
      keys: count('Number of keys.'),
    }),
  ),
  flowCount: count('Number of flows, including those left out.'),
});

export const partitionResult = record('Output of foretell partition.', {
  algorithm: text('Name of the algorithm.'),
  source: text('The publication that the algorithm comes from.'),
  settings: z
    .record(z.string(), z.union([z.string(), z.number(), z.boolean()]))
    .describe('The settings that the algorithm uses.'),
  keys: count('Number of keys.'),
  members: count('Number of nodes.'),
  notes: texts('Warnings.'),
  changes: list('The changes, in their order.', change),
  moved: moved.exactOptional(),
  shards: record('Statistics of the shards. Present only for shuffle sharding.', {
    count: text('Number of different shards.'),
    overlaps: list(
      'The distribution of the number of nodes that two tenants share.',
      record('An overlap.', {
        shared: count('Number of shared nodes.'),
        odds: number('Probability that two tenants share exactly this number of nodes.'),
      }),
    ),
  }).exactOptional(),
  ...spread,
  rings: record(
    'The spread of `balance.maxOverMean` over rings whose nodes have other names. Present for a ring of up to 20,000 points and a million keys.',
    {
      count: count('Number of rings.'),
      median: number('The median.'),
      min: number('The value of the most even ring.'),
      max: number('The value of the least even ring.'),
    },
  ).exactOptional(),
  hashes: z
    .array(z.string())
    .nullable()
    .describe(`Hash of each key, in the order of the keys: 0x and 8 or 16 digits; ${tooLong}`)
    .exactOptional(),
  after: record('The layout after all changes.', { ...spread, points }).exactOptional(),
  points,
});

const modelDescription = record('A model.', {
  name: text('Name of the model in scenario files.'),
  about: text('A short description.'),
  source: text('The publications or measurements that the model is based on.'),
  leavesOut: text('Aspects of the real system or paper that the model leaves out.'),
  operations: z
    .record(z.string(), z.string())
    .describe('The model’s operations and their meanings; empty if the model accepts any operation.'),
  params: z
    .record(z.string(), z.looseObject({ kind: z.string(), doc: z.string() }))
    .describe('The model’s parameters, each with its type, default and description.'),
  roles: texts('Node roles that faults can select, such as leader.'),
  rules: texts('Invariants that the model checks in every run.'),
  measures: z
    .record(
      z.string(),
      z.strictObject({
        kind: z.enum(['duration', 'share', 'count']),
        doc: z.string(),
        overTime: z.literal(true).optional(),
        elapsed: z.literal(true).optional(),
        byKey: z.literal(true).optional(),
        isAmount: z.literal(true).optional(),
        never: z.string().optional(),
        onlyAfter: z.string().optional(),
        countsFailures: z.literal(true).optional(),
        chart: z.string().optional(),
        isOfStage: z.literal(true).optional(),
        whenLost: z.strictObject({ items: z.string(), fate: z.string() }).optional(),
      }),
    )
    .describe('The model’s measures, by the names used in expectations such as max(db.write-outage) < 5s.'),
});

const programDescription = record('A client library that a call policy can name with like.', {
  name: text('Name of the library in scenario files, including the version.'),
  version: text('Version of the library.'),
  about: text('A short description.'),
  source: text('How and when the library’s behaviour was measured.'),
  leavesOut: text('Behaviour of the library that is not modelled.'),
  policy: z.record(z.string(), z.string()).describe('The equivalent call policy.'),
  options: z
    .record(z.string(), z.string())
    .describe('Examples of the library’s options, each with its equivalent in a scenario.'),
});

const productUse = record('One way to model the product.', {
  model: text('Name of the model to use.'),
  about: text('The role of the product that the model represents.'),
  approximation: textOrNull('How the model differs from the product; null if the product was measured.'),
  snippet: text('YAML to paste under nodes.'),
});

const productDescription = record('The models for a product.', {
  product: text('Name of the product.'),
  uses: list('The ways to model the product.', productUse),
});

const fileProblem = record('An error or a warning.', {
  file: text('Path of the scenario file.'),
  line: count('Line number, from 1. It is 1 if the problem has no position in the file.'),
  column: count('Column number, from 1, in UTF-16 code units.'),
  path: text('Path of the value, such as clients.app.timeout; empty for the whole file.'),
  expected: text('What was expected at this position.'),
  received: text('What was found instead.'),
  hint: textOrNull('A suggested fix, if there is one.'),
});

export const validationResult = record('The output of foretell validate for one file.', {
  file: text('Path of the scenario file.'),
  ok: flag('True if the file has no errors. It may still have warnings.'),
  problems: list('The errors in the file.', fileProblem),
  warnings: list('Settings that have no effect, because of --set.', fileProblem),
});

export const modelsResult = z
  .union([
    modelDescription,
    programDescription,
    productDescription,
    z.array(z.union([modelDescription, programDescription])),
  ])
  .describe('Output of foretell models: the named model or library, or a list of all of them.');

export type TheoryResult = TypeOf<typeof theoryResult>;
export type PartitionResult = TypeOf<typeof partitionResult>;
/** The owners of keys, and the balance between them. */
export type Spread = Pick<PartitionResult, keyof typeof spread>;
export type NodeRow = TypeOf<typeof node>;
export type ChangeRow = TypeOf<typeof change>;
export type Moved = TypeOf<typeof moved>;
export type ModelDescription = TypeOf<typeof modelDescription>;
export type ProgramDescription = TypeOf<typeof programDescription>;
export type ProductUse = TypeOf<typeof productUse>;
export type ValidationResult = TypeOf<typeof validationResult>;
