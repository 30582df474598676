/** A key of a scenario file that selects nodes. */
import type { Json } from '../../kernel/json.js';
import { shown } from '../section.js';
import type { Parsed } from '../setting.js';
import { parseSelector, type Selector } from './selector.js';

const NODES = 'nodes, such as db, db/1, leader(db) or a list of those';
const ONE = { $ref: '#/$defs/selector' };

/** A selector, or a list of them. */
export const selector = (doc: string) =>
  ({
    kind: 'custom',
    parse: parseNodes,
    schema: { anyOf: [ONE, { type: 'array', minItems: 1, items: ONE }] },
    expected: NODES,
    doc,
  }) as const;

function parseNodes(given: Json): Parsed<Selector> {
  if (typeof given === 'string') return parseSelector(given);
  if (!Array.isArray(given) || given.length === 0 || given.some((each) => typeof each !== 'string'))
    return { ok: false, problem: { expected: NODES, received: shown(given), hint: undefined, offset: 0 } };
  const of: Selector[] = [];
  for (const [item, text] of given.entries()) {
    const read = parseSelector(text);
    if (!read.ok) return { ...read, item };
    of.push(read.value);
  }
  return { ok: true, value: { kind: 'union', of } };
}
