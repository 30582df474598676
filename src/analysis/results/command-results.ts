/** Output of commands that run no simulation, with `--json`: `theory`, `partition`, `models`. */
import * as z from 'zod';
import { count, flag, list, number, record, type TypeOf, text, textOrNull, texts } from './definition.js';
import { row } from './result.js';

export const theoryResult = record('Output of foretell theory.', {
  theory: text('Name of the theory.'),
  exact: flag('False for a limit, a bound or an approximation.'),
  limit: text('The limiting case that the theory describes, if any.').exactOptional(),
  source: text('Its source in the literature.'),
  assumes: text('The assumptions under which it holds.'),
  warnings: texts('Warnings.'),
  rows: list('The predicted metrics, in the same format as simulated metrics, with runs set to 0.', row),
});

const id = z
  .union([z.string(), z.number()])
  .describe('The name of a node, or its number if only a node count was specified.');
const ids = z.array(id);
const tooLong = 'null if the list is too long.';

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
  weight: number('Its weight; 1 by default.'),
  zone: text('Its zone, if it has one.').exactOptional(),
  keys: count('Number of keys that it owns.'),
  share: number('Share of all keys that it owns.'),
  copies: count('Number of keys of which it has a copy.').exactOptional(),
  space: number('Share of all possible hashes that it owns, where that is known exactly.').exactOptional(),
  limit: count('Largest number of keys that it accepts.').exactOptional(),
});

const spread = {
  balance: balance.describe('Keys of each node relative to its fair share.'),
  space: balance.nullable().describe('The balance of the hash space, or null if it is not known exactly.'),
  nodes: z.array(node).nullable().describe(tooLong),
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

const change = record('A change.', {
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
    'Moves between pairs of nodes, most keys first; the smallest are left out if there are very many.',
    record('From one node to another.', { from: id, to: id, keys: count('Number of keys.') }),
  ),
  flowCount: count('Number of flows, including those left out.'),
});

export const partitionResult = record('Output of foretell partition.', {
  algorithm: text('Name of the algorithm.'),
  source: text('Its source in the literature.'),
  settings: z
    .record(z.string(), z.union([z.string(), z.number(), z.boolean()]))
    .describe('The settings that the algorithm uses.'),
  keys: count('Number of keys.'),
  members: count('Number of nodes.'),
  notes: texts('Warnings.'),
  changes: list('The changes, in their order.', change),
  moved: moved.exactOptional(),
  shards: record('For shuffle sharding: its shards.', {
    count: text('Number of different shards.'),
    overlaps: list(
      'Probability that two tenants share this many nodes.',
      record('An overlap.', { shared: count('Number of shared nodes.'), odds: number('Probability.') }),
    ),
  }).exactOptional(),
  ...spread,
  hashes: z
    .array(z.string())
    .nullable()
    .describe(`Hash of each key, in the order of the keys: 0x and 8 or 16 digits; ${tooLong}`)
    .exactOptional(),
  after: record('The layout after all changes.', { ...spread, points }).exactOptional(),
  points,
});

const modelDescription = record('A model.', {
  name: text('Its name in scenarios.'),
  about: text('A short description.'),
  source: text('Its source in the literature.'),
  leavesOut: text('Parts of the source that it does not model.'),
  operations: z
    .record(z.string(), z.string())
    .describe('Its operations with their meaning; empty if it accepts any operation.'),
  params: z
    .record(z.string(), z.looseObject({ kind: z.string(), doc: z.string() }))
    .describe('Its parameters, each with its kind, its default and what it is for.'),
  roles: texts('Nodes that faults can select: leader, …'),
  rules: texts('Invariants that its monitor checks in every run.'),
  measures: z
    .record(
      z.string(),
      z.strictObject({
        kind: z.enum(['duration', 'share', 'count']),
        doc: z.string(),
        overTime: z.literal(true).optional(),
        elapsed: z.literal(true).optional(),
      }),
    )
    .describe('Its measures, by the names that expectations use: max(db.rto) < 5s.'),
});

const programDescription = record('A client library that a call policy can name with like.', {
  name: text('Its name in scenarios, with the version.'),
  version: text('Its version.'),
  about: text('A short description.'),
  source: text('What was measured, and when.'),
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
  warnings: list('Uses of deprecated names.', fileProblem),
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
