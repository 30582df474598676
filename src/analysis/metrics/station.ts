/**
 * Measurements of resources, per group of nodes, which can be merged over runs.
 *
 * Plain data (typed arrays, Maps) that can be sent between threads. Times in ns. Customers who arrived during the
 * warm-up count in the areas while they are present, but not in histograms and counts.
 */
import { invariant } from '../../kernel/invariant.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { createHistogram, type Histogram, mergeHistogram } from './histogram.js';

/** The waiting and response times of customers who were served completely. */
export interface Visits {
  /** Time outside service, from the first arrival to the departure. */
  readonly wait: Histogram;
  readonly sojourn: Histogram;
  /** Number of customers who were admitted and left without complete service. */
  unserved: number;
  /** Number of admitted customers who found all servers busy. */
  delayed: number;
}

/** Time integrals of customer counts, in customers × ns. */
export interface Areas {
  waiting: number;
  /** Busy servers. */
  busy: number;
  /** Customers waiting or in service. */
  present: number;
}

/**
 * For heavy-tailed service times, the order below which a duration has finite moments. The mean exists if the order is
 * above 1, and the variance if it is above 2. The order is `Infinity` if all moments exist or nothing is known.
 */
export interface Moments {
  readonly wait: number;
  readonly sojourn: number;
}

export const ALL_MOMENTS: Moments = { wait: Infinity, sojourn: Infinity };

/** One resource of a node group, over all merged runs. */
export interface StationMetrics {
  readonly group: string;
  readonly resource: string;
  /** Number of servers of all nodes together in one run; may be `Infinity`. */
  readonly servers: number;
  /** Number of nodes, each with its own queue; all data here is their total. */
  readonly nodes: number;
  readonly moments: Moments;
  /** Measured time, summed over runs but not over nodes. */
  time: Duration;
  /** Number of arrivals, including dropped ones. */
  arrivals: number;
  /** Number of customers who arrived in the measured time and were served completely. */
  completed: number;
  /** Number of customers served completely within the measured time, whenever they arrived. */
  served: number;
  /**
   * Number of customers who were refused or left without service, by reason: `full`, `balked`, `reneged`, `shed`, `cancelled`,
   * `crash`.
   */
  readonly dropped: Map<string, number>;
  /** How often customers with retries found the queue full. */
  noRoom: number;
  readonly all: Visits;
  /** Statistics for each customer class, if jobs have classes. */
  readonly classes: Map<string, Visits>;
  readonly areas: Areas;
  /** Time integral of the customer count at each run's busiest node, which is the node with the most customers. */
  busiest: number;
  /** Time integral of the number of busy servers at the busiest node. */
  busiestBusy: number;
  /** The name of each node that was the busiest, with the number of runs in which it was. */
  readonly busiestNodes: Map<string, number>;
  /** Number of arrivals at the node with the most arrivals in each run. */
  hottest: number;
  /** Statistics for each time window from the start of the run. The windows match those of the client metrics. */
  readonly windows: StationWindow[];
}

/**
 * One time window. Response and waiting times belong to the window of their start, and integrals to the window that
 * they cover.
 */
export interface StationWindow extends Areas {
  customers: number;
  /** Served customers who had to wait, and customers who were rejected or gave up. */
  delayed: number;
  dropped: number;
  waitSum: Duration;
  sojournSum: Duration;
}

/** Measurements of one node's resource at the end of a run, with the resource's own counters as a cross-check. */
export interface StationAudit {
  readonly node: string;
  readonly resource: string;
  readonly from: Instant;
  readonly to: Instant;
  readonly arrivals: number;
  readonly completed: number;
  readonly dropped: number;
  /** Number of customers present, counted directly and not by subtraction. */
  readonly inSystem: number;
  /** Mean number of customers present. */
  readonly present: number;
  /** Mean number of busy servers. */
  readonly busy: number;
  /**
   * L in Little's law: the time-averaged number of customers, counting those who arrived and left in the measured time.
   */
  readonly numberInSystem: number;
  /** λW in Little's law, computed for the same customers from their response times. */
  readonly lambdaTimesW: number;
}

/** The busiest node is mentioned if it has at least this many times the mean number of customers. */
export const UNEVEN = 1.5;

/** Key of a station in a run. */
export const stationKey = (group: string, resource: string): string => `${group}.${resource}`;

/** Creates empty metrics for a resource, into which the metrics of runs can be merged. */
export function emptyStation(
  of: Pick<StationMetrics, 'group' | 'resource' | 'servers' | 'nodes'> & { readonly moments?: Moments },
): StationMetrics {
  const { group, resource, servers, nodes, moments = ALL_MOMENTS } = of;
  return {
    group,
    resource,
    servers,
    nodes,
    moments,
    time: 0,
    arrivals: 0,
    completed: 0,
    served: 0,
    dropped: new Map(),
    noRoom: 0,
    all: createVisits(),
    classes: new Map(),
    areas: { waiting: 0, busy: 0, present: 0 },
    busiest: 0,
    busiestBusy: 0,
    busiestNodes: new Map(),
    hottest: 0,
    windows: [],
  };
}

const SUMS = [
  'time',
  'arrivals',
  'completed',
  'served',
  'noRoom',
  'busiest',
  'busiestBusy',
  'hottest',
] as const;

/**
 * Adds `source` to `target`. Counts, histograms, and sums up to 2^53 are exact, so the order of merges does not matter;
 * larger sums have a relative error of 1e-16.
 */
export function mergeStation(target: StationMetrics, source: StationMetrics): void {
  invariant(
    target.group === source.group && target.resource === source.resource,
    'only numbers of the same station are merged',
  );
  for (const name of SUMS) target[name] += source[name];
  addCounts(target.dropped, source.dropped);
  addCounts(target.busiestNodes, source.busiestNodes);
  mergeVisits(target.all, source.all);
  for (const [name, visits] of source.classes) {
    const known = target.classes.get(name) ?? createVisits();
    target.classes.set(name, known);
    mergeVisits(known, visits);
  }
  addAreas(target.areas, source.areas);
  source.windows.forEach((from, i) => {
    const to = windowAt(target, i);
    addAreas(to, from);
    to.customers += from.customers;
    to.delayed += from.delayed;
    to.dropped += from.dropped;
    to.waitSum += from.waitSum;
    to.sojournSum += from.sojournSum;
  });
}

/** Creates empty statistics, with no customers recorded. */
export const createVisits = (): Visits => ({
  wait: createHistogram(),
  sojourn: createHistogram(),
  unserved: 0,
  delayed: 0,
});

/** The window with that index; creates it and those before it if necessary. */
export function windowAt({ windows }: StationMetrics, index: number): StationWindow {
  while (windows.length <= index)
    windows.push({
      waiting: 0,
      busy: 0,
      present: 0,
      customers: 0,
      delayed: 0,
      dropped: 0,
      waitSum: 0,
      sojournSum: 0,
    });
  return windows[index]!;
}

/** Relative tolerance between L and lambda W. */
const LITTLE_TOLERANCE = 1e-9;

/**
 * Checks that a station's counters are consistent; a problem is a bug in Foretell. Source: J. D. C. Little, Operations
 * Research 9(3), 1961, for customers who arrive and leave within the measured time.
 */
export function auditProblems(audit: StationAudit): readonly string[] {
  const { node, resource, arrivals, completed, dropped, inSystem, numberInSystem, lambdaTimesW } = audit;
  const station = `${node}'s ${resource}`;
  const problems: string[] = [];
  if (arrivals !== completed + dropped + inSystem)
    problems.push(
      `${station}: ${arrivals} arrived, but ${completed} completed, ${dropped} were dropped and ${inSystem} are still present`,
    );
  const apart = Math.abs(numberInSystem - lambdaTimesW);
  // Negated so that NaN counts as a problem.
  if (!(apart <= LITTLE_TOLERANCE * Math.max(Math.abs(numberInSystem), Math.abs(lambdaTimesW))))
    problems.push(`${station}: L is ${numberInSystem}, but lambda W is ${lambdaTimesW}`);
  return problems;
}

function addCounts(target: Map<string, number>, source: ReadonlyMap<string, number>): void {
  for (const [name, count] of source) target.set(name, (target.get(name) ?? 0) + count);
}

function mergeVisits(target: Visits, source: Visits): void {
  mergeHistogram(target.wait, source.wait);
  mergeHistogram(target.sojourn, source.sojourn);
  target.unserved += source.unserved;
  target.delayed += source.delayed;
}

function addAreas(target: Areas, source: Areas): void {
  target.waiting += source.waiting;
  target.busy += source.busy;
  target.present += source.present;
}
