/**
 * The properties of a call policy: their syntax in scenario files, and their defaults.
 *
 * The same properties apply to clients and under `calls:` of a node group.
 */

import { isSameJson, type Json } from '../../kernel/json.js';
import { rounderAbove } from '../../kernel/samples.js';
import type { Duration } from '../../kernel/time.js';
import { andThen } from '../../language/arguments.js';
import { ok } from '../../language/expression.js';
import { printValue } from '../../language/print-settings.js';
import type { Read } from '../../language/problem.js';
import type { Setting } from '../../language/setting.js';
import {
  defaultingTo,
  durationsIn,
  plainerVariants,
  printVariant,
  readVariant,
  type Variant,
} from '../../language/variants.js';
import type { Policy, RetryOn, RetryRule } from '../../model/policy.js';
import { BACKOFFS } from './backoff.js';
import { BALANCES } from './balance.js';
import { BREAKERS } from './breaker.js';
import { BUDGETS } from './budget.js';
import { CONNECTIONS } from './connection.js';
import { POLICY_DEFAULTS, TIMEOUT_MIN } from './defaults.js';
import { EJECTS } from './eject.js';
import { FALLBACKS } from './fallback.js';
import { HEDGES } from './hedge.js';
import { FIXED_LIMITS, LIMITS } from './limit.js';
import { PREFERS } from './locality.js';
import { PACES } from './pace.js';
import { argumentsOf, LIKES, type Program, programOf, readLike } from './programs.js';
import { PUSHBACKS } from './pushback.js';
import { RESOLVES } from './resolve.js';
import { RETRY_RULES } from './retry-rule.js';

interface PolicyKeyword<T> extends Setting {
  readonly print?: (value: T) => Json;
  /** Returns the durations that a value of this property contains. */
  readonly times?: (value: T) => readonly Duration[];
  /** Proposes simpler values, the simplest first. Proposals that are not simpler are filtered out later. */
  readonly shrink?: (value: T) => Iterable<T>;
  /** Returns a copy of this property in which the arguments of its variants have different defaults. */
  readonly adapted?: (adapt: (variant: Variant) => Variant) => PolicyKeyword<T>;
}

/** Defines a policy property whose value is one of several variants, such as `constant(1s)` or `linear(1s)`. */
const variantProperty = <T extends { readonly kind: string }>(
  variants: readonly Variant[],
  what: string,
  doc: string,
): PolicyKeyword<T> => ({
  kind: (text: string) => readVariant<T>(text, variants, what),
  expected: `${what} such as ${variants.map(({ example }) => example).join(', ')}`,
  examples: variants.map(({ example }) => example),
  doc,
  compiles: true,
  print: (value) => printVariant(value, variants),
  times: (value) => durationsIn(value, variants),
  shrink: (value) => plainerVariants(value, variants),
  adapted: (adapt) => variantProperty(variants.map(adapt), what, doc),
});

/** Defines the `retry` property. Rules without arguments are stored as plain strings. */
const retryRule = (variants: readonly Variant[]): PolicyKeyword<RetryRule> => ({
  kind: (text: string) =>
    andThen(
      readVariant<RetryOn | { kind: Extract<RetryRule, string> }>(text, variants, 'a retry rule'),
      (rule) => ok(rule.kind === 'on' ? rule : rule.kind),
    ),
  expected: 'any, safe, failed or on(…)',
  examples: variants.map(({ example }) => example),
  doc: 'Which failures are retried.',
  compiles: true,
  print: (rule) => (typeof rule === 'string' ? rule : printVariant(rule, variants)),
  shrink: (rule) => (typeof rule === 'string' ? [] : plainerVariants(rule, variants)),
  adapted: (adapt) => retryRule(variants.map(adapt)),
});

const itself = (value: Duration): readonly Duration[] => [value];
/** Shrinks a timeout by rounding it up. Rounding down would cause more timeouts and make the run harder to read. */
const rounder = (value: Duration): readonly Duration[] => (value === Infinity ? [] : rounderAbove(value));

export const POLICY: { readonly [K in keyof Policy]: PolicyKeyword<Policy[K]> } = {
  like: {
    kind: readLike,
    expected: 'a library such as got@16',
    examples: LIKES.map(({ example }) => example),
    doc: 'A real client library to imitate. Its measured defaults apply to all keys and arguments that this policy does not set.',
    compiles: true,
  },
  timeout: {
    kind: 'duration',
    positive: true,
    unlimited: true,
    doc: 'The timeout of one attempt, including redirects. The default is at least 10s. It is longer if the work of the callee, or a bound on its latency, needs more. For direct clients of a replicated store it is at least 1s, and in hunts it is 1s. If you set a `deadline` above 1s and leave `attempts` unset, the timeout defaults to the deadline.',
    compiles: true,
    times: itself,
    shrink: rounder,
  },
  deadline: {
    kind: 'duration',
    positive: true,
    unlimited: true,
    doc: 'Time limit for the whole operation, including all attempts and pauses.',
    compiles: true,
    times: itself,
    shrink: rounder,
  },
  passDeadline: {
    kind: 'flag',
    doc: 'Whether requests carry the time left until the deadline. Downstream services start no work after that time has passed. Time spent on the network is not deducted. The `timeout` is never propagated.',
    compiles: true,
  },
  attempts: {
    kind: 'count',
    min: 1,
    unlimited: true,
    doc: 'The maximum number of attempts, including the first. The first try counts, so two retries are `attempts: 3`.',
    compiles: true,
    shrink: (value) => [2, 3, 5, 10].filter((fewer) => fewer < value),
  },
  retry: retryRule(RETRY_RULES),
  backoff: variantProperty(BACKOFFS, 'a backoff', 'How long to wait before each retry.'),
  pushback: variantProperty(
    PUSHBACKS,
    'a rule',
    'What to do when a server requests a delay before the retry, as with Retry-After.',
  ),
  budget: variantProperty(BUDGETS, 'a budget', 'A limit on the number of retries.'),
  pace: variantProperty(
    PACES,
    'a pacing rule',
    'A limit on the rate of attempts, which adapts to throttling.',
  ),
  hedge: variantProperty(
    HEDGES,
    'a hedging rule',
    'When to send a second request to another node before the first has responded.',
  ),
  cancel: {
    kind: 'choice',
    options: ['never', 'on-answer', 'on-start'],
    doc: 'When redundant attempts are cancelled. `on-answer` cancels them when another attempt receives a response. `on-start` cancels them when a server starts work on another attempt, and sends no further hedged requests.',
  },
  breaker: variantProperty(
    BREAKERS,
    'a breaker',
    'The circuit breaker, which temporarily stops requests to a failing callee.',
  ),
  limit: variantProperty(
    LIMITS,
    'a limit',
    'A limit on concurrent calls, such as a connection pool or a bulkhead.',
  ),
  keyLimit: variantProperty(
    FIXED_LIMITS,
    'a limit',
    'A limit on concurrent calls with the same key, such as a tenant. Each caller node has a separate pool and queue for each key. A call that waits for its key does not count towards `limit`.',
  ),
  connection: variantProperty(
    CONNECTIONS,
    'a kind of connection',
    'What it costs to open and to hold a connection, and when the caller closes it. The key `limit` sets the maximum size of the pool.',
  ),
  balance: variantProperty(
    BALANCES,
    'a balancing algorithm',
    'Load balancing: how to choose the node that receives a request. Calls to a database go to its primary by default, and calls to a sharded cache without replicas use `by-key`. Otherwise, direct clients of replicated stores, clients with a `connection`, and clients in hunts are `sticky` by default.',
  ),
  prefer: variantProperty(
    PREFERS,
    'a locality',
    'Whether the caller uses the nodes in its own zone or region first.',
  ),
  resolve: variantProperty(
    RESOLVES,
    'a rule for look-ups',
    'When the caller repeats the look-up of a callee that is a name, such as a DNS record. It has no effect on other callees.',
  ),
  eject: variantProperty(
    EJECTS,
    'an ejection rule',
    'Outlier detection: when to stop using a failing node temporarily.',
  ),
  reconnect: variantProperty(
    BACKOFFS,
    'a backoff',
    'How long the caller skips a node that refused a connection. Requests go to another node without counting as a retry, and fail immediately if no node is left. With `none`, a refused connection is an ordinary failure. For a client group with `sessions`, and for a `connection` with `keepTrying`, it is the delay before each attempt to reconnect.',
  ),
  fallback: variantProperty(
    FALLBACKS,
    'a fallback',
    'The substitute response when the call fails. The operation then counts as successful but degraded.',
  ),
  idempotencyKeys: {
    kind: 'flag',
    doc: 'Whether all attempts of an operation carry the same idempotency key, so that a store applies the operation once. If false, the store treats every retry as a separate operation, including retries by a proxy.',
    compiles: true,
  },
};

const KEYS = Object.keys(POLICY) as readonly (keyof Policy)[];

type PolicyKeys = {
  readonly [K in keyof Policy]: { readonly kind: (text: string) => Read<Policy[K]>; readonly optional: true };
};

const keysFrom = (declare: (key: keyof Policy) => Setting): PolicyKeys =>
  Object.fromEntries(KEYS.map((key) => [key, { ...declare(key), optional: true }])) as unknown as PolicyKeys;

const USUAL: Policy = { ...POLICY_DEFAULTS, timeout: TIMEOUT_MIN };

/** The keys of a policy mapping. All are optional, because the defaults depend on the callee. */
export const POLICY_KEYS = keysFrom((key) => ({
  ...POLICY[key],
  implied: printValue(USUAL[key], POLICY[key]) as Json,
}));

/** Returns a policy property whose arguments default to those of the client library named by `like`. */
const keywordLike = <K extends keyof Policy>(
  key: K,
  program: Program | undefined,
): PolicyKeyword<Policy[K]> =>
  (program && POLICY[key].adapted?.((each) => defaultingTo(each, argumentsOf(program, key, each.name)))) ??
  POLICY[key];

/** Returns the keys of a policy mapping whose `like` names this client library. */
export const keysLike = (program: Program): PolicyKeys => keysFrom((key) => keywordLike(key, program));

/** Returns the properties that the policy sets to a non-default value. */
export const changedIn = (policy: Partial<Policy>, defaults: Partial<Policy>): readonly (keyof Policy)[] =>
  KEYS.filter((key) => policy[key] !== undefined && !isSameJson(policy[key]!, defaults[key]));

/** Prints a policy in scenario syntax, omitting default values. If `like` names a library, its defaults are omitted. */
export function printPolicy(
  policy: Partial<Policy>,
  defaults: Partial<Policy> = {},
): Readonly<Record<string, Json>> {
  const program = programOf(policy.like);
  const print = <K extends keyof Policy>(key: K): Json =>
    printValue(policy[key], keywordLike(key, program)) as Json;
  return Object.fromEntries(
    changedIn(policy, { ...defaults, ...program?.policy }).map((key) => [key, print(key)]),
  );
}

/** Returns all durations in a policy, such as timeouts and pauses, each with the name of its property. */
export function timesOf(
  policy: Partial<Policy>,
): readonly { readonly keyword: string; readonly length: Duration }[] {
  const times = <K extends keyof Policy>(key: K) => POLICY[key].times?.(policy[key]!) ?? [];
  return KEYS.filter((key) => policy[key] !== undefined).flatMap((property) =>
    times(property).map((length) => ({ keyword: property, length })),
  );
}

/** Yields copies of the policy in which one property is simplified. */
export function* shrinkPolicies(
  policy: Partial<Policy>,
): Iterable<{ readonly keyword: string; readonly policy: Partial<Policy> }> {
  const shrink = <K extends keyof Policy>(key: K) => POLICY[key].shrink?.(policy[key]!) ?? [];
  for (const property of KEYS)
    if (policy[property] !== undefined)
      for (const value of shrink(property))
        yield { keyword: property, policy: { ...policy, [property]: value } };
}

/** Complexity of a policy: the number of ways to simplify its values. */
export const weightOfPolicy = (policy: Partial<Policy>): number => [...shrinkPolicies(policy)].length;
