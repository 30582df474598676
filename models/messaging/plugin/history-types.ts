/** Names for the parts of a {@link Flow}, the history of the messages between a broker and one subscription. */
import type { Flow, fateOf, waitsOf } from '../../../src/analysis/toolkit.js';

export type MessageHistory = Flow['messages'][number];
export type Transfer = MessageHistory['publishes'][number];
export type Moment = Transfer['sent'];
export type Drop = NonNullable<MessageHistory['dropped']>;
export type Onward = NonNullable<MessageHistory['onward']>;
export type Fate = ReturnType<typeof fateOf>;
export type Wait = ReturnType<typeof waitsOf>[number];
