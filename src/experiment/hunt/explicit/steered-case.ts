/**
 * A steered case: a scenario with a perfect network, plus each message's fate (delivered, lost, delayed or duplicated).
 */

import type { Instant } from '../../../kernel/time.js';
import type { Message } from '../../../model/message.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { ScheduledOperation } from '../../../sim/workload/client-group.js';
import type { Pins } from './timers.js';

/** A message of a run, and its fate. */
export interface Sent {
  /** The names of sender and receiver. */
  readonly from: string;
  readonly to: string;
  readonly message: Message;
  /** The result of `channelOf`. */
  readonly channel: string;
  readonly at: Instant;
  /** The time until which the message is held, {@link LOST}, or `undefined` if it passes at once. */
  readonly until: Instant | undefined;
  /** The time until which a duplicate is held, if there is one. */
  readonly copyUntil: Instant | undefined;
  /** For a request or reply, the scheduled operation to which it belongs. */
  readonly operation?: ScheduledOperation | undefined;
  /** The number of that operation's attempt, from 1. */
  readonly attempt?: number;
}

export const LOST = Infinity;

/** A scenario with a perfect network, and the messages of its run in the order in which they are sent. */
export interface Steered {
  readonly scenario: Scenario;
  readonly messages: readonly Sent[];
  /** Whether no message may overtake another on the same link, because the model may rely on that. */
  readonly isOrdered: boolean;
  /** Whether the original run lost messages. If it did not, the model may rely on that. */
  readonly isLossy: boolean;
  readonly pins: Pins | undefined;
}

export const isAltered = ({ until, copyUntil }: Sent): boolean =>
  until !== undefined || copyUntil !== undefined;
