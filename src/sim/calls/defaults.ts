/**
 * The policies of the call engine, which set a timeout and no other resilience feature. Hunts use them as they are. For
 * other runs, `scenario/defaults/` chooses the timeouts and the balancing.
 */
import { SECOND } from '../../kernel/time.js';
import type { AnyModel } from '../../model/model.js';
import type { Balance, Policy } from '../../model/policy.js';

const none = { kind: 'none' } as const;

export const POLICY_DEFAULTS: Policy = {
  like: 'none',
  timeout: SECOND,
  deadline: Infinity,
  passDeadline: true,
  attempts: 1,
  retry: 'any',
  backoff: none,
  pushback: { kind: 'ignore' },
  budget: none,
  pace: none,
  hedge: none,
  cancel: 'never',
  breaker: none,
  limit: none,
  keyLimit: none,
  connection: none,
  balance: { kind: 'round-robin' },
  prefer: none,
  resolve: { kind: 'ttl' },
  eject: none,
  reconnect: none,
  fallback: none,
  idempotencyKeys: true,
};

/** The shortest unstated timeout of an ordinary deployment, as in OkHttp. */
export const TIMEOUT_MIN = 10 * SECOND;

/** Clients keep using the member that responded last. */
export const CLIENT_DEFAULTS: Policy = { ...POLICY_DEFAULTS, balance: { kind: 'sticky' } };

export const PRIMARY: Balance = { kind: 'primary', failoverDelay: 0 };

type Callee = Pick<AnyModel, 'primary' | 'isRoutedByKey'> | undefined;

/** The group that is called. Its fields are unknown after an error in the file. */
interface CalledGroup {
  readonly params: Readonly<Record<string, unknown>> | undefined;
  readonly count: number | undefined;
}

/** The default load balancing that the callee's model declares, if any. */
export function balanceFor(callee: Callee, group: CalledGroup | undefined): Balance | undefined {
  if (callee?.primary === 'default') return PRIMARY;
  const declared = callee?.isRoutedByKey;
  const isByKey = declared === true || (group?.params && declared?.(group.params, group.count ?? 1));
  return isByKey ? { kind: 'by-key' } : undefined;
}

/** Replaces the default balancer with the one that the callee's model declares. */
export function defaultsFor(defaults: Policy, callee: Callee, group: CalledGroup | undefined): Policy {
  const balance = balanceFor(callee, group);
  return balance === undefined ? defaults : { ...defaults, balance };
}

/**
 * Extends the default timeout to the deadline if the policy sets a longer deadline but neither `timeout` nor
 * `attempts`. Otherwise the only attempt would time out before the deadline.
 */
export function withTimeoutOfDeadline(policy: Partial<Policy>): Partial<Policy> {
  const { timeout, deadline = 0, attempts } = policy;
  const isCut = timeout === undefined && attempts === undefined && deadline > POLICY_DEFAULTS.timeout;
  return isCut && deadline < Infinity ? { ...policy, timeout: deadline } : policy;
}

const KEYS = Object.keys(POLICY_DEFAULTS) as readonly (keyof Policy)[];

/** Extracts the defined policy fields from an object that also has other fields. */
export function policyOf(values: { readonly [K in keyof Policy]?: Policy[K] | undefined }): Partial<Policy> {
  const policy: Record<string, unknown> = {};
  for (const key of KEYS) if (values[key] !== undefined) policy[key] = values[key];
  return policy;
}
