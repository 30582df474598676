/**
 * Priority queues: more urgent classes are served first. A started service is completed (non-preemptive), or
 * interrupted and later resumed (preemptive).
 *
 * Sources: A. Cobham, "Priority assignment in waiting level problems", Operations Research 2 (1954), for one
 * server and for c with exponential service; Kleinrock, Queueing Systems vol. 2 (1976), §3.4 (eq. 3.31) and
 * §3.5 (eq. 3.39); Gross et al., Fundamentals of Queueing Theory (4th ed.), §3.4.
 */
import type { Distribution } from '../../../language/distributions/index.js';
import { erlangC } from './erlang.js';
import { momentsOf } from './mg1.js';
import { ofStation, overload, type Prediction, type Steady } from './prediction.js';

export interface PriorityClass {
  readonly name: string;
  /** Poisson arrivals per second. */
  readonly rate: number;
  /** In seconds. */
  readonly service: Distribution;
  /** The lowest number is served first. Classes with the same priority form one FIFO queue. */
  readonly priority: number;
}

export interface PriorityQueue {
  readonly classes: readonly PriorityClass[];
  /** With several servers, all classes must have the same exponential service time. */
  readonly servers: number;
  readonly preemptive: boolean;
}

/**
 * Returns `undefined` if no exact result is known, as for several servers with differing or non-exponential service
 * times.
 */
export function priorities({ classes, servers, preemptive }: PriorityQueue): Steady | undefined {
  const levels = levelsOf(classes);
  const load = levels.reduce((sum, level) => sum + level.load, 0);
  if (servers > 1 && !alikeExponential(classes)) return undefined;
  if (load >= servers) return overload(load, servers);
  const waits = preemptive ? preemptiveWaits(levels, servers) : cobham(levels, servers);
  const of = levels.flatMap((level, i) =>
    level.classes.map((each) => ({ ...each, wait: waits[i]!(each.mean) })),
  );
  // Report the classes in the order of the input.
  const byName = classes.map((given) => of.find((each) => each.given === given)!);
  const kind = servers === 1 ? 'M/G/1' : `M/M/${servers}`;
  return {
    name: `${kind}, ${preemptive ? 'preemptive-resume' : 'non-preemptive'} priorities`,
    exact: true,
    source: preemptive
      ? 'Kleinrock, Queueing Systems vol. 2 (1976), §3.5'
      : 'Cobham, Operations Research 2 (1954); Kleinrock, Queueing Systems vol. 2 (1976), eq. 3.31',
    assumes: `Poisson arrivals by class, the lowest priority number first, FIFO within a class${preemptive ? '; the waiting time includes time spent preempted' : ''}`,
    predictions: [
      ...byName.flatMap(({ given, mean, wait }) =>
        ofStation({ arrivals: given.rate, service: mean, servers, wait }, undefined, given.name),
      ),
      ...together(byName, servers),
    ],
  };
}

type Evaluated = {
  readonly given: PriorityClass;
  readonly mean: number;
  readonly wait: number;
};

function together(classes: readonly Evaluated[], servers: number): readonly Prediction[] {
  const sum = (f: (each: Evaluated) => number) => classes.reduce((total, each) => total + f(each), 0);
  const rate = sum(({ given }) => given.rate);
  const queue = sum(({ given, wait }) => given.rate * wait);
  const load = sum(({ given, mean }) => given.rate * mean);
  return ofStation({ arrivals: rate, service: load / rate, servers, wait: queue / rate });
}

/** All classes of one priority. */
interface Level {
  readonly classes: readonly { readonly given: PriorityClass; readonly mean: number }[];
  readonly rate: number;
  readonly load: number;
  /** Arrival rate times the second moment of the service time. */
  readonly squares: number;
}

function levelsOf(classes: readonly PriorityClass[]): readonly Level[] {
  const numbers = [...new Set(classes.map(({ priority }) => priority))].toSorted((a, b) => a - b);
  return numbers.map((priority) => {
    const members = classes
      .filter((each) => each.priority === priority)
      .map((given) => ({ given, ...momentsOf(given.service) }));
    return {
      classes: members,
      rate: members.reduce((sum, { given }) => sum + given.rate, 0),
      load: members.reduce((sum, { given, mean }) => sum + given.rate * mean, 0),
      squares: members.reduce((sum, { given, square }) => sum + given.rate * square, 0),
    };
  });
}

function alikeExponential(classes: readonly PriorityClass[]): boolean {
  const first = classes[0]?.service;
  return classes.every(
    ({ service }) =>
      service.kind === 'exponential' && first?.kind === 'exponential' && service.mean === first.mean,
  );
}

/** For each priority, the total load of the higher priorities, without and with its own load. */
function cumulative(levels: readonly Level[]): readonly { readonly before: number; readonly upTo: number }[] {
  let sum = 0;
  return levels.map(({ load }) => {
    const before = sum;
    sum += load;
    return { before, upTo: sum };
  });
}

type Wait = (mean: number) => number;

/** Cobham's formula: W(k) = R / ((1 - sigma(k-1)) (1 - sigma(k))), where R is the residual work that an arrival finds. */
function cobham(levels: readonly Level[], servers: number): readonly Wait[] {
  const load = levels.reduce((sum, level) => sum + level.load, 0);
  const rate = levels.reduce((sum, level) => sum + level.rate, 0);
  const residual =
    servers === 1
      ? levels.reduce((sum, { squares }) => sum + squares, 0) / 2
      : (erlangC(servers, load) * (load / rate)) / servers;
  return cumulative(levels).map(({ before, upTo }) => {
    const wait = residual / ((1 - before / servers) * (1 - upTo / servers));
    return () => wait;
  });
}

/**
 * A class is affected only by higher priorities. With one server, T(k) = S / (1 - sigma(k-1)) + residual(k) / ((1 -
 * sigma(k-1)) (1 - sigma(k))). With several, the classes up to k form an M/M/c, from which the higher classes are
 * subtracted.
 */
function preemptiveWaits(levels: readonly Level[], servers: number): readonly Wait[] {
  const loads = cumulative(levels);
  if (servers > 1) {
    const queues = loads.map(({ upTo }) => (erlangC(servers, upTo) * upTo) / (servers - upTo));
    return levels.map(
      ({ rate }, k) =>
        () =>
          (queues[k]! - (queues[k - 1] ?? 0)) / rate,
    );
  }
  let squares = 0;
  return levels.map((level, k) => {
    squares += level.squares;
    const { before, upTo } = loads[k]!;
    const wait = squares / 2 / ((1 - before) * (1 - upTo));
    return (mean) => wait + (mean * before) / (1 - before);
  });
}
