/**
 * Runs the processes (handlers written as generators) of one node.
 *
 * A process is resumed when the event that it waits for occurs. A crash drops all processes. The calls of a process
 * derive their identities from the request that it handles (see `calls/identity.ts`).
 */

import { invariant } from '../../kernel/invariant.js';
import type { Duration } from '../../kernel/time.js';
import type { Ticket, WorkOptions } from '../../model/job.js';
import { type CallResult, type Relayed, type Request, unknownOutcome } from '../../model/message.js';
import type { Call, Process, Resumed, Wait } from '../../model/process.js';
import type { Operation } from '../calls/edge.js';
import { hashOf, type Identity, mix, stepOf } from '../calls/identity.js';
import type { Response } from '../calls/outgoing.js';

export interface ProcessPort {
  /** Reports to an observer which request the next job is for. */
  readonly serves?: ((request: Request | undefined) => void) | undefined;
  /** Calls `run` after a time on the node's clock, unless the node has crashed. */
  readonly later: (after: Duration, run: () => void) => void;
  /** Makes a call, optionally on behalf of an incoming request. */
  readonly call: (
    call: Call,
    identity: Identity,
    request: Request | undefined,
    onResponse: (response: Response) => void,
  ) => Operation;
  readonly abandon: (operation: Operation) => void;
  /** Queues a job at a resource; `started` runs when its service begins, `done` when it ends. Like `ctx.serve`. */
  readonly serve: (
    resource: string,
    work: Duration,
    done: (() => void) | undefined,
    options: WorkOptions | undefined,
    started?: () => void,
  ) => Ticket | undefined;
  readonly release: (resource: string, ticket: Ticket) => void;
  /** Work on a request has begun. */
  readonly begun: (request: Request) => void;
  /** Registers how to stop the work if the request is cancelled. */
  readonly mayStop: (request: Request, stop: () => void) => void;
  /** Returns a number that identifies the callee's node group. It is used to derive the identities of calls. */
  readonly step: (call: Call) => number;
  /** Opens a new session. */
  readonly nextSession: () => number;
}

const MAX_PROCESSES = 1_000_000;

interface Running {
  readonly process: Process<unknown>;
  /** The request that the process handles. */
  readonly request: Request | undefined;
  /** The operation under which its jobs are measured, if required. */
  readonly operation: string | undefined;
  /** Distinguishes concurrent processes for the same request; 0 for the first one. */
  readonly branch: number;
  /** Receives the result. */
  readonly ended: ((result: unknown) => void) | undefined;
  /** The things to release when the process is stopped, or `undefined` if it cannot be stopped. */
  readonly held: Held | undefined;
  /**
   * The callee of the process's first call. `steps` counts the calls to each callee, and is allocated only at the
   * second call.
   */
  firstStep: number | undefined;
  steps: Map<number, number> | undefined;
  /** Number of concurrent processes that it has started. */
  branches: number;
  over: boolean;
}

interface Held {
  /** The nested processes, which are stopped together with this process. */
  readonly inner: Running[];
  readonly operations: Operation[];
  readonly tickets: { readonly resource: string; readonly ticket: Ticket }[];
}

/**
 * A session for calls that no request caused. It has one call at a time, and is not reused after an unknown outcome.
 */
interface Session {
  readonly number: number;
  sequence: number;
}

export class Processes {
  private running = 0;
  private readonly freeSessions: Session[] = [];
  /** Processes that wait for the result of shared work, by key. */
  private readonly shared = new Map<string, Running[]>();

  constructor(private readonly port: ProcessPort) {}

  /** Runs a process until it waits for the first time. */
  start(process: Process, request: Request | undefined, operation: string | undefined): void {
    const canStop = request?.revocable !== undefined;
    const running = this.add({ process, request, operation, branch: 0, ended: undefined, canStop });
    if (canStop) this.port.mayStop(request, () => this.stop(running));
    this.resume(running, undefined);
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
    invariant(this.running <= MAX_PROCESSES, 'more than a million processes on one node');
    // List the fields instead of using an object spread, for speed: this code may run for every call.
    return {
      process,
      request,
      operation,
      branch,
      ended,
      held: canStop ? { inner: [], operations: [], tickets: [] } : undefined,
      firstStep: undefined,
      steps: undefined,
      branches: 0,
      over: false,
    };
  }

  private resume(running: Running, value: Resumed): void {
    if (running.over) return;
    const step = running.process.next(value);
    if (step.done === true) {
      this.end(running);
      running.ended?.(step.value);
    } else this.wait(running, step.value);
  }

  private end(running: Running): void {
    running.over = true;
    this.running--;
  }

  /** Stops a process whose request was cancelled, and releases everything that the process holds. */
  private stop(running: Running): void {
    if (running.over) return;
    running.process.return(undefined);
    this.end(running);
    if (running.held === undefined) return;
    const { inner, operations, tickets } = running.held;
    for (const each of inner) this.stop(each);
    for (const operation of operations) if (!operation.over) this.port.abandon(operation);
    for (const { resource, ticket } of tickets) this.port.release(resource, ticket);
  }

  private wait(running: Running, wait: Wait): void {
    switch (wait.kind) {
      case 'sleep':
        this.port.later(wait.duration, () => this.resume(running, undefined));
        return;
      case 'serve':
        this.serve(running, wait.resource, wait.duration, wait.options);
        return;
      case 'acquire':
        this.acquire(running, wait.resource, wait.options);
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
        this.together(running, wait.work, wait.need);
        return;
      case 'share':
        this.share(running, wait.key, wait.work);
    }
  }

  private serve(
    running: Running,
    resource: string,
    duration: Duration,
    options: WorkOptions | undefined,
  ): void {
    const all = this.optionsOf(running, options);
    const done = (how?: 'shed') => this.resume(running, how !== 'shed');
    this.port.serves?.(running.request);
    const ticket = this.port.serve(resource, duration, done, all, this.onStart(running));
    // Resume in a separate event, because a generator must not be resumed while another process is running.
    if (ticket === undefined) this.port.later(0, () => this.resume(running, false));
    else running.held?.tickets.push({ resource, ticket });
  }

  private acquire(running: Running, resource: string, options: WorkOptions | undefined): void {
    const onStart = this.onStart(running);
    const all = this.optionsOf(running, options);
    this.port.serves?.(running.request);
    const ticket = this.port.serve(resource, Number.POSITIVE_INFINITY, undefined, all, (how?: 'shed') => {
      if (how === 'shed') return this.resume(running, undefined);
      onStart?.();
      this.resume(running, ticket);
    });
    if (ticket === undefined) this.port.later(0, () => this.resume(running, undefined));
    else running.held?.tickets.push({ resource, ticket });
  }

  private onStart({ request }: Running): (() => void) | undefined {
    return request?.revocable === 'on-start' ? () => this.port.begun(request) : undefined;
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
    const operation = this.port.call(call, request, request, (response) =>
      this.resume(running, relayedOf(response)),
    );
    operation.relayed = true;
    running.held?.operations.push(operation);
  }

  private makeCalls(running: Running, calls: readonly Call[], need: number | undefined): void {
    const operations: Operation[] = [];
    const onResult = this.gather(running, calls.length, need, () => {
      for (const other of operations) if (!other.over) this.port.abandon(other);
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
    if (size === 0) this.port.later(0, () => this.resume(running, results));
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
    const { request } = running;
    if (request !== undefined)
      return this.port.call(call, this.identityOf(running, request, call), request, onResponse);
    const session = this.freeSessions.pop() ?? { number: this.port.nextSession(), sequence: 0 };
    const sequence = ++session.sequence;
    const identity = { session: session.number, sequence, operationSeed: mix(session.number, sequence) };
    return this.port.call(call, identity, undefined, (response) => {
      if (response.status !== 'unknown') this.freeSessions.push(session);
      onResponse(response);
    });
  }

  /** Derives a call's identity from the request, the callee and the number of earlier calls to that callee. */
  private identityOf(running: Running, request: Request, call: Call): Identity {
    const target = mix(this.port.step(call), hashOf(call.request.f));
    const step = running.branch === 0 ? target : mix(running.branch, target);
    if (running.firstStep === undefined) {
      running.firstStep = step;
      return stepOf(request, step, 1);
    }
    running.steps ??= new Map<number, number>().set(running.firstStep, 1);
    const round = (running.steps.get(step) ?? 0) + 1;
    running.steps.set(step, round);
    return stepOf(request, step, round);
  }

  // ---- several processes

  private together(running: Running, work: readonly Process<CallResult>[], need: number | undefined): void {
    const { request, operation } = running;
    const canStop = running.held !== undefined || need !== undefined;
    const all: Running[] = [];
    const onResult = this.gather(running, work.length, need, () => {
      for (const one of all) this.stop(one);
    });
    for (const [i, process] of work.entries()) {
      const branch = mix(running.branch, ++running.branches);
      const ended = (result: unknown) => onResult(i, result as CallResult);
      const one = this.add({ process, request, operation, branch, ended, canStop });
      all.push(one);
      this.port.later(0, () => this.resume(one, undefined));
    }
    running.held?.inner.push(...all);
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

/** The placeholder result for a call that had not finished when the process continued. */
const IN_PROGRESS: CallResult = { ok: false, status: 'unknown', error: unknownOutcome('still in progress') };

function resultOf({ status, value, error = status, code, degraded }: Response): CallResult {
  if (status === 'ok') return { ok: true, value, degraded: degraded === true };
  if (status === 'unknown') return { ok: false, status, error: unknownOutcome(error), code };
  return { ok: false, status: status === 'no' ? status : 'failed', error, code };
}

function relayedOf(response: Response): Relayed {
  const timedOut = response.status === 'unknown' && response.from === undefined;
  const kind = response.failure?.kind;
  const broken = timedOut ? 'timeout' : kind === 'refused' || kind === 'reset' ? kind : undefined;
  if (broken !== undefined) return { ...resultOf(response), broken };
  const { failure, meta } = response;
  return (failure ?? meta) === undefined ? resultOf(response) : { ...resultOf(response), failure, meta };
}
