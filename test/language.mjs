/**
 * Writes the JSON Schema of scenario files, and the page that explains every word of them, made from that schema.
 *
 *     npm run language                        into scenarios/
 *     node test/language.mjs FOLDER           somewhere else
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { builtinFamilies, builtinModels } from '../dist/models/index.js';
import { chartNames } from '../dist/reports/charts/index.js';
import { quantityPattern } from '../dist/src/language/field.js';
import { expectedQuantity, unitsOf } from '../dist/src/language/quantity.js';
import { scenarioJsonSchema } from '../dist/src/scenario/json-schema.js';

const EXAMPLE = `name: A store loses a node
question: Do clients notice?
duration: 20s
nodes:
  db: { model: consensus/raft, count: 3 }
network:
  latency: lognormal(p50=1ms, p99=5ms)
clients:
  app: { target: db, arrivals: poisson(100/s), operations: { read: 50%, write: 50% } }
faults:
  - { at: 5s, for: 2s, crash: leader(db) }
expect:
  - linearizable(app)
  - p99(app) < 50ms outside faults
`;

/** Parts of the schema by their names there: the heading of each, and what a value of it is called. */
const PARTS = {
  nodeGroup: ['Node groups', 'a section each'],
  clientGroup: ['Client groups', 'a section each'],
  policy: ['Policies', 'a policy each'],
  network: ['The network', 'a section'],
  link: ['Links that differ', 'sections'],
  fault: ['Faults', 'faults'],
  distribution: ['Distributions', 'a value or a distribution'],
  arrivals: ['Arrivals', 'arrivals'],
  keys: ['Keys', 'keys'],
  selector: ['Nodes of a group', 'nodes'],
  partition: ['Partitions', 'a partition'],
  expectation: ['Expectations', 'expectations'],
  step: ['Steps of a service', 'steps'],
  transaction: ['Transactions', 'a transaction'],
  like: ['Client libraries', 'a library'],
  retry: ['Retry rules', 'a retry rule'],
  backoff: ['Backoff', 'a backoff'],
  pushback: ['Pauses that servers ask for', 'a rule'],
  budget: ['Retry budgets', 'a budget'],
  pace: ['Pacing', 'a pace'],
  hedge: ['Hedged requests', 'a hedge'],
  breaker: ['Circuit breakers', 'a breaker'],
  limit: ['Limits of calls', 'a limit'],
  balance: ['Load balancing', 'a balance'],
  eject: ['Outlier detection', 'an ejection'],
  fallback: ['Fallbacks', 'a fallback'],
};
const EXPRESSIONS = [
  ...['distribution', 'arrivals', 'keys', 'transaction', 'selector', 'partition', 'expectation', 'step'],
  ...['like', 'retry', 'backoff', 'pushback', 'budget', 'pace', 'hedge', 'breaker'],
  ...['limit', 'balance', 'eject', 'fallback'],
];
/** Kinds of quantity, and what people call them. */
const QUANTITIES = {
  duration: 'duration',
  ratio: 'share',
  rate: 'rate',
  size: 'size',
  bandwidth: 'bandwidth',
};

const models = new Map(builtinModels.map((model) => [model.name, model]));
const schema = scenarioJsonSchema(builtinFamilies, { charts: chartNames(builtinFamilies) });
const { $defs: defs, properties: top } = schema;

const slug = (heading) =>
  heading
    .toLowerCase()
    .replace(/[^\w\s-]/g, '')
    .replaceAll(' ', '-');
const linkTo = (heading, text = heading.toLowerCase()) => `[${text}](#${slug(heading)})`;
const linkToPart = (ref) => linkTo(...PARTS[ref.replace('#/$defs/', '')]);
const code = (value) =>
  value === '' ? '' : `\`${typeof value === 'string' ? value : JSON.stringify(value)}\``;
const cell = (text) => text.replaceAll('|', '\\|').replaceAll('\n', ' ');
const table = (titles, rows) =>
  [titles, titles.map(() => '---'), ...rows].map((row) => `| ${row.map(cell).join(' | ')} |`).join('\n');

const quantities = new Map(Object.entries(QUANTITIES).map(([kind, name]) => [quantityPattern(kind), name]));
quantities.set(quantityPattern('time'), QUANTITIES.duration);

/** What may be written: a link, the words there are, or a kind of value. */
function valueText(property) {
  const { $ref, enum: words, anyOf, type, pattern, items, properties, minimum, maximum } = property;
  if ($ref !== undefined) return linkToPart($ref);
  if (property.const !== undefined) return code(property.const);
  if (words !== undefined) return words.map(code).join(', ');
  const unlimited = /^\^\\s\*unlimited\\s\*\$\|/;
  if (unlimited.test(pattern))
    return `${valueText({ pattern: pattern.replace(unlimited, '') })}, or \`unlimited\``;
  if (quantities.has(pattern)) return linkTo(`A ${quantities.get(pattern)}`);
  if (properties !== undefined) return 'a section, below';
  if (anyOf !== undefined) {
    const [one, list] = anyOf;
    if (list.type === 'array') return `${valueText(one)}, or a list of them`;
    return [...new Set(anyOf.map(valueText))].join(', or ');
  }
  if (type === 'array') return items === undefined ? 'a list' : `a list: ${valueText(items)}`;
  if (type === 'object') {
    const each = property.additionalProperties;
    return each?.$ref === undefined ? 'a section' : valueText(each);
  }
  if (type === 'boolean') return '`true`, `false`';
  if (type === 'integer') {
    const most = maximum === undefined || maximum >= Number.MAX_SAFE_INTEGER ? ' or more' : ` to ${maximum}`;
    return `a whole number, ${minimum}${most}`;
  }
  return type === 'string' ? 'text' : 'text or a number';
}

function keysTable(properties, required = []) {
  const rows = Object.entries(properties).map(([key, property]) => [
    code(key),
    property.description ?? '',
    key === 'model' ? `${linkTo('Models', 'a model')}, or a file` : valueText(property),
    required.includes(key) ? 'must be there' : property.default === undefined ? '' : code(property.default),
    (property.examples ?? []).map(code).join(', '),
  ]);
  const shown = rows.some((row) => row[4] !== '') ? 5 : 4;
  const titles = ['key', 'what it says', 'value', 'if left out', 'examples'];
  return table(
    titles.slice(0, shown),
    rows.map((row) => row.slice(0, shown)),
  );
}

/** A section with its keys, and below it the sections that it has. */
function section(level, heading, { description, properties, required }) {
  const inner = Object.entries(properties).filter(([, property]) => property.properties !== undefined);
  return [
    `${'#'.repeat(level)} ${heading}`,
    ...(description === undefined ? [] : [description]),
    keysTable(properties, required),
    ...inner.flatMap(([key, property]) => section(level + 1, `\`${key}\``, property)),
  ];
}

function faults() {
  const kinds = defs.fault.anyOf;
  const inAll = ['at', 'for', 'every', 'until'];
  const [{ properties }] = kinds;
  const common = Object.fromEntries(inAll.map((key) => [key, properties[key]]));
  return [
    `## ${PARTS.fault[0]}`,
    'Each fault has the key that names its kind, and says when:',
    keysTable(common, ['at']),
    'There are two ways to write that a service does not answer. `pause: payments` stops it, and nothing is lost: calls that are stuck are answered when it goes on. `partition: isolate(payments)` loses the messages: a call with `timeout: unlimited` then waits for ever, even after the partition, and keeps its thread. With `crash: payments`, calls are refused at once.',
    ...kinds.flatMap((kind) => {
      const [name] = Object.keys(kind.properties);
      const own = Object.entries(kind.properties).filter(([key]) => !inAll.includes(key));
      const lasts = 'for' in kind.properties ? [] : ['It happens at an instant: there is no `for`.'];
      return [`### Fault: ${name}`, keysTable(Object.fromEntries(own), kind.required), ...lasts];
    }),
  ];
}

const expression = (kind) => [
  `## ${PARTS[kind][0]}`,
  defs[kind].description,
  table(
    ['write', 'it means'],
    defs[kind].anyOf.map(({ examples, description }) => [examples.map(code).join(', '), description]),
  ),
];

const parameters = ([name, { about, operations = {} }]) => {
  const { properties } = defs[`params.${name.replaceAll('/', '.')}`];
  const asked = Object.entries(operations).map(([f, what]) => `${code(f)} (${what})`);
  return [
    `### ${name}`,
    about,
    ...(asked.length === 0 ? [] : [`Clients and services may ask it for: ${asked.join('; ')}.`]),
    ...(Object.keys(properties).length === 0 ? [] : [keysTable(properties)]),
  ];
};

const page = [
  '# The scenario language, word by word',
  'A scenario says what there is, what goes wrong and what you expect. It is a YAML file:',
  `\`\`\`yaml\n${EXAMPLE}\`\`\``,
  'Run it with `npx foretell run FILE`. Editors complete and explain these words where a file begins with `# yaml-language-server: $schema=` and the path of [foretell.schema.json](foretell.schema.json), which `npx foretell schema` prints. This page is made from it by `npm run language`.',
  ...section(2, 'The file', { properties: top, required: schema.required }),
  ...['nodeGroup', 'clientGroup', 'policy', 'network', 'link'].flatMap((name) =>
    section(2, PARTS[name][0], defs[name]),
  ),
  ...faults(),
  ...EXPRESSIONS.flatMap(expression),
  '## Quantities',
  'Every number that measures something has a unit; only 0 and shares need none.',
  ...Object.entries(QUANTITIES).flatMap(([kind, name]) => [
    `### A ${name}`,
    `Write ${expectedQuantity(kind)}. Units: ${unitsOf(kind)
      .filter((unit) => unit !== '')
      .map(code)
      .join(', ')}.`,
  ]),
  '## Models',
  'What `model` may name, and the `params` of each. `npx foretell models NAME` also says where a model comes from and what it leaves out. [Write your own](../docs/tutorials/write-a-model.md).',
  ...[...models].flatMap(parameters),
].join('\n\n');

const folder = process.argv[2] ?? new URL('../scenarios', import.meta.url).pathname;
mkdirSync(folder, { recursive: true });
writeFileSync(join(folder, 'foretell.schema.json'), `${JSON.stringify(schema, null, 2)}\n`);
writeFileSync(join(folder, 'README.md'), `${page}\n`);
