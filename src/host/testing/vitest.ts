/** Adds the types of the matchers to vitest's `expect`. */
import 'vitest';
import type { ConvergeOptions } from './matchers.js';

declare module 'vitest' {
  // The type parameters are omitted, because they differ between the versions of vitest.
  interface Assertion {
    /** Checks that all operations are linearizable, for every client group or only for the given group. */
    toBeLinearizable(client?: string): void;
    /** An expectation such as `p99(app) < 50ms`, checked over all given runs. */
    toMeet(expectation: string): void;
    /** Replicas have equal contents within a time after the last fault. */
    toConverge(options: ConvergeOptions): void;
    /** Checks a predicate, or an expectation such as `read-your-writes`, `invariant(db)` or `linearizable(app)`. */
    toSatisfy: {
      (expectation: string): void;
      // biome-ignore lint/suspicious/noExplicitAny: the signature must fit that of vitest's own matcher
      (predicate: (value: any) => boolean, message?: string): any;
    };
  }
}
