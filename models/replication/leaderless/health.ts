/**
 * What a coordinator with `sendTo: quorum` learns from its reads: which replicas seem dead, and when a read is slow enough
 * for a speculative retry (Apache Cassandra documentation, "Dynamo" and the table option `speculative_retry`).
 */
import { type Duration, type NodeId, SECOND } from '../../../src/model/index.js';
import type { Ctx, Operation, State } from './types.js';

/** The least time between two probes of a dead replica. */
const PROBE_EVERY = SECOND;
/** No operation has this id, so the response to a probe only shows that its sender is alive. */
const PROBE_ID = 0;
/** The percentile is that of the last `WINDOW` reads, and is updated after `STEP` of them at the earliest. */
const WINDOW = 1000;
const STEP = 100;

/** Returns the replicas with the dead ones last, and probes those, because no read would notice their return. */
export function liveFirst({ silent }: State, { owners, slot }: Operation, ctx: Ctx): readonly NodeId[] {
  const now = ctx.monotonicClock();
  const dead = owners.filter((node) => now - (silent.get(node)?.since ?? now) > ctx.params.nodeTimeout);
  for (const node of dead) {
    ctx.count(AVOIDED);
    const silence = silent.get(node)!;
    if (now - silence.probedAt < PROBE_EVERY) continue;
    silence.probedAt = now;
    ctx.send(node, { kind: 'get', id: PROBE_ID, slot, wantsDigest: true });
  }
  return [...owners.filter((node) => !dead.includes(node)), ...dead];
}

export const AVOIDED = 'a read avoids a dead replica';

export function noteAsked({ silent }: State, node: NodeId, ctx: Ctx): void {
  const now = ctx.monotonicClock();
  if (!silent.has(node)) silent.set(node, { since: now, probedAt: now });
}

/**
 * Records the time that a read took to reach its quorum. Retried reads raise the percentile at each update, so it is
 * updated at most once in a `timeout`, as in Cassandra (`CassandraDaemon`).
 */
export function noteLatency(state: State, latency: Duration, ctx: Ctx): void {
  if (state.latencies.push(latency) % STEP > 0) return;
  state.latencies = state.latencies.slice(-WINDOW);
  const { params } = ctx;
  const now = ctx.monotonicClock();
  if (state.speculateAfter !== undefined && now - state.percentileAt < params.timeout) return;
  state.percentileAt = now;
  const sorted = state.latencies.toSorted((a, b) => a - b);
  // A read that takes exactly as long as the percentile is not slow.
  state.speculateAfter = sorted[Math.ceil(params.speculativeRetry * sorted.length) - 1]! + 1;
}
