/** The history of the messages between a broker and one subscription. */
import type { fateOf, waitsOf } from '../../../src/analysis/toolkit.js';

/** The messages of one subscription. */
export interface Flow {
  readonly broker: string;
  /** The node groups that compete for the messages of the subscription. */
  readonly consumers: readonly string[];
  /** The group whose writes count as the publishes, as in `at-least-once(billing) from db`. */
  readonly source: string | undefined;
  readonly messages: readonly MessageHistory[];
  /** A broker node that was down at the end, so that its contents are unknown. */
  readonly down: string | undefined;
}

export type MessageHistory = Parameters<typeof fateOf>[0];
export type Transfer = MessageHistory['publishes'][number];
export type Moment = Transfer['sent'];
export type Drop = NonNullable<MessageHistory['dropped']>;
export type Onward = NonNullable<MessageHistory['onward']>;
export type Fate = ReturnType<typeof fateOf>;
export type Wait = ReturnType<typeof waitsOf>[number];
