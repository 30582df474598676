/**
 * A world that keeps a journal: it reports each step of a node with the changes of its state and the messages it sent.
 *
 * It runs the same events with the same digest, but much slower. It is a separate class, so that ordinary runs have no
 * overhead.
 */
import type { Duration, Instant } from '../../kernel/time.js';
import type { Message, NodeId, Request } from '../../model/message.js';
import type { Logged } from '../programs/machine.js';
import { End } from '../programs/sockets.js';
import { NodeMeter } from '../world/meters.js';
import type { Fate } from '../world/network.js';
import type { Node } from '../world/node.js';
import type { WorldOptions } from '../world/options.js';
import type { Tracer } from '../world/trace.js';
import { World } from '../world/world.js';
import { isObject, Mirror } from './mirror.js';
import { type Flight, isLost, type Step, type StepEvent, type Write } from './step.js';

export interface Journal {
  /** Steps outside this period are not reported, except earlier crashes and restarts, whose losses last. */
  readonly from: Instant;
  readonly to: Instant;
  /** Whether the next step that changes a state should have a copy of it. */
  keepsStates?(): boolean;
  /** Receives each step when it has ended. */
  add(step: Step, world: Pick<World, 'nodes' | 'giveUp' | 'programs'>): void;
  /** Receives each line that a program logs, also outside the period. */
  log(line: Logged, world: Pick<World, 'nodes' | 'giveUp' | 'programs'>): void;
}

export class JournalledWorld extends World {
  private readonly flights = new Flights();
  private readonly mirrors = new Map<NodeId, Mirror>();
  /** The step that scheduled or received each message. It is the cause of the node's later work on that message. */
  private readonly origins = new WeakMap<object, Pick<Step, 'id' | 'node'>>();
  /** The messages that nodes have sent to themselves with a delay. */
  private readonly timed = new WeakSet<Message>();
  private readonly latest = new Map<NodeId, number>();
  /** The writes that the latest crash has lost. */
  private lost: readonly Write[] = [];
  /** The step in progress, and the steps that began during it. */
  private readonly open: Step[] = [];
  private running: Step | undefined;
  private steps = 0;

  constructor(
    options: WorldOptions,
    private readonly journal: Journal,
  ) {
    const trace: Tracer = {
      message: (...routing) => {
        const flight = this.isOver ? undefined : this.flights.routed(...routing);
        if (flight !== undefined) this.record(flight.to, { kind: 'miss', flight }, flight.step);
      },
      missed: (from, to, message, now) => {
        const flight = this.flights.arrived(from, to, message, now);
        if (flight === undefined) return;
        flight.fate = 'down';
        this.record(to, { kind: 'miss', flight }, flight.step);
      },
      cutOff: (from, to, message, now) => {
        const flight = this.isOver ? undefined : this.flights.cutOff(from, to, message, now);
        if (flight !== undefined) this.record(to, { kind: 'miss', flight }, flight.step);
      },
      mark: (node, _, text) => this.marked(node, text),
      note: (node, text) => void (this.running?.node === node && this.running.notes.push(text)),
    };
    super({ ...options, trace });
  }

  override step(node: Node, run: () => void): void {
    const kind = node.incarnation === 0 ? 'start' : 'restart';
    this.watchDisk(node);
    this.record(node.id, { kind }, undefined, () => super.step(node, run));
  }

  protected override transmit(from: NodeId, to: NodeId, message: Message): void {
    const { running } = this;
    if (this.isOver) super.transmit(from, to, message);
    else if (running?.node !== from)
      this.record(from, { kind: 'send' }, undefined, () => this.transmit(from, to, message));
    else {
      const start = {
        from,
        to,
        message,
        sentAt: this.kernel.now,
        step: running.id,
        process: this.processOf(from, message),
      };
      this.flights.send(start, running.sent, () => super.transmit(from, to, message));
    }
  }

  override sendToSelfLater(id: NodeId, delay: Duration, message: Message): void {
    this.scheduled(message);
    this.timed.add(message);
    super.sendToSelfLater(id, delay, message);
  }

  override sync(id: NodeId, done: Message, isGroupCommit: boolean): void {
    this.scheduled(done);
    super.sync(id, done, isGroupCommit);
  }

  override later(node: Node, delay: Duration, run: () => void): void {
    this.scheduled(run);
    super.later(node, delay, run);
  }

  protected override handle(node: Node, from: NodeId, message: Message): void {
    if (this.isOver) {
      super.handle(node, from, message);
      return;
    }
    const flight = this.flights.arrived(from, node.id, message, this.kernel.now);
    const run = () => super.handle(node, from, message);
    if (flight !== undefined) flight.handledAt = this.kernel.now;
    if (flight !== undefined && (from !== node.id || flight.wasHeld))
      this.record(node.id, { kind: 'receive', flight }, flight.step, () => {
        this.scheduled(message);
        run();
      });
    else if (flight === undefined && node.ctx.timers.has(message.kind))
      this.record(node.id, { kind: 'timer', message }, undefined, run);
    else {
      const kind = flight === undefined && this.timed.has(message) ? 'timer' : 'local';
      this.record(node.id, { kind, message }, flight?.step ?? this.originOf(node, message), run);
    }
  }

  protected override resume(node: Node, run: () => void): void {
    this.record(node.id, { kind: 'resume' }, this.originOf(node, run), () => super.resume(node, run));
  }

  private get isOver(): boolean {
    return this.kernel.now > this.journal.to;
  }

  private processOf(from: NodeId, message: Message): number | undefined {
    if (message.kind !== 'request') return undefined;
    // Without idempotency keys, the request itself does not carry the session of its operation.
    const outgoing = this.callers.calls.attemptOf(from, (message as Request).id)?.operation.outgoing;
    return outgoing?.ordinal === undefined ? undefined : outgoing.session;
  }

  private watchDisk(node: Node): void {
    const pending: Write[] = [];
    node.disk.watcher = {
      wrote: (write) => {
        pending.push({ ...write, step: this.running?.id ?? this.steps });
        pending.splice(0, pending.length - node.disk.pendingWrites());
      },
      crashed: (lost) => {
        this.lost = pending.slice(pending.length - lost);
        // The restart is compared with this copy, even if the node has had no step in the period.
        if (!this.isOver && !this.mirrors.has(node.id)) this.mirrors.set(node.id, this.mirrorOf(node));
      },
    };
  }

  private scheduled(work: object): void {
    if (this.running !== undefined) this.origins.set(work, { id: this.running.id, node: this.running.node });
  }

  /** The step that started some work. If that is unknown, as for some jobs, it is taken to be the node's last step. */
  private originOf({ id }: Node, work: object): number | undefined {
    const origins = [work, ...Object.values(work).filter(isObject)].map((each) => this.origins.get(each));
    return origins.find((each) => each?.node === id)?.id ?? this.latest.get(id);
  }

  private marked(id: NodeId, text: string): void {
    const { mode, state } = this.nodes[id]!;
    if (mode === 'down' && text === 'crash') this.record(id, { kind: 'crash', lost: this.lost }, undefined);
    else if (this.running?.node === id) this.running.marks.push(text);
    // A node without state is crashing or restarting, which has its own step.
    else if (state !== undefined) this.record(id, { kind: 'fault', text }, undefined);
  }

  private record(id: NodeId, event: StepEvent, cause: number | undefined, run?: () => void): void {
    const outer = this.running;
    if (outer?.node === id && run !== undefined) {
      run();
      return;
    }
    const at = this.kernel.now;
    const node = this.nodes[id]!;
    const step: Step = {
      id: this.steps++,
      node: id,
      at,
      event,
      cause,
      changes: [],
      sent: [],
      marks: [],
      notes: [],
      violated: [],
    };
    const { length } = this.violations;
    const isEarly = at < this.journal.from;
    const isWanted = !this.isOver && (!isEarly || event.kind === 'crash' || event.kind === 'restart');
    const isCompared = isWanted && run !== undefined && event.kind !== 'send';
    if (isCompared && node.state !== undefined && !this.mirrors.has(id))
      this.mirrors.set(id, this.mirrorOf(node));
    if (isWanted) this.open.push(step);
    this.running = step;
    try {
      run?.();
    } finally {
      // Record the step even if the handler throws.
      this.running = outer;
      for (const { rule } of this.violations.slice(length)) step.violated.push(rule);
      if (run !== undefined) this.latest.set(id, step.id);
      // The copy of the state survives a crash, so the changes at a restart show what the node has forgotten.
      if (isCompared && node.state !== undefined)
        for (const change of this.mirrors.get(id)?.update(node.state) ?? []) step.changes.push(change);
      const isNew = step.changes.length > 0 || event.kind === 'start' || event.kind === 'restart';
      if (isCompared && isNew && node.state !== undefined && this.journal.keepsStates?.())
        step.state = (this.mirrors.get(id) ?? this.mirrorOf(node)).copy();
      if (isEarly && isCompared) this.mirrors.delete(id);
      if (outer === undefined) for (const each of this.open.splice(0)) this.journal.add(each, this);
    }
  }

  private mirrorOf({ state, ctx }: Node): Mirror {
    const foreign = new Set<unknown>([ctx, ctx.params, ctx.disk, ctx.kinds]);
    const isForeign = (value: object) =>
      foreign.has(value) || value instanceof NodeMeter || value instanceof End;
    return new Mirror(state, isForeign);
  }
}

/** A model may send one message object again and again, so only this many of its copies are followed. */
const COPIES_MAX = 4096;

/** Follows each message from its sender to the handler of its receiver. */
class Flights {
  /** The copies of each message that have not been handled. */
  private readonly open = new WeakMap<Message, Flight[]>();
  /** The message that is being passed to the network, and the step's list of sent messages. */
  private sending: { readonly flight: Flight; readonly sent: Flight[]; isRouted: boolean } | undefined;

  /** Runs `send`, which passes the message to the network. The message and its duplicates are added to `sent`. */
  send(
    start: Pick<Flight, 'from' | 'to' | 'message' | 'sentAt' | 'step' | 'process'>,
    sent: Flight[],
    send: () => void,
  ) {
    const { from, to, message, sentAt, step, process } = start;
    // Assume `held` until the network reports the message. If it does not, the message is queued on its connection.
    const fate = from === to ? 'delivered' : 'held';
    const dueAt = from === to ? sentAt : undefined;
    const flight: Flight = {
      from,
      to,
      message,
      sentAt,
      step,
      process,
      fate,
      dueAt,
      handledAt: undefined,
      wasHeld: false,
      isDuplicate: false,
    };
    this.follow(flight.message, flight);
    sent.push(flight);
    const outer = this.sending;
    this.sending = { flight, sent, isRouted: false };
    send();
    this.sending = outer;
    if (flight.fate === 'held') flight.wasHeld = true;
  }

  /** Records how the network routes a message. Returns the flight if a held message is now lost. */
  routed(from: NodeId, to: NodeId, message: Message, now: Instant, at: Instant | undefined, fate: Fate) {
    const { sending } = this;
    if (sending?.flight.from === from && sending.flight.to === to) {
      const flight = sending.isRouted
        ? { ...sending.flight, isDuplicate: sending.flight.fate !== 'held' }
        : sending.flight;
      if (sending.isRouted) sending.flight.isDuplicate = !flight.isDuplicate;
      // The network delivers another object if it has altered or duplicated the message.
      if (sending.isRouted || message !== flight.message) this.follow(message, flight);
      if (sending.isRouted) sending.sent.push(flight);
      sending.isRouted = true;
      Object.assign(flight, { fate, dueAt: at, message });
      return undefined;
    }
    const copies = this.between(from, to, message);
    const known = copies.find((each) => each.fate === 'held') ?? copies.findLast(isLost);
    const flight: Flight = known ?? {
      from,
      to,
      message,
      sentAt: now,
      step: undefined,
      ...copies.at(-1),
      fate,
      dueAt: at,
      handledAt: undefined,
      wasHeld: false,
      isDuplicate: copies.length > 0,
    };
    if (known === undefined) this.follow(message, flight);
    Object.assign(flight, { fate, dueAt: at, wasHeld: known !== undefined });
    return isLost(flight) ? flight : undefined;
  }

  /** Returns the copy of the message that has arrived, and stops following it. */
  arrived(from: NodeId, to: NodeId, message: Message, now: Instant): Flight | undefined {
    const due = this.between(from, to, message).filter(({ dueAt = Infinity }) => dueAt <= now);
    const flight = due.find(({ dueAt }) => dueAt === now) ?? due[0];
    const copies = this.open.get(message);
    if (flight === undefined) return undefined;
    copies!.splice(copies!.indexOf(flight), 1);
    // Of two copies, the one that arrives later is the duplicate.
    const twin = this.between(from, to, message).find(
      (each) => each.sentAt === flight.sentAt && !each.isDuplicate,
    );
    if (flight.isDuplicate && twin !== undefined) [flight.isDuplicate, twin.isDuplicate] = [false, true];
    return flight;
  }

  /** Returns a copy of the message that was on its way, and is now lost. */
  cutOff(from: NodeId, to: NodeId, message: Message, now: Instant): Flight | undefined {
    const flight = this.between(from, to, message).findLast(({ dueAt = -1 }) => dueAt >= now);
    return flight && Object.assign(flight, { fate: 'partition', dueAt: undefined });
  }

  private between(from: NodeId, to: NodeId, message: Message): readonly Flight[] {
    return (this.open.get(message) ?? []).filter((each) => each.from === from && each.to === to);
  }

  private follow(message: Message, flight: Flight): void {
    const copies = this.open.get(message) ?? [];
    if (copies.push(flight) > COPIES_MAX) copies.shift();
    this.open.set(message, copies);
  }
}
