/** Types that record how each message was published and delivered. Times are in nanoseconds. */
import type { Json } from '../../kernel/json.js';
import type { Instant } from '../../kernel/time.js';

/** The time of an event and its position in the history. Positions also order the events within one instant. */
export interface Moment {
  readonly at: Instant;
  readonly position: number;
}

/** One attempt to publish or deliver a message. */
export interface Transfer {
  /** Names of the sender and the receiver. */
  readonly from: string;
  readonly to: string;
  readonly sent: Moment;
  /** How many copies of the message arrived: 0 if it was lost or refused, 2 if the network duplicated it. */
  readonly receipts: number;
  /** When the receiver responded. The response itself may have been lost. */
  readonly response: Moment | undefined;
  readonly status: 'ok' | 'no' | 'fail' | 'unknown' | 'redirect' | undefined;
  readonly error: string | undefined;
  /** Set if the transfer succeeded within a transaction that was aborted, or was still open at the end. */
  readonly isUncommitted?: true;
  /** Set on a delivery, whatever its outcome, if the consumer processed it in such a transaction. */
  readonly isRolledBack?: true;
  readonly redelivered: boolean;
  /**
   * The changes that the consumer made for this message, such as `db.write`, or `undefined` if it attempted no change.
   * A change is listed again for each retry that repeated it.
   */
  readonly effects: readonly string[] | undefined;
  /** The changes that the consumer's callees made for this message. They remain even if the consumer's own call fails. */
  readonly furtherEffects?: readonly string[];
}

/** The changes that the consumer and its callees made for a delivery, or `undefined` if they attempted none. */
export function changesOf({ effects, furtherEffects }: Transfer): readonly string[] | undefined {
  const further = furtherEffects?.filter((each) => !effects?.includes(each));
  return further === undefined ? effects : [...(effects ?? []), ...further];
}

export interface Drop extends Moment {
  readonly node: string;
  readonly why: string;
}

/** What happened to a dead letter later: it was lost, or it is `held` in a queue that feeds the original consumers. */
export interface Onward {
  readonly fate: 'held' | 'dropped' | 'missing';
  /** The dead letter's last move between queues. */
  readonly last: Transfer;
  readonly dropped?: Drop;
}

/** One message in one subscription. Transfers are in the order of sending. */
export interface MessageHistory {
  readonly key: Json | undefined;
  readonly value: Json | undefined;
  /** Identifies the client operation that caused the message. The id stays the same across queues. */
  readonly origin?: number;
  readonly publishes: readonly Transfer[];
  readonly deliveries: readonly Transfer[];
  /** The moment at which a dead-letter queue accepted the message. */
  readonly dead: Moment | undefined;
  /** The confirmed publishes of the message as a dead letter, if there were any. */
  readonly moves?: readonly Transfer[] | undefined;
  readonly onward?: Onward | undefined;
  readonly dropped: Drop | undefined;
  /** A clause that explains why the consumers skipped the message without processing it, if they did. */
  readonly skipped?: string | undefined;
  /** Whether, at the end of the run, a broker still held the message or a request for it was in progress. */
  readonly held: boolean;
  /**
   * For a message that stems from a write to the flow's `source` group, the attempts to publish it. Set only if no
   * broker confirmed any attempt.
   */
  readonly unpublished?: readonly Transfer[];
}

/** The first transfer that was acknowledged with `ok`. */
export function firstOk(transfers: readonly Transfer[]): Transfer | undefined {
  let first: Transfer | undefined;
  for (const each of transfers)
    if (each.status === 'ok' && (first === undefined || each.response!.position < first.response!.position))
      first = each;
  return first;
}

export type Fate = 'acknowledged' | 'dead' | 'held' | 'rejected' | 'dropped' | 'missing';

/** The final state of a message. `rejected` means that a consumer requested that the message be dropped. */
export function fateOf({ deliveries, dead, onward, held, dropped }: MessageHistory): Fate {
  if (firstOk(deliveries) !== undefined) return 'acknowledged';
  if (dead !== undefined) return onward?.fate ?? 'dead';
  if (held) return 'held';
  if (dropped === undefined) return 'missing';
  return deliveries.some(({ status }) => status === 'no') ? 'rejected' : 'dropped';
}

/** The period that a message spent in the backlog. `to` is `Infinity` if the message was still there at the end. */
export interface Wait {
  readonly message: MessageHistory;
  readonly from: Instant;
  readonly to: Instant;
}

/** Whether the message will never be acknowledged: it was dropped, rejected or lost, or is a dead letter. */
export function isGivenUp(message: MessageHistory): boolean {
  const fate = fateOf(message);
  return fate !== 'acknowledged' && fate !== 'held';
}

/**
 * The time that each confirmed message spent in the backlog. Lost messages are omitted, because it is unknown when they
 * were lost.
 */
export const waitsOf = (messages: readonly MessageHistory[]): readonly Wait[] =>
  messages.flatMap((message) => {
    const { publishes, deliveries, dead, dropped } = message;
    const from = firstOk(publishes)?.sent.at;
    const to = fateOf(message) === 'held' ? Infinity : (firstOk(deliveries)?.response ?? dead ?? dropped)?.at;
    return from === undefined || to === undefined ? [] : [{ message, from, to: Math.max(from, to) }];
  });
