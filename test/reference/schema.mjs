import { builtinFamilies } from '../../dist/models/index.js';
import { chartNames } from '../../dist/reports/charts/index.js';
import { scenarioJsonSchema } from '../../dist/src/scenario/published-schema.js';
import { quantityPattern } from '../../dist/src/scenario/setting-schema.js';
import { anchorOf, code, plain, table } from './markdown.mjs';

const charts = chartNames(builtinFamilies);
export const schema = scenarioJsonSchema(builtinFamilies, { charts, isResolved: true });
export const editorSchema = scenarioJsonSchema(builtinFamilies, { charts });

/** Maps each definition in the schema to its page, its heading, and the text of links to it. */
export const PARTS = {
  nodeGroup: ['scenario.md', 'Node groups', 'node group'],
  clientGroup: ['scenario.md', 'Client groups', 'client group'],
  network: ['scenario.md', 'Network', 'network settings'],
  link: ['scenario.md', 'Link overrides', 'link override'],
  distribution: ['scenario.md', 'Distributions', 'constant or distribution'],
  arrivals: ['scenario.md', 'Arrival processes', 'arrival process'],
  keys: ['scenario.md', 'Key distributions', 'key distribution'],
  transaction: ['scenario.md', 'Transactions', 'transaction'],
  fault: ['faults.md', 'Faults', 'fault'],
  selector: ['faults.md', 'Node selectors', 'node selector'],
  partition: ['faults.md', 'Partitions', 'partition'],
  expectation: ['expectations.md', 'Expectations', 'expectation'],
  step: ['steps.md', 'Steps', 'steps'],
  policy: ['policies.md', 'Call policies', 'call policy'],
  like: ['policies.md', 'Client libraries', 'client library'],
  retry: ['policies.md', 'Retry rules', 'retry rule'],
  backoff: ['policies.md', 'Backoff', 'backoff'],
  pushback: ['policies.md', 'Server pushback', 'pushback rule'],
  budget: ['policies.md', 'Retry budgets', 'retry budget'],
  pace: ['policies.md', 'Pacing', 'pacing rule'],
  hedge: ['policies.md', 'Hedged requests', 'hedging rule'],
  breaker: ['policies.md', 'Circuit breakers', 'circuit breaker'],
  limit: ['policies.md', 'Concurrency limits', 'concurrency limit'],
  connection: ['policies.md', 'Connections', 'connection'],
  balance: ['policies.md', 'Load balancing', 'balancing algorithm'],
  prefer: ['policies.md', 'Locality', 'locality'],
  resolve: ['policies.md', 'Name resolution', 'rule for look-ups'],
  eject: ['policies.md', 'Outlier detection', 'ejection rule'],
  fallback: ['policies.md', 'Fallbacks', 'fallback'],
};

/** The heading of each kind of quantity. */
export const QUANTITIES = {
  duration: 'Duration',
  ratio: 'Share',
  rate: 'Rate',
  size: 'Size',
  bandwidth: 'Bandwidth',
};

const quantities = new Map(Object.entries(QUANTITIES).map(([kind, name]) => [quantityPattern(kind), name]));
quantities.set(quantityPattern('time'), QUANTITIES.duration);

/** Describes the values that a property accepts. `up` is the path from the page to docs/reference. */
function valueText(property, up) {
  const { $ref, enum: choices, anyOf, type, pattern, items, properties, minimum, maximum } = property;
  const inner = (each) => valueText(each, up);
  const link = (page, heading, text) => `[${text}](${up}${page}#${anchorOf(heading)})`;
  if ($ref !== undefined) return link(...PARTS[$ref.replace('#/$defs/', '')]);
  if (property.const !== undefined) return code(property.const);
  if (choices !== undefined) return [...new Set(choices.map(String))].map(code).join(', ');
  const quantity = quantities.get(pattern);
  if (quantity !== undefined) return link('scenario.md', quantity, quantity.toLowerCase());
  if (properties !== undefined) return 'mapping, described below';
  if (type === 'object') {
    const each = property.additionalProperties;
    return each?.$ref === undefined ? 'mapping' : `mapping from name to ${inner(each)}`;
  }
  if (anyOf !== undefined) {
    if (anyOf[1]?.type === 'array' && anyOf[0].type !== 'integer')
      return `${inner(anyOf[0])}, or a list of them`;
    return [...new Set(anyOf.map(inner))].join(', or ');
  }
  if (String(type) === 'object,array') return `mapping, described below, or a list: ${inner(items)}`;
  if (type === 'array') return !items ? 'list' : `list: ${inner(items)}`;
  if (type === 'boolean') return '`true`, `false`';
  if ([type].flat().includes('integer')) {
    const most = maximum === undefined || maximum >= Number.MAX_SAFE_INTEGER ? ' or more' : ` to ${maximum}`;
    return minimum === undefined ? 'integer' : `integer, ${minimum}${most}`;
  }
  if (String(type) === 'number,string') return 'number';
  if (property.title !== undefined) return plain(property.title);
  if (type === 'string') return 'text';
  if (type === undefined) return 'any value';
  throw new Error(`The reference cannot name this type. Give it a title: ${JSON.stringify(property)}`);
}

/** A table of the keys of a mapping. */
export function keysTable({ properties, required = [] }, up = '') {
  const rows = Object.entries(properties).map(([key, property]) => [
    code(key),
    plain(property.description),
    key === 'model' ? `[model name](${up}models/README.md), or a file` : valueText(property, up),
    required.includes(key) ? 'required' : code(property.default ?? ''),
    (property.examples ?? []).map(code).join(', '),
  ]);
  return table(['Key', 'Description', 'Value', 'Default', 'Examples'], rows);
}
