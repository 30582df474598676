/**
 * Gives most seeds a small case, if the file has thousands of operations. Most counterexamples need only a few.
 *
 * Each size is four times as large as the last one, and four times as rare, so all sizes get about the same time. The size
 * depends only on the seed (Luby, Sinclair and Zuckerman, "Optimal speedup of Las Vegas algorithms", 1993).
 */

import { cached } from '../../../kernel/cached.js';
import { type Choose, oneOf } from '../../../kernel/choose.js';
import { type Duration, type Instant, MILLISECOND } from '../../../kernel/time.js';
import type { Hunting, Scenario } from '../../../scenario/scenario.js';
import { type ClientGroup, isListener } from '../../../sim/workload/client-group.js';
import { rateOf } from '../../run/load.js';
import type { Models } from '../../run/simulate.js';
import { isAboutSafety } from '../candidates/parts.js';
import type { ProbeResults } from '../probe.js';
import { clusterOf } from './cluster.js';

/** The operations of each size. A file with no more than those of the second size is always run whole. */
const SIZES = [500, 2000, 8000];
/** The share of the seeds that get each size or a smaller one. The others get the whole file. */
const SHARES = [3 / 4, 15 / 16, 63 / 64];
/** Its multiples modulo 1 are spread evenly, also over every n-th seed, so all shards of a hunt get the same work. */
const GOLDEN_RATIO = 0.6180339887498949;
/** A shortened run leaves time for this many of one of the timeouts. */
const TIMEOUTS_MIN = 10;

/** Returns the scenario in the size of a seed. Larger sizes first occur at the seeds 3, 8 and 55. */
export function inSizeOf(
  seed: string,
  choose: Choose,
  ...of: readonly [Scenario, Models, Hunting, ProbeResults]
): Scenario {
  const size = SHARES.findIndex((share) => positionOf(seed) < share);
  const alike = sizesOf(...of)[size];
  return alike === undefined ? of[0] : oneOf(choose, alike);
}

/** A number from 0 to 1, which consecutive seeds cover evenly. */
export const positionOf = (seed: string): number =>
  (Number(/\d{1,9}$/.exec(seed)?.[0] ?? 1) * GOLDEN_RATIO) % 1;

export const isLarge = ({ operations }: ProbeResults): boolean => operations > SIZES[1]!;

/** For each size, a scenario for each timeout. */
const sizesOf = cached((scenario: Scenario, models: Models, hunting: Hunting, probed: ProbeResults) => {
  const { duration, clients, faults } = scenario;
  const { operations } = probed;
  if (!isLarge(probed)) return [];
  const { timeouts } = clusterOf(scenario, models, hunting, probed.groups);
  const busyUntil = Math.min(duration, ...clients.map(({ until }) => until));
  const needsDuration = faults.length > 0 || clients.some(namesTimes) || !isAboutSafety(scenario);
  // A shorter run keeps the concurrency, and also saves the heartbeats. A lower rate does the rest.
  const smaller = (share: number, timeout: Duration): Scenario => {
    const kept = needsDuration ? busyUntil : Math.max(share * busyUntil, TIMEOUTS_MIN * timeout);
    const cut = Math.max(0, Math.floor((busyUntil - kept) / MILLISECOND) * MILLISECOND);
    return {
      ...scenario,
      duration: duration - cut,
      warmUp: Math.max(0, scenario.warmUp - cut),
      clients: clients.map((client) => reduced(client, share, client.until - cut)),
    };
  };
  return SIZES.filter((size) => size < operations).map((size) =>
    [...new Set(timeouts)].map((timeout) => smaller(size / operations, timeout)),
  );
});

const namesTimes = ({ from, script, arrivals }: ClientGroup): boolean =>
  from > 0 || script !== undefined || (arrivals.kind !== 'closed' && rateOf(arrivals, 0) === undefined);

/** Returns clients that send a share of their operations until an earlier instant. Only a known rate can be lowered. */
function reduced(client: ClientGroup, share: number, until: Instant): ClientGroup {
  const { arrivals, from } = client;
  const stated =
    isListener(client) || client.script ? undefined : rateOf(arrivals, (from + client.until) / 2);
  const factor = (share * (client.until - from)) / (until - from);
  if (stated === undefined || factor >= 1) return { ...client, until };
  const rate = Math.max(0.1, Math.round(10 * stated * factor) / 10);
  return {
    ...client,
    until,
    arrivals: { kind: arrivals.kind === 'constant' ? 'constant' : 'poisson', rate },
  };
}
