/** Names of the counting checkers, as in Jepsen; `check/counting/` defines them. */

/** Names of the delivery checkers, which are defined in `check/delivery/`. */
const DELIVERY_NAMES = [
  'at-least-once',
  'at-most-once',
  'no-duplicates',
  'duplicates-flagged',
  'in-order',
] as const;

export type DeliveryName = (typeof DELIVERY_NAMES)[number];

/** A table with a value for each delivery checker. */
export const byDeliveryName = <T>(entryOf: (name: DeliveryName) => T) =>
  Object.fromEntries(DELIVERY_NAMES.map((name) => [name, entryOf(name)])) as Record<DeliveryName, T>;

export const COUNTING_CHECKER_NAMES = [
  'queue',
  'total-queue',
  'set',
  'set-full',
  'counter',
  'pn-counter',
  'unique-ids',
  'long-fork',
  'causal-reverse',
  'comments',
  'bank',
  'kafka',
  'echo',
  ...DELIVERY_NAMES,
  'lag',
] as const;

export type CountingCheckerName = (typeof COUNTING_CHECKER_NAMES)[number];

const BROKER_OPERATIONS = ['enqueue', 'dequeue', 'drain', 'dead-letter', 'drop', 'remaining'];

/** The operations that each checker checks. */
export const COUNTING_FUNCTIONS: { readonly [name in CountingCheckerName]: readonly string[] } = {
  queue: ['enqueue', 'dequeue', 'drain'],
  'total-queue': ['enqueue', 'dequeue', 'drain'],
  set: ['add', 'read'],
  'set-full': ['add', 'broadcast', 'read'],
  counter: ['add', 'inc', 'dec', 'read'],
  'pn-counter': ['add', 'inc', 'dec', 'read'],
  'unique-ids': ['generate'],
  'long-fork': ['read', 'write', 'txn'],
  'causal-reverse': ['write', 'read'],
  comments: ['write', 'read'],
  bank: ['transfer', 'read'],
  kafka: ['send', 'poll', 'assign', 'subscribe'],
  echo: ['echo'],
  ...byDeliveryName(() => BROKER_OPERATIONS),
  lag: BROKER_OPERATIONS,
};

/** The checkers that a scenario can use. The other checkers need histories of whole transactions or lists. */
export const EXPECTED_COUNTING_CHECKERS = [
  'set-full',
  'counter',
  'pn-counter',
  'total-queue',
  'unique-ids',
  'kafka',
  'echo',
] as const;

export type ExpectedCountingChecker = (typeof EXPECTED_COUNTING_CHECKERS)[number];
