/** One assumption behind a result, as a report lists it. */

export interface Assumption {
  /** What the assumption is about, such as `Load from users` or `Faults`. */
  readonly topic: string;
  readonly text: string;
}
