/** How a model declares the meaning of the values that a scenario file leaves out. */
import { defineTrait } from './extensions.js';

/**
 * Declares what Foretell needs to choose defaults for a model, and to report those that acted. A parameter that sets the
 * size of a resource needs no entry, because `change.limit` and `change.hardware` name that resource.
 */
export const defaultRules = defineTrait<{
  /** The parameters that name the groups for whose responses a request waits. These calls get a timeout that fits their work. */
  readonly waitsFor?: readonly string[];
  /** The parameter that holds the timeout of these calls. Without it, the timeout is that of the call policy. */
  readonly timeout?: string;
  /**
   * Returns the result that depends on the popularity of the keys of an operation, such as `the hit ratio`, if there is
   * one. The file must then state the keys. `instead` is a parameter with an example value that makes them unnecessary.
   */
  readonly needsKeys?: (
    params: Readonly<Record<string, unknown>>,
    operation: string,
  ) => { readonly result: string; readonly instead?: string } | undefined;
  /** For each timeout or limit, the counter or the `sometimes` condition that records when it acts. */
  readonly events?: Readonly<Record<string, string>>;
  /** The parameters that have another default in hunts. Durations are in ns. */
  readonly inHunts?: Readonly<Record<string, string | number | boolean>>;
}>('default rules');
