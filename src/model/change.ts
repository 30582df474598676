/**
 * How a parameter declares which other values are worth trying when an expectation fails.
 *
 * Foretell simulates a change before it names it as a cause or a remedy. A wrong declaration therefore costs time, and
 * does not make the advice wrong. The exception is `givesUp`, which the output repeats as it is.
 */

/**
 * The kinds of failure against which a change is tried early.
 *
 * - `latency`: a duration is too long, such as a percentile, a lag or a recovery time.
 * - `errors`: operations fail or time out.
 * - `overload`: a resource is saturated, or a backlog grows.
 * - `imbalance`: some nodes of a group are saturated, while others have spare capacity.
 * - `retries`: many calls are retried or hedged while a resource is saturated.
 * - `collapse`: the system stays down after a trigger has ended. Changes against `retries` are tried then too.
 * - `faults`: the failure needs a fault.
 * - `safety`: a property such as linearizability or at-least-once delivery is violated. Hunts try only these changes.
 * - `cost`: the system costs too much, or has too many nodes.
 */
export type FailureKind =
  'latency' | 'errors' | 'overload' | 'imbalance' | 'retries' | 'collapse' | 'faults' | 'safety' | 'cost';

/**
 * What a change alters. `limit` and `hardware` are the size of a resource, and only hardware has to be bought.
 * `setting` is any other design choice. `work` needs faster code. The `environment` can be a cause, but not a remedy.
 */
export type ChangeRole = 'setting' | 'limit' | 'hardware' | 'work' | 'environment';

type Scalar = string | number | boolean;

export interface ChangeOptions {
  /** What the design loses, as a phrase that completes "This gives up …". */
  readonly givesUp?: string;
  /** Set if it gives up only requests. Runs count those, so it is as good as free if no more fail than before. */
  readonly shedsLoad?: true;
  /** The change is tried only if the parameter has one of these values. The empty string stands for no value. */
  readonly from?: readonly Scalar[];
  /** The change is not tried if another parameter of the group has one of these values. */
  readonly unless?: Readonly<Record<string, readonly Scalar[]>>;
  /** For a structured parameter, the path of the value within it, such as `disk.iops`. */
  readonly within?: string;
  /** The value to scale if the parameter has no number above 0, because it is absent, `none` or `unlimited`. */
  readonly start?: Scalar;
  /** A number or duration up to which values are tried, even if it is beyond the usual factor of 100 for a setting. */
  readonly reach?: Scalar;
  /** The change is tried only if the scenario sets the parameter. This saves runs where the default is rarely at fault. */
  readonly ifStated?: boolean;
  /** Other parameters of the same group that the new value needs. */
  readonly with?: Readonly<Record<string, Scalar>>;
}

export interface Change extends ChangeOptions {
  readonly role: ChangeRole;
  /** A direction in which the search finds the value, or a value in the notation of scenario files. */
  readonly to: 'more' | 'less' | { readonly value: Scalar };
  readonly against: readonly FailureKind[];
  /** The name of the resource or meter whose size the parameter sets. */
  readonly resource?: string;
}

type Against = FailureKind | readonly FailureKind[];

const changeOf = (role: ChangeRole, to: Change['to'], against: Against, options?: ChangeOptions): Change => ({
  role,
  to,
  against: [against].flat(),
  ...options,
});

/** Builds the changes that {@link withChanges} takes. */
export const change = {
  /** A higher limit on a resource, such as threads, connections or a rate. */
  limit: (resource: string, options?: ChangeOptions): Change => ({
    ...changeOf('limit', 'more', 'overload', options),
    resource,
  }),
  /** More of a resource that costs money, such as cores. Less of it is tried against `cost`. */
  hardware: (resource: string, options?: ChangeOptions): Change => ({
    ...changeOf('hardware', 'more', 'overload', options),
    resource,
  }),
  more: (against: Against, options?: ChangeOptions) => changeOf('setting', 'more', against, options),
  less: (against: Against, options?: ChangeOptions) => changeOf('setting', 'less', against, options),
  to: (value: Scalar, against: Against, options?: ChangeOptions) =>
    changeOf('setting', { value }, against, options),
  /** Less work, such as a shorter service time. For steps, each step that takes time or fails is tried separately. */
  work: (against: Against = ['latency', 'overload'], options?: ChangeOptions) =>
    changeOf('work', 'less', against, options),
};

/**
 * Adds changes to the definitions of parameters, as in `withChanges(params, { cores: change.hardware('cores') })`.
 *
 * The search never varies a parameter without changes. If no parameter of a model has any, its numbers, switches
 * and enumerations are all tried.
 */
export function withChanges<P extends Readonly<Record<string, object>>>(
  params: P,
  changes: { readonly [K in keyof NoInfer<P>]?: Change | readonly Change[] },
): P {
  const declared = Object.entries(changes).map(([name, own]) => [
    name,
    { ...params[name], changes: [own].flat() },
  ]);
  return { ...params, ...Object.fromEntries(declared) };
}

/** A change that a family proposes, because it involves several groups or depends on the scenario. */
export interface Proposal extends Pick<Change, 'role' | 'against' | 'givesUp'> {
  /** The group that is changed. */
  readonly group: string;
  /** What is changed, as a noun phrase such as `the region of the primary of db`. It is printed as the cause. */
  readonly subject: string;
  /** The change as an imperative, such as `move the primary of db to eu`. */
  readonly label: string;
  /** If one subject is proposed in several sizes, smallest first: the factor by which this one changes it. */
  readonly factor?: number;
  /** Values by path, as for `--set`. A proposal that makes the file invalid is skipped. */
  readonly set: Readonly<Record<string, string>>;
}
