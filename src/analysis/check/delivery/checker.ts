/** The interface of the delivery checkers, and the phrases that they share. */
import type { MessageHistory, Moment, Transfer } from '../../history/deliveries.js';
import { showJson } from '../objects/value.js';

/** The parts of an explanation that differ between a simulated run and an external history. */
export interface Setting {
  /** Formats a moment, for example as `at 1.2 s` or `at event 17`. */
  when(moment: Moment): string;
  /** The earliest position at which an acknowledged delivery may have taken effect. */
  earliest(delivery: Transfer): number;
}

export interface Violation {
  /** The messages involved, with the offending message first. */
  readonly messages: readonly MessageHistory[];
  readonly moment: Moment;
  /** Set if the violation happened at an unknown time after `moment`. */
  readonly isUndated?: boolean;
  explain(): string;
}

export interface Findings {
  /** Number of messages that could have violated the expectation. */
  readonly checked: number;
  readonly violations: readonly Violation[];
  /** Overrides the checker's `offence`, the phrase that describes the violation. */
  readonly offence?: string;
}

export interface DeliveryChecker {
  /** The phrase that describes the violation. It completes the sentence "3 of 100 messages …". */
  readonly offence: string;
  /** The reason to report if there was nothing to check. */
  readonly nothing: string;
  check(messages: readonly MessageHistory[], setting: Setting): Findings;
}

/** Names a message, for example `message 17 of key 3`. */
export const messageName = ({ key, value }: MessageHistory): string =>
  `${value == null ? 'a message' : `message ${showJson(value)}`}${key == null ? '' : ` of key ${showJson(key)}`}`;

/** Describes the outcome of a delivery, as a phrase that follows the consumer's name. */
export function outcomeOf({ receipts, status, response, error }: Transfer, { when }: Setting): string {
  if (receipts === 0) return error === undefined ? 'never received it' : `never received it (${error})`;
  if (response === undefined) return 'received it and never responded';
  if (status === 'ok') return `acknowledged it ${when(response)}`;
  return `${status === 'no' ? 'rejected it' : 'failed'} ${when(response)}${error ? ` (${error})` : ''}`;
}
