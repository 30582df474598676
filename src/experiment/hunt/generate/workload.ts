/**
 * Generates the workload: number of clients, arrivals, operations, keys, and client policies.
 *
 * To limit the cost of a run, the workload has no more operations than the file's workload, except for programs. It
 * uses few keys, because only operations on the same key can conflict.
 */

import { isOwnKeys } from '../../../analysis/history/own-keys.js';
import { type Choose, chance, oneOf, spread } from '../../../kernel/choose.js';
import { sumOf } from '../../../kernel/collect.js';
import { type Duration, SECOND } from '../../../kernel/time.js';
import type { Arrivals, SingleArrivals } from '../../../language/arrivals/index.js';
import type { Keys } from '../../../language/keys/index.js';
import { READS } from '../../../model/operations.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { longestOf } from '../../../sim/calls/longest.js';
import { usesPrimary } from '../../../sim/calls/primary.js';
import type { Cluster } from '../../../sim/faults/generate/cluster.js';
import { rounded, toStep } from '../../../sim/faults/generate/times.js';
import type { Fault } from '../../../sim/faults/index.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import { isSteady } from './longer-runs.js';

/** The share of retrying clients that wait for one attempt until their deadline, and so receive late responses. */
const WAITING = 0.25;

export function generateWorkload(choose: Choose, client: ClientGroup, cluster: Cluster): ClientGroup {
  const longest = longestOf(client);
  const totalTimeout = chance(choose, 0.3) ? rounded(longest * spread(choose, 0.2, 1)) : longest;
  // In a closed loop, more clients would send more operations.
  const crowd = client.arrivals.kind !== 'closed' && chance(choose, 0.3) ? 5 : 1;
  const count = choose.integer(1, Math.max(client.count, crowd));
  const each = chance(choose, WAITING) ? totalTimeout : rounded(totalTimeout * spread(choose, 0.05, 0.6));
  const balance = oneOf(choose, BALANCES);
  return {
    ...client,
    ...drawRate(choose, client, cluster),
    // Each client of a workload has its own node.
    count: client.workload ? client.count : count,
    operations: drawMix(choose, client.operations),
    keys: drawKeys(choose, client.keys),
    // Vary only the timeouts. The number of attempts is part of the design under test.
    ...(client.attempts === 1 ? { timeout: totalTimeout } : { timeout: each, deadline: totalTimeout }),
    // A client that imitates a library keeps that library's default timeouts and balancing.
    ...(client.like !== 'none' && { timeout: client.timeout, deadline: client.deadline }),
    // Balancing by key, to a fixed node or to the primary is part of the protocol, so it is not changed.
    balance: isPartOfProtocol(client) ? client.balance : balance,
  };
}

const isPartOfProtocol = ({ like, balance }: ClientGroup): boolean =>
  like !== 'none' || balance.kind === 'pinned' || balance.kind === 'by-key' || usesPrimary(balance);

const BALANCES = [{ kind: 'sticky' }, { kind: 'random' }, { kind: 'round-robin' }] as const;

/** Draws a new arrival rate, sometimes with batches. The total number of operations does not increase. */
function drawRate(
  choose: Choose,
  { arrivals, from, until, maxOperations }: ClientGroup,
  { duration, healedAt }: Cluster,
): Pick<ClientGroup, 'arrivals' | 'maxOperations'> {
  const pace = spread(choose, 0.4, 1.6);
  const batch = chance(choose, 0.15) ? choose.integer(2, 5) : 1;
  if (arrivals.kind === 'closed') {
    const { think } = arrivals;
    if (think.kind !== 'constant' || think.value === 0) return { arrivals, maxOperations };
    const value = rounded(think.value * spread(choose, 1, 3));
    return { arrivals: { kind: 'closed', think: { kind: 'constant', value } }, maxOperations };
  }
  if (arrivals.kind !== 'poisson' && arrivals.kind !== 'constant') return { arrivals, maxOperations };
  const seconds = (Math.min(until, duration) - from) / SECOND;
  const most = Math.min(maxOperations, Math.max(1, Math.floor(arrivals.rate * seconds)));
  // If progress is checked until the end, clients must stay active until then.
  const fastest = healedAt === undefined ? Infinity : (0.9 * most) / seconds;
  const rate = Math.min(fastest, arrivals.rate * pace) / batch;
  const kind = chance(choose, 0.7) ? 'poisson' : 'constant';
  const of: SingleArrivals = { kind, rate: Math.max(0.1, Math.floor(rate * 10) / 10) };
  const drawn: Arrivals = batch === 1 ? of : { kind: 'batches', of, size: { kind: 'fixed', count: batch } };
  return { arrivals: drawn, maxOperations: most };
}

/** Draws new weights for the operations, in whole percent. Sometimes an operation is omitted. */
function drawMix(choose: Choose, operations: ClientGroup['operations']): ClientGroup['operations'] {
  if (operations.length < 2 || chance(choose, 0.2)) return operations;
  const missing =
    operations.length > 2 && chance(choose, 0.25) ? choose.integer(0, operations.length - 1) : -1;
  const weights = operations.map((_, i) => (i === missing ? 0 : choose.integer(5, 100)));
  const sum = sumOf(weights);
  const percents = weights.map((weight) => Math.floor((weight * 100) / sum));
  const most = percents.indexOf(Math.max(...percents));
  percents[most]! += 100 - sumOf(percents);
  return operations.map(({ f }, i) => ({ f, weight: percents[i]! / 100 }));
}

function drawKeys(choose: Choose, keys: Keys): Keys {
  if (chance(choose, 0.25) || isOwnKeys(keys)) return keys;
  return { kind: 'uniform', count: Math.min(keys.count, choose.integer(1, 3)) };
}

/**
 * Sends the operations in bursts, each on a fresh key and spread over the nodes. Some bugs occur only while the first
 * operations on a key race. The keys are unchanged if the group has only one, or if specific keys matter.
 */
export function withBursts(choose: Choose, drawn: ClientGroup, stated: ClientGroup): ClientGroup {
  const { keys, transactions } = stated;
  if (keys.count === 1 || transactions !== undefined || keys.kind === 'trace' || keys.kind === 'own')
    return drawn;
  const size = choose.integer(2, 5);
  const each = size * choose.integer(1, 4);
  const single = drawn.arrivals.kind === 'batches' ? undefined : drawn.arrivals;
  const isOpen = single?.kind === 'poisson' || single?.kind === 'constant';
  return {
    ...drawn,
    // With few keys, each is used again later, which reveals lost writes.
    keys: { kind: 'scan', count: chance(choose, 0.7) ? FRESH_KEYS : choose.integer(2, 8), each },
    ...(isOpen && {
      count: Math.max(drawn.count, size),
      arrivals: {
        kind: 'batches',
        of: { kind: single.kind, rate: Math.max(0.1, Math.floor((10 * single.rate) / size) / 10) },
        size: { kind: 'fixed', count: size },
      },
    }),
    ...(!isPartOfProtocol(stated) && { balance: { kind: 'random' } }),
  };
}

const FRESH_KEYS = 1000;

/** Lowers the rate to a few operations per timeout. Otherwise, the messages of later operations repair every loss. */
export function sparse(choose: Choose, drawn: ClientGroup, { timeouts }: Cluster): ClientGroup {
  const rate = Math.ceil((10 * spread(choose, 2, 10) * SECOND) / timeouts[0]!) / 10;
  return withRate(drawn, (own) => Math.min(own, rate));
}

/** Sends the same operations in a fraction of the time, so that more of them overlap. */
export function dense(choose: Choose, drawn: ClientGroup): ClientGroup {
  const factor = choose.integer(2, 8);
  return drawn.maxOperations === Infinity
    ? drawn
    : withRate(drawn, (rate) => Math.round(10 * rate * factor) / 10);
}

/**
 * Makes writes rare, and reads from all nodes in between. A stale or lost value shows only until the next write, and a node
 * that has been replaced often learns so from a write. Returns `undefined` unless the group reads and writes at a steady rate.
 */
export function observing(
  choose: Choose,
  drawn: ClientGroup,
  stated: ClientGroup,
  timeout: Duration,
  { healedAt }: Cluster,
): ClientGroup | undefined {
  const { operations } = stated;
  // If progress is checked, only the drawn rate keeps the clients active until the end.
  const { arrivals } = healedAt === undefined ? stated : drawn;
  const isRead = ({ f }: ClientGroup['operations'][number]) => READS.includes(f);
  const reads = operations.filter(isRead).length;
  const writes = operations.length - reads;
  if (!isSteady(arrivals) || reads === 0 || writes === 0) return undefined;
  const share = Math.min(0.5, (spread(choose, 1.5, 10) * SECOND) / timeout / arrivals.rate);
  const ofWrite = Math.max(1, Math.round((100 * share) / writes));
  const ofRead = (100 - ofWrite * writes) / reads;
  return {
    ...drawn,
    arrivals,
    operations: operations.map((each) => ({ f: each.f, weight: (isRead(each) ? ofRead : ofWrite) / 100 })),
    ...(!isPartOfProtocol(stated) && { balance: { kind: 'random' } }),
  };
}

function withRate(client: ClientGroup, change: (rate: number) => number): ClientGroup {
  const changed = (of: SingleArrivals): SingleArrivals =>
    of.kind === 'poisson' || of.kind === 'constant' ? { ...of, rate: change(of.rate) } : of;
  const { arrivals } = client;
  return {
    ...client,
    arrivals:
      arrivals.kind === 'batches'
        ? { ...arrivals, of: changed(arrivals.of) }
        : changed(arrivals as SingleArrivals),
  };
}

/** Whether the file checks the state after the faults, and no expectation needs operations at that time. */
export const mayFallSilent = ({ expect }: Scenario, { healedAt }: Cluster): boolean =>
  healedAt !== undefined && !expect.some(({ kind }) => kind === 'progress' || kind === 'recovers');

const SILENT = 0.4;

/** Often stops the clients during one of the faults. Later operations would repair what background work must repair. */
export function fallingSilent(choose: Choose, drawn: ClientGroup, faults: readonly Fault[]): ClientGroup {
  if (faults.length === 0 || !chance(choose, SILENT)) return drawn;
  const { at, duration = 0 } = oneOf(choose, faults);
  const until = toStep(at + choose.share() * duration);
  return until > drawn.from && until < drawn.until ? { ...drawn, until } : drawn;
}

const OPERATIONS_MIN = 120;

/**
 * Raises a low rate. Races need overlapping operations, and with few operations program start-up dominates the cost.
 */
export function withMoreLoad(client: ClientGroup, { duration }: Cluster): ClientGroup {
  const { arrivals, from, until } = client;
  if (arrivals.kind !== 'poisson' && arrivals.kind !== 'constant') return client;
  const least = Math.ceil(
    (OPERATIONS_MIN * SECOND) / Math.max(duration / 10, Math.min(until, duration) - from),
  );
  return { ...client, arrivals: { ...arrivals, rate: Math.max(arrivals.rate, least) } };
}

const PATIENT = 0.75;

/**
 * Adapts a generated workload to programs. It uses only the file's keys, because the code may not support others.
 * Clients often wait longer than the programs' timeouts, so that they see what a program reports after a timeout.
 */
export function forPrograms(
  choose: Choose,
  drawn: ClientGroup,
  stated: ClientGroup,
  { duration }: Cluster,
): ClientGroup {
  const { keys } = drawn;
  const isPatient = stated.attempts === 1 && stated.like === 'none' && chance(choose, PATIENT);
  return {
    ...drawn,
    ...(keys.kind === 'scan' && { keys: { ...keys, count: Math.min(keys.count, stated.keys.count) } }),
    // With few clients, sticky balancing would leave nodes unused.
    ...(drawn.balance.kind === 'sticky' && { balance: stated.balance }),
    // A single client that waits for each response cannot race with itself.
    ...(stated.arrivals.kind === 'closed' && { count: stated.count }),
    ...(isPatient && { timeout: Math.max(stated.timeout, rounded(duration)) }),
  };
}
