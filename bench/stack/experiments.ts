/** The changes that the import has not seen. Each is stated once, for both the simulator and the real system. Times are in seconds. */
import type { Changes } from './settings.js';

export type Fault =
  /** The service `pricing` takes this many times as long throughout. */
  | { readonly kind: 'slow-pricing'; readonly by: number }
  /** The process is killed, and a new one listens after `for`. */
  | { readonly kind: 'restart-redis'; readonly at: number; readonly for: number }
  | { readonly kind: 'restart-web'; readonly at: number; readonly for: number; readonly node: number }
  | { readonly kind: 'restart-pricing'; readonly at: number; readonly for: number }
  /** The quotes or the queries that begin in this period take `by` times as long. */
  | {
      readonly kind: 'slow';
      readonly of: 'pricing' | 'postgresql';
      readonly by: number;
      readonly at: number;
      readonly for: number;
    }
  /** The process of Redis is stopped. */
  | { readonly kind: 'stall-redis'; readonly at: number; readonly for: number }
  /** All processes of PostgreSQL are stopped. */
  | { readonly kind: 'stall'; readonly at: number; readonly for: number }
  /** A transaction reads the table `stock` and stays open. `ALTER TABLE` begins at `alterAt`. */
  | { readonly kind: 'migration'; readonly at: number; readonly for: number; readonly alterAt: number };

export interface Experiment {
  readonly name: string;
  readonly title: string;
  readonly ratePerS: number;
  /** The length of one repetition, including the warm-up. */
  readonly duration: number;
  readonly repetitions: number;
  /** The number of simulated runs, if the usual number leaves the prediction an error of more than 5 %. */
  readonly runs?: number;
  readonly changes?: Changes;
  readonly faults?: readonly Fault[];
  /** Whether the question is a collapse. The SLO is then `no-collapse`, and the latencies are not compared. */
  readonly asksCollapse?: boolean;
  /** Whether the load exceeds the capacity, so that the targets for latencies do not apply. */
  readonly isOverloaded?: boolean;
  /** Whether the design is meant to fail its SLO, so that Foretell's first remedy is measured too. */
  readonly needsRemedy?: boolean;
  /** Whether it repeats another experiment, whose interval was too wide to tell its miss from chance. Totals leave it out. */
  readonly isReplication?: boolean;
}

/** Each repetition and each simulated run begins with an empty cache and empty queues. */
export const WARM_UP = 3;
/** The SLO. A failed request counts as slower than any bound. */
export const P99_MS_MAX = 500;
export const PRODUCTS_SHARE = 0.7;

/** The pools are in use about a quarter of the time. */
export const RECORDING = { ratePerS: 50, duration: 90 };

/** The highest rate that meets the SLO. The range of the search does not depend on the prediction. */
export const CAPACITY = {
  name: 'capacity',
  title: 'Highest load within the SLO',
  duration: 12,
  repetitions: 3,
  rangePerS: [150, 330],
  bisections: 4,
} as const;

/** The six lightest loads of the capacity curve of the service that computes. Its capacity is searched in `range` times the recorded load. */
export const CURVE = {
  names: [1, 2, 3, 4, 5, 6].map((i) => `load-${i}`),
  recordedUtilisation: 0.25,
  duration: 15,
  repetitions: 4,
  range: [2.5, 7],
} as const;

/** 37 % of the connections. */
export const FAILURE = { ratePerS: 75, repetitions: 3 } as const;
const OUTAGE = { at: 5, for: 30 } as const;

/** Rows of the table of failure modes, by their text. The load continues for `aftermath` after the fault. */
export const FAILURE_MODES = [
  {
    name: 'the only node of pricing slow',
    fault: { kind: 'slow', of: 'pricing', by: 10, ...OUTAGE },
    aftermath: 15,
  },
  {
    name: 'the only node of postgresql slow',
    fault: { kind: 'slow', of: 'postgresql', by: 10, ...OUTAGE },
    aftermath: 45,
  },
  { name: 'redis unreachable', fault: { kind: 'stall-redis', ...OUTAGE }, aftermath: 35 },
  { name: 'postgresql unreachable', fault: { kind: 'stall', ...OUTAGE }, aftermath: 45 },
  { name: 'the only node of pricing lost', fault: { kind: 'restart-pricing', ...OUTAGE }, aftermath: 12 },
  { name: 'one node of web lost', fault: { kind: 'restart-web', node: 1, ...OUTAGE }, aftermath: 12 },
] as const satisfies readonly { name: string; fault: Fault; aftermath: number }[];

const HALVED_POOL = { 'nodes.web.calls.postgresql.limit': 'pool(2)' };
const MIGRATION = {
  ratePerS: 100,
  duration: 11,
  runs: 200,
  faults: [{ kind: 'migration', at: 3.5, for: 2.5, alterAt: 4 }],
} as const;
const STALL = {
  ratePerS: 140,
  duration: 17,
  repetitions: 3,
  faults: [{ kind: 'stall', at: 4, for: 2 }],
  asksCollapse: true,
} as const;

/**
 * The comments give the intended utilisation of the busiest resource, from the times in `services/`. Closer to saturation,
 * repetitions differ so much that these few could not tell an error of 10 % from chance.
 */
export const EXPERIMENTS: readonly Experiment[] = [
  // 70 % of the connections.
  { name: 'higher-load', title: 'Higher load', ratePerS: 170, duration: 13, repetitions: 4 },
  // 65 % of the connections.
  {
    name: 'halved-pool',
    title: 'Halved pool',
    ratePerS: 65,
    duration: 23,
    repetitions: 4,
    changes: HALVED_POOL,
  },
  // 70 % of the sockets to pricing.
  {
    name: 'slow-dependency',
    title: 'Dependency four times as slow',
    ratePerS: 140,
    duration: 15,
    repetitions: 4,
    faults: [{ kind: 'slow-pricing', by: 4 }],
  },
  // 55 % of one row lock, whose waiters hold connections.
  {
    name: 'hot-row',
    title: 'Hot row',
    ratePerS: 110,
    duration: 17,
    repetitions: 4,
    changes: { 'clients.users.keys': 'hot(150, 1, 27%)' },
  },
  // 50 % of the connections with the cache, and 78 % without it.
  {
    name: 'cache-restart',
    title: 'Restart of the cache',
    ratePerS: 115,
    duration: 11,
    repetitions: 4,
    faults: [{ kind: 'restart-redis', at: 4, for: 2 }],
  },
  // 45 % of the connections. For 2 s, they all wait for the table.
  {
    name: 'migration',
    title: 'Migration behind a long transaction',
    ...MIGRATION,
    repetitions: 5,
    needsRemedy: true,
  },
  {
    name: 'migration-again',
    title: 'The same migration, in 20 further repetitions',
    ...MIGRATION,
    repetitions: 20,
    isReplication: true,
  },
  // 110 % of the connections.
  {
    name: 'small-pool',
    title: 'Halved pool, overloaded',
    ratePerS: 125,
    duration: 9,
    repetitions: 3,
    changes: HALVED_POOL,
    isOverloaded: true,
    needsRemedy: true,
  },
  // 60 % of the connections, and more than 100 % if every request that needs one is sent three times.
  { name: 'stall', title: 'Stall without retries', ...STALL, changes: { 'clients.users.timeout': '1s' } },
  {
    name: 'retry-storm',
    title: 'Stall with three attempts',
    ...STALL,
    changes: { 'clients.users.timeout': '1s', 'clients.users.attempts': 3 },
    needsRemedy: true,
  },
  // 37 % of the connections, and 74 % of those of one node.
  {
    name: 'rolling-restart',
    title: 'Rolling restart',
    ratePerS: 75,
    duration: 13,
    repetitions: 4,
    faults: [
      { kind: 'restart-web', node: 1, at: 4, for: 1.5 },
      { kind: 'restart-web', node: 2, at: 8.5, for: 1.5 },
    ],
  },
];
