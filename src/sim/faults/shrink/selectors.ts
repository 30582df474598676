/**
 * Proposes simpler selectors, which match fewer nodes or name their nodes explicitly.
 *
 * The most promising proposals come first. Proposals that are not actually simpler are filtered out later.
 */
import { smallerCounts } from '../../../kernel/samples.js';
import type { Instant } from '../../../kernel/time.js';
import { groupsOf, type Selector } from '../../../language/selectors/selector.js';

/** The groups that selectors can name, and the run's end if known. Every `Scenario` is a `Scope`. */
export interface Scope {
  readonly duration: Instant | undefined;
  readonly nodes: readonly Members[];
  readonly clients: readonly Members[];
}

interface Members {
  readonly name: string;
  readonly count: number;
}

/** Shrinking tries the nodes of a group one by one only if the group has at most this many nodes. */
const NAMED_MAX = 9;

export function* shrinkSelectors(selector: Selector, scope: Scope): Iterable<Selector> {
  if (selector.kind === 'node' || selector.kind === 'role') return;
  if (selector.kind === 'union') yield* selector.of;
  else yield* namedNodes(selector, scope);
  if (selector.kind === 'random') {
    if (selector.share !== undefined) yield { kind: 'random', of: selector.of, count: 1 };
    for (const count of smallerCounts(selector.count)) yield { ...selector, count };
    if (selector.of.kind !== 'group')
      for (const of of shrinkSelectors(selector.of, scope)) yield { ...selector, of };
    return;
  }
  if ('place' in selector && selector.of.kind === 'union')
    for (const of of [...selector.of.of, ...smallerUnions(selector.of.of, scope)]) yield { ...selector, of };
  yield { kind: 'random', of: selector, count: 1 };
  if (selector.kind === 'majority' || selector.kind === 'minority') {
    yield { kind: 'random', of: selector.of, count: 1 };
    yield { kind: 'minority', of: selector.of };
  }
  if (selector.kind === 'group' || selector.kind === 'all') yield { kind: 'minority', of: selector };
  if (selector.kind === 'all') for (const { name } of scope.nodes) yield { kind: 'group', group: name };
  if (selector.kind === 'union') yield* smallerUnions(selector.of, scope);
}

/** Yields a single-node selector for each node of the groups that the selector mentions. */
function* namedNodes(selector: Selector, { nodes, clients }: Scope): Iterable<Selector> {
  const groups = selector.kind === 'all' ? nodes.map(({ name }) => name) : groupsOf(selector);
  for (const group of groups) {
    const count = [...nodes, ...clients].find(({ name }) => name === group)?.count ?? 1;
    if (count > NAMED_MAX) continue;
    for (let index = 1; index <= count; index++) yield { kind: 'node', group, index };
  }
}

/** Yields copies of a union in which one part is removed or simplified. */
function* smallerUnions(parts: readonly Selector[], scope: Scope): Iterable<Selector> {
  if (parts.length > 2)
    for (let i = 0; i < parts.length; i++) yield { kind: 'union', of: parts.filter((_, at) => at !== i) };
  for (const [i, part] of parts.entries())
    for (const candidate of shrinkSelectors(part, scope))
      yield { kind: 'union', of: parts.with(i, candidate) };
}

/** Complexity of a selector: roughly how many nodes it matches, then how deeply it is nested. */
export const weightOfSelector = (selector: Selector): number => 4 * breadthOf(selector) + depthOf(selector);

function breadthOf(selector: Selector): number {
  switch (selector.kind) {
    case 'node':
    case 'role':
      return 1;
    case 'random':
      return selector.count + Math.ceil((selector.share ?? 0) * breadthOf(selector.of));
    case 'minority':
      return 20;
    case 'majority':
      return 30;
    case 'others':
      return 40;
    case 'group':
      return 50;
    case 'zone':
    case 'region':
      return Math.ceil(breadthOf(selector.of) * (selector.kind === 'zone' ? 0.6 : 0.8));
    case 'all':
      return 100;
    case 'union':
      return selector.of.reduce((total, part) => total + breadthOf(part), 0);
  }
}

function depthOf(selector: Selector): number {
  switch (selector.kind) {
    case 'random':
    case 'minority':
    case 'majority':
    case 'zone':
    case 'region':
      return 1 + depthOf(selector.of);
    case 'others':
      return 1 + depthOf(selector.of) + depthOf(selector.but);
    case 'union':
      return selector.of.reduce((total, part) => total + depthOf(part), 1);
    default:
      return 0;
  }
}
