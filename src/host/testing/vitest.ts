/** Adds the types of the matchers to vitest's `expect`. */
import 'vitest';
import type { ConvergeOptions } from './matchers.js';

declare module 'vitest' {
  // biome-ignore lint/suspicious/noExplicitAny: an interface is merged only with the same type parameters
  interface Matchers<T = any> {
    /** All operations are linearizable; of all client groups, or of one. */
    toBeLinearizable(client?: string): T;
    /** An expectation such as `p99(app) < 50ms`, checked over all given runs. */
    toMeet(expectation: string): T;
    /** Replicas have equal contents within a time after the last fault. */
    toConverge(options: ConvergeOptions): T;
  }

  // biome-ignore lint/suspicious/noExplicitAny: see above
  interface Assertion<T = any> {
    /** An expectation: `read-your-writes`, `invariant(db)`, `linearizable(app)`; or a predicate. */
    toSatisfy: {
      (expectation: string): void;
      (predicate: (value: T) => boolean, message?: string): void;
    };
  }
}
