/** Tracks the disputed values (the values on which the witnesses disagree) through states and messages. */
import { type Change, type Flight, isLost } from '../../../sim/journal/step.js';
import type { Facts } from './facts.js';
import { leavesIn, leavesOf, shapeOf } from './leaves.js';
import type { Merged } from './merge.js';
import type { Witnesses } from './witnesses.js';

/** The steps in which a node gets a disputed value, copies it to a further field, or loses its last copy. */
export function movesOf(all: readonly Merged[], { values }: Witnesses, facts: Facts) {
  const moves = { stores: [] as Merged[], passesOn: [] as Merged[], forgets: [] as Merged[] };
  const copies = new Map<string, number>();
  const fields = new Set<string>();
  /** The steps that put a value into a queue, for values that the node has not stored yet. */
  const queued = new Map<string, Merged>();
  for (const step of all) {
    const changes = facts.changesOf(step);
    const valuesOn = (side: 'before' | 'after') =>
      changes.map((change) =>
        facts.isMessage(change[side]) ? [] : facts.valuesIn(leavesIn([change], side)),
      );
    const held = { before: valuesOn('before'), after: valuesOn('after') };
    for (const value of values) {
      const having = (side: 'before' | 'after') => changes.filter((_, i) => held[side][i]!.includes(value));
      const isLasting = (change: Change) => !facts.isTransient(change);
      const [lost, gained] = [having('before').filter(isLasting), having('after').filter(isLasting)];
      const key = `${step.node} ${value}`;
      const before = Math.max(lost.length, copies.get(key) ?? 0);
      const after = before - lost.length + gained.length;
      const known = fields.size;
      copies.set(key, after);
      for (const { path } of gained) fields.add(`${key} ${shapeOf(path)}`);
      if (before === 0 && after > 0) moves.stores.push(step, ...(queued.has(key) ? [queued.get(key)!] : []));
      else if (gained.length === 0 && lost.some((each) => after === 0 || each.after === undefined))
        moves.forgets.push(step);
      else if (fields.size > known) moves.passesOn.push(step);
      if (after > 0) queued.delete(key);
      else if (having('after').length > 0) queued.set(key, step);
    }
  }
  return moves;
}

/** The steps that send a disputed value in a message that is lost or late. Retransmissions do not count. */
export function withheld(all: readonly Merged[], { values }: Witnesses, facts: Facts): Merged[] {
  const end = all.at(-1)!.until;
  const seen = new Set<string>();
  const isNew = (flight: Flight) => {
    const { message, to, handledAt = Infinity } = flight;
    if (!isLost(flight) && (handledAt <= end || !facts.isDelayed(flight))) return false;
    const known = seen.size;
    for (const value of facts.valuesIn(leavesOf(message)))
      if (values.has(value)) seen.add(`${message.kind} ${to} ${value}`);
    return seen.size > known;
  };
  return all.filter(({ sent }) => sent.filter(isNew).length > 0);
}
