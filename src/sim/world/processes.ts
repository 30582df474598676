/**
 * Runs the processes (handlers written as generators) of one node.
 *
 * A process is resumed when the event that it waits for occurs. A crash drops all processes. The calls of a process
 * derive their identities from the request that it handles (see `calls/identity.ts`).
 */
import { put } from '../../kernel/collect.js';
import { mix } from '../../kernel/hash.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { Ticket, WorkOptions } from '../../model/job.js';
import { type CallResult, type Relayed, type Request, unknownOutcome } from '../../model/message.js';
import type { Batching, Call, Process, Resumed, Wait } from '../../model/process.js';
import type { Edge, Operation } from '../calls/edge.js';
import { type Identity, stepOf } from '../calls/identity.js';
import type { Response } from '../calls/outgoing.js';
import { Batcher, type BatcherPort } from './batcher.js';
import type { WorldCore } from './core.js';
import { type Node, type NodeProcesses, ownSession } from './node.js';
import type { NodeResource } from './resource/node-resource.js';

/** What processes need from the world. */
type ProcessPort = Pick<WorldCore, 'stations' | 'guard'> & BatcherPort;

interface Running {
  readonly process: Process<unknown>;
  /** The request that the process handles. */
  readonly request: Request | undefined;
  /** The operation under which the process's jobs are measured, if they are measured by operation. */
  readonly operation: string | undefined;
  /** Distinguishes concurrent processes for the same request; 0 for the first one. */
  readonly branch: number;
  /** Receives the result. */
  readonly ended: ((result: unknown) => void) | undefined;
  /** The things to release when the process is stopped, or `undefined` if it cannot be stopped. */
  readonly held: Held | undefined;
  /** Its calls so far, counted by callee and operation. */
  calls: CallCount | undefined;
  /** Number of concurrent processes that it has started. */
  branches: number;
  over: boolean;
}

/** An entry in a linked list. A process calls few different operations, so a list is faster than a map. */
interface CallCount {
  readonly step: number;
  round: number;
  readonly next: CallCount | undefined;
}

interface Held {
  /** The nested processes, which are stopped together with this process. */
  readonly inner: Running[];
  readonly operations: Operation[];
  readonly tickets: { readonly resource: NodeResource; readonly ticket: Ticket }[];
  /** Leaves the batch that the process has joined last. */
  leaveBatch?: () => void;
}

/**
 * A session for calls that no request caused. It has one call at a time, and is not reused after an unknown outcome.
 */
interface Session {
  readonly number: number;
  sequence: number;
}

export class Processes implements NodeProcesses {
  requests = 0;
  private running = 0;
  private readonly freeSessions: Session[] = [];
  /** Processes that wait for the result of shared work, by key. */
  private readonly shared = new Map<string, Running[]>();
  private batchers: Map<Batching, Batcher> | undefined = undefined;

  constructor(
    private readonly world: ProcessPort,
    private readonly node: Node,
  ) {}

  /** Runs a process until it waits for the first time. */
  start(process: Process, request: Request | undefined, operation: string | undefined): void {
    const canStop = request?.revocable !== undefined;
    const running = this.add({ process, request, operation, branch: 0, ended: undefined, canStop });
    if (canStop) this.world.callers.mayStop(this.node, request, () => this.stop(running));
    this.resume(running, undefined);
  }

  crash(): void {
    for (const batcher of this.batchers?.values() ?? []) batcher.crash();
  }

  private add({
    process,
    request,
    operation,
    branch,
    ended,
    canStop,
  }: Pick<Running, 'process' | 'request' | 'operation' | 'branch' | 'ended'> & {
    readonly canStop: boolean;
  }): Running {
    this.running++;
    if (request !== undefined) this.requests++;
    this.world.guard(this.running, 'tasks in progress on one node');
    // List the fields instead of using an object spread, for speed: this code may run for every call.
    return {
      process,
      request,
      operation,
      branch,
      ended,
      held: canStop ? { inner: [], operations: [], tickets: [] } : undefined,
      calls: undefined,
      branches: 0,
      over: false,
    };
  }

  private resume(running: Running, value: Resumed): void {
    if (running.over) return;
    let step = running.process.next(value);
    // A process that finds a free server continues within the same event.
    while (step.done !== true && step.value.kind === 'acquire') {
      const ticket = this.acquire(running, step.value.resource, step.value.options);
      if (ticket === undefined) return;
      step = running.process.next(ticket);
    }
    if (step.done === true) {
      this.end(running);
      running.ended?.(step.value);
    } else this.wait(running, step.value);
  }

  private end(running: Running): void {
    running.over = true;
    this.running--;
    if (running.request !== undefined) this.requests--;
  }

  /** Stops a process whose request was cancelled, and releases everything that the process holds. */
  private stop(running: Running): void {
    if (running.over) return;
    running.process.return(undefined);
    this.end(running);
    if (running.held === undefined) return;
    const { inner, operations, tickets } = running.held;
    running.held.leaveBatch?.();
    for (const each of inner) this.stop(each);
    for (const operation of operations) if (!operation.over) this.world.callers.calls.abandon(operation);
    for (const { resource, ticket } of tickets) resource.release(ticket, 'cancelled');
  }

  private wait(running: Running, wait: Wait): void {
    switch (wait.kind) {
      case 'sleep':
        this.world.later(this.node, wait.duration, () => this.resume(running, undefined));
        return;
      case 'alarm':
        setAlarm(this.world, this.node, wait.at, () => this.resume(running, undefined));
        return;
      case 'serve':
        this.serve(running, wait.resource, wait.duration, wait.options);
        return;
      case 'call':
        this.call(running, wait);
        return;
      case 'relay':
        this.relay(running, wait, wait.request);
        return;
      case 'calls':
        this.makeCalls(running, wait.calls, wait.need);
        return;
      case 'together':
        this.together(running, wait.work, wait.need, wait.limit);
        return;
      case 'batch':
        this.batch(running, wait.batching, wait.request);
        return;
      case 'share':
        this.share(running, wait.key, wait.work);
    }
  }

  private serve(running: Running, name: string, duration: Duration, options: WorkOptions | undefined): void {
    const resource = this.resourceFor(running, name);
    const done = (how?: 'shed') => this.resume(running, how !== 'shed');
    const ticket = resource.serve(duration, done, this.optionsOf(running, options), this.onStart(running));
    // Resume in a separate event, so that a process that retries a rejected job cannot block the simulation.
    if (ticket === undefined) this.world.later(this.node, 0, () => this.resume(running, false));
    else running.held?.tickets.push({ resource, ticket });
  }

  /** Requests a server. Returns the ticket if a server is free now; otherwise the process is resumed later. */
  private acquire(running: Running, name: string, options: WorkOptions | undefined): Ticket | undefined {
    const resource = this.resourceFor(running, name);
    if (!resource.hasFreeServer()) {
      this.queueFor(running, resource, options);
      return undefined;
    }
    const ticket = resource.serve(Infinity, undefined, this.optionsOf(running, options))!;
    running.held?.tickets.push({ resource, ticket });
    this.onStart(running)?.();
    return ticket;
  }

  private queueFor(running: Running, resource: NodeResource, options: WorkOptions | undefined): void {
    const ticket = resource.serve(Infinity, undefined, this.optionsOf(running, options), (how?: 'shed') => {
      if (how === 'shed') return this.resume(running, undefined);
      this.onStart(running)?.();
      this.resume(running, ticket);
    });
    if (ticket === undefined) this.world.later(this.node, 0, () => this.resume(running, undefined));
    else running.held?.tickets.push({ resource, ticket });
  }

  /** Finds the resource for the next job of a process, and reports to the observer which request the job is for. */
  private resourceFor({ request }: Running, name: string): NodeResource {
    this.world.spans?.requests.serves(this.node, request);
    return this.world.stations.of(this.node, name);
  }

  private onStart({ request }: Running): (() => void) | undefined {
    return request?.revocable === 'on-start' ? this.begun.bind(this, request) : undefined;
  }

  private begun(request: Request): void {
    this.world.callers.begun(this.node, request);
  }

  private optionsOf(
    { operation, request }: Running,
    given: WorkOptions | undefined,
  ): WorkOptions | undefined {
    const priority = request?.priority;
    if (operation === undefined && priority === undefined) return given;
    if (given === undefined && priority === undefined) return { class: operation! };
    return {
      ...(operation !== undefined && { class: operation }),
      ...(priority !== undefined && { priority }),
      ...given,
    };
  }

  // ---- calls

  private call(running: Running, call: Call): void {
    const operation = this.makeCall(running, call, (response) => this.resume(running, resultOf(response)));
    running.held?.operations.push(operation);
  }

  private relay(running: Running, call: Call, request: Request): void {
    const { callers } = this.world;
    const edge = callers.edge(this.node, call.to, call.policy);
    const operation = callers.call(edge, call, request, request, (response) =>
      this.resume(running, relayedOf(response)),
    );
    running.held?.operations.push(operation);
  }

  private makeCalls(running: Running, calls: readonly Call[], need: number | undefined): void {
    const operations: Operation[] = [];
    const onResult = this.gather(running, calls.length, need, () => {
      for (const other of operations) if (!other.over) this.world.callers.calls.abandon(other);
    });
    for (const [i, call] of calls.entries())
      operations.push(this.makeCall(running, call, (response) => onResult(i, resultOf(response))));
    running.held?.operations.push(...operations);
  }

  /** Collects several results. The process continues when `need` results are `ok`, or when that has become impossible. */
  private gather(
    running: Running,
    size: number,
    need: number | undefined,
    giveUp: () => void,
  ): (i: number, result: CallResult) => void {
    const results = new Array<CallResult>(size).fill(IN_PROGRESS);
    let open = size;
    let missing = need ?? 0;
    if (size === 0) this.world.later(this.node, 0, () => this.resume(running, results));
    return (i, result) => {
      if (open === 0) return;
      results[i] = result;
      open--;
      if (result.ok) missing--;
      if (open > 0 && (need === undefined || (missing > 0 && open >= missing))) return;
      open = 0;
      giveUp();
      this.resume(running, results);
    };
  }

  private makeCall(running: Running, call: Call, onResponse: (response: Response) => void): Operation {
    const { callers } = this.world;
    const { request } = running;
    const edge = callers.edge(this.node, call.to, call.policy);
    if (request === undefined) return this.callInSession(edge, call, onResponse);
    return callers.call(
      edge,
      call,
      identityOf(running, request, edge.stepOf(call.request.f)),
      request,
      onResponse,
    );
  }

  /** Makes a call that no request caused, in one of the node's own sessions. */
  private callInSession(edge: Edge, call: Call, onResponse: (response: Response) => void): Operation {
    const { node } = this;
    const session = this.freeSessions.pop() ?? {
      number: ownSession(node.id, node.taken.sessions++),
      sequence: 0,
    };
    const sequence = ++session.sequence;
    const identity = { session: session.number, sequence, operationSeed: mix(session.number, sequence) };
    return this.world.callers.call(edge, call, identity, undefined, (response) => {
      if (response.status !== 'unknown') this.freeSessions.push(session);
      onResponse(response);
    });
  }

  // ---- several processes

  private together(
    running: Running,
    work: readonly Process<CallResult>[],
    need: number | undefined,
    limit = work.length,
  ): void {
    const { request, operation } = running;
    const canStop = running.held !== undefined || need !== undefined;
    const all: Running[] = [];
    const onResult = this.gather(running, work.length, need, () => {
      for (const one of all) this.stop(one);
    });
    let next = limit;
    // Waiting processes get their branch now, so that the identities of their calls do not depend on the timing.
    for (const [i, process] of work.entries()) {
      const branch = mix(running.branch, ++running.branches);
      const ended = (result: unknown) => {
        if (next < all.length) this.beginSoon(all[next++]!);
        onResult(i, result as CallResult);
      };
      const one = this.add({ process, request, operation, branch, ended, canStop });
      all.push(one);
      if (i < limit) this.beginSoon(one);
    }
    running.held?.inner.push(...all);
  }

  private beginSoon(running: Running): void {
    this.world.later(this.node, 0, () => this.resume(running, undefined));
  }

  private batch(running: Running, batching: Batching, request: Request): void {
    this.batchers ??= new Map();
    const batcher = this.batchers.get(batching) ?? put(this.batchers, batching, this.batcherFor(batching));
    const leave = batcher.join(request, (outcome) => this.resume(running, outcome));
    if (running.held !== undefined) running.held.leaveBatch = leave;
  }

  private batcherFor(batching: Batching): Batcher {
    return new Batcher(this.world, this.node, batching, (process, request, onEnd) => {
      const ended = onEnd as Running['ended'];
      const one = this.add({ process, request, operation: undefined, branch: 0, ended, canStop: false });
      this.beginSoon(one);
    });
  }

  private share(running: Running, key: string, work: () => Process<unknown>): void {
    const waiting = this.shared.get(key);
    if (waiting !== undefined) {
      waiting.push(running);
      return;
    }
    const all = [running];
    this.shared.set(key, all);
    const finish = (result: unknown) => {
      this.shared.delete(key);
      for (const each of all) this.resume(each, result);
    };
    // Start the work without a request, so that cancelling one request does not stop it for the others.
    const process = (function* (): Process {
      finish(yield* work());
    })();
    this.start(process, undefined, running.operation);
  }
}

/** Derives a call's identity from the request, the call's target and the number of earlier calls with that target. */
function identityOf(running: Running, request: Request, target: number): Identity {
  const step = running.branch === 0 ? target : mix(running.branch, target);
  let count = running.calls;
  while (count !== undefined && count.step !== step) count = count.next;
  if (count === undefined) running.calls = count = { step, round: 0, next: running.calls };
  return stepOf(request, step, ++count.round);
}

/** Calls `ring` once: when the wall clock shows `at`, or when it jumps or changes its rate. A crash cancels the alarm. */
function setAlarm(
  world: Pick<WorldCore, 'kernel' | 'later'>,
  node: Node,
  at: Instant,
  ring: () => void,
): void {
  const { clock, incarnation } = node;
  clock.watchers ??= new Set();
  const { watchers } = clock;
  const wake = () => watchers.delete(onChange) && ring();
  const onChange = () => node.incarnation === incarnation && world.later(node, 0, wake);
  watchers.add(onChange);
  world.later(node, Math.max(0, at - clock.wall(world.kernel.now)), wake);
}

/** The placeholder result for a call that had not finished when the process continued. */
const IN_PROGRESS: CallResult = {
  ok: false,
  status: 'unknown',
  error: unknownOutcome('still in progress'),
};

export function resultOf({ status, value, error = status, code, degraded }: Response): CallResult {
  if (status === 'ok') return { ok: true, value, degraded: degraded === true };
  if (status === 'unknown') return { ok: false, status, error: unknownOutcome(error), code };
  return { ok: false, status: status === 'no' ? status : 'failed', error, code };
}

export function relayedOf(response: Response): Relayed {
  const timedOut = response.status === 'unknown' && response.from === undefined;
  const kind = response.failure?.kind;
  const unsent = response.code === 'timeout' ? 'unreachable' : 'refused';
  const broken = timedOut ? 'timeout' : kind === 'refused' ? unsent : kind === 'reset' ? kind : undefined;
  if (broken !== undefined) return Object.assign(resultOf(response), { broken } as const);
  const { failure, meta } = response;
  return (failure ?? meta) === undefined
    ? resultOf(response)
    : Object.assign(resultOf(response), { failure, meta });
}
