/** Adds the types of the matchers to vitest's `expect`. */
import 'vitest';
import type { ConvergeOptions } from './matchers.js';

declare module 'vitest' {
  // biome-ignore lint/suspicious/noExplicitAny: an interface is merged only with the same type parameters
  interface Matchers<T = any> {
    /** Checks that all operations are linearizable, for every client group or only for the given group. */
    toBeLinearizable(client?: string): T;
    /** An expectation such as `p99(app) < 50ms`, checked over all given runs. */
    toMeet(expectation: string): T;
    /** Replicas have equal contents within a time after the last fault. */
    toConverge(options: ConvergeOptions): T;
  }

  // biome-ignore lint/suspicious/noExplicitAny: see above
  interface Assertion<T = any> {
    /** Checks a predicate, or an expectation such as `read-your-writes`, `invariant(db)` or `linearizable(app)`. */
    toSatisfy: {
      (expectation: string): void;
      (predicate: (value: T) => boolean, message?: string): void;
    };
  }
}
