/** Places the nodes of a pool on its machines as a run does at its start, and finds the load of each machine. */
import { numbersFrom, put, sumOf } from '../../../kernel/collect.js';
import type { Allocatable } from '../../../model/control-plane.js';
import type { NodeGroup } from '../../../scenario/scenario.js';
import { leastAllocated } from '../../../sim/deployments/packing.js';
import { type Amounts, requestsOf } from '../../../sim/pods/resources.js';

/** The share of a group's nodes that each machine has, in a pool of this size. `undefined` if a node fits on none. */
export type MachineShares = (size: number) => readonly number[] | undefined;

/** The time to place nodes grows with the square of their number, and each size of the pool is placed anew. */
const GUESTS_MAX = 200;

/** Returns the shares of each of the groups on a pool, or `undefined` if they have too many nodes. */
export function packingOf(
  tenants: readonly NodeGroup[],
  allocatable: Allocatable,
): ((tenant: NodeGroup) => MachineShares) | undefined {
  if (sumOf(tenants, ({ count }) => count) > GUESTS_MAX) return undefined;
  const pods = tenants.flatMap((group) =>
    numbersFrom(0, group.count).map(() => ({ group, requests: requestsOf(group) })),
  );
  const known = new Map<number, ReturnType<typeof placed<(typeof pods)[number]>>>();
  return (tenant) => (size) => {
    // Further machines stay empty.
    const used = Math.min(size, pods.length);
    const machines = known.get(used) ?? put(known, used, placed(pods, used, allocatable));
    return machines?.map(
      ({ guests }) => guests.filter(({ group }) => group === tenant).length / tenant.count,
    );
  };
}

function placed<P extends { readonly requests: Amounts }>(
  pods: readonly P[],
  size: number,
  allocatable: Allocatable,
) {
  const machines = numbersFrom(0, size).map(() => ({ guests: [] as P[] }));
  for (const pod of pods) {
    const machine = leastAllocated(machines, pod, allocatable);
    if (machine === undefined) return undefined;
    machine.guests.push(pod);
  }
  return machines;
}

/** The work on each machine that has a node, if the nodes of a group share its work evenly. */
export function workByMachine<T extends { readonly placed?: { readonly shares: MachineShares } | undefined }>(
  uses: readonly T[],
  size: number,
  workOf: (use: T) => number,
): readonly number[] | undefined {
  const shares = uses.map((use) => use.placed?.shares(size));
  return shares[0]?.map((_, machine) =>
    sumOf([...uses.entries()], ([i, use]) => workOf(use) * shares[i]![machine]!),
  );
}
