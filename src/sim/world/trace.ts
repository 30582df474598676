/**
 * A trace: the messages and marks in a time window of a run, for space-time diagrams.
 *
 * Recorded only on request, because it needs memory; a run can be repeated with a trace. It does not affect the run.
 */
import type { Instant } from '../../kernel/time.js';
import type { Message, NodeId } from '../../model/message.js';
import type { Fate } from './network.js';

export interface TracedMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
  readonly sentAt: Instant;
  /** `undefined` if it never arrived. */
  readonly receivedAt: Instant | undefined;
  readonly fate: Fate;
  /** When the message reached a node that was down. */
  readonly missedAt?: Instant;
}

export interface Mark {
  readonly node: NodeId;
  readonly at: Instant;
  readonly text: string;
}

/** Receives the messages and marks of a run. */
export interface Tracer {
  message(
    from: NodeId,
    to: NodeId,
    message: Message,
    now: Instant,
    at: Instant | undefined,
    fate: Fate,
  ): void;
  /** A message arrived at a node that is down. */
  missed(from: NodeId, to: NodeId, message: Message, now: Instant): void;
  /** A message that was due to arrive is lost on its way. */
  cutOff(from: NodeId, to: NodeId, message: Message, now: Instant): void;
  mark(node: NodeId, at: Instant, text: string): void;
  /** Something that a program does in the current step, apart from sending messages. */
  note?(node: NodeId, text: string): void;
}

export interface Trace extends Tracer {
  readonly from: Instant;
  readonly to: Instant;
  readonly messages: TracedMessage[];
  readonly marks: Mark[];
  /** The number of messages and marks that were omitted because the trace was full. */
  readonly left: number;
}

const MAX_TRACED = 20_000;

/** Records messages sent or received and marks from `from` to `to`, at most `max` of each. */
export function createTrace(from: Instant, to: Instant, max = MAX_TRACED): Trace {
  const messages: TracedMessage[] = [];
  const marks: Mark[] = [];
  /** Messages that a fault holds back, with their index in `messages`, or -1. They are sent again when released. */
  const held = new Map<
    Message,
    { readonly to: NodeId; readonly sentAt: Instant; readonly place: number }[]
  >();
  let left = 0;
  let lastArrival = -1;
  const within = (at: Instant) => at >= from && at <= to;
  const keep = <T>(kept: T[], one: T): boolean => {
    if (kept.length < max) kept.push(one);
    else left++;
    return kept.at(-1) === one;
  };
  const letGo = (receiver: NodeId, message: Message) => {
    const own = held.get(message) ?? [];
    const i = own.findIndex((each) => each.to === receiver);
    const [first] = i < 0 ? [] : own.splice(i, 1);
    if (own.length === 0) held.delete(message);
    return first;
  };
  return {
    from,
    to,
    messages,
    marks,
    get left() {
      return left;
    },
    message(sender, receiver, message, now, at, fate) {
      if (held.size === 0 && fate !== 'held' && (now > to || (at ?? now) < from)) return;
      const before = held.size === 0 ? undefined : letGo(receiver, message);
      const sentAt = before?.sentAt ?? now;
      let place = before?.place ?? -1;
      const traced = { from: sender, to: receiver, message, sentAt, receivedAt: at, fate };
      if (place >= 0) messages[place] = traced;
      else if ((within(sentAt) || (at !== undefined && within(at))) && keep(messages, traced))
        place = messages.length - 1;
      if (place >= 0) lastArrival = Math.max(lastArrival, at ?? -1);
      if (fate === 'held') held.set(message, [...(held.get(message) ?? []), { to: receiver, sentAt, place }]);
    },
    missed(sender, receiver, message, now) {
      if (now > lastArrival) return;
      const i = messages.findLastIndex(
        (m) => m.from === sender && m.to === receiver && m.message === message && m.receivedAt === now,
      );
      if (i >= 0) messages[i] = { ...messages[i]!, receivedAt: undefined, fate: 'down', missedAt: now };
    },
    cutOff(sender, receiver, message, now) {
      if (now > lastArrival) return;
      const i = messages.findLastIndex(
        (m) => m.from === sender && m.to === receiver && m.message === message && (m.receivedAt ?? -1) >= now,
      );
      if (i >= 0) messages[i] = { ...messages[i]!, receivedAt: undefined, fate: 'partition' };
    },
    mark(node, at, text) {
      if (within(at)) keep(marks, { node, at, text });
    },
  };
}
