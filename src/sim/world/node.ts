/**
 * The data of a node: its model, state, incarnation, and everything that a crash clears.
 *
 * `world.ts` (messages, timers) and `lifecycle.ts` (crash, restart, pause) change it.
 */

import type { CounterRecorder } from '../../analysis/record/counter.js';
import type { Kill } from '../../analysis/results/pods.js';
import type { GcPause } from '../../analysis/run-record.js';
import type { Fifo } from '../../kernel/fifo.js';
import type { Json } from '../../kernel/json.js';
import type { Handle } from '../../kernel/kernel.js';
import type { Stream } from '../../kernel/random.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { Context } from '../../model/context.js';
import type { Ticket } from '../../model/job.js';
import type { Failure, Message, NodeId, Reply, Request } from '../../model/message.js';
import type { Meter } from '../../model/meter.js';
import type { AnyModel } from '../../model/model.js';
import type { Monitor } from '../../model/monitor.js';
import type { Draw } from '../../model/params.js';
import type { Callee, Policy } from '../../model/policy.js';
import type { Process } from '../../model/process.js';
import type { Edge } from '../calls/edge.js';
import type { Promotion } from '../calls/primary.js';
import type { Site } from '../places/regions.js';
import type { Clock } from './clock.js';
import type { NodeDisk } from './disk.js';
import type { Rule } from './network.js';
import type { NodeTimers } from './node-timers.js';
import type { NodeResource } from './resource/node-resource.js';
import type { ServerConnections } from './server-connections.js';

/** Nodes with the same name and model, numbered from 1: `db/1`, `db/2`, … */
export interface Group {
  readonly name: string;
  readonly members: readonly NodeId[];
  /** `undefined` for clients, which the workload controls. */
  readonly model: AnyModel | undefined;
  readonly handlers: CompiledHandler[];
  /** Whether its resources measure each operation separately. */
  readonly hasClasses: boolean;
  /** Whether its model has the trait `enqueues`. */
  readonly enqueues: boolean;
  // biome-ignore lint/suspicious/noExplicitAny: each group has its own model's state
  monitor: Monitor<any> | undefined;
  /** How often each rule of the model was checked. */
  readonly checked: Readonly<Record<string, number>>;
  /** Call policies of its nodes by callee, as stated in the file. */
  readonly calls: Readonly<Record<string, Partial<Policy>>>;
  /** Returns the value that `init` receives at the first start of a node. */
  readonly prepared?: ((node: NodeId) => unknown) | undefined;
  /** The value that `init` receives when a node restarts, or is added during the run. */
  readonly preparedLater: unknown;
  /** Whether its model has the parameter `start`, with the value `warm`. */
  readonly isWarm: boolean;
  /** Whether the disk keeps copies. Built-in models never change what they have written, so they need none. */
  readonly copiesRecords: boolean;
  /** The node, zone or region that leads first, if the file states it. */
  readonly leader: string | undefined;
  /** Records a read that a node has served, if the explanation of a stale read may need it. */
  onRead: ((node: string, key: Json, value: Json) => void) | undefined;
  /** The number of messages that members have sent to other members. */
  peerMessages: number;
  /** The announcements of primaries, oldest first. */
  readonly promotions: Promotion[];
  /** The cores and the bytes of memory that each node requests. */
  readonly requested: { readonly cpu: number | undefined; readonly memory: number | undefined };
  readonly connections: ServerConnections;
  /** Set if the group changes size. */
  changes: GroupChanges | undefined;
  /** Set if its processes can run out of memory, or crash because of a defect. */
  restarts: GroupRestarts | undefined;
  /** Set if a model observes the group's responses. */
  responses: Responses | undefined;
  /** Adds a node that has the identity of a member, and is down; see `twins.ts`. Set once the members exist. */
  addCopy: ((original: Node) => Node) | undefined;
}

/** The events that the world reports to a group that changes size. Implemented in `sim/deployments`. */
export interface GroupChanges {
  /** An outage of some of its nodes has begun or ended. */
  outageChanged(): void;
  started(node: Node): void;
  crashed(node: Node): void;
  /** Starts the process of a node again after a back-off, unless its instance has ended by then. */
  restart(node: Node, backOff: Duration): void;
}

/** Implemented in `sim/pods/restarts.ts`. */
export interface GroupRestarts {
  readonly hasEndpoints: boolean;
  /** Ends the process of a node, and restarts it after a back-off. */
  kill(
    node: Node,
    cause: Kill['cause'],
    memory?: Pick<Kill, 'requests' | 'held_bytes' | 'leaked_bytes' | 'entries' | 'connections' | 'runtime'>,
  ): void;
  /** Counts a process that has ended itself. `kill` includes this. */
  count(node: Node): void;
  countOf(node: NodeId): number;
  /** A new instance begins on the node, and inherits no back-off. */
  replaced(node: Node): void;
}

export interface Responses {
  received(node: NodeId, request: Request): void;
  /** `count` is the number of records or other items that the work stands for. */
  responded(node: NodeId, request: Request, status: Reply['status'], count: number): void;
  /** An operation of a client has ended. */
  ended(node: NodeId, operation: string, status: Reply['status'], latency: Duration): void;
  /** A request has failed without a response of the node. */
  lost(node: NodeId): void;
  crashed(node: NodeId): void;
}

/** A model's message handler. Its `id` is its index among the handlers of its group. */
export interface CompiledHandler {
  readonly kind: string;
  readonly id: number;
  readonly run: (state: unknown, message: Message, ctx: ContextWithTimers) => unknown;
}

/** Receives the messages of a node without a model. */
export type Receiver = (from: NodeId, message: Message, self: NodeId) => void;

export type Mode = 'up' | 'paused' | 'down';

export interface Node {
  readonly id: NodeId;
  readonly name: string;
  readonly group: Group;
  readonly receive: Receiver | undefined;
  readonly site: Site | undefined;
  mode: Mode;
  /** False for both copies of a twin. The `ctx.self` of the second copy is the id of the original. */
  isHonest: boolean;
  /** The number of active `outage` faults that include it. */
  outages: number;
  /** The rule that drops its messages after the machine under it was lost. */
  silence: Rule | undefined;
  /** False while no instance runs on the node, in a group that changes size. */
  exists: boolean;
  /** Whether callers send requests to the node. This flag follows the node's readiness after a delay. */
  isListed: boolean;
  version: string;
  /** The number of requests that it has received or begun itself. */
  requests: number;
  /** Whether messages can be handled directly: the node is up, not delayed, and fails no requests. */
  plain: boolean;
  /** Number of crashes, to ignore events of earlier incarnations. */
  incarnation: number;
  /** When its present process began. */
  startedAt: Instant;
  state: unknown;
  readonly ctx: ContextWithTimers;
  readonly clock: Clock;
  readonly disk: NodeDisk;
  /** Set if its CPU is limited or shared. */
  cpu: NodeCpu | undefined;
  /** Set if the scenario states how much memory it uses. */
  memory: NodeMemory | undefined;
  /** Set if it collects garbage. */
  gc: NodeGc | undefined;
  /** Set once a caller has opened a connection to it. */
  listener: NodeListener | undefined;
  processes: NodeProcesses | undefined;
  /** The node's state as a caller, for each callee. */
  readonly edges: Map<Callee, Edge>;
  /** The edge used last, to save the look-up. */
  lastEdge: Edge | undefined;
  /** The node's resources. They are created when the node first starts, and a crash empties them. */
  stations: readonly NodeResource[] | undefined;
  /** The jobs that end with the response to a request, by the id of the request; see `ctx.holdUntilResponse`. */
  held: Map<number, Held> | undefined;
  /** Events that arrived while it was paused or delayed. */
  readonly inbox: Inbox;
  delay: DelayBy | undefined;
  /** Active faults that make it fail requests. */
  readonly failing: FailBy[];
  /** The effects of active faults that model families define, in the order in which they began. See `ctx.fault`. */
  effects?: readonly { readonly name: string; readonly value: unknown; affected: number }[];
  /** The pauses in effect. That of a fault and that of a garbage collection can overlap. */
  pauses: number;
  pausedAt: Instant;
  /** Active faults that slow it down, and their combined factor. */
  readonly slowBy: SlowBy[];
  slowness: number;
  /** Whether the node has never been paused or slowed, so that its work time equals virtual time. */
  fullSpeed: boolean;
  /** The node's work time at the instant `workedAt`. Work time excludes pauses and slowdowns (see `slowness.ts`). */
  worked: Duration;
  workedAt: Instant;
  /** Jobs whose completion or timeout event occurred while the node was paused. */
  readonly frozen: { readonly station: { catchUp(job: object): void } }[];
  readonly counters: Map<string, CounterRecorder>;
  readonly tracked: Map<string, number | string>;
  /** The last value passed to `ctx.persist`. Each assignment and each read makes a copy; see `snapshot.ts`. */
  persisted: unknown;
  /** The number of sessions that the node has opened itself. A crash does not reset it. */
  readonly taken: { sessions: number };
}

/** The connections that a node holds for its callers. Implemented in `listener.ts`. */
export interface NodeListener {
  /** The number of all its connections, and of the sessions among them. */
  readonly count: number;
  readonly sessions: number;
}

/** Whether a node is down, or has stopped accepting connections. */
export const refusesConnections = ({ mode, failing }: Node): boolean =>
  mode === 'down' || (failing.length > 0 && failing.some(({ failure }) => failure.kind === 'refused'));

/** The CPU of a node, which sets the speed of the jobs at its resource `cores`. Implemented in `sim/pods/cpu.ts`. */
export interface NodeCpu {
  /** The name of that resource. */
  readonly resource: string;
  /** The work per ns of each runnable thread, from 0 to 1. */
  readonly speed: number;
  readonly isThrottled: boolean;
  readonly isTimeSliced: boolean;
  /** In cores; `Infinity` for no limit. */
  readonly limit: number;
  /** The cores that the runnable threads could use, and their claim to them on a busy machine. */
  readonly demand: number;
  readonly weight: number;
  jobs: CpuJobs | undefined;
  /** The CPU time since the run began, in core-ns. */
  used(): number;
  /** The time for which the node has been throttled since the run began. */
  throttledTime(): Duration;
  /** A job has arrived (1) or left (-1), for the meters of the limit and of the machine. */
  count(jobs: number): void;
  /** Sets the number of jobs in service, and returns their speed. */
  run(jobs: number): number;
  /** Does work that belongs to no request, on further threads. It continues in a pause, and ends with the process. */
  spend(work: Duration, threads: number, done?: () => void): void;
  moveTo(host: CpuHost | undefined): void;
  /** Called by the machine when the needs of another node change this node's share. */
  grant(cores: number): void;
  /** The node was paused or has resumed. */
  changed(): void;
  /** The process has ended or started. */
  restart(): void;
}

/** The memory of a node's process, in bytes. Implemented in `sim/pods/memory.ts`. */
export interface NodeMemory {
  /** The base, the memory of the work and the entries that the node holds, and what has leaked. It is 0 while the node is down. */
  live(): number;
  /** The live bytes and the overhead, which together count against the limit. */
  used(): number;
  /** Records the time since the last change. */
  writeUntilNow(): void;
  /**
   * Sets the memory that the process holds outside its heap, and the part of the heap that stays resident however little is
   * live. A new process begins with neither. Above its limit, the process is killed in a later event at the same instant.
   */
  setOverhead(bytes: number, residentHeap: number): void;
  /** Sets the number of connections that the process holds, and their bytes. These lie outside the heap. */
  setConnections(count: number, bytes: number): void;
  /** Ends the process in the same way, because its heap is full. */
  exhaust(): void;
  start(): void;
  stop(): void;
  /** Sets the leak of the node's version, in bytes per ns and per request. It adds to that of its group. */
  setLeak(perNs: number, perRequest: number): void;
  /** The node holds `open` more pieces of work, or fewer if it is negative, and has received this many new ones. */
  change(open: number, received: number): void;
  /** The resource that work holds while it runs, if it is limited. It reports to {@link setBusyThreads}. */
  readonly resource: string | undefined;
  setBusyThreads(count: number): void;
  /** Counts the use of the process towards this machine. Call it while the node is down, or before it has any work. */
  moveTo(host: MemoryHost): void;
}

/** The bytes that the processes on one machine use. `pool` is shared by all machines of its group. */
export interface MemoryHost {
  used: number;
  readonly pool: { peak: number };
}

/** The garbage collector of a node's process. Implemented in `sim/pods/gc.ts`. */
export interface NodeGc {
  readonly isPausing: boolean;
  /** The total length of its pauses since the run began, and the part of them in which the CPU was throttled. */
  pausedTime(): Duration;
  throttledTime(): Duration;
  /** Work begins, or ends after it was served. `count` is the number of records or other items that it stands for. */
  began(count: number): void;
  ended(count: number): void;
  crashed(): void;
  /** The pause in progress, up to now. */
  pause(): readonly GcPause[];
}

/**
 * Whether the node is up, or only waits for its garbage collector. Use it for a decision that looks at one instant, which
 * must not take a pause of a millisecond for a failure.
 */
export const isUpOrCollecting = ({ mode, pauses, gc }: Node): boolean =>
  mode === 'up' || (pauses === 1 && gc?.isPausing === true);

/** What a CPU tells the jobs that run on it. */
export interface CpuJobs {
  changeRate(): void;
  stall(isThrottled: boolean): void;
  /** Whether a job has done all of its work, and is about to leave. */
  hasFinishedJob(): boolean;
}

export interface CpuHost {
  readonly meter: Meter | undefined;
  /** The demand of a node has changed by this many cores. Returns the cores that the node gets. */
  share(cpu: NodeCpu, by: number): number;
}

/** A job that a request holds. A request that the network duplicated holds one job for each copy. */
export interface Held {
  readonly station: NodeResource;
  readonly ticket: Ticket;
  readonly next: Held | undefined;
}

/** Ends the jobs that the request holds at the node. */
export function releaseHeld({ held }: Node, id: number, how: 'finished' | 'cancelled'): void {
  let job = held?.get(id);
  if (job !== undefined) held!.delete(id);
  for (; job !== undefined; job = job.next) job.station.release(job.ticket, how);
}

/** A node's `ctx` as the world sees it. Implemented in `context.ts`. */
// biome-ignore lint/suspicious/noExplicitAny: each group has its own model's types
export interface ContextWithTimers extends Context<any> {
  readonly timers: NodeTimers;
}

/** The queue of a node that is paused or delayed; see `inbox.ts`. */
export interface Inbox {
  readonly waiting: Fifo<() => void>;
  /** The current delay, if any, and its end. */
  step: Handle | undefined;
  stepEnds: Instant;
  /** Remaining time of a delay that a pause interrupted, in ns. */
  left: Duration | undefined;
}

/** A fault that delays a node: each message, timer and completion is handled this much later. */
export interface DelayBy {
  readonly by: Draw;
  /** Number of messages, timers and completions that it delayed. */
  affected: number;
}

/** A fault that slows a node down. */
export interface SlowBy {
  /** Factor by which work takes longer. */
  readonly factor: number;
  /** Number of jobs and disk syncs that it affected. */
  affected: number;
}

/** A fault that makes a node fail requests. */
export interface FailBy {
  readonly error: string;
  readonly failure: Failure;
  /** Share of requests, 0..1. */
  readonly share: number;
  readonly draw: Stream;
  /** Number of requests that it failed. */
  affected: number;
}

/** The name of a node, from its group and its number from 1. */
export const nodeName = (group: string, number: number): string => `${group}/${number}`;

/** The name of a twin's second copy, such as `db/1'`, and the reverse. */
export const copyName = (original: string): string => `${original}'`;
export const originalOf = (name: string): string => name.replace(/'$/, '');

const MAX_NODES = 2 ** 24;

/**
 * Returns the id of the n-th session that a node opens. It is negative, so that it differs from all client sessions.
 */
export const ownSession = (node: NodeId, n: number): number => -1 - (n * MAX_NODES + node);

/** Freezes a value recursively, so that changes to it throw. */
export function deepFreeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  Object.freeze(value);
  for (const part of Object.values(value)) deepFreeze(part);
  return value;
}

/** The processes of one node; see `processes.ts`. */
export interface NodeProcesses {
  /** The number of running processes that handle a request. */
  readonly requests: number;
  start(process: Process, request: Request | undefined, operation: string | undefined): void;
  /** Called before a crash drops the processes. */
  crash(): void;
}
