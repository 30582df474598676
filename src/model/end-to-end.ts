/** The measure of the time from a user's action to the end of the work that it caused. */
import type { MeasureSpec } from './params.js';

export const END_TO_END = 'end-to-end';

/**
 * The measures that make a model a stage of a pipeline, as a queue, a consumer or an outbox is. A stage stores its
 * messages itself, or takes them from the group that its trait `pullsFrom` names. It reports the end of each message
 * with the option `message` of `ctx.measure`, and its monitor reports those that remain when the run ends. The
 * simulator derives the measure from these reports, and only if an expectation bounds it.
 */
export const stageMeasures = {
  [END_TO_END]: {
    kind: 'duration',
    doc: 'time from the action that caused a message until this group has finished with it',
    elapsed: true,
  },
} as const satisfies Record<string, MeasureSpec>;
