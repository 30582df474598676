/**
 * Defines the hierarchy of anomaly types, and the anomalies that each isolation level forbids.
 *
 * Sources: Adya's thesis (1999) for G0 to G2 and lost updates; Cerone et al. (CONCUR 2015) for internal consistency;
 * Cerone and Gotsman, "Analysing Snapshot Isolation" (PODC 2016) for G-nonadjacent; Kingsbury and Alvaro, "Elle" (VLDB
 * 2020) for lists and version orders, and for the process and real-time variants.
 */
import { type IsolationLevel, LEVELS, withStronger, withWeaker } from './levels.js';

/** Variants of cycles that include process order or real-time order. */
export const VARIANTS = ['', '-process', '-realtime'] as const;
export type Variant = (typeof VARIANTS)[number];

/**
 * Maps each anomaly to the more general anomalies of which it is a special case, for every variant. The suffix `-item`
 * means that the anomaly involves named keys rather than predicates, which is always the case here.
 */
const CASES: Readonly<Record<string, readonly string[]>> = {
  G0: ['G1c'],
  G1c: ['G1'],
  'G-single-item': ['G-single', 'G-nonadjacent-item'],
  'G-single': ['G-nonadjacent'],
  'G-nonadjacent-item': ['G-nonadjacent', 'G2-item'],
  'G-nonadjacent': ['G2'],
  'G2-item': ['G2'],
  G2: [],
  G1: [],
};

const OTHER_CASES: Readonly<Record<string, readonly string[]>> = {
  G1a: ['G1'],
  G1b: ['G1'],
  'incompatible-order': ['G1a'],
  'dirty-update': ['G1a'],
  'future-read': ['G1c'],
  'lost-update': ['write-skew', 'G2-item'],
  'write-skew': ['G2'],
};

/** The anomalies that each level forbids. A level also forbids the anomalies of the weaker levels that it implies. */
const FORBIDS: Partial<Record<IsolationLevel, readonly string[]>> = {
  'read-uncommitted': ['G0', 'garbage-read', 'duplicate-elements', 'cyclic-versions', 'PL-1-cycle-exists'],
  'read-committed': ['G1', 'PL-2-cycle-exists'],
  'cursor-stability': ['G-cursor', 'lost-update'],
  'monotonic-view': ['G-monotonic'],
  'monotonic-snapshot-read': ['G-MSR'],
  'read-atomic': ['internal', 'G1a', 'future-read'],
  'update-atomic': ['lost-update'],
  'consistent-view': ['G-single'],
  'update-serializable': ['G-update'],
  'repeatable-read': ['G2-item', 'lost-update'],
  'snapshot-isolation': ['internal', 'G-nonadjacent', 'PL-SI-cycle-exists'],
  serializable: ['G2', 'PL-3-cycle-exists'],
  'strong-session-read-uncommitted': ['G0-process', 'strong-session-PL-1-cycle-exists'],
  'strong-session-read-committed': ['G1c-process', 'strong-session-PL-2-cycle-exists'],
  'strong-session-snapshot-isolation': [
    'G1-process',
    'G-nonadjacent-process',
    'strong-session-snapshot-isolation-cycle-exists',
  ],
  'strong-session-serializable': ['G2-process', 'strong-session-serializable-cycle-exists'],
  'strong-read-uncommitted': ['G0-realtime', 'strong-PL-1-cycle-exists'],
  'strong-read-committed': ['G1c-realtime', 'strong-PL-2-cycle-exists'],
  'strong-snapshot-isolation': [
    'G1-realtime',
    'G-nonadjacent-realtime',
    'strong-snapshot-isolation-cycle-exists',
  ],
  'strong-serializable': ['G2-realtime', 'PL-SS-cycle-exists'],
};

/** These types mean that the check is inconclusive. They violate no level. */
export const UNKNOWNS: ReadonlySet<string> = new Set([
  'empty-transaction-graph',
  'cycle-search-timeout',
  'duplicate-writes',
  'dependencies-omitted',
]);

/** The direct generalisations of an anomaly. */
function casesOf(anomaly: string): readonly string[] {
  const variant = VARIANTS.findLast((each) => anomaly.endsWith(each)) ?? '';
  const name = variant === '' ? anomaly : anomaly.slice(0, -variant.length);
  const family = CASES[name];
  if (family === undefined) return OTHER_CASES[anomaly] ?? [];
  const next = VARIANTS[VARIANTS.indexOf(variant) + 1];
  return [...family.map((each) => each + variant), ...(next === undefined ? [] : [name + next])];
}

/** Names of all anomalies that users can request. */
export const ANOMALY_NAMES: readonly string[] = [
  ...new Set([
    ...VARIANTS.flatMap((variant) => Object.keys(CASES).map((name) => name + variant)),
    ...Object.keys(OTHER_CASES),
    ...Object.values(FORBIDS).flat(),
  ]),
];

/** The given anomalies and all their generalisations. */
export function withGeneralisations(anomalies: Iterable<string>): ReadonlySet<string> {
  const found = new Set(anomalies);
  // The loop also visits items added to the set during it.
  for (const anomaly of found) for (const other of casesOf(anomaly)) found.add(other);
  return found;
}

/** The given anomalies and all their special cases. */
export function withSpecialCases(anomalies: Iterable<string>): ReadonlySet<string> {
  const wanted = new Set(anomalies);
  return new Set(
    [...ANOMALY_NAMES, ...wanted].filter((each) =>
      [...withGeneralisations([each])].some((one) => wanted.has(one)),
    ),
  );
}

/** All anomalies that these levels forbid. */
export function forbiddenBy(levels: Iterable<IsolationLevel>): ReadonlySet<string> {
  return withSpecialCases([...withWeaker(levels)].flatMap((level) => FORBIDS[level] ?? []));
}

/** All levels that these anomalies violate. */
export function ruledOutBy(anomalies: Iterable<string>): ReadonlySet<IsolationLevel> {
  const all = withGeneralisations(anomalies);
  return withStronger(LEVELS.filter((level) => FORBIDS[level]?.some((each) => all.has(each)) === true));
}
