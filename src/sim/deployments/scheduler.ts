/**
 * Chooses the node and the machine of an instance. Each node has a fixed zone, so this also spreads the group over
 * zones.
 */
import { greatest } from '../../kernel/collect.js';
import type { Allocatable } from '../../model/control-plane.js';
import type { Node } from '../world/node.js';
import { leastAllocated } from './packing.js';
import { byLoad, inOrderOfRemoval, type Pod, RANKS } from './pod.js';

/** The machines on which a group runs, and the pod that needs one. */
export interface Pool {
  readonly instances: readonly Pod[];
  readonly allocatable: Allocatable;
  readonly pod: Pod;
}

export interface Spread {
  readonly maxPerZone?: number | undefined;
  readonly whenUnsatisfiable?: 'DoNotSchedule' | undefined;
}

/**
 * Returns a free node for a new instance. Among the zones with room, it picks the one with the fewest instances, as
 * Kubernetes does with `maxSkew: 1`. A lost zone still counts towards the skew.
 */
export function schedule(
  nodes: readonly Node[],
  free: readonly Node[],
  placed: readonly Pod[],
  pool: Pool | undefined,
  { maxPerZone = Infinity, whenUnsatisfiable }: Spread,
): { readonly node: Node; readonly host: Pod | undefined } | undefined {
  const counts = countBySite(placed);
  const countOf = ({ site }: Pick<Node, 'site'>) => counts.get(site) ?? 0;
  const fewest = nodes.reduce((min, node) => Math.min(min, countOf(node)), Infinity);
  const limit = whenUnsatisfiable === undefined ? maxPerZone : Math.min(maxPerZone, fewest + 1);
  const usable = free.filter((node) => countOf(node) < limit && !isLost(node));
  const choices = [...new Set(usable.map(({ site }) => site))]
    .map((site) => ({ node: usable.find((each) => each.site === site)!, host: pool && hostIn(pool, site) }))
    .filter(({ host }) => pool === undefined || host !== undefined);
  return greatest(choices, ({ node }) => -countOf(node));
}

export const isLost = ({ site, outages }: Node): boolean => site !== undefined && outages > 0;

/** The least allocated ready machine in a zone, or in a region, if one has room. */
export function hostIn({ instances, allocatable, pod }: Pool, site: Node['site']): Pod | undefined {
  const usable = instances.filter(
    (each) => each.phase === 'ready' && each.isReachable && (site === undefined || each.site === site),
  );
  return leastAllocated(usable, pod, allocatable);
}

/**
 * The pods that a scale-down removes. Among equally ready pods, those in the fullest zone go first. A rollout ignores
 * zones, as in Kubernetes.
 */
export function surplusOf(pods: readonly Pod[], count: number, isRollout: boolean): readonly Pod[] {
  const left = pods.toSorted(inOrderOfRemoval);
  if (isRollout) return left.slice(0, count);
  const counts = countBySite(pods);
  return Array.from({ length: count }, () => {
    const first = left[0]!;
    const peers = left.filter(
      (each) => RANKS[each.phase] === RANKS[first.phase] && byLoad(each, first) === 0,
    );
    const pod = greatest(peers, ({ site }) => counts.get(site)!)!;
    counts.set(pod.site, counts.get(pod.site)! - 1);
    left.splice(left.indexOf(pod), 1);
    return pod;
  });
}

function countBySite(pods: readonly Pod[]): Map<Node['site'], number> {
  const counts = new Map<Node['site'], number>();
  for (const { site } of pods) counts.set(site, (counts.get(site) ?? 0) + 1);
  return counts;
}
