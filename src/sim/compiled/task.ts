/** Runs the instructions of one request, or of one of its parallel branches. It equals `steps/execution.ts`. */

import { put } from '../../kernel/collect.js';
import { drawFrom, hashOf, mix } from '../../kernel/hash.js';
import type { Json } from '../../kernel/json.js';
import type { Relayed } from '../../model/index.js';
import type { Edge } from '../calls/edge.js';
import { type Identity, stepOf } from '../calls/identity.js';
import type { Response } from '../calls/outgoing.js';
import { LATE } from '../steps/execution.js';
import { resultOf } from '../world/processes.js';
import type { Event } from './loop.js';
import type { Entry, Instruction } from './program.js';
import { type Caller, DEGRADED, OK, type Op, type Request } from './request.js';
import type { Server } from './server.js';
import type { Owner } from './station.js';

/** A success without a value. */
const MISSING: Relayed = { ...OK };

/** Branches that run at the same time. */
interface Fork {
  readonly parent: Task;
  readonly incarnation: number;
  readonly branches: Task[];
  open: number;
}

/** What few tasks need. */
class Counts {
  /** The rounds of a step by its name, and of calls by their target. */
  readonly rounds = new Map<string | number, number>();
  /** The number that distinguishes the calls of this branch, and the number of branches that it has begun. */
  branch = 0;
  branches = 0;

  next(of: string | number): number {
    return put(this.rounds, of, (this.rounds.get(of) ?? 0) + 1);
  }
}

export class Task implements Owner, Caller, Event {
  /** The result of the last call. At the end of a branch, it is that of the branch. */
  private last: Relayed | undefined = undefined;
  /** Whether `last` is a failure that no step has handled. */
  private isOpen = false;
  private value: Json = null;
  private isDegraded = false;
  /** Whether a write may have taken effect. */
  private hasChanged = false;
  private counts: Counts | undefined = undefined;

  constructor(
    private readonly request: Request,
    private op: Op,
    private next: Instruction | undefined,
    private readonly fork: Fork | undefined,
  ) {}

  /** Runs a request from its first instruction. */
  static start(request: Request, { op, first }: Entry): void {
    request.handler ??= new Task(request, op, first, undefined);
    const task = request.handler as Task;
    task.op = op;
    task.next = first;
    task.value = null;
    task.last = task.counts = undefined;
    task.isOpen = task.isDegraded = task.hasChanged = false;
    task.proceed();
  }

  /** Runs instructions until one of them waits. */
  proceed(): void {
    let failure: Relayed | undefined;
    for (let at = this.next; at !== undefined; at = this.next) {
      if (at.isStep === true) {
        if (this.isOpen === true && !at.testsResult) break;
        if (this.server.isLate(this.request)) {
          failure = LATE;
          break;
        }
      }
      this.next = at.next;
      const { opcode } = at;
      if (at.waits === true) {
        if (opcode === 'work') at.station!.work(at.draw!(), this);
        else if (opcode === 'call') this.call(at);
        else this.split(at);
        return;
      }
      if (opcode !== 'end') this.jump(at);
      else if (at.draw === undefined || at.draw() < at.amounts[0]!) {
        failure = at.failure;
        break;
      }
    }
    this.end(failure ?? (this.isOpen === true ? this.last : undefined));
  }

  private jump(at: Instruction): void {
    const { last } = this;
    switch (at.opcode) {
      case 'if missing':
        if (last === MISSING) this.next = at.targets[0];
        return;
      case 'if failed':
      case 'if no':
        if (last === undefined || last.ok || (last.status === 'no') !== (at.opcode === 'if no')) return;
        this.isOpen = false;
        this.next = at.targets[0];
        return;
      case 'choose':
        this.choose(at);
        return;
      case 'repeat':
        this.trunk.counted().rounds.delete(at.name);
        return;
      case 'again':
        if (!this.isOpen && this.trunk.counted().next(at.name) < at.amounts[0]!) this.next = at.targets[0];
    }
  }

  private choose({ name, amounts, targets }: Instruction): void {
    const purpose = hashOf(`${name}/${this.trunk.counted().next(name)}`);
    let draw = drawFrom(this.request.identity!.operationSeed, purpose);
    let way = 0;
    for (; way < amounts.length && draw >= amounts[way]!; way++) draw -= amounts[way]!;
    if (way < amounts.length) this.next = targets[way];
  }

  private end(failure: Relayed | undefined): void {
    const { server, request, fork } = this;
    server.addTasks(-1);
    if (fork !== undefined) {
      this.last = failure;
      if (--fork.open === 0) fork.parent.join(fork.branches);
    } else if (failure === undefined)
      server.respond(request, this.isDegraded === true ? DEGRADED : OK, this.value);
    else if (failure.ok || failure.status !== 'failed' || !this.hasChanged)
      server.respond(request, failure, null);
    else server.respond(request, resultOf({ ...failure, status: 'unknown', value: null }), null);
  }

  // ---- calls

  private call(at: Instruction): void {
    const { server, request } = this;
    if (at.edge === undefined || at.edge.alive === false)
      at.edge = server.tier.world.callers.edge(server.node, at.callee, undefined);
    const op = at.op ?? this.op;
    const identity = request.identity && this.identityOf(request.identity, at.edge, op);
    server.call(this, request, at.edge, op, request.value ?? this.value, identity);
  }

  private identityOf(own: Identity, edge: Edge, { name }: Op): Identity {
    const counts = this.counted();
    const step = counts.branch === 0 ? edge.stepOf(name) : mix(counts.branch, edge.stepOf(name));
    return stepOf(own, step, counts.next(step));
  }

  succeeded({ op, result, outcome }: Request): void {
    this.resume(op, result, outcome === DEGRADED);
  }

  ended(_: Request, op: Op, response: Response): void {
    if (response.status === 'ok') this.resume(op, response.value, response.degraded === true);
    else this.failed(op, response);
  }

  private resume({ isRead }: Op, value: Json, isDegraded: boolean): void {
    this.last = value === null ? MISSING : OK;
    if (isRead === false) this.hasChanged = true;
    if (isRead === true || value !== null) this.value = value;
    if (isDegraded) this.isDegraded = true;
    this.proceed();
  }

  private failed({ isRead }: Op, response: Response): void {
    // A cache knows that the key has no value. That is neither a failure nor a miss.
    this.isOpen = response.code !== 'known-null';
    this.last = this.isOpen ? resultOf(response) : OK;
    if (isRead && !this.isOpen) this.value = null;
    if (!isRead && response.status === 'unknown') this.hasChanged = true;
    this.proceed();
  }

  // ---- branches

  private split({ targets }: Instruction): void {
    const { server, request } = this;
    const fork: Fork = {
      parent: this,
      incarnation: server.node.incarnation,
      branches: [],
      open: targets.length,
    };
    server.addTasks(targets.length);
    for (const first of targets) {
      const branch = new Task(request, this.op, first, fork);
      branch.value = this.value;
      if (request.identity !== undefined)
        branch.counted().branch = mix(this.counted().branch, ++this.counted().branches);
      fork.branches.push(branch);
      server.tier.loop.after(0, branch);
    }
  }

  /** A branch begins. */
  run(): void {
    const { node, tier } = this.server;
    if (node.incarnation !== this.fork!.incarnation) return;
    if (node.plain === true) this.proceed();
    else tier.world.callback(node, this.proceed.bind(this));
  }

  private join(branches: readonly Task[]): void {
    let failure: Relayed | undefined;
    for (const branch of branches) {
      failure ??= branch.last;
      this.hasChanged ||= branch.hasChanged;
      this.isDegraded ||= branch.isDegraded;
    }
    const { value } = branches.at(-1)!;
    this.last = failure ?? (value === null ? MISSING : OK);
    this.isOpen = failure !== undefined;
    if (this.last === OK) this.value = value;
    this.proceed();
  }

  get jobClass(): string | undefined {
    return this.request.jobClass;
  }

  get tracedId(): number | undefined {
    return this.request.tracedId;
  }

  private get server(): Server {
    return this.request.server as Server;
  }

  private get trunk(): Task {
    return this.fork?.parent.trunk ?? this;
  }

  private counted(): Counts {
    this.counts ??= new Counts();
    return this.counts;
  }
}
