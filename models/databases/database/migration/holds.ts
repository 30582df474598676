/** Records when long queries and transactions held the table, to tell whether an ALTER only happened to miss them. */
import { type Instant, MILLISECOND, type NodeId } from '../../../../src/model/index.js';
import type { State } from '../types.js';
import { uses } from './table.js';
import type { Hold } from './types.js';

/** A shorter wait for the lock is not worth a warning. */
const LONG = 100 * MILLISECOND;
/** A hold counts as missed if it is this many times as long as the wait of the ALTER. */
const MISSED_FACTOR = 2;

/** The part of a monitor that follows the oldest holder on each node. Holders that end before it add no wait. */
export class HoldMeter {
  private readonly holds: Hold[] = [];
  private readonly queries = new Map<NodeId, Holder>();
  private readonly transactions = new Map<NodeId, Holder>();

  after(node: NodeId, { migration, leader }: State, now: Instant): void {
    const { table } = migration!;
    let transaction: number | undefined;
    for (const { request } of leader?.transactions.values() ?? []) {
      if (!uses(table, request)) continue;
      transaction = request.id;
      break;
    }
    this.follow(this.transactions, node, transaction, now);
    this.follow(this.queries, node, table.readers.values().next().value, now);
  }

  crashed(node: NodeId, now: Instant): void {
    for (const oldest of [this.queries, this.transactions]) this.follow(oldest, node, undefined, now);
  }

  /** Returns the long holds of the run, in the order of their starts. */
  ended(now: Instant): readonly Hold[] {
    for (const node of [...this.queries.keys(), ...this.transactions.keys()]) this.crashed(node, now);
    return this.holds.sort((a, b) => a.from - b.from);
  }

  private follow(oldest: Map<NodeId, Holder>, node: NodeId, id: number | undefined, now: Instant): void {
    const before = oldest.get(node);
    if (before?.id === id) return;
    if (before !== undefined && now - before.from >= LONG) this.holds.push({ from: before.from, to: now });
    if (id === undefined) oldest.delete(node);
    else oldest.set(node, { id, from: now });
  }
}

interface Holder {
  readonly id: number;
  readonly from: Instant;
}

/** Describes the holds that are much longer than any for which the ALTER waited, from `wait.from` to `wait.to`. */
export function missedHolds(holds: readonly Hold[], wait: Hold, end: Instant) {
  const longestOf = (some: readonly Hold[]) =>
    some.reduce((most, { from, to }) => Math.max(most, to - from), 0);
  const met = longestOf(
    holds
      .filter(({ from }) => from <= wait.to)
      .map(({ from, to }) => ({ from: Math.max(from, wait.from), to })),
  );
  const missed = holds.filter(({ from, to }) => to - from > MISSED_FACTOR * met);
  if (missed.length === 0) return undefined;
  let held = 0;
  let until = 0;
  for (const { from, to } of missed) {
    held += Math.max(0, to - Math.max(from, until));
    until = Math.max(until, to);
  }
  const longest = longestOf(missed);
  return {
    what: met > 0 ? 'long query of its table in full' : 'long query of its table',
    share: held / end,
    ...missed.find(({ from, to }) => to - from === longest)!,
  };
}
