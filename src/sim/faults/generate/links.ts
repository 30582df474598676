/**
 * Generates link properties: latency distributions, and rates of loss and duplication.
 *
 * Used for the network of a whole run and for links that degrade for a while.
 */

import { type Choose, chance, oneOf, randomSubset, spread, weighted } from '../../../kernel/choose.js';
import { type Duration, MILLISECOND, SECOND } from '../../../kernel/time.js';
import { type Distribution, lognormalFromPercentiles } from '../../../language/distributions/index.js';
import type { Link } from '../../../language/links/link.js';
import type { Cluster } from './cluster.js';
import { rounded } from './times.js';

/** Generates a latency around `typical`; late messages may take up to `late`. */
export function generateLatency(choose: Choose, typical: Duration, late: Duration): Distribution {
  const shape = weighted(choose, [
    [0.15, 'constant'],
    [0.15, 'uniform'],
    [0.15, 'lognormal'],
    [0.1, 'exponential'],
    [0.45, 'mixture'],
  ] as const);
  const value = rounded(typical);
  switch (shape) {
    case 'constant':
      return { kind: shape, value };
    case 'uniform':
      return {
        kind: shape,
        low: rounded(value * choose.share()),
        high: rounded(value * spread(choose, 1.5, 10)),
      };
    case 'exponential':
      return { kind: shape, mean: value };
    case 'lognormal':
      return lognormalFromPercentiles({ p50: value, p99: rounded(value * spread(choose, 2, 20)) });
    case 'mixture': {
      // A few messages are delayed long enough for several election terms to pass.
      const few = Math.round(spread(choose, 3, 150));
      const most = lognormalFromPercentiles({ p50: value, p99: rounded(value * spread(choose, 1.5, 8)) });
      const high = Math.max(value * 4, rounded(spread(choose, 20 * value, Math.max(20 * value, late))));
      const of: Distribution = { kind: 'uniform', low: rounded(value * 2), high };
      return {
        kind: shape,
        branches: [
          { weight: (1000 - few) / 1000, of: most },
          { weight: few / 1000, of },
        ],
      };
    }
  }
}

/** Upper bound of a latency. */
export const LATE: Duration = 3 * SECOND;

/** Generates a log-uniform probability between `low` and `high`, rounded to a multiple of 0.1 %. */
export function generateShare(choose: Choose, low: number, high: number): number {
  const permille = spread(choose, low, high) * 1000;
  return Math.max(1, Math.round(permille)) / 1000;
}

/** Generates a delay between `low` and `high` ms. */
export function generateDelay(choose: Choose, low: number, high: number): Distribution {
  const value: Duration = rounded(spread(choose, low, high) * MILLISECOND);
  return weighted<Distribution>(choose, [
    [1, { kind: 'constant', value }],
    [1, { kind: 'uniform', low: 0, high: value }],
    [1, { kind: 'exponential', mean: value }],
  ]);
}

/** Properties of links that may degrade without violating the models' assumptions. */
export function linkProperties({ never, inOrder, healedAt }: Cluster): readonly (keyof Link)[] {
  const mixed = never.has('message-reordered');
  // Limit bandwidth only if faults need not end, because queued messages may arrive long after the link recovers.
  const slow: readonly (keyof Link)[] = healedAt === undefined ? ['bandwidth'] : [];
  // Slow a link down only if reordering is harmless or impossible. After recovery, new messages could overtake old
  // ones.
  const late: readonly (keyof Link)[] = mixed && !inOrder ? [] : ['latency', ...slow];
  const lost: readonly (keyof Link)[] = never.has('message-lost') ? [] : ['loss', 'corrupt'];
  const order: readonly (keyof Link)[] = mixed ? [] : ['order'];
  return [...late, ...lost, ...order, ...(never.has('message-duplicated') ? [] : (['duplicate'] as const))];
}

export function generateLink(choose: Choose, cluster: Cluster): Partial<Link> {
  const properties = linkProperties(cluster);
  const picked = randomSubset(choose, properties, chance(choose, 0.6) ? 1 : 2);
  return Object.assign(
    {},
    ...LINK_ORDER.filter((key) => picked.includes(key)).map((key) => drawProperty(choose, key, cluster)),
  );
}

/** The link properties in the order in which they are printed. */
const LINK_ORDER = ['latency', 'loss', 'duplicate', 'corrupt', 'order', 'bandwidth'] as const;

function drawProperty(
  choose: Choose,
  key: (typeof LINK_ORDER)[number],
  { never, healedAt }: Cluster,
): Partial<Link> {
  switch (key) {
    case 'latency':
      return healedAt === undefined
        ? { latency: generateLatency(choose, spread(choose, 1, 200) * MILLISECOND, LATE) }
        : { latency: generateLatency(choose, spread(choose, 1, 10) * MILLISECOND, 0) };
    case 'loss':
      return { loss: generateShare(choose, 0.02, 0.9) };
    case 'duplicate':
      return { duplicate: generateShare(choose, 0.05, 0.9) };
    case 'corrupt':
      return {
        corrupt: generateShare(choose, 0.02, 0.5),
        checksum: never.has('message-altered') || chance(choose, 0.3),
      };
    case 'order':
      return { order: chance(choose, 0.7) ? 'fifo' : 'any' };
    case 'bandwidth':
      // In bytes per second: a message of some hundred bytes takes between a millisecond and seconds.
      return { bandwidth: choose.integer(1, 9) * oneOf(choose, [100, 1000, 10_000, 100_000]) };
  }
}
