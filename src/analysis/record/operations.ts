/** Records the operations of a client group in its flows. The definitions are in `metrics/metrics.ts`. */

import { callOfRun, objectList, put } from '../../kernel/collect.js';
import { type ErrorCode, isAbort } from '../../kernel/error-code.js';
import type { Json } from '../../kernel/json.js';
import type { Instant } from '../../kernel/time.js';
import type { Outcomes } from '../metrics/metrics.js';
import { type FaultRecord, isIdle, type LongestOutage } from '../run-record.js';
import { addDuration } from './durations.js';
import { FlowRecorder, othersIn } from './flow.js';
import type { Period } from './grid.js';
import { OutageRecorder } from './outages.js';
import type { Timeline } from './track.js';

/** An operation in progress. The recorder reuses the object when the operation has ended. */
export class OpenOperation {
  dueAt: Instant = Number.NaN;
  key: Json | undefined = undefined;
  /** The number of its client in the group. */
  client = 0;
  part: Part | undefined = undefined;
  nextFree: OpenOperation | undefined = undefined;
  /** Its number among all operations, among those of its name, and among those of its class of keys. */
  inAll = 0;
  inName = 0;
  inClass = 0;
}

/** The operations with one name and one class of keys. */
export interface Part {
  readonly name: string;
  readonly keyClass: string | undefined;
  readonly flow: FlowRecorder;
  readonly duringFaults: FlowRecorder;
  readonly outages:
    | {
        readonly all: OutageRecorder;
        readonly name: OutageRecorder;
        readonly keyClass: OutageRecorder | undefined;
      }
    | undefined;
}

export interface Ending {
  /** A restarted transaction goes on. An operation that a guard has cut short is `assumed` to succeed at once. */
  readonly outcome: 'ok' | 'no' | 'degraded' | 'fail' | 'info' | 'restarted' | 'assumed';
  readonly code?: ErrorCode | undefined;
  readonly error?: string | undefined;
  /** The error as the table of failures names it. */
  readonly reason?: string;
  /** Set if the client gave up. A timeout error that a server returns does not count. */
  readonly isTimeout?: boolean;
}

/** It has all fields, so that the code that reads endings sees one shape. */
export const OK: Ending = { outcome: 'ok', code: undefined, error: undefined, isTimeout: false, reason: '' };
const ASSUMED: Ending = { outcome: 'assumed' };
const CUT_OFF: Ending = {
  outcome: 'info',
  code: undefined,
  error: undefined,
  isTimeout: true,
  reason: 'no response by the end of the run',
};

export const isFailure = ({ outcome }: Ending): boolean => outcome === 'fail' || outcome === 'info';

export const isAborted = ({ outcome, code }: Ending): boolean =>
  outcome === 'restarted' || (outcome === 'fail' && isAbort(code));

function countIn(
  outcomes: Outcomes,
  outcome: Exclude<Ending['outcome'], 'ok' | 'assumed'>,
  ending: Ending,
): void {
  // V8 is slow to find a field by its name.
  if (outcome === 'info') outcomes.info++;
  else if (outcome === 'fail') outcomes.fail++;
  else if (outcome === 'degraded') outcomes.degraded++;
  else outcomes[outcome]++;
  if (isAborted(ending)) outcomes.aborted++;
  if (isAborted(ending) && ending.code === 'deadlock') outcomes.deadlocks++;
}

export type OperationListener = (operation: OpenOperation, ending: Ending, isDuringFaults: boolean) => void;

/** A series that takes a value for each operation. It is faster than a listener, because a plain success needs no callback. */
export interface OperationSeries {
  readonly track: { add(at: Instant, value: number, count: number): void };
  /** The name or the class of keys of the operations that it takes, unless it takes all. */
  readonly only: string | undefined;
  /** The value of a plain success, unless that is its latency. */
  readonly ofSuccess: number | undefined;
  readonly ofOthers: OperationListener;
}

export interface OperationOptions {
  /** Whether a fault has been active at any time since an instant. Runs without faults omit it. */
  readonly faults?: { activeSince(from: Instant): boolean } | undefined;
  /** Which outages are recorded besides those of all operations. Without it, none are. */
  readonly outages?: 'by name' | 'by name and class' | undefined;
}

const newOperation = (): OpenOperation => new OpenOperation();

export class OperationRecorder {
  readonly listeners = objectList<OperationListener>();
  readonly series = objectList<OperationSeries>();
  /** Clients may replace it, to keep their own fields in the same object. */
  create = newOperation;
  private awaited = { until: -Infinity, ended() {} };
  private readonly parts = objectList<Part>();
  private readonly all = objectList<OpenOperation>();
  private free: OpenOperation | undefined = undefined;
  private readonly outages = new Map<string | undefined, OutageRecorder>();

  constructor(
    private readonly timeline: Timeline,
    readonly group: string,
    private readonly options: OperationOptions,
  ) {
    if (options.outages) this.outagesOf(undefined);
  }

  /** An operation is due now. */
  begin(name: string, key?: Json, keyClass?: string, client = 0): OpenOperation {
    return this.beginIn(this.partOf(name, keyClass), key, client);
  }

  beginIn(part: Part, key: Json | undefined, client: number): OpenOperation {
    const operation = this.free ?? this.all[this.all.push(this.create()) - 1]!;
    this.free = operation.nextFree;
    operation.dueAt = this.timeline.clock.now;
    operation.key = key;
    operation.client = client;
    operation.part = part;
    const { outages } = part;
    if (outages !== undefined) {
      operation.inAll = outages.all.begin();
      operation.inName = outages.name.begin();
      operation.inClass = outages.keyClass?.begin() ?? 0;
    }
    part.flow.start();
    return operation;
  }

  end(operation: OpenOperation, ending: Ending): void {
    this.write(operation, ending);
    if (ending !== OK && ending.outcome === 'restarted') return;
    const isResponse = ending === OK || !isFailure(ending);
    const { outages } = operation.part!;
    outages?.all.end(operation.inAll, isResponse);
    outages?.name.end(operation.inName, isResponse);
    outages?.keyClass?.end(operation.inClass, isResponse);
    if (operation.dueAt <= this.awaited.until) callOfRun(this.awaited.ended);
    operation.part = undefined;
    operation.nextFree = this.free;
    this.free = operation;
  }

  /** Returns the number of operations in progress that were due by an instant, and calls `ended` as each one ends. */
  awaitOperations(until: Instant, ended: () => void): number {
    this.awaited = { until, ended };
    return this.inProgress(until);
  }

  /** The number of operations in progress that were due by an instant. */
  inProgress(dueBy = Infinity): number {
    const { all } = this;
    let count = 0;
    for (let i = 0; i < all.length; i++) if (all[i]!.part !== undefined && all[i]!.dueAt <= dueBy) count++;
    return count;
  }

  /**
   * Records the operations in progress as timed out, because a run waits for them as long as it can. At a guard they get
   * their best possible outcome instead: a bound that is missed even so is missed by the system, and not because of the guard.
   */
  recordUnfinished(isAtGuard: boolean): void {
    const { all } = this;
    for (let i = 0; i < all.length; i++)
      if (all[i]!.part !== undefined) this.write(all[i]!, isAtGuard ? ASSUMED : CUT_OFF);
  }

  flows(): FlowRecorder[] {
    return [...new Set(this.parts.flatMap(({ flow, duringFaults }) => [flow, duringFaults]))];
  }

  /** The longest outage of all operations, of each name, and of each class of keys. */
  outagesIn(period: Period, faults: readonly FaultRecord[]): LongestOutage[] {
    const firstFaultAt = Math.min(...faults.flatMap((fault) => (isIdle(fault) ? [] : fault.from)));
    const active = this.parts
      .filter(({ flow }) => flow.in(period).length > 0)
      .flatMap(({ name, keyClass }) => [undefined, name, keyClass]);
    return Array.from(this.outages, ([operation, own]) => {
      const longest = own.longestIn(period, firstFaultAt);
      return {
        client: this.group,
        operation,
        longest: longest > 0 || active.includes(operation) ? longest : undefined,
      };
    });
  }

  private write(operation: OpenOperation, ending: Ending): void {
    const { flow: outside, duringFaults, name, keyClass } = operation.part!;
    const { faults } = this.options;
    const isDuringFaults = faults?.activeSince(operation.dueAt) === true;
    const flow = isDuringFaults ? duringFaults : outside;
    for (let i = 0; i < this.listeners.length; i++) this.listeners[i]!(operation, ending, isDuringFaults);
    for (let i = 0; i < this.series.length; i++) {
      const { track, only, ofSuccess, ofOthers } = this.series[i]!;
      if (only !== undefined && only !== name && only !== keyClass) continue;
      if (ending !== OK) ofOthers(operation, ending, isDuringFaults);
      else if (ofSuccess !== undefined) track.add(operation.dueAt, ofSuccess, 1);
      else track.add(operation.dueAt, this.timeline.clock.now - operation.dueAt, 1);
    }
    if (ending !== OK && !this.countOutcome(flow, operation, ending)) return;
    flow.end(operation, ending.outcome === 'degraded');
    // A throughput counts a response by the time of its arrival.
    if (!isDuringFaults || faults!.activeSince(this.timeline.clock.now)) return;
    flow.current().completed--;
    outside.current().completed++;
  }

  /** Returns whether the operation has a response. */
  private countOutcome(flow: FlowRecorder, { dueAt }: OpenOperation, ending: Ending): boolean {
    const { outcome } = ending;
    if (outcome === 'assumed') flow.unfinished(dueAt);
    if (outcome === 'assumed' || outcome === 'ok') return outcome === 'ok';
    const { due: outcomes, failures } = othersIn(flow.at(dueAt));
    countIn(outcomes, outcome, ending);
    countIn(othersIn(flow.current()).ended, outcome, ending);
    if (!isFailure(ending)) return outcome !== 'restarted';
    const time = this.timeline.clock.now - dueAt;
    flow.failed(dueAt, ending.reason ?? ending.error);
    if (ending !== CUT_OFF) addDuration(failures, time);
    if (ending.isTimeout) {
      outcomes.timedOut++;
      outcomes.shortestTimeout = Math.min(outcomes.shortestTimeout, time);
    } else if (typeof ending.error === 'string') outcomes.error ??= ending.error;
    return false;
  }

  partOf(name: string, keyClass: string | undefined): Part {
    const { parts } = this;
    for (let i = 0; i < parts.length; i++)
      if (parts[i]!.name === name && parts[i]!.keyClass === keyClass) return parts[i]!;
    return this.addPart(name, keyClass);
  }

  private addPart(name: string, keyClass: string | undefined): Part {
    const { group, timeline, options, parts } = this;
    const flowOf = (isDuringFaults: boolean) =>
      new FlowRecorder(timeline, { kind: 'client', group, part: name, keyClass, isDuringFaults });
    const flow = flowOf(false);
    const outages = options.outages && {
      all: this.outagesOf(undefined),
      name: this.outagesOf(name),
      keyClass: keyClass && options.outages === 'by name and class' ? this.outagesOf(keyClass) : undefined,
    };
    parts.push({ name, keyClass, flow, duringFaults: options.faults ? flowOf(true) : flow, outages });
    return parts.at(-1)!;
  }

  private outagesOf(name: string | undefined): OutageRecorder {
    return this.outages.get(name) ?? put(this.outages, name, new OutageRecorder(this.timeline));
  }
}
