/** The sizes of the replica sets during a rollout. Rolling updates follow the Deployment controller of Kubernetes 1.34. */

/** The instances of one version. Lists of replica sets begin with the oldest. */
export interface ReplicaSet {
  readonly version: string;
  size: number;
}

/** A number of nodes, or a share of the desired number. */
export interface Amount {
  readonly value: number;
  readonly isShare: boolean;
}

export interface Limits {
  readonly desired: number;
  readonly surge: number;
  readonly unavailable: number;
}

/** Removes the rounding error of a product such as 0.07 × 100. */
export const partOf = (share: number, whole: number): number => Number((share * whole).toFixed(9));

export function limitsOf(desired: number, maxSurge: Amount, maxUnavailable: Amount): Limits {
  const of = ({ value, isShare }: Amount) => (isShare ? partOf(value, desired) : value);
  const surge = Math.ceil(of(maxSurge));
  const unavailable = Math.floor(of(maxUnavailable));
  return { desired, surge, unavailable: Math.min(desired, surge + unavailable === 0 ? 1 : unavailable) };
}

const totalOf = (sets: readonly ReplicaSet[]): number => sets.reduce((sum, { size }) => sum + size, 0);

/**
 * Grows the set `target` and shrinks the others within the limits. `available` counts the available nodes by version.
 */
export function roll(
  sets: readonly ReplicaSet[],
  target: ReplicaSet,
  { desired, surge, unavailable }: Limits,
  available: (version: string) => number,
): void {
  const grow = () => {
    target.size = Math.min(desired, target.size + Math.max(0, desired + surge - totalOf(sets)));
  };
  const availableIn = ({ version, size }: ReplicaSet) => Math.min(size, available(version));
  const old = sets.filter((each) => each !== target);
  const shrink = (most: number, removable: (set: ReplicaSet) => number) => {
    let left = Math.max(0, most);
    for (const set of old) {
      const removed = Math.min(left, removable(set));
      set.size -= removed;
      left -= removed;
    }
  };
  const floor = desired - unavailable;
  for (let before = -1; before !== totalOf(old);) {
    before = totalOf(old);
    grow();
    const spare = totalOf(sets) - floor - (target.size - availableIn(target));
    if (spare <= 0) return;
    shrink(spare, (set) => set.size - availableIn(set));
    shrink(sets.reduce((sum, set) => sum + availableIn(set), 0) - floor, ({ size }) => size);
  }
}

/** Distributes a change of the desired size over the sets in proportion to their sizes. Readiness is ignored. */
export function rescale(sets: readonly ReplicaSet[], former: Limits, { desired, surge }: Limits): void {
  const active = sets.filter(({ size }) => size > 0);
  if (active.length === 1) active[0]!.size = desired;
  if (active.length <= 1) return;
  const total = desired === 0 ? 0 : desired + surge;
  let left = total - totalOf(sets);
  const closest = left > 0 ? Math.min : Math.max;
  const inOrder = (left > 0 ? active.toReversed() : active).toSorted((a, b) => b.size - a.size);
  for (const set of inOrder) {
    const change = closest(left, Math.round((set.size * total) / (former.desired + former.surge)) - set.size);
    if (left === 0) return;
    set.size += change;
    left -= change;
  }
  inOrder[0]!.size = Math.max(0, inOrder[0]!.size + left);
}
