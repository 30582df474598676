/** What a job does. At a service, it runs the instructions of one request or of one parallel branch, and equals `steps/execution.ts`. */

import { put } from '../../kernel/collect.js';
import { hashOf, mix } from '../../kernel/hash.js';
import type { Json } from '../../kernel/json.js';
import type { Relayed } from '../../model/index.js';
import type { Edge } from '../calls/edge.js';
import { type Identity, stepOf } from '../calls/identity.js';
import type { Response } from '../calls/outgoing.js';
import { LATE } from '../steps/execution.js';
import { resultOf } from '../world/processes.js';
import { Job } from './job.js';
import type { Entry, Instruction, Program } from './program.js';
import { type Caller, DEGRADED, KNOWN_NULL, OK, type Op, type Request } from './request.js';
import type { Server } from './server.js';

/** The behaviour of a node whose tasks run a program. */
export interface RunsSteps {
  readonly program: Program;
}

/** A success without a value. */
const MISSING: Relayed = { ...OK };

/** Branches that run at the same time. */
interface Fork {
  readonly parent: Task;
  readonly branches: Task[];
  open: number;
}

/** What few tasks need. */
class Counts {
  /** The rounds of a step by its name, and of calls by their target. Most tasks count only one thing, and need no map. */
  private first: string | number | undefined = undefined;
  private roundsOfFirst = 0;
  private rounds: Map<string | number, number> | undefined = undefined;
  /** The number that distinguishes the calls of this branch, and the number of branches that it has begun. */
  branch = 0;
  branches = 0;

  next(of: string | number): number {
    this.first ??= of;
    if (of === this.first) return ++this.roundsOfFirst;
    this.rounds ??= new Map();
    return put(this.rounds, of, (this.rounds.get(of) ?? 0) + 1);
  }

  reset(of: string): void {
    if (of === this.first) this.roundsOfFirst = 0;
    else this.rounds?.delete(of);
  }
}

export class Task extends Job implements Caller {
  private readonly server: Server;
  /** Only a service has one. */
  private readonly program: Program | undefined;
  /** The instruction after the one that is running or waiting. */
  private resumeAt: Instruction | undefined = undefined;
  /** That of its last request. */
  private entry: Entry | undefined = undefined;
  /** Set for a branch. */
  private fork: Fork | undefined = undefined;
  /** The result of the last call. */
  private last: Relayed | undefined = undefined;
  /** Whether `last` is a failure that no step has handled. */
  private isFailing = false;
  private value: Json = null;
  private isDegraded = false;
  /** Whether a write may have taken effect. */
  private hasChanged = false;
  private counts: Counts | undefined = undefined;

  constructor(server: Server, request: Request) {
    super(server.jobs, request);
    this.server = server;
    this.program = (server.behaviour as Partial<RunsSteps>).program;
  }

  /** Runs instructions until one of them waits. A request that has just got its thread begins with the first one. */
  proceed(begins: boolean): void {
    const { request, program } = this;
    if (program === undefined) {
      this.server.behaviour.proceed!(this, begins);
      return;
    }
    let step = this.resumeAt;
    if (begins === true && this.fork === undefined) {
      if (this.entry?.requested !== request.op) this.entry = program.entryOf(request.op);
      step = this.entry.first;
    }
    for (; step !== undefined; step = this.resumeAt) {
      if ((this.isFailing === true || request.extras !== undefined) && step.isStep && this.endsBefore(step))
        break;
      this.resumeAt = step.next;
      if (step.station !== undefined)
        step.station.work(step.draws === undefined ? step.time! : step.draws.take(), this);
      else if (step.callee !== undefined) this.call(step);
      else if (step.opcode === 'fork') this.split(step);
      else {
        this.jump(step);
        continue;
      }
      // The step waits. `Job.run` resumes the task after work, and `answered` or `ended` after a call.
      return;
    }
    this.finish();
  }

  passFirstStep(): void {
    this.entry = this.program!.entryOf(this.request.op);
    this.resumeAt = this.entry.first!.next;
  }

  /** A failure that the step does not test, or the deadline, ends the request. */
  private endsBefore({ testsResult }: Instruction): boolean {
    if (this.isFailing && !testsResult) return true;
    const isLate = this.server.isLate(this.request);
    if (isLate) this.failWith(LATE);
    return isLate;
  }

  private failWith(failure: Relayed): void {
    this.last = failure;
    this.isFailing = true;
  }

  private jump(step: Instruction): void {
    const { last } = this;
    switch (step.opcode) {
      case 'if missing':
        if (last === MISSING) this.resumeAt = step.targets[0];
        return;
      case 'end':
        if (step.draws !== undefined && !step.failures!.hits(step.draws.take())) return;
        if (step.failure !== undefined) this.failWith(step.failure);
        this.resumeAt = undefined;
        return;
      case 'if failed':
      case 'if no':
        if (last === undefined || last.ok || (last.status === 'no') !== (step.opcode === 'if no')) return;
        this.isFailing = false;
        this.resumeAt = step.targets[0];
        return;
      case 'choose':
        this.choose(step);
        return;
      case 'repeat':
        this.trunk.counted().reset(step.name);
        return;
      case 'again':
        if (!this.isFailing && this.trunk.counted().next(step.name) < step.amounts[0]!)
          this.resumeAt = step.targets[0];
    }
  }

  private choose({ name, choice, targets }: Instruction): void {
    const purpose = hashOf(`${name}/${this.trunk.counted().next(name)}`);
    const way = choice!.choose(this.request.identity!.operationSeed, purpose);
    if (way < targets.length) this.resumeAt = targets[way];
  }

  private finish(): void {
    const { server, request, fork, isFailing } = this;
    server.tasks--;
    if (fork !== undefined) {
      if (--fork.open === 0) fork.parent.join(fork.branches);
      return;
    }
    const outcome = isFailing === true ? this.failure() : this.isDegraded === true ? DEGRADED : OK;
    const value = isFailing === true ? null : this.value;
    this.release();
    server.respond(request, outcome, value);
  }

  private failure(): Relayed {
    const last = this.last!;
    return last.ok || last.status !== 'failed' || !this.hasChanged
      ? last
      : resultOf({ ...last, status: 'unknown', value: null });
  }

  /** Frees its thread, and makes it ready for another request. */
  private release(): void {
    this.value = null;
    this.last = this.counts = this.fork = undefined;
    this.isFailing = this.isDegraded = this.hasChanged = false;
    this.end();
  }

  // ---- calls

  get source(): Request {
    return this.request;
  }

  private call(step: Instruction): void {
    const { request } = this;
    const op = step.op ?? this.entry!.op;
    const route =
      step.route !== undefined && step.route.op.index === op.index
        ? step.route
        : this.program!.routeOf(step, op);
    const own = request.identity;
    route.call(
      this,
      request,
      request.value ?? this.value,
      own === undefined || !route.needsIdentity ? undefined : this.identityOf(own, route.edge, op),
    );
  }

  private identityOf(own: Identity, edge: Edge, { name }: Op): Identity {
    const counts = this.counted();
    const step = counts.branch === 0 ? edge.stepOf(name) : mix(counts.branch, edge.stepOf(name));
    return stepOf(own, step, counts.next(step));
  }

  answered({ op, result, outcome }: Request): void {
    if (outcome === KNOWN_NULL) this.knowsNull(op);
    else this.succeeded(op, result, outcome === DEGRADED);
    this.proceed(false);
  }

  ended(response: Response, op: Op): void {
    if (response.status === 'ok') this.succeeded(op, response.value, response.degraded === true);
    else if (response.code === 'known-null') this.knowsNull(op);
    else this.failWith(resultOf(response));
    if (!op.isRead && response.status === 'unknown') this.hasChanged = true;
    this.proceed(false);
  }

  private succeeded({ isRead }: Op, value: Json, isDegraded: boolean): void {
    this.last = value === null ? MISSING : OK;
    if (isRead === false) this.hasChanged = true;
    if (isRead === true || value !== null) this.value = value;
    if (isDegraded) this.isDegraded = true;
  }

  private knowsNull({ isRead }: Op): void {
    this.last = OK;
    if (isRead === true) this.value = null;
  }

  // ---- branches

  private split(step: Instruction): void {
    if (step.targets.length === 0) step.targets = step.branches.flatMap((create) => create());
    const { targets } = step;
    const { server, request } = this;
    const fork: Fork = {
      parent: this,
      branches: [],
      open: targets.length,
    };
    server.addTasks(targets.length);
    for (const first of targets) {
      const branch = this.jobs.take(request) as Task;
      branch.fork = fork;
      branch.entry = this.entry;
      branch.resumeAt = first;
      branch.value = this.value;
      if (request.identity !== undefined)
        branch.counted().branch = mix(this.counted().branch, ++this.counted().branches);
      fork.branches.push(branch);
      server.tier.loop.after(0, branch);
    }
  }

  private join(branches: readonly Task[]): void {
    const { value } = branches.at(-1)!;
    let failure: Relayed | undefined;
    for (const branch of branches) {
      if (branch.isFailing) failure ??= branch.last;
      this.hasChanged ||= branch.hasChanged;
      this.isDegraded ||= branch.isDegraded;
      branch.release();
    }
    this.last = failure ?? (value === null ? MISSING : OK);
    this.isFailing = failure !== undefined;
    if (this.last === OK) this.value = value;
    this.proceed(false);
  }

  private get trunk(): Task {
    return this.fork?.parent.trunk ?? this;
  }

  private counted(): Counts {
    this.counts ??= new Counts();
    return this.counts;
  }
}
