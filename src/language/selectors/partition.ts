/**
 * Shapes of partitions: which nodes cannot reach each other.
 *
 *     split(X, Y), isolate(X), halves(X), minority(X), ring(X), bridge(X), one-way(from, to)
 */
import { andThen, bind, readEach } from '../arguments.js';
import { type Expression, fail, ok, parseExpression, show } from '../expression.js';
import type { Keyword } from '../keyword.js';
import type { Read } from '../problem.js';
import { didYouMean } from '../suggest.js';
import { printSelector, type Selector, selectorOf } from './selector.js';

export type Partition =
  /** Two sets that cannot reach each other. Nodes in neither set reach all others. */
  | { readonly kind: 'split'; readonly left: Selector; readonly right: Selector }
  /** These nodes are separated from all others, but not from each other. */
  | { readonly kind: 'isolate'; readonly of: Selector }
  /** Two random halves. */
  | { readonly kind: 'halves'; readonly of: Selector }
  /** Each node reaches only its neighbours on a random ring. */
  | { readonly kind: 'ring'; readonly of: Selector }
  /** Two halves that share one node, which reaches both. */
  | { readonly kind: 'bridge'; readonly of: Selector }
  /** Messages from `from` to `to` are lost; the other direction works. */
  | { readonly kind: 'one-way'; readonly from: Selector; readonly to: Selector };

export const PARTITIONS: readonly Keyword[] = [
  {
    name: 'split',
    example: 'split(db/1, db/2)',
    about: 'Separates the first set of nodes from the second. All other nodes reach both sets.',
  },
  {
    name: 'isolate',
    example: 'isolate(leader(db))',
    about: 'Separates these nodes from all others. They still reach each other.',
  },
  { name: 'halves', example: 'halves(db)', about: 'Splits the nodes into two random halves.' },
  {
    name: 'minority',
    example: 'minority(db)',
    about: 'Separates a random minority from all other nodes.',
  },
  {
    name: 'ring',
    example: 'ring(db)',
    about: 'Arranges the nodes in a random ring, in which each node reaches only its two neighbours.',
  },
  {
    name: 'bridge',
    example: 'bridge(db)',
    about: 'Splits the nodes into two halves, with one node that reaches both.',
  },
  {
    name: 'one-way',
    example: 'one-way(db/1, db/2)',
    about: 'Drops messages from the first set of nodes to the second. The opposite direction works.',
  },
];

const exampleOf = (keyword: string): string | undefined =>
  PARTITIONS.find(({ name }) => name === keyword)?.example;

export const parsePartition = (text: string): Read<Partition> => andThen(parseExpression(text), partitionOf);

function partitionOf(expression: Expression): Read<Partition> {
  const known = PARTITIONS.map(({ name }) => name);
  const expected = `a partition shape: ${known.join(', ')}`;
  if (expression.kind !== 'call') {
    const text = show(expression);
    return fail(
      expression,
      expected,
      text,
      exampleOf(text) ?? didYouMean(text, known) ?? `isolate(${text})?`,
    );
  }
  const { name } = expression;
  const example = exampleOf(name);
  if (example === undefined) {
    const hint = didYouMean(name, known) ?? `isolate(${show(expression)})?`;
    return fail(expression, expected, name, hint);
  }
  const names = name === 'split' ? ['left', 'right'] : name === 'one-way' ? ['from', 'to'] : ['of'];
  return andThen(bind(expression, names, names.length, example), (bound) =>
    andThen(
      readEach(names, (argument) => selectorOf(bound.get(argument) as Expression)),
      (ends) => ok(shapeOf(name, ends)),
    ),
  );
}

/** `minority(db)` isolates a random minority from the majority. */
function shapeOf(name: string, ends: readonly Selector[]): Partition {
  const [first = { kind: 'all' }, second = { kind: 'all' }] = ends;
  switch (name) {
    case 'split':
      return { kind: 'split', left: first, right: second };
    case 'one-way':
      return { kind: 'one-way', from: first, to: second };
    case 'minority':
      return { kind: 'isolate', of: { kind: 'minority', of: first } };
    case 'halves':
    case 'ring':
    case 'bridge':
      return { kind: name, of: first };
    default:
      return { kind: 'isolate', of: first };
  }
}

export function printPartition(shape: Partition): string {
  switch (shape.kind) {
    case 'split':
      return `split(${printSelector(shape.left)}, ${printSelector(shape.right)})`;
    case 'one-way':
      return `one-way(${printSelector(shape.from)}, ${printSelector(shape.to)})`;
    default:
      return `${shape.kind}(${printSelector(shape.of)})`;
  }
}

/** The selectors of a shape. */
export const selectorsIn = (shape: Partition): readonly Selector[] => {
  if (shape.kind === 'split') return [shape.left, shape.right];
  return shape.kind === 'one-way' ? [shape.from, shape.to] : [shape.of];
};

/** The shape with each selector replaced. */
export function withSelectorsIn(shape: Partition, other: (selector: Selector) => Selector): Partition {
  if (shape.kind === 'split') return { ...shape, left: other(shape.left), right: other(shape.right) };
  if (shape.kind === 'one-way') return { ...shape, from: other(shape.from), to: other(shape.to) };
  return { ...shape, of: other(shape.of) };
}
