/**
 * Selectors match nodes: `db/2`, `random(db, 2)`, `others(leader(db))`.
 *
 *     all, db, db/2, [db/1, db/3]                    all nodes, a group, one node (from 1), several
 *     random(X), random(X, 2), random(X, 25%), majority(X), minority(X)
 *     others(X)                                      the rest of X's group
 *     others(X, X')                                  the nodes of X that are not in X'
 *     zone(us-a), region(us), zone(us-a, X)          the nodes in a place, or those of X
 *     leader(db)                                     any other word is a role that the group's model defines
 *
 * This file only parses; `groups.ts` checks that the nodes exist.
 */

import { andThen, bind, type Call, quantityOf, readEach, wholeOf } from '../arguments.js';
import { type Expression, fail, ok, parseExpression, show } from '../expression.js';
import type { Keyword } from '../keyword.js';
import type { Read } from '../problem.js';
import { notation } from '../quantity-format.js';

/** A selector is resolved each time it is used, so `leader(db)` matches whichever node is the leader at that time. */
export type Selector =
  | { readonly kind: 'all' }
  | { readonly kind: 'group'; readonly group: string }
  /** One node; `index` starts at 1, as in `db/1`. */
  | { readonly kind: 'node'; readonly group: string; readonly index: number }
  /** If `share` is set, that share of the nodes is chosen, but at least `count` nodes. */
  | { readonly kind: 'random'; readonly of: Selector; readonly count: number; readonly share?: number }
  /** The smallest majority or the largest minority, chosen at random. */
  | { readonly kind: 'majority' | 'minority'; readonly of: Selector }
  /** The nodes of `of` that are not in `but`. */
  | { readonly kind: 'others'; readonly of: Selector; readonly but: Selector }
  | { readonly kind: 'union'; readonly of: readonly Selector[] }
  /** The nodes of `of` that are in a zone or a region. */
  | { readonly kind: 'zone' | 'region'; readonly place: string; readonly of: Selector }
  /** A role defined by the group's model: `leader(db)`, `follower(db)`. */
  | { readonly kind: 'role'; readonly role: string; readonly group: string };

/** Valid names of groups and clients. */
export const NAME = /^[A-Za-z][A-Za-z0-9_-]*$/;
/** Maximum number of nodes in a group. */
export const MOST_NODES = 1_000_000;

export const SELECTORS: readonly Keyword[] = [
  { name: 'group', example: 'db', about: 'Every node of the group.' },
  { name: 'node', example: 'db/1', about: 'One node of the group, counted from 1.' },
  { name: 'all', example: 'all', about: 'Every node except clients.' },
  {
    name: 'leader',
    example: 'leader(db)',
    about:
      'The nodes that have the given role, such as leader, when the fault begins. To list the roles of a model, run foretell models NAME.',
  },
  {
    name: 'random',
    example: 'random(db, 2)',
    about:
      'A random subset of the given nodes. The second argument is the number of nodes, and defaults to 1. It can also be a share, as in random(api, 25%), which is rounded to the nearest number of nodes, but to at least one.',
  },
  { name: 'majority', example: 'majority(db)', about: 'More than half of these nodes, chosen at random.' },
  { name: 'minority', example: 'minority(db)', about: 'Fewer than half of these nodes, chosen at random.' },
  {
    name: 'others',
    example: 'others(leader(db))',
    about:
      'All nodes of a group except the given ones. With two arguments, as in others(all, db), it selects the nodes of the first argument that are not in the second.',
  },
  {
    name: 'zone',
    example: 'zone(us-a)',
    about:
      'The nodes in a zone, except clients. With a second argument, as in zone(us-a, api), it selects only among those nodes.',
  },
  {
    name: 'region',
    example: 'region(us)',
    about:
      'The nodes in a region, except clients. With a second argument, as in region(us, users), it selects only among those nodes or clients.',
  },
];

export const parseSelector = (text: string): Read<Selector> => andThen(parseExpression(text), selectorOf);

export function selectorOf(expression: Expression): Read<Selector> {
  switch (expression.kind) {
    case 'word':
      return nodesOf(expression.text, expression);
    case 'quoted':
      return selectorWithin(expression);
    case 'list':
      return expression.items.length === 0
        ? fail(expression, 'at least one node', '[]')
        : andThen(readEach(expression.items, selectorOf), (of) => ok({ kind: 'union', of }));
    case 'call':
      return chosenOf(expression);
  }
}

const selectorWithin = (expression: Expression): Read<Selector> =>
  fail(expression, 'nodes, such as db, db/1 or leader(db)', show(expression));

function nodesOf(text: string, at: Expression): Read<Selector> {
  if (text === 'all') return ok({ kind: 'all' });
  const [group = '', index, more] = text.split('/');
  if (!NAME.test(group) || more !== undefined) return selectorWithin(at);
  if (index === undefined) return ok({ kind: 'group', group });
  const number = /^\d{1,7}$/.test(index) ? Number(index) : 0;
  return number >= 1 && number <= MOST_NODES
    ? ok({ kind: 'node', group, index: number })
    : fail(at, `one node of ${group}, counted from 1, such as ${group}/1`, text);
}

function chosenOf(call: Call): Read<Selector> {
  const { name } = call;
  if (name === 'random')
    return andThen(bind(call, ['of', 'count'], 1, 'random(db) or random(db, 2)'), (bound) => {
      const count = bound.get('count');
      return andThen(selectorOf(bound.get('of') as Expression), (of) =>
        andThen(amountOf(count), (amount) => ok({ kind: 'random', of, ...amount })),
      );
    });
  if (name === 'majority' || name === 'minority')
    return andThen(bind(call, ['of'], 1, `${name}(db)`), (bound) =>
      andThen(selectorOf(bound.get('of') as Expression), (of) => ok({ kind: name, of })),
    );
  if (name === 'others') return othersOf(call);
  return name === 'zone' || name === 'region' ? placeOf(call, name) : roleOf(call);
}

function amountOf(given: Expression | undefined): Read<{ readonly count: number; readonly share?: number }> {
  if (given === undefined) return ok({ count: 1 });
  if (!show(given).endsWith('%'))
    return andThen(wholeOf(given, 'a number of nodes', 1, MOST_NODES), (count) => ok({ count }));
  return andThen(quantityOf(given, 'ratio'), (share) =>
    share > 0 ? ok({ count: 1, share }) : fail(given, 'a share above 0%', show(given)),
  );
}

function placeOf(call: Call, kind: 'zone' | 'region'): Read<Selector> {
  const example = SELECTORS.find(({ name }) => name === kind)!.example;
  return andThen(bind(call, ['name', 'of'], 1, example), (bound) => {
    const place = bound.get('name') as Expression;
    const among = bound.get('of');
    if (place.kind !== 'word') return fail(place, `the name of a ${kind}, as in ${example}`, show(place));
    return andThen(among === undefined ? ok<Selector>({ kind: 'all' }) : selectorOf(among), (of) =>
      ok({ kind, place: place.text, of }),
    );
  });
}

function othersOf(call: Call): Read<Selector> {
  return andThen(bind(call, ['of', 'but'], 1, 'others(leader(db)) or others(all, leader(db))'), (bound) =>
    andThen(selectorOf(bound.get('of') as Expression), (first) => {
      const second = bound.get('but');
      if (second !== undefined)
        return andThen(selectorOf(second), (but) => ok({ kind: 'others', of: first, but }));
      const groups = groupsOf(first);
      const [group] = groups;
      if (group === undefined || groups.size > 1)
        return fail(call, 'nodes of a single group, or two arguments as in others(all, db)', show(call));
      return ok({ kind: 'others', of: { kind: 'group', group }, but: first });
    }),
  );
}

function roleOf(call: Call): Read<Selector> {
  const example = `${call.name}(db)`;
  if (!NAME.test(call.name)) return fail(call, 'a role such as leader(db)', call.name);
  return andThen(bind(call, ['group'], 1, example), (bound) => {
    const group = bound.get('group') as Expression;
    return group.kind === 'word' && NAME.test(group.text) && group.text !== 'all'
      ? ok({ kind: 'role', role: call.name, group: group.text })
      : fail(group, `a node group, as in ${example}`, show(group));
  });
}

/** The groups that occur in a selector. */
export function groupsOf(selector: Selector): ReadonlySet<string> {
  switch (selector.kind) {
    case 'all':
      return new Set();
    case 'group':
    case 'node':
    case 'role':
      return new Set([selector.group]);
    case 'random':
    case 'majority':
    case 'minority':
    case 'zone':
    case 'region':
      return groupsOf(selector.of);
    case 'others':
      return new Set([...groupsOf(selector.of), ...groupsOf(selector.but)]);
    case 'union':
      return new Set(selector.of.flatMap((one) => [...groupsOf(one)]));
  }
}

export function printSelector(selector: Selector): string {
  switch (selector.kind) {
    case 'all':
      return 'all';
    case 'group':
      return selector.group;
    case 'node':
      return `${selector.group}/${selector.index}`;
    case 'random':
      if (selector.share !== undefined)
        return `random(${printSelector(selector.of)}, ${notation('ratio', selector.share)})`;
      return `random(${printSelector(selector.of)}${selector.count === 1 ? '' : `, ${selector.count}`})`;
    case 'majority':
    case 'minority':
      return `${selector.kind}(${printSelector(selector.of)})`;
    case 'zone':
    case 'region':
      return `${selector.kind}(${selector.place}${selector.of.kind === 'all' ? '' : `, ${printSelector(selector.of)}`})`;
    case 'others':
      return printOthers(selector);
    case 'union':
      return `[${selector.of.map(printSelector).join(', ')}]`;
    case 'role':
      return `${selector.role}(${selector.group})`;
  }
}

function printOthers({ of, but }: Extract<Selector, { kind: 'others' }>): string {
  const groups = [...groupsOf(but)];
  const implied = of.kind === 'group' && groups.length === 1 && groups[0] === of.group;
  return implied ? `others(${printSelector(but)})` : `others(${printSelector(of)}, ${printSelector(but)})`;
}
