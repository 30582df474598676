/** One assumption behind a result, as a report lists it. */

export interface Assumption {
  /** What the assumption is about, such as `Load from users` or `Faults`. */
  readonly topic: string;
  /** The part of the result that it applies to, such as the design `A`. By default, it applies to all. */
  readonly scope?: string;
  /** The statement, in parts that are each shown on a line. */
  readonly lines: readonly string[];
  /** Set if `topic` is a model, and `lines` say what it leaves out. */
  readonly isOmission?: true;
}
