/** One assumption behind a result, as a report lists it. */

export interface Assumption {
  /** What the assumption is about, such as `Load from users` or `Faults`. */
  readonly topic: string;
  /** The part of the result that it applies to, such as the design `A`. By default, it applies to all. */
  readonly scope?: string;
  /** May be empty if there are settings. */
  readonly text: string;
  /** Values that are shown after `text`, in the notation of scenario files. */
  readonly settings?: string;
}

export const scopedTopicOf = ({ topic, scope }: Assumption): string =>
  scope === undefined ? topic : `${topic} (${scope})`;
