/** The groups of a scenario, and checks that the nodes in a selector exist. */

import type { Node } from '../language/document.js';
import type { ParseContext } from '../language/section.js';
import type { Selector } from '../language/selectors/selector.js';
import { didYouMean, oneOf } from '../language/suggest.js';
import type { AnyModel } from '../model/model.js';
import type { MeasuresSpec } from '../model/params.js';
import type { Placement } from './places/placement.js';
import type { Region } from './places/regions.js';
import type { WorkloadName } from './workload/maelstrom/index.js';

/**
 * A group as parsed from the scenario file. A property that failed to parse is `undefined`, and later checks skip it.
 */
export interface Group {
  readonly name: string;
  readonly kind: 'nodes' | 'clients';
  /** For a group that changes size, this is the highest possible node number. */
  readonly count: number | undefined;
  readonly changesSize?: true;
  /** Set if it has `runtime.memory`. A limit counts as a request. */
  readonly memory?: { readonly hasRequest: boolean } | undefined;
  /** The groups whose models change its size. */
  readonly resizers?: readonly {
    readonly name: string;
    readonly isOnDemand: boolean;
    readonly isRollout: boolean;
  }[];
  /** For a group that changes size, the largest number of nodes that are not terminating. */
  readonly sizeMax?: number | undefined;
  readonly placement?: Placement | undefined;
  /** For clients in several regions: the names of those regions. */
  readonly regions?: readonly string[] | undefined;
  readonly initialCount?: number | undefined;
  /** The names of all versions, if there are several. */
  readonly versions?: readonly string[] | undefined;
  /** Returns the parameters of a node group as its model sees them before a run, or `undefined` if they have errors. */
  readonly params?: () => Readonly<Record<string, unknown>> | undefined;
  /** Returns the groups that a node group's parameters name, or `undefined` if they have errors. */
  readonly named?: () => readonly string[] | undefined;
  readonly model: AnyModel | undefined;
  /** The gauges of a node group: those of its model, or else those of the queues that deliver to it. */
  readonly gauges?: AnyModel['gauges'];
  /** The measures that the group's steps add. They are set before expectations are parsed. */
  readonly measures?: MeasuresSpec | undefined;
  /** The roles that the group's steps add. They are set before faults are parsed. */
  readonly roles?: readonly string[];
  /** Returns the names of a node group's resources, or `undefined` if its parameters have errors. */
  readonly resources?: () => readonly string[] | undefined;
  /** The operations that a client group sends, or that a node group accepts if the file lists them. */
  readonly operations: readonly string[] | undefined;
  /** For clients: the same operations as checkers see them, with `read` or `write` in place of declared names. */
  readonly checkedAs?: readonly string[] | undefined;
  /** For clients: the node group that they send requests to. */
  readonly target: string | undefined;
  /** For clients: the type of object behind each key, if stated. */
  readonly object: string | undefined;
  /** For clients: the classes that their keys belong to. */
  readonly keyClasses?: readonly string[];
  /** For clients: their Maelstrom workload. */
  readonly workload?: WorkloadName | undefined;
  /** For clients: whether they stay connected. */
  readonly hasSessions?: boolean;
  /** For clients: whether they have `keys: own`. */
  readonly hasOwnKeys?: boolean;
  /** For clients: whether a history is kept. */
  readonly history: boolean | undefined;
  /** The parsed lines, for clients with a script. */
  readonly script?: unknown;
  /** For clients with transactions: the kind of each, and the data that it writes. */
  readonly transactions?:
    | readonly { readonly name: string; readonly kind: string; readonly data: string | undefined }[]
    | undefined;
}

export type Groups = ReadonlyMap<string, Group>;

/** A parse context with the regions of the scenario, once they have been read. */
export interface PlacedContext extends ParseContext {
  readonly regions?: readonly Region[] | undefined;
}

/** What a selector may contain at its position in the file. */
interface Allowed {
  /** Whether client groups are allowed. Clients can be partitioned but not crashed. */
  readonly clients: boolean;
  /** Whether roles such as `leader(db)` are allowed. Roles can be resolved only during a run. */
  readonly roles: boolean;
  /** The model that the nodes must have, if any. */
  readonly model?: string | undefined;
}

export const namesOf = (groups: Groups, kind?: Group['kind']): readonly string[] =>
  [...groups.values()].filter((group) => kind === undefined || group.kind === kind).map(({ name }) => name);

/** Returns a hint on declaring `names` as reads or writes, or `undefined` if `accepted` contains neither kind. */
export function declarationHint(names: readonly string[], accepted: readonly string[]): string | undefined {
  const kinds = ['read', 'write'].filter((kind) => accepted.includes(kind));
  if (kinds.length === 0) return undefined;
  const [first, ...others] = names;
  if (others.length === 0)
    return `declare ${first} at the top level of the file, with ${kinds.map((kind) => `operations: { ${first}: ${kind} }`).join(' or ')}`;
  const entries = names.map((f) => `${f}: KIND`).join(', ');
  return `add operations: { ${entries} } at the top level of the file, where each KIND is ${kinds.join(' or ')}`;
}

/** Reports all groups, nodes, places and roles in a selector that do not exist. */
export function checkSelector(
  context: PlacedContext,
  selector: Selector,
  groups: Groups,
  allowed: Allowed,
  node: Node,
  path: string,
): void {
  for (const one of partsOf(selector, groups)) checkSelector(context, one, groups, allowed, node, path);
  if ('group' in selector) checkNamed(context, selector, groups, allowed, node, path);
  if ('place' in selector) checkPlace(context, selector, node, path);
}

function checkPlace(
  context: PlacedContext,
  { kind, place }: Extract<Selector, { place: string }>,
  node: Node,
  path: string,
): void {
  const { regions = [] } = context;
  const names = placesIn(context);
  if (names[kind].includes(place)) return;
  context.report(node, path, {
    expected:
      regions.length === 0
        ? `a ${kind}, but the scenario has no regions`
        : `a ${kind}: ${oneOf(names[kind])}`,
    received: place,
    hint: placeHint(context, place) ?? didYouMean(place, names[kind]),
    offset: offsetOf(place, node),
  });
}

const placesIn = ({ regions = [] }: PlacedContext) => ({
  region: regions.map(({ name }) => name),
  zone: regions.flatMap(({ zones }) => zones),
});

/** Suggests the selector for a name, if it is a zone or a region. */
function placeHint(context: PlacedContext, name: string): string | undefined {
  const [kind] = Object.entries(placesIn(context)).find(([, names]) => names.includes(name)) ?? [];
  return kind && `did you mean ${kind}(${name})?`;
}

/** Returns the selectors nested in a selector. */
function partsOf(selector: Selector, groups: Groups): readonly Selector[] {
  switch (selector.kind) {
    case 'random':
    case 'majority':
    case 'minority':
    case 'zone':
    case 'region':
      return [selector.of];
    case 'others': {
      // `others(leader(db))` is parsed as `others(db, leader(db))`; report a missing group once.
      const missing = selector.of.kind === 'group' && !groups.has(selector.of.group);
      return missing ? [selector.of] : [selector.of, selector.but];
    }
    case 'union':
      return selector.of;
    default:
      return [];
  }
}

function checkNamed(
  context: PlacedContext,
  selector: Extract<Selector, { group: string }>,
  groups: Groups,
  allowed: Allowed,
  node: Node,
  path: string,
): void {
  const group = groups.get(selector.group);
  const report = (keyword: string, expected: string, received: string, hint?: string): void =>
    context.report(node, path, { expected, received, hint, offset: offsetOf(keyword, node) });
  const eligible = namesOf(groups, allowed.clients && selector.kind !== 'role' ? undefined : 'nodes');
  if (group === undefined) {
    const place = selector.kind === 'group' ? placeHint(context, selector.group) : undefined;
    const hint = place ?? didYouMean(selector.group, eligible);
    report(selector.group, `a node group: ${oneOf(eligible)}`, selector.group, hint);
  } else if (group.kind === 'clients' && (!allowed.clients || selector.kind === 'role')) {
    const hint = 'only the faults partition, hold and degrade can affect clients';
    report(group.name, `a node group: ${oneOf(eligible)}`, `the client group ${group.name}`, hint);
  } else if (allowed.model !== undefined && group.model !== undefined && group.model.name !== allowed.model) {
    report(group.name, `nodes of the model ${allowed.model}`, `${group.name}, a ${group.model.name}`);
  } else if (selector.kind === 'node' && group.count !== undefined && selector.index > group.count) {
    const written = `${group.name}/${selector.index}`;
    report(written, `a node of ${group.name}: ${rangeOf(group.name, group.count)}`, written);
  } else if (selector.kind === 'role') checkRole(selector, group, allowed, report);
}

const rangeOf = (name: string, count: number): string =>
  count === 1 ? `${name}/1` : `${name}/1 to ${name}/${count}`;

function checkRole(
  { role }: Extract<Selector, { kind: 'role' }>,
  { model, name, roles: ofSteps = [] }: Group,
  allowed: Allowed,
  report: (keyword: string, expected: string, received: string, hint?: string) => void,
): void {
  if (!allowed.roles) {
    report(
      role,
      'a fixed set of nodes',
      `${role}(${name})`,
      'roles change during a run; to select by role, use a degrade fault',
    );
    return;
  }
  if (model === undefined) return;
  const roles = [...Object.keys(model.selectors ?? {}), ...ofSteps];
  if (roles.includes(role)) return;
  const general = ['random', 'majority', 'minority', 'others'];
  const known = [...roles, ...general];
  const has =
    roles.length === 0 ? `${model.name} has no roles` : `roles of ${model.name}: ${roles.join(', ')}`;
  report(
    role,
    `one of ${known.map((keyword) => `${keyword}(…)`).join(', ')}`,
    role,
    didYouMean(role, known) ?? has,
  );
}

/** The position of a word in an expression, for the error message. */
function offsetOf(keyword: string, node: Node): number {
  if (node.kind !== 'scalar') return 0;
  return Math.max(0, node.text.search(new RegExp(`(?<![\\w-])${RegExp.escape(keyword)}(?![\\w-])`)));
}
