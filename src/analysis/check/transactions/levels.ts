/**
 * Isolation levels, weakest first, with the levels that each one implies.
 *
 * Sources: Adya, Liskov and O'Neil, "Generalized Isolation Level Definitions" (ICDE 2000) and Adya's thesis (1999) for
 * the levels with PL numbers; Bailis et al., "Highly Available Transactions" (VLDB 2014); Cerone, Bernardi and Gotsman,
 * "A Framework for Transactional Consistency Models with Atomic Visibility" (CONCUR 2015); Liu et al., "ROLA" (2018)
 * for update atomicity; Daudjee and Salem, "Lazy Database Replication with Snapshot Isolation" (VLDB 2006) for strong
 * and strong session levels.
 */

/** Maps each level to the levels that it directly implies. Each entry is listed after the levels that it names. */
const IMPLIES = {
  'read-uncommitted': [],
  'read-committed': ['read-uncommitted'],
  'monotonic-view': ['read-committed'],
  'monotonic-snapshot-read': ['read-committed'],
  'monotonic-atomic-view': ['read-committed'],
  'cursor-stability': ['read-committed'],
  'read-atomic': ['monotonic-atomic-view'],
  'update-atomic': ['read-atomic'],
  'causal-cerone': ['read-atomic'],
  prefix: ['causal-cerone'],
  'parallel-snapshot-isolation': ['causal-cerone', 'update-atomic'],
  'consistent-view': ['cursor-stability', 'monotonic-view'],
  'forward-consistent-view': ['consistent-view'],
  'update-serializable': ['forward-consistent-view'],
  'repeatable-read': ['cursor-stability', 'monotonic-atomic-view'],
  'snapshot-isolation': [
    'forward-consistent-view',
    'monotonic-atomic-view',
    'monotonic-snapshot-read',
    'parallel-snapshot-isolation',
    'prefix',
  ],
  serializable: ['repeatable-read', 'update-serializable', 'snapshot-isolation'],
  'strong-session-read-uncommitted': ['read-uncommitted'],
  'strong-session-read-committed': ['read-committed', 'strong-session-read-uncommitted'],
  'strong-session-snapshot-isolation': ['snapshot-isolation', 'strong-session-read-committed'],
  'strong-session-serializable': ['serializable', 'strong-session-snapshot-isolation'],
  'strong-read-uncommitted': ['strong-session-read-uncommitted'],
  'strong-read-committed': ['strong-session-read-committed', 'strong-read-uncommitted'],
  'strong-snapshot-isolation': ['strong-session-snapshot-isolation', 'strong-read-committed'],
  'strong-serializable': ['strong-session-serializable', 'strong-snapshot-isolation'],
} as const satisfies Record<string, readonly string[]>;

export type IsolationLevel = keyof typeof IMPLIES;

/** All levels, weakest first. */
export const LEVELS = Object.keys(IMPLIES) as readonly IsolationLevel[];

/** Alternative names of the levels. The PL numbers come from Adya. */
const ALIASES: Readonly<Record<string, IsolationLevel>> = {
  'strict-serializable': 'strong-serializable',
  'conflict-serializable': 'serializable',
  rola: 'update-atomic',
  'pl-1': 'read-uncommitted',
  'pl-2': 'read-committed',
  'pl-2l': 'monotonic-view',
  'pl-msr': 'monotonic-snapshot-read',
  'pl-cs': 'cursor-stability',
  'pl-2+': 'consistent-view',
  'pl-fcv': 'forward-consistent-view',
  'pl-2.99': 'repeatable-read',
  'pl-si': 'snapshot-isolation',
  'pl-3u': 'update-serializable',
  'pl-3': 'serializable',
  'pl-ss': 'strong-serializable',
  'strong-session-pl-1': 'strong-session-read-uncommitted',
  'strong-session-pl-2': 'strong-session-read-committed',
  'strong-pl-1': 'strong-read-uncommitted',
  'strong-pl-2': 'strong-read-committed',
};

/** All names that {@link levelOf} accepts. */
export const LEVEL_NAMES: readonly string[] = [...LEVELS, ...Object.keys(ALIASES)];

/** The level with that name, ignoring case; `undefined` if there is none. */
export function levelOf(name: string): IsolationLevel | undefined {
  const lower = name.toLowerCase();
  return (
    LEVELS.find((level) => level === lower) ?? (Object.hasOwn(ALIASES, lower) ? ALIASES[lower] : undefined)
  );
}

/** The given levels, plus all the levels that they imply. */
export function withWeaker(levels: Iterable<IsolationLevel>): ReadonlySet<IsolationLevel> {
  const found = new Set(levels);
  for (const level of LEVELS.toReversed()) {
    if (found.has(level)) for (const weaker of IMPLIES[level]) found.add(weaker);
  }
  return found;
}

/** The given levels and all stronger ones, which are violated whenever one of the given levels is. */
export function withStronger(levels: Iterable<IsolationLevel>): ReadonlySet<IsolationLevel> {
  const found = new Set(levels);
  for (const level of LEVELS) {
    if (IMPLIES[level].some((weaker) => found.has(weaker))) found.add(level);
  }
  return found;
}

/** Keeps only the given levels that imply no other given level, and sorts them weakest first. */
export function weakest(levels: ReadonlySet<IsolationLevel>): readonly IsolationLevel[] {
  return LEVELS.filter((level) => {
    const promised = withWeaker([level]);
    return levels.has(level) && ![...levels].some((other) => other !== level && promised.has(other));
  });
}
