/** The history of the messages between a broker and one subscription. */
import type { MessageHistory } from '../../../src/analysis/toolkit.js';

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
