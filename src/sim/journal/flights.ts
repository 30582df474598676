/** Follows each message from its sender to the handler of its receiver. */
import type { Instant } from '../../kernel/time.js';
import type { Message, NodeId } from '../../model/message.js';
import type { Fate } from '../world/network.js';
import { type Flight, isLost } from './step.js';

/** A model may send one message object again and again, so only this many of its copies are followed. */
const COPIES_MAX = 4096;

export class Flights {
  /** The copies of each message that have not been handled. */
  private readonly open = new WeakMap<Message, Flight[]>();
  /** The message that is being passed to the network, and the step's list of sent messages. */
  private sending: { readonly flight: Flight; readonly sent: Flight[]; isRouted: boolean } | undefined;

  /** Runs `send`, which passes the message to the network. The message and its duplicates are added to `sent`. */
  send(start: Pick<Flight, 'from' | 'to' | 'message' | 'sentAt' | 'step'>, sent: Flight[], send: () => void) {
    const { from, to, message, sentAt, step } = start;
    // Assume `held` until the network reports the message. If it does not, the message is queued on its connection.
    const fate = from === to ? 'delivered' : 'held';
    const dueAt = from === to ? sentAt : undefined;
    const flight: Flight = {
      from,
      to,
      message,
      sentAt,
      step,
      fate,
      dueAt,
      handledAt: undefined,
      wasHeld: false,
      isDuplicate: false,
    };
    this.follow(flight.message, flight);
    sent.push(flight);
    const outer = this.sending;
    this.sending = { flight, sent, isRouted: false };
    send();
    this.sending = outer;
    if (flight.fate === 'held') flight.wasHeld = true;
  }

  /** Records how the network routes a message. Returns the flight if a held message is now lost. */
  routed(from: NodeId, to: NodeId, message: Message, now: Instant, at: Instant | undefined, fate: Fate) {
    const { sending } = this;
    if (sending?.flight.from === from && sending.flight.to === to) {
      const flight = sending.isRouted
        ? { ...sending.flight, isDuplicate: sending.flight.fate !== 'held' }
        : sending.flight;
      if (sending.isRouted) sending.flight.isDuplicate = !flight.isDuplicate;
      // The network delivers another object if it has altered or duplicated the message.
      if (sending.isRouted || message !== flight.message) this.follow(message, flight);
      if (sending.isRouted) sending.sent.push(flight);
      sending.isRouted = true;
      Object.assign(flight, { fate, dueAt: at, message });
      return undefined;
    }
    const copies = this.between(from, to, message);
    const known = copies.find((each) => each.fate === 'held') ?? copies.findLast(isLost);
    const flight: Flight = known ?? {
      from,
      to,
      message,
      sentAt: now,
      step: undefined,
      ...copies.at(-1),
      fate,
      dueAt: at,
      handledAt: undefined,
      wasHeld: false,
      isDuplicate: copies.length > 0,
    };
    if (known === undefined) this.follow(message, flight);
    Object.assign(flight, { fate, dueAt: at, wasHeld: known !== undefined });
    return isLost(flight) ? flight : undefined;
  }

  /** Returns the copy of the message that has arrived, and stops following it. */
  arrived(from: NodeId, to: NodeId, message: Message, now: Instant): Flight | undefined {
    const due = this.between(from, to, message).filter(({ dueAt = Infinity }) => dueAt <= now);
    const flight = due.find(({ dueAt }) => dueAt === now) ?? due[0];
    const copies = this.open.get(message);
    if (flight === undefined) return undefined;
    copies!.splice(copies!.indexOf(flight), 1);
    // Of two copies, the one that arrives later is the duplicate.
    const twin = this.between(from, to, message).find(
      (each) => each.sentAt === flight.sentAt && !each.isDuplicate,
    );
    if (flight.isDuplicate && twin !== undefined) [flight.isDuplicate, twin.isDuplicate] = [false, true];
    return flight;
  }

  private between(from: NodeId, to: NodeId, message: Message): readonly Flight[] {
    return (this.open.get(message) ?? []).filter((each) => each.from === from && each.to === to);
  }

  private follow(message: Message, flight: Flight): void {
    const copies = this.open.get(message) ?? [];
    if (copies.push(flight) > COPIES_MAX) copies.shift();
    this.open.set(message, copies);
  }
}
