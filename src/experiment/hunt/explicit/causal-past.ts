/** The causal past of a failure (Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978). */

import type { Instant } from '../../../kernel/time.js';
import type { Sent } from './steered-case.js';

/**
 * Returns the messages that can have influenced what `witnesses` saw until `end`. A lost or late message is included if it
 * could have arrived in time, because its absence may be the cause.
 *
 * @param messages in the order in which they were sent
 * @param witnesses the names of nodes; if there are none, every node is a witness
 */
export function causalPast(messages: readonly Sent[], witnesses: readonly string[], end: Instant): Set<Sent> {
  /** The last instant at which each node can have had an influence. */
  const latest = new Map(witnesses.map((name) => [name, end]));
  const latestOf = (name: string) => latest.get(name) ?? (witnesses.length === 0 ? end : -1);
  const past = new Set<Sent>();
  for (const sent of messages.toReversed()) {
    const { from, to, at, until = at } = sent;
    if (at <= latestOf(to)) past.add(sent);
    if (until <= latestOf(to)) latest.set(from, Math.max(latestOf(from), at));
  }
  return past;
}
