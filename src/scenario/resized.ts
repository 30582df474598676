/** Finds the node groups that change size during a run. */
import { type Allocatable, hostsNodes, resizes } from '../model/control-plane.js';
import type { AnyModel } from '../model/model.js';
import { CORES } from '../sim/pods/resources.js';
import type { NodeGroup } from './node-group.js';
import { ZONES_DEFAULT } from './places/keys.js';
import { visible } from './read/params.js';

type Stated = Pick<NodeGroup, 'name' | 'count' | 'params'> & {
  readonly lifecycle?: { readonly machines: string | undefined } | undefined;
  readonly placement?: NodeGroup['placement'];
  readonly versions?: readonly unknown[] | undefined;
  readonly runtime?: { readonly memory?: unknown } | undefined;
};

/** A group that can run out of memory may state a `lifecycle`, to say how long a restart takes. It is then a deployment. */
export const restartsAsPods = ({ lifecycle, runtime }: Stated): boolean =>
  lifecycle !== undefined && runtime?.memory !== undefined;

/** The group that a model resizes, and its maximum size. */
export function resizedBy(model: AnyModel | undefined, params: NodeGroup['params']) {
  const groupOf = (param: string) => {
    const setting = params[param];
    return typeof setting === 'object' && 'nodes' in setting ? setting.nodes[0] : undefined;
  };
  return resizes.of(model)?.(visible(params), groupOf);
}

/**
 * Returns the group whose model resizes the named group, if any. A model with a maximum size of 1 does not count,
 * because it only replaces nodes.
 */
export const resizerOf = (name: string, nodes: readonly NodeGroup[], models: ReadonlyMap<string, AnyModel>) =>
  nodes.find(({ model, params }) => {
    const resized = resizedBy(models.get(model), params);
    return resized?.group === name && resized.max > 1;
  });

/**
 * Returns the number of nodes to allocate for each group that changes size. This is twice the maximum size, because
 * terminating instances keep their nodes. With versions it is three times the maximum, because a rollout may run two
 * versions at full size. A group with a placement gets more, because a node's zone is fixed and one zone may have to
 * hold all instances. Machines, and the groups that run on them, always count as changing size.
 */
export function slotsOf<G extends Stated>(
  groups: readonly G[],
  modelOf: (group: G) => AnyModel | undefined,
): ReadonlyMap<string, number> {
  const maxima = new Map<string, number>();
  for (const group of groups) {
    const model = modelOf(group);
    const resized = resizedBy(model, group.params);
    if (resized !== undefined)
      maxima.set(resized.group, Math.max(resized.max, maxima.get(resized.group) ?? 0));
    if (hostsNodes.of(model) !== undefined || group.lifecycle?.machines !== undefined)
      maxima.set(group.name, maxima.get(group.name) ?? 1);
    if (restartsAsPods(group) && !maxima.has(group.name)) maxima.set(group.name, 1);
  }
  return new Map(
    groups.flatMap(({ name, count, versions, placement }) =>
      maxima.has(name)
        ? [
            [
              name,
              (versions ? 3 : 2) *
                (placement ? ZONES_DEFAULT * placement.places.length : 1) *
                Math.max(count, maxima.get(name)!),
            ],
          ]
        : [],
    ),
  );
}

/** The group of machines on which a group runs, and what each of them offers. */
export function machinesOf(
  { lifecycle }: NodeGroup,
  nodes: readonly NodeGroup[],
  models: ReadonlyMap<string, AnyModel>,
): { readonly group: NodeGroup; readonly allocatable: Allocatable } | undefined {
  const group = lifecycle && nodes.find(({ name }) => name === lifecycle.machines);
  return group && { group, allocatable: hostsNodes.of(models.get(group.model))!(visible(group.params)) };
}

/** Whether the nodes of a group compete for the cores of their machines. */
export const sharesCores = (
  group: NodeGroup,
  nodes: readonly NodeGroup[],
  models: ReadonlyMap<string, AnyModel>,
): boolean =>
  Number.isFinite(machinesOf(group, nodes, models)?.allocatable.cpu) &&
  models.get(group.model)!.resources?.(visible(group.params))[CORES] !== undefined;

/**
 * Whether the model only hosts or resizes other groups. A resizing model that accepts any operation does not count,
 * because it also forwards requests.
 */
export const isInfrastructure = (model: AnyModel): boolean =>
  hostsNodes.of(model) !== undefined || (resizes.of(model) !== undefined && model.operations !== undefined);
