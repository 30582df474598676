/** What the traces show about a system: its services, their operations, and the calls between them. */

import { put } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { Names } from '../names.js';
import { SizeCounts } from '../sizes.js';
import type { Interval } from './link.js';

/**
 * The name under which the rare operations of a service are merged if it has many. Their own names usually contain ids.
 */
export const MISCELLANEOUS = 'miscellaneous';

export class Service {
  readonly operations = new Map<string, Operation>();
  readonly edges = new Map<Service, Edge>();
  readonly instances = new Set<number>();
  /** The number of requests that its visits stand for, including those that sampling left out. */
  requests = 0;
  /** Whether requests were seen to wait for a thread. */
  hasThreads = false;
  /** Whether sizes were written for its operations. They apply only if a call names the operation. */
  hasSizes = false;

  /** The operations of a broker are its topics. A broker is renamed if a service has its name. */
  constructor(
    public name: string,
    readonly broker?: 'queue' | 'log',
  ) {}

  /** @param name a result of `System.names` */
  operation(name: string): Operation {
    return this.operations.get(name) ?? put(this.operations, name, new Operation(this, name));
  }

  edgeTo(callee: Service): Edge {
    return this.edges.get(callee) ?? put(this.edges, callee, new Edge());
  }
}

export class Operation {
  visits = 0;
  /** The duration of each completed visit, excluding the time in calls and waits. */
  readonly selfTimes: Duration[] = [];
  /** For each of these visits: its start, its duration and its instance. */
  readonly starts: Instant[] = [];
  readonly durations: Duration[] = [];
  readonly instances: number[] = [];
  /** For each of these visits, its longest period without a call or a wait. */
  readonly stretches: Interval[] = [];
  /** The self times of visits whose spans had no duration. They follow from the spans around them. */
  readonly inferred: Duration[] = [];
  /** The times of visits whose spans ended when the caller gave up. */
  readonly censored: Duration[] = [];
  /** For an operation that only its callers traced, the durations of their attempts, by outcome. */
  readonly seen = { ok: [] as Duration[], failed: [] as Duration[] };
  /** The number of visits in which no call failed. */
  unharmed = 0;
  /**
   * The visits that failed although none of their calls did, as indices of `selfTimes`. `failedAtOnce` counts the
   * failed visits that made no call.
   */
  readonly failed = new Set<number>();
  failedAtOnce = 0;
  /** The part of the mean latency that the operation's steps do not explain. */
  unexplained: Duration = 0;
  readonly requestSize = new SizeCounts();
  readonly responseSize = new SizeCounts();
  readonly slots: Slot[] = [];
  /** How often each combination of calls occurred. A key lists the number of calls for each slot. */
  readonly patterns = new Map<string, number>();

  constructor(
    readonly service: Service,
    readonly name: string,
  ) {}

  slotOf(callee: Operation): Slot {
    const known = this.slots.find((slot) => slot.callee === callee);
    return known ?? this.slots[this.slots.push(new Slot(callee, this.slots.length)) - 1]!;
  }
}

export interface FanOut {
  readonly calls: number;
  readonly workers: number;
}

/** The calls of one operation to another. */
export class Slot {
  calls = 0;
  unawaited = 0;
  /** Whether the calls are recursive, directly or indirectly. Steps cannot express recursion. */
  isRecursive = false;
  time: Duration = 0;
  /** `failed` counts the calls whose last attempt failed. `tolerated` counts how often the caller still succeeded. */
  failed = 0;
  tolerated = 0;
  /**
   * How often a call of this slot ran before, or overlapped, a call of each slot (including this one), by slot index.
   */
  readonly before: number[] = [];
  readonly during: number[] = [];
  /** For each visit with several of these calls, their number and how many of them ran at a time. */
  readonly fanOuts: FanOut[] = [];

  constructor(
    readonly callee: Operation,
    readonly index: number,
  ) {}
}

/** The calls of one service, or of clients, to another service. */
export class Edge {
  calls = 0;
  /** For each call, the duration of the client span minus the duration of the server span. */
  readonly overheads: Duration[] = [];
  readonly succeeded: Duration[] = [];
  /** The durations of the attempts that failed without any recorded failure of the callee. */
  readonly unanswered: Duration[] = [];
  /** The pauses before the first retry, and before the second. */
  readonly pauses: readonly [Duration[], Duration[]] = [[], []];
  retries = 0;
  attempts = 1;
  /**
   * Whether a call gave up after the highest observed number of attempts, which shows that this number is the limit.
   */
  isExhausted = false;
  hasPool = false;
  /** For each called operation, the calls and their attempts, and how many of each failed. */
  readonly outcomes = new Map<
    Operation,
    Record<'calls' | 'failedCalls' | 'attempts' | 'failedAttempts', number>
  >();
  /** The sums of the attempts of each visit of the caller, and of their squares. Visits are weighted as in `Service.requests`. */
  readonly perVisit = { sum: 0, squares: 0 };
}

/** A queue, or a topic of a log. Like `Entry.mix`, its counts of messages include those that sampling left out. */
export class Topic {
  published = 0;
  /** The highest partition that a span named, plus 1. */
  partitions = 0;
  readonly subscriptions = new Map<Service, Subscription>();

  constructor(readonly operation: Operation) {}

  subscription(service: Service): Subscription {
    const operation = service.operation(this.operation.name);
    return this.subscriptions.get(service) ?? put(this.subscriptions, service, new Subscription(operation));
  }
}

/** The messages of a topic that one service consumed. */
export class Subscription {
  messages = 0;
  /** A delivery holds one message or one batch. */
  deliveries = 0;
  /** The number of messages without a traced producer, by the time at which they were received. */
  readonly unmatched = new Map<Instant, number>();
  /** The times from publishing to the end of successful processing, and the number of other deliveries. */
  readonly done: Duration[] = [];
  failed = 0;
  /** Whether any delivery had more than a receive span. */
  isProcessed = false;

  constructor(readonly operation: Operation) {}
}

/** The requests that entered the system at one service. */
export interface Entry {
  readonly edge: Edge;
  readonly arrivals: Instant[];
  /** The number of requests of each operation, including those that sampling left out. */
  readonly mix: Map<Operation, number>;
  /** The durations of the requests that succeeded. */
  readonly latencies: Duration[];
  readonly byOperation: Map<Operation, Duration[]>;
  failed: number;
  /** The number of traced requests of each operation, and of those that failed. */
  readonly failures: Map<Operation, { part: number; count: number }>;
}

export class System {
  readonly names = new Names();
  readonly services = new Map<string, Service>();
  readonly entries = new Map<Service, Entry>();
  readonly topics = new Map<string, Topic>();
  traces = 0;
  /** The mean share of the requests that were traced, if it is known. */
  sampling: number | undefined;
  /** The number of spans by what became of them. Every span that was read is in exactly one of these counts. */
  readonly spans = { used: 0, duplicate: 0, incomplete: 0, abandoned: 0, polling: 0, unreachable: 0 };
  /** The number of spans whose parent is never exported. */
  detached = 0;
  /** Counts of traces that lack their root or another parent span, and of client spans that lack their server span. */
  incomplete = 0;
  lostServerSpans = 0;
  /** The total time in spans that wait for a pool or in a queue. */
  waited: Duration = 0;

  service(text: string): Service {
    const name = this.names.of(text);
    return this.services.get(name) ?? put(this.services, name, new Service(name));
  }

  entry(service: Service): Entry {
    const empty = () => ({
      edge: new Edge(),
      arrivals: [],
      mix: new Map(),
      latencies: [],
      byOperation: new Map(),
      failed: 0,
      failures: new Map(),
    });
    return this.entries.get(service) ?? put(this.entries, service, empty());
  }
}

/**
 * Lists the services, callers before callees. Omits systems that a pool span names but that received no traced call.
 */
export function servicesOf(system: System): readonly Service[] {
  const reached = new Set(system.entries.keys());
  for (const service of reached) {
    for (const [callee] of edgesOf(service)) reached.add(callee);
    for (const { subscriptions } of topicsAt(system, service))
      for (const consumer of subscriptions.keys()) reached.add(consumer);
  }
  return [...reached];
}

export const edgesOf = ({ edges }: Service) => [...edges].filter(([, { calls }]) => calls > 0);

export const topicsAt = ({ topics }: System, broker: Service): readonly Topic[] =>
  [...topics.values()].filter(({ operation }) => operation.service === broker);
