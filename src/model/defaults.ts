/** How a model declares the meaning of the values that a scenario file leaves out. */
import { defineTrait } from './extensions.js';

type Values = Readonly<Record<string, unknown>>;
type HuntValues = Readonly<Record<string, string | number | boolean>>;

/** How a run shows that a parameter acted. */
export type Evidence =
  /** The parameter acts in every run. */
  | true
  /** The model records this counter or `sometimes` condition, or an observer reports it as `evidence`. */
  | string
  /** The parameter is the timeout of the requests, or of the handshakes, to the groups that these parameters name. */
  | { readonly timeoutOf: readonly string[]; readonly isHandshake?: true }
  /** The parameter sets the queue in front of this limit. If only the limit is stated, it accounts for the rejections. */
  | { readonly queueOf: string };

/** The value of the trait `defaultRules`. */
export interface DefaultRules {
  /** The parameters that name the groups for whose responses a request waits. These calls get a timeout that fits their work. */
  readonly waitsFor?: readonly string[];
  /** The parameter that holds the timeout of these calls. Without it, the timeout is that of the call policy. */
  readonly timeout?: string;
  /**
   * Like `waitsFor`, for groups to which the model sends its own operations until they succeed. Only a timeout makes it
   * repeat a lost request, so the least timeout is one second.
   */
  readonly drives?: readonly string[];
  /**
   * Returns the result that depends on the popularity of the keys of an operation, such as `the hit ratio`, if there is
   * one. The file must then state the keys. `instead` is a parameter with an example value that makes them unnecessary.
   */
  readonly needsKeys?: (
    params: Values,
    operation: string,
  ) => { readonly result: string; readonly instead?: string } | undefined;
  /**
   * Like `needsKeys`, for a result that only some runs have. In place of unstated keys, the model assumes `keys`, and records the
   * counter `event` when they act.
   */
  readonly assumesKeys?: (
    params: Values,
    operation: string,
  ) => { readonly keys: string; readonly event: string } | undefined;
  /**
   * Returns the evidence for each timeout or limit, or `false` if a stated value overrides or implies it. `named` returns
   * the parameters of the groups that a parameter names.
   */
  readonly events?: (
    params: Values,
    named: (param: string) => readonly Values[],
  ) => Readonly<Record<string, Evidence | false>>;
  /** The parameters that have another default in hunts. Durations are in ns. */
  readonly inHunts?: HuntValues | ((params: Values) => HuntValues);
}

/**
 * Declares what Foretell needs to choose defaults for a model, and to report those that acted. A parameter that sets the
 * size of a resource needs no entry, because `change.limit` and `change.hardware` name that resource.
 */
export const defaultRules = defineTrait<DefaultRules>('default rules');
