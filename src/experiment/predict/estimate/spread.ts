/** How work is spread over the nodes of a group. The node with the busiest key is treated as the primary. */
import { sumOf } from '../../../kernel/collect.js';
import { exp, log, pow } from '../../../kernel/math.js';
import type { Busiest, Nodes } from '../../../model/demand.js';
import type { Balance } from '../../../model/policy.js';

/** Work that is divided among all nodes, done by the primary, divided among the replicas, or done by each replica. */
export type Spread = Readonly<Record<'any' | 'primary' | 'replica' | 'every replica', number>>;

/** The share of the busiest node. `affinity` is set if the cause is that each caller stays with one node. */
export type Skew = Busiest & { readonly affinity?: 'sticky' | 'pinned' };

export const NOWHERE: Spread = { any: 0, primary: 0, replica: 0, 'every replica': 0 };

/** The spread of one unit of work. `hottest` is the share of requests for the busiest key. */
export function spreadOf(nodes: Nodes, hottest: number): Spread {
  if (nodes === 'key') return { ...NOWHERE, primary: hottest, any: 1 - hottest };
  return nodes === 'every' ? { ...NOWHERE, primary: 1, 'every replica': 1 } : { ...NOWHERE, [nodes]: 1 };
}

export const added = (a: Spread, b: Spread, times: number): Spread => ({
  any: a.any + b.any * times,
  primary: a.primary + b.primary * times,
  replica: a.replica + b.replica * times,
  'every replica': a['every replica'] + b['every replica'] * times,
});

export const totalOf = (work: Spread, nodes: number): number =>
  work.any + work.primary + work.replica + work['every replica'] * (nodes - 1);

export const atPrimary = (work: Spread, nodes: number): number =>
  work.any / nodes + work.primary + (nodes === 1 ? work.replica : 0);

export const atReplica = (work: Spread, nodes: number): number =>
  nodes === 1 ? 0 : work.any / nodes + work.replica / (nodes - 1) + work['every replica'];

export const atBusiest = (work: Spread, nodes: number): number =>
  Math.max(atPrimary(work, nodes), atReplica(work, nodes));

/** The nodes to which a balancing algorithm sends a request. */
export function nodesFor({ kind }: Balance, isRead: boolean): Nodes {
  if (kind === 'read-replicas') return isRead ? 'replica' : 'primary';
  if (kind === 'by-key' || kind === 'hash') return 'key';
  return kind === 'primary' || kind === 'in-order' || kind === 'pick-first' ? 'primary' : 'any';
}

/** Corrects an even spread for algorithms that give one node more than its share. */
export function skewed(balance: Balance, callers: number, nodes: number): Spread | undefined {
  const weights = balance.kind === 'weighted' ? balance.weights : [];
  const busiest = affinityOf(balance, callers)?.(nodes) ?? Math.max(...weights) / sumOf(weights);
  return withBusiest(busiest, nodes);
}

/** The skew of callers that each stay with one node, for any size of the group. Sticky callers choose it at random. */
export function affinityOf({ kind }: Balance, callers: number): Skew | undefined {
  if (kind !== 'pinned' && kind !== 'sticky') return undefined;
  const most = (nodes: number) =>
    Math.max(
      Math.ceil(callers / nodes),
      kind === 'sticky' && callers > 1 ? Math.min(callers, mostOf(callers / nodes, nodes)) : 0,
    );
  return Object.assign((nodes: number) => most(nodes) / callers, { affinity: kind });
}

/** Outside this range of means, Poisson probabilities are lost to rounding. */
const NEGLIGIBLE = 1e-6;
const MEAN_MAX = 500;

/** The expected maximum of `count` Poisson variables with this mean. */
function mostOf(mean: number, count: number): number {
  if (count === 1 || mean < NEGLIGIBLE) return mean;
  if (mean > MEAN_MAX) return mean + Math.sqrt(2 * mean * log(count));
  let maximum = 0;
  let upTo = 0;
  let exactly = exp(-mean);
  for (let n = 0; n < 2 * mean + 20; n++) {
    upTo += exactly;
    exactly *= mean / (n + 1);
    maximum += 1 - pow(Math.min(1, upTo), count);
  }
  return maximum;
}

/** Redistributes work, so that the busiest node gets the share that partitions or a hash give it. */
export function withUneven(work: Spread, busiest: Busiest | undefined, nodes: number): Spread {
  if (busiest === undefined) return work;
  const uneven = withBusiest(busiest(nodes), nodes) ?? spreadOf('any', 0);
  return added(NOWHERE, uneven, totalOf(work, nodes));
}

const withBusiest = (share: number, nodes: number): Spread | undefined =>
  nodes > 1 && share > 1 / nodes ? spreadOf('key', (share * nodes - 1) / (nodes - 1)) : undefined;
