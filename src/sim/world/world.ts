/**
 * The simulated world. It holds the nodes and the network, and dispatches messages, timers and disk syncs.
 *
 * `core.ts` documents the members that other modules use.
 */

import type { OrderRecord } from '../../analysis/history/version-order.js';
import type { ResourceMetrics } from '../../analysis/metrics/resource.js';
import { SeriesRecorder } from '../../analysis/record/recorder.js';
import type { TimeSeries } from '../../analysis/record/time-series.js';
import type { PodUse } from '../../analysis/results/pods.js';
import type { GcPause, SeriesPoint, ViolationRecord } from '../../analysis/run-record.js';
import { numbersFrom, objectList } from '../../kernel/collect.js';
import { invariant } from '../../kernel/invariant.js';
import { createKernel, type Kernel } from '../../kernel/kernel.js';
import { createStreams, type Stream, type Streams } from '../../kernel/random.js';
import { runInSlices } from '../../kernel/slices.js';
import { describeThrown, UsageError } from '../../kernel/thrown.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { createWatchedKernel } from '../../kernel/watched.js';
import { compileKeyClasses } from '../../language/keys/classes.js';
import type { ControlPlane } from '../../model/control-plane.js';
import type { Message, NodeId, Request } from '../../model/message.js';
import { OperationKinds } from '../../model/operations.js';
import type { Process } from '../../model/process.js';
import { REFUSED } from '../calls/engine.js';
import { HANDSHAKE } from '../calls/request.js';
import { addressesIn } from './addresses.js';
import { Callers } from './callers.js';
import { Conditions } from './conditions.js';
import type { WorldCore } from './core.js';
import { Episodes } from './episodes.js';
import type { FamilyObservers } from './family-observers.js';
import { addNodes, createGroup, type GroupOptions } from './groups.js';
import { BACKLOG_MAX, guardText } from './guards.js';
import { handlerOf, operationOf, requestOf } from './handlers.js';
import { HELLO, isSegment, TEST } from './handshakes.js';
import { Inboxes } from './inbox.js';
import { start } from './lifecycle.js';
import type { Lineage } from './lineage.js';
import { MeasureRegistry } from './measures.js';
import { DISK, Meters } from './meters.js';
import type { Network } from './network.js';
import { networkOf } from './network-of.js';
import { deepFreeze, type Group, type Node, type NodeProcesses } from './node.js';
import type { Observer } from './observer.js';
import type { WorldOptions } from './options.js';
import type { Pipes } from './pipes.js';
import { Processes } from './processes.js';
import type { ProgramHooks } from './program-hooks.js';
import { Quorums } from './quorums.js';
import type { JobCompletion } from './resource/job.js';
import { noteSlowed } from './slowness.js';
import { Start } from './start.js';
import { Stations } from './stations.js';
import type { StoredValues } from './stored-values.js';
import type { Tracer } from './trace.js';
import type { Twins } from './twins.js';
import { monitored } from './watched.js';
import { Payloads } from './wire/payloads.js';
import { failureOf, Work } from './work.js';

/** Maximum number of violations kept. */
const MAX_VIOLATIONS = 20;

interface WorldControl extends ControlPlane {
  after(delay: Duration, run: () => void): void;
  listingChanged(group: Group): void;
}

export class World implements WorldCore {
  readonly kernel: Kernel;
  readonly streams: Streams;
  readonly addressOf: WorldCore['addressOf'];
  readonly start: Start;
  readonly network: Network;
  readonly nodes = objectList<Node>();
  readonly groups = new Map<string, Group>();
  readonly kinds: OperationKinds;
  readonly keyClasses: WorldCore['keyClasses'];
  readonly topology: WorldOptions['topology'];
  readonly inboxes: Inboxes;
  readonly stations: Stations;
  readonly callers: Callers;
  readonly payloads: Payloads | undefined;
  readonly work = new Work(this);
  readonly quorums = new Quorums(this);
  lineage: Lineage | undefined = undefined;
  pipes: Pipes | undefined = undefined;
  /** Created by the first `twin` fault. */
  twins: Twins | undefined = undefined;
  programs: ProgramHooks | undefined = undefined;
  control: WorldControl | undefined = undefined;
  /** Each notes the restarts and leaks of a group in the run with this seed, and returns the query for its memory. */
  readonly podRecorders: ((seed: string) => (record: TimeSeries) => {
    use: PodUse;
    resource?: ResourceMetrics;
    pauses?: readonly GcPause[];
  })[] = [];
  readonly freeze: boolean;
  operation: string | undefined = undefined;
  readonly byOperation: boolean;
  readonly trace: Tracer | undefined;
  readonly spans: Observer | undefined;
  observers: FamilyObservers | undefined = undefined;
  readonly series: SeriesPoint[] = [];
  readonly violations: ViolationRecord[] = [];
  readonly conditions = new Conditions();
  readonly measures: MeasureRegistry;
  readonly meters: Meters;
  readonly episodes: Episodes;
  readonly recorder: SeriesRecorder;
  readonly orders = new Map<string, OrderRecord>();
  storedValues: StoredValues | undefined = undefined;
  /** Why the run was stopped early, if it was. */
  stopped: string | undefined;
  /** Whether it was a guard that stopped the run. */
  isAtGuard = false;
  /** The node whose code is running, to name it in exceptions. */
  private current: Node | undefined;
  /** Number of nodes that have started at least once. */
  private booted = 0;
  private readonly event: {
    readonly deliver: number;
    readonly self: number;
    readonly timer: number;
    readonly synced: number;
    readonly callback: number;
  };

  constructor(options: WorldOptions) {
    this.streams = options.streams ?? createStreams(options.seed);
    this.addressOf = addressesIn(this, options.addressSeed ?? options.seed);
    this.start = new Start(this, options.addressSeed ?? options.seed);
    this.kinds = new OperationKinds(options.operations);
    this.keyClasses = compileKeyClasses(options.keyClasses);
    this.topology = options.topology;
    this.freeze = options.freeze ?? false;
    this.byOperation = options.byOperation ?? false;
    this.trace = options.trace;
    this.spans = options.spans?.(this);
    const shuffleTies = options.shuffleTies === true ? this.streams.named('kernel/ties') : undefined;
    const { queue, onEvent } = options;
    const settings = { queue, shuffleTies };
    this.kernel =
      options.kernel ?? (onEvent ? createWatchedKernel(settings, onEvent) : createKernel(settings));
    const { kernel, nodes } = this;
    this.recorder = new SeriesRecorder(options.borders ?? [0], kernel);
    this.meters = new Meters(this.recorder);
    this.episodes = new Episodes(this.recorder);
    this.measures = new MeasureRegistry(this.recorder, this.keyClasses);
    // Events that a node schedules carry its incarnation, so that they can be ignored after a crash.
    this.event = {
      deliver: kernel.handler((to, from, message) => {
        this.network.delivered++;
        this.deliver(nodes[to]!, from, message as Message);
      }),
      self: kernel.handler((id, incarnation, message) => {
        const node = nodes[id]!;
        if (node.incarnation !== incarnation) return;
        if (node.plain === true) this.handle(node, id, message as Message);
        else this.intercept(node, id, message as Message);
      }),
      timer: kernel.handler((id, index) => this.timerFired(nodes[id]!, index)),
      synced: kernel.handler((id, incarnation, sync) => this.synced(nodes[id]!, incarnation, sync as Sync)),
      callback: kernel.handler((id, incarnation, run) => {
        if (nodes[id]!.incarnation === incarnation) this.callback(nodes[id]!, run as () => void);
      }),
    };
    describeEvents(kernel, this.event, nodes);
    this.inboxes = new Inboxes(kernel, nodes);
    let jobs = 0;
    const stations = {
      onNewJob: () => this.guard(++jobs, 'jobs at resources'),
      kernel,
      spans: this.spans,
      done: (node: Node, done: JobCompletion) =>
        typeof done === 'function' ? this.callback(node, done) : this.deliver(node, node.id, done),
      notify: (node: Node, done: JobCompletion) => {
        const event = typeof done === 'function' ? this.event.callback : this.event.self;
        kernel.postNow(event, node.id, node.incarnation, done);
      },
      recorder: this.recorder,
      stream: (purpose: string) => this.stream(purpose),
      asNode: <T>(node: Node, run: () => T) => this.asNode(node, run),
    };
    this.stations = new Stations(stations, nodes);
    this.network = networkOf(this, this.event.deliver, options);
    this.callers = new Callers(this);
    this.payloads =
      options.sizes &&
      new Payloads(this, options.sizes, (node, id) => this.callers.calls.attemptOf(node, id) !== undefined);
  }

  /** Adds a group of nodes with consecutive ids. The nodes start in id order, before the first event of the run. */
  addGroup(options: GroupOptions): Group {
    const { name } = options;
    invariant(!this.groups.has(name), `group ${name} exists already`);
    const members = numbersFrom(this.nodes.length, options.count);
    const group = createGroup(options, members, monitored(this, options, members), this);
    this.groups.set(name, group);
    this.conditions.declare(name, options.conditions ?? []);
    addNodes(this, group, options);
    return group;
  }

  stream(purpose: string): Stream {
    return this.streams.named(purpose);
  }

  // ---- running

  /**
   * Runs until the time `until`. Returns false if the run stopped early. An exception in a model's code ends the run
   * with a violation. `eventsMax` limits the events of the whole run. `onProgress` is called between events.
   */
  run(until: Instant, eventsMax: number, onProgress?: () => void): boolean {
    try {
      this.boot();
      if (this.stopped !== undefined) return false;
      const left = eventsMax - this.kernel.events;
      const ended = this.programs?.run(until, left) ?? runInSlices(this.kernel, until, left, onProgress);
      if (ended === 'event limit') this.stopAtGuard(`reached maxEvents (${eventsMax} events)`);
      return ended === 'done';
    } catch (error) {
      this.thrown(error);
      return false;
    } finally {
      this.current = undefined;
    }
  }

  private boot(): void {
    const first = this.booted;
    if (first === this.nodes.length) return;
    while (this.booted < this.nodes.length) {
      const node = this.nodes[this.booted++]!;
      if (node.group.model !== undefined && node.exists && node.isHonest) start(this, node, true);
    }
    for (const { members, monitor } of this.groups.values()) {
      const node = this.nodes[members[0]!];
      if (node !== undefined && node.id >= first) this.asNode(node, () => monitor?.began?.(node.ctx));
    }
  }

  private thrown(error: unknown): void {
    const { current } = this;
    this.stations.isInconsistent = true;
    if (current === undefined || error instanceof UsageError) throw error;
    this.violate(current, 'no-exception', `${current.name} threw ${describeThrown(error)}`);
    this.stopped = 'a model threw an exception';
  }

  giveUp(reason: string): void {
    this.stopped ??= reason;
    this.kernel.stop();
  }

  /** Ends the run with an exception that is not the fault of the node whose code is running. */
  abort(error: Error): never {
    this.current = undefined;
    throw error;
  }

  guard(count: number, what: string, max = BACKLOG_MAX): void {
    if (count > max) this.stopAtGuard(guardText(what, max));
  }

  private stopAtGuard(reason: string): void {
    this.isAtGuard ||= this.stopped === undefined;
    this.giveUp(reason);
  }

  asNode<T>(node: Node, run: () => T): T {
    const before = this.current;
    this.current = node;
    const result = run();
    this.current = before;
    return result;
  }

  isRunning(node: NodeId): boolean {
    return this.current?.id === node;
  }

  step(node: Node, run: () => void): void {
    this.current = node;
    run();
    this.observe(node);
    this.current = undefined;
  }

  // ---- messages

  send(from: NodeId, to: NodeId, message: Message): void {
    const { twins } = this;
    // The original holds the connections of a twin's callers, whichever copy gets their requests.
    if (twins === undefined || isSegment(message)) this.transmit(from, to, message);
    else {
      for (const receiver of twins.receiversOf(from, to))
        this.transmit(from, receiver, twins.disguised(from, message));
    }
  }

  protected transmit(from: NodeId, to: NodeId, given: Message): void {
    const group = this.nodes[to]?.group;
    if (group === undefined) throw new Error(`a ${given.kind} was sent to ${to}, which is not a node`);
    const message = this.payloads === undefined ? given : this.payloads.sized(from, to, given);
    if (group === this.nodes[from]?.group && from !== to) group.peerMessages++;
    this.spans?.requests.sent(from, to, message);
    this.observers?.sent(from, to, message);
    this.lineage?.sent(from, to, message);
    if (this.freeze === true) deepFreeze(message);
    if (this.pipes?.send(from, to, message) === true) return;
    const { kernel } = this;
    if (from !== to) this.network.send(from, to, message);
    // Messages to the node itself stay in its memory, and are lost in a crash.
    else if (this.network.rules.length === 0 || !this.network.blocksOwn(to, message))
      kernel.postNow(this.event.self, to, this.nodes[to]!.incarnation, message);
  }

  deliver(node: Node, from: NodeId, message: Message): void {
    // A request that a node passes on within its group has been counted already.
    if (message.kind === 'request')
      this.work.arrived(node, message as Request, Number(this.nodes[from]?.group !== node.group));
    const isChecked = node.listener !== undefined && message.kind === 'request';
    if (isChecked && this.callers.handshakes.rejects(node, message as Request)) return;
    if (node.plain === true) this.handle(node, from, message);
    else this.intercept(node, from, message);
  }

  /** Delivers a message to a node that is affected by a fault. */
  private intercept(node: Node, from: NodeId, message: Message): void {
    if (this.programs?.receive(message) === true) return;
    this.spans?.requests.held(node, message);
    const waits = node.mode === 'paused' || (node.mode === 'up' && node.delay !== undefined);
    if (waits && message.kind === 'request') this.work.held?.hold(node, message as Request, 1, 0);
    // The operating system accepts a request even while the process is paused.
    if (message.kind === 'request') this.callers.calls.setAtCallee(message as Request, true);
    if (message.kind === HANDSHAKE || message.kind === HELLO || message.kind === TEST)
      this.callers.receive(node, message);
    else if (node.mode === 'down') {
      this.trace?.missed(from, node.id, message, this.kernel.now);
      if (message.kind === 'request')
        this.callers.refuse(node, message as Request, REFUSED, { kind: 'refused' });
    } else
      this.admit(node, () => {
        const by =
          message.kind === 'request'
            ? failureOf(node, (message as Request).meta?.path !== undefined)
            : undefined;
        if (by !== undefined) this.callers.refuse(node, message as Request, by.error, by.failure);
        if (by === undefined || by.failure.kind === 'reset') this.handle(node, from, message);
      });
  }

  /** Queues an event of a node that is paused or delayed. */
  private admit(node: Node, run: () => void): void {
    this.inboxes.add(node, run);
    this.guard(node.inbox.waiting.length, 'messages waiting at a paused or delayed node');
  }

  /** Passes a message to its handler. Kept short so that V8 inlines it. */
  protected handle(node: Node, from: NodeId, message: Message): void {
    const { group } = node;
    const { kind } = message;
    const handler = handlerOf(group, kind);
    if (handler === undefined) {
      this.handleOther(node, from, message);
      return;
    }
    this.current = node;
    if (group.hasClasses === true) this.operation = operationOf(message);
    const received = kind === 'request' ? this.callers.received(node, message as Request) : message;
    const process = handler.run(node.state, received, node.ctx);
    if (process !== undefined) this.begin(node, process as Process, received);
    this.observe(node);
    this.current = undefined;
    if (group.hasClasses === true) this.operation = undefined;
  }

  /** Handles a reply to a call, or a message to a node that has no model. */
  private handleOther(node: Node, from: NodeId, message: Message): void {
    const { model } = node.group;
    if (this.programs?.receive(message) === true) return;
    if (node.receive !== undefined) node.receive(from, message, node.id);
    else if (model === undefined) this.callers.receive(node, message);
    else {
      this.enter(node);
      if (this.programs?.handle(node, message) !== true && !this.callers.receive(node, message))
        throw new Error(`${model.name} handles no messages of kind ${message.kind}`);
      this.leave(node);
    }
  }

  /** Starts a handler that is a process. */
  private begin(node: Node, process: Process, received: Message): void {
    const { group, state, ctx } = node;
    group.model!.before?.(state, ctx);
    this.processesOf(node).start(process, requestOf(received), this.operation);
    group.model!.after?.(state, ctx);
  }

  private observe(node: Node): void {
    const { monitor } = node.group;
    if (monitor === undefined) return;
    // A monitor in JavaScript that has only liveness conditions may omit `after`.
    const violation = monitor.after?.(node.id, node.state, this.kernel.now);
    if (violation !== undefined) this.violate(node, violation.rule, violation.explanation);
  }

  violate(node: Node, rule: string, explanation: string): void {
    if (this.violations.length >= MAX_VIOLATIONS) return;
    this.violations.push({ group: node.group.name, rule, at: this.kernel.now, node: node.name, explanation });
  }

  // ---- timers and messages from a node to itself

  addTimer(id: NodeId, index: number): number {
    return this.kernel.timer(this.event.timer, id, index);
  }

  armTimer(id: NodeId, timer: number, after: Duration): void {
    this.kernel.setTimer(timer, this.kernel.now + this.nodes[id]!.clock.inVirtualTime(after));
  }

  private timerFired(node: Node, index: number): void {
    const { ctx } = node;
    const message = ctx.timers.message(index);
    if (node.plain === true) {
      this.handle(node, node.id, message);
      return;
    }
    const epoch = ctx.timers.epoch(index);
    this.admit(node, () => {
      if (ctx.timers.epoch(index) === epoch) this.handle(node, node.id, message);
    });
  }

  sendToSelfLater(id: NodeId, delay: Duration, message: Message): void {
    if (this.freeze === true) deepFreeze(message);
    const { kernel } = this;
    const node = this.nodes[id]!;
    kernel.post(kernel.now + node.clock.inVirtualTime(delay), this.event.self, id, node.incarnation, message);
  }

  later(node: Node, delay: Duration, run: () => void): void {
    const at = this.kernel.now + node.clock.inVirtualTime(delay);
    this.kernel.post(at, this.event.callback, node.id, node.incarnation, run);
  }

  callback(node: Node, run: () => void): void {
    if (node.plain === true) this.resume(node, run);
    else this.admit(node, this.resume.bind(this, node, run));
  }

  protected resume(node: Node, run: () => void): void {
    this.enter(node);
    run();
    this.leave(node);
  }

  private enter(node: Node): void {
    this.current = node;
    node.group.model?.before?.(node.state, node.ctx);
  }

  private leave(node: Node): void {
    node.group.model?.after?.(node.state, node.ctx);
    this.observe(node);
    this.current = undefined;
  }

  processesOf(node: Node): NodeProcesses {
    node.processes ??= new Processes(this, node);
    return node.processes;
  }

  // ---- disks

  sync(id: NodeId, done: Message, isGroupCommit: boolean): void {
    startSync(this, this.nodes[id]!, done, isGroupCommit, this.event.synced);
  }

  private synced(node: Node, incarnation: number, { upTo, done }: Sync): void {
    if (node.incarnation !== incarnation) return;
    node.disk.completeSync(upTo);
    this.deliver(node, node.id, done);
  }
}

/** Numbers of the world's event handlers. */
interface Events {
  readonly deliver: number;
  readonly self: number;
  readonly timer: number;
  readonly synced: number;
  readonly callback: number;
}

/** Describes the simulator's events in words, for tools that inspect a run event by event. */
function describeEvents(kernel: Kernel, event: Events, nodes: readonly Node[]): void {
  const name = (id: number) => nodes[id]!.name;
  kernel.describe(event.deliver, {
    carries: (_to, _from, message) => message,
    describe: (to, from, kind) => `delivery of ${kind} from ${name(from)} to ${name(to)}`,
  });
  kernel.describe(event.self, {
    carries: (_id, _incarnation, message) => message,
    describe: (id, _incarnation, kind) => `${kind} of ${name(id)} to itself`,
  });
  kernel.describe(event.timer, {
    carries: (id, index) => nodes[id]!.ctx.timers.message(index),
    describe: (id, _index, kind) => `timer ${kind} of ${name(id)}`,
  });
  kernel.describe(event.synced, {
    carries: (_id, _incarnation, sync) => (sync as { readonly done: Message }).done,
    describe: (id, _incarnation, kind) => `sync of ${name(id)} is complete (${kind})`,
  });
  kernel.describe(event.callback, { describe: (id) => `a process of ${name(id)} resumes` });
}

/** The payload of the event at which a sync is complete. */
interface Sync {
  /** The number of writes that the sync covers. */
  readonly upTo: number;
  readonly done: Message;
}

/** Starts a sync, and posts `event` for the time at which it is complete. */
function startSync(
  { kernel, meters, recorder, freeze }: Pick<WorldCore, 'recorder' | 'kernel' | 'meters' | 'freeze'>,
  node: Node,
  done: Message,
  isGroupCommit: boolean,
  event: number,
): void {
  if (freeze === true) deepFreeze(done);
  const at = node.disk.startSync(kernel.now, node.slowness);
  if (at === Infinity) return;
  if (at > kernel.now) recorder.duration(node.group.name, 'disk sync', at - kernel.now);
  if (!isGroupCommit && node.disk.busyUntil > kernel.now) meters.of(node, DISK).scheduled(at);
  if (node.slowness !== 1) noteSlowed(node);
  kernel.post(at, event, node.id, node.incarnation, { upTo: node.disk.writes(), done });
}
