/**
 * The key `never` of a node group lists the faults that the design assumes never to happen to that group.
 *
 * The parser, the generation of faults and shrinking all ask {@link contradictionOf}, so they agree on its meaning.
 */

import type { Link } from '../language/links/link.js';
import type { Selector } from '../language/selectors/selector.js';
import { type FaultAction, kindOf, selectorsOf } from '../sim/faults/index.js';
import { regionsOf, zonesOf } from '../sim/places/placement.js';
import type { Region } from '../sim/places/regions.js';
import { LOSS } from './keys/never.js';
import type { NodeGroup } from './node-group.js';

/** The other kinds of fault that a name excludes, because they have its effect. */
const INCLUDED: ReadonlyMap<string, readonly string[]> = new Map([
  ['crash', ['outage', 'restart']],
  ['pause', ['slow', 'delay']],
  ['partition', ['hold']],
  [LOSS, ['partition', 'drop-next', 'reset']],
]);

interface Design {
  readonly nodes: readonly NodeGroup[];
  readonly regions?: readonly Region[] | undefined;
}

/** An entry in the list `never` of a group. */
export interface Assumption {
  readonly group: string;
  readonly never: string;
}

/** The assumptions that protect a group: its own, and those of the groups that crash when its machines do. */
const protecting = ({ nodes }: Design, { name }: NodeGroup): readonly Assumption[] =>
  nodes.flatMap(({ name: group, never = [], lifecycle }) =>
    never
      .filter((kind) => group === name || (lifecycle?.machines === name && isOfCrashes(kind)))
      .map((kind) => ({ group, never: kind })),
  );

const isOfCrashes = (kind: string): boolean => kind === 'crash' || kind === 'outage';

const included = (name: string): readonly string[] => [name, ...(INCLUDED.get(name) ?? [])];

/** The names of all kinds of fault that the scenario excludes for a group. */
export const excludedFor = (design: Design, group: NodeGroup): readonly string[] =>
  protecting(design, group).flatMap(({ never }) => included(never));

/** The kind of a fault, and the kinds whose effect it has. */
export function effectsOf(action: FaultAction): readonly string[] {
  if (action.kind === 'interrupt')
    return [action.kind, action.with === 'isolate' ? 'partition' : action.with];
  if (action.kind === 'degrade' && action.link.loss === 1) return [action.kind, 'partition'];
  return action.kind === 'outage' ? [action.kind, 'crash'] : [kindOf(action)];
}

/** Returns the first assumption that the fault could violate in some run. */
export function contradictionOf(design: Design, action: FaultAction): Assumption | undefined {
  if (design.nodes.every(({ never }) => never === undefined)) return undefined;
  const effects = effectsOf(action);
  for (const group of design.nodes) {
    const isNamed = selectorsOf(action).some((each) => mayMatch(each, group, design));
    const violated = protecting(design, group).find(({ never }) => {
      const hasEffect = included(never).some((kind) => effects.includes(kind));
      if (never !== LOSS) return isNamed && hasEffect;
      return (hasEffect || losesSome(action)) && (isNamed || hasAnyPeer(action));
    });
    if (violated !== undefined) return violated;
  }
  return undefined;
}

/** The number of faults that contradict an assumption of their scenario. */
export const contradictionsIn = (
  scenario: Design & { readonly faults: readonly { readonly action: FaultAction }[] },
): number => scenario.faults.filter(({ action }) => contradictionOf(scenario, action)).length;

export const isLossy = ({ loss = 0, corrupt = 0 }: Partial<Link>): boolean => loss + corrupt > 0;

const losesSome = (action: FaultAction): boolean =>
  action.kind === 'degrade'
    ? isLossy(action.link)
    : action.kind === 'interrupt' && action.reaching !== undefined;

/** Whether a fault of links names only one of their ends. */
function hasAnyPeer(action: FaultAction): boolean {
  if (action.kind === 'partition') return action.shape.kind === 'isolate';
  if (action.kind === 'degrade') return action.to === undefined;
  return action.kind !== 'drop-next' || action.from === undefined;
}

/** Whether the selector can match a node of the group. */
export function mayMatch(selector: Selector, group: NodeGroup, design: Design): boolean {
  if (selector.kind === 'all') return true;
  if (selector.kind === 'union') return selector.of.some((each) => mayMatch(each, group, design));
  if ('group' in selector) return selector.group === group.name;
  if ('place' in selector && !placesOf(group, design).includes(selector.place)) return false;
  const spared = selector.kind === 'others' ? selector.but : undefined;
  const isSpared = (spared?.kind === 'union' ? spared.of : [spared]).some(
    (each) => each?.kind === 'group' && each.group === group.name,
  );
  return !isSpared && mayMatch(selector.of, group, design);
}

const placesOf = ({ placement }: NodeGroup, { regions = [] }: Design): readonly string[] =>
  placement ? [...zonesOf(placement, regions).flat(), ...regionsOf(placement, regions)] : [];
