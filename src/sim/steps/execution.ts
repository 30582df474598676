/**
 * Runs the compiled steps of one request.
 *
 * An execution is a process, but not a generator: it is a small frame that points at its current instruction. Nested
 * generators would each have to be created for every step and resumed for every event, which is several times slower.
 */
import type { Json } from '../../kernel/json.js';
import type { Context } from '../../model/context.js';
import type { Meta } from '../../model/extensions.js';
import type { WorkOptions } from '../../model/job.js';
import { type CallResult, type Request, type RequestSpec, unknownOutcome } from '../../model/message.js';
import type { Caller } from '../../model/params.js';
import type { Callee } from '../../model/policy.js';
import type { Process, Resumed, Wait } from '../../model/process.js';

/**
 * Begins one step for one request. Returns the event that the step waits for, the nested steps to run, or `undefined`
 * if the step is complete.
 */
export type RunStep = (execution: Execution) => Wait | Sequence | undefined;

/** Compiled steps that run one after the other. */
export interface Sequence {
  readonly kind: 'sequence';
  first: Instruction | undefined;
  /** The step that contains this sequence. It is `undefined` for a whole operation and for a concurrent branch. */
  readonly parent: Instruction | undefined;
  /** Called after the last step. If it returns true, the sequence runs again. */
  readonly repeats: ((execution: Execution) => boolean) | undefined;
}

/** A compiled step, linked to its place in the program. */
export interface Instruction {
  run: RunStep;
  readonly testsResult: boolean;
  readonly sequence: Sequence;
  next: Instruction | undefined;
}

/** The result of a call that returned the code `known-null`. */
export const KNOWN_NULL: CallResult = { ok: true, value: null, degraded: false };
/** The response to a request whose deadline passed before its next step. */
export const LATE: CallResult = { ok: false, status: 'failed', error: 'deadline exceeded' };
/** Its reader takes the value at once, so one object serves all requests. */
const WAITING = { done: false as const, value: undefined as unknown as Wait };

export class Execution implements Process<CallResult> {
  /** The result of the last call. */
  last: CallResult | undefined = undefined;
  /** Whether the last call failed or returned `no`, and no `if` has tested that result yet. */
  open = false;
  /** The response. Once it is set, no further step begins. */
  response: CallResult | undefined = undefined;
  /** The value that the calls have returned so far. */
  value: Json = null;
  degraded = false;
  /** Whether a call has changed something, or may have. */
  changed = false;
  /** The total time spent so far on `per item` work. */
  itemTime = 0;
  /**
   * The `meta` of the calls. It begins with the inherited entries of the request. A step adds an entry for its nested
   * steps by running them in a {@link branch} and setting this field there.
   */
  meta: Meta | undefined;
  /** How often each step has been counted by {@link count}. */
  private counts: number[] | undefined = undefined;
  private current: Instruction | undefined = undefined;
  /** The process that the current step runs, if it has one. */
  private inner: Process<unknown> | undefined = undefined;
  /** The kind of call that the current step waits for, and the value of `changed` before that call. */
  private calling: 'read' | 'write' | undefined = undefined;
  private hadChanged = false;

  /**
   * @param start the steps to run
   * @param caller makes the calls in place of the node, if it is given
   * @param work the options of the jobs that the steps queue
   * @param trunk for a concurrent branch, the execution of the whole operation
   */
  constructor(
    private start: RunStep | undefined,
    readonly request: Request,
    // biome-ignore lint/suspicious/noExplicitAny: only the model's resources matter here
    readonly ctx: Context<any>,
    private readonly caller: Caller | undefined,
    readonly work?: WorkOptions,
    private readonly trunk?: Execution,
  ) {
    const inherited = request.meta?.inherited;
    this.meta = inherited && { inherited };
  }

  // ---- for steps

  /** Calls one of these nodes and records the result. Without `f`, the call has the operation of the request. */
  call(to: Callee, f: string = this.request.f): Wait | undefined {
    const { key, items } = this.request;
    const given = this.request.value ?? this.value;
    // A `cas` carries [expected, new]. If it is forwarded as a write, send only the new value.
    const dropsCondition = this.request.f === 'cas' && this.ctx.kinds.kindOf(f) === 'write';
    const value = dropsCondition && Array.isArray(given) ? (given[1] ?? null) : given;
    const plain: RequestSpec = items === undefined ? { f, key, value } : { f, key, value, items };
    const request = this.meta === undefined ? plain : { ...plain, meta: this.meta };
    this.calling = this.ctx.kinds.isRead(f) ? 'read' : 'write';
    this.hadChanged = this.changed;
    // Assume a change before making the call, because this step may be cancelled while it waits.
    if (this.calling === 'write') this.changed = true;
    if (this.caller !== undefined) return this.run(this.caller.call(to, request));
    return { kind: 'call', to, request, policy: undefined };
  }

  /** Runs a process as the current step, for steps that need more than one wait. */
  run(process: Process<unknown>): Wait | undefined {
    this.inner = process;
    return this.resumeStep(undefined);
  }

  /** Records the result of a call or branch for the next `if`. If a write returns no value, the earlier value is kept. */
  record(result: CallResult, isRead: boolean): void {
    this.last = result;
    this.open = !result.ok;
    if (!result.ok) return;
    if (isRead || result.value !== null) this.value = result.value;
    if (result.degraded) this.degraded = true;
  }

  /** Adds one to the request's count for a step and returns the new count. `index` comes from `OnNode.counter`. */
  count(index: number): number {
    if (this.trunk !== undefined) return this.trunk.count(index);
    this.counts ??= [0];
    while (this.counts.length <= index) this.counts.push(0);
    return ++this.counts[index]!;
  }

  resetCount(index: number): void {
    (this.trunk ?? this).counts?.fill(0, index, index + 1);
  }

  /** Creates the execution of a concurrent branch, which starts with the current value and `meta`. */
  branch(start: RunStep): Execution {
    const branch = new Execution(start, this.request, this.ctx, this.caller, this.work, this.trunk ?? this);
    branch.value = this.value;
    branch.meta = this.meta;
    return branch;
  }

  // ---- the process

  next(result?: Resumed): IteratorResult<Wait, CallResult> {
    const { start } = this;
    this.start = undefined;
    let action = start === undefined ? this.resumeStep(result) : start(this);
    while (action === undefined || action.kind === 'sequence') {
      const instruction = action?.first ?? this.following();
      if (instruction === undefined || !this.mayBegin(instruction))
        return { done: true, value: this.result() };
      this.current = instruction;
      action = instruction.run(this);
    }
    WAITING.value = action;
    return WAITING;
  }

  return(value: CallResult): IteratorResult<Wait, CallResult> {
    this.inner?.return(undefined);
    return { done: true, value };
  }

  throw(error: unknown): never {
    throw error;
  }

  [Symbol.iterator](): Process<CallResult> {
    return this;
  }

  /** Passes the result of a wait to the current step. Returns the step's next wait, if it has one. */
  private resumeStep(result: Resumed): Wait | undefined {
    let outcome = result;
    if (this.inner !== undefined) {
      const step = this.inner.next(result);
      if (step.done !== true) return step.value;
      this.inner = undefined;
      outcome = step.value;
    }
    if (this.calling !== undefined) this.endCall(outcome as CallResult);
    return undefined;
  }

  private endCall(result: CallResult): void {
    if (!result.ok && result.status !== 'unknown') this.changed = this.hadChanged;
    this.record(!result.ok && result.code === 'known-null' ? KNOWN_NULL : result, this.calling === 'read');
    this.calling = undefined;
  }

  /** The instruction that runs after the current one, or `undefined` at the end of the program. */
  private following(): Instruction | undefined {
    for (let at = this.current; at !== undefined; at = at.sequence.parent) {
      if (at.next !== undefined) return at.next;
      if (at.sequence.repeats?.(this) === true) return at.sequence.first;
    }
    return undefined;
  }

  /** Ends the operation if a failure has not been tested or the deadline has passed. Returns whether it continues. */
  private mayBegin({ testsResult }: Instruction): boolean {
    if (this.response !== undefined) return false;
    if (this.open && !testsResult) this.response = this.last;
    else if (this.ctx.timeLeft(this.request) === 0) this.response = LATE;
    return this.response === undefined;
  }

  /** The result of the steps. An operation's failure becomes `unknown` if an earlier call may have changed something. */
  private result(): CallResult {
    const { response, open, last, value, degraded } = this;
    const outcome = response ?? (open ? last! : { ok: true, value, degraded });
    if (outcome.ok || outcome.status !== 'failed' || !this.changed || this.trunk !== undefined)
      return outcome;
    return { ok: false, status: 'unknown', error: unknownOutcome(outcome.error), code: outcome.code };
  }
}
