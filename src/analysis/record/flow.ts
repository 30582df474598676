/** Records a flow of work. `due` is the instant at which a piece of work was due. */

import type { Instant } from '../../kernel/time.js';
import { createHistogram } from '../metrics/histogram.js';
import { createOutcomes, mergeOutcomes } from '../metrics/metrics.js';
import { addDuration, addDurations, DURATIONS, emptyBatch } from './durations.js';
import { ALL_TIME } from './grid.js';
import type { Durations, Flow, FlowCell } from './time-series.js';
import { anticipate, type CellKind, type Timeline, Track } from './track.js';

/** Errors are free text, so a cell counts further reasons together. */
const REASONS_MAX = 20;

export type FlowCount = Exclude<keyof FlowCell, keyof Durations | 'reasons' | 'others'>;

const FLOW: CellKind<FlowCell> = {
  create: () => ({
    histogram: undefined,
    batch: emptyBatch(),
    size: 0,
    due: 0,
    attempts: 0,
    sent: 0,
    completed: 0,
    unfinished: 0,
    failed: 0,
    degraded: 0,
    failedAttempts: 0,
    hedges: 0,
    fallbacks: 0,
    repeated: 0,
    oneWay: 0,
    reasons: undefined,
    others: undefined,
  }),
  merge(into, from) {
    DURATIONS.merge(into, from);
    for (const count of COUNTS) into[count] += from[count];
    for (const [reason, count] of from.reasons ?? []) addReason(into, reason, count);
    if (from.others === undefined) return;
    mergeOutcomes(othersIn(into).due, from.others.due);
    mergeOutcomes(othersIn(into).ended, from.others.ended);
    DURATIONS.merge(othersIn(into).failures, from.others.failures);
  },
};

const COUNTS = Object.entries(FLOW.create(ALL_TIME)).flatMap(([name, value]) =>
  value === 0 && name !== 'unfinished' && name !== 'size' ? (name as FlowCount) : [],
);

export const othersIn = (cell: FlowCell) =>
  (cell.others ??= { due: createOutcomes(), ended: createOutcomes(), failures: DURATIONS.create() });

anticipate(FLOW, {
  histogram: createHistogram(),
  reasons: new Map(),
  others: othersIn(FLOW.create(ALL_TIME)),
});

export class FlowRecorder extends Track<FlowCell> {
  constructor(
    timeline: Timeline,
    readonly identity: Omit<Flow, 'cells'>,
  ) {
    super(timeline, FLOW);
  }

  current(): FlowCell {
    return this.clock.now < this.to ? this.cell : this.at(this.clock.now);
  }

  /** Work is due now, and makes its first attempt. */
  start(): void {
    const cell = this.current();
    cell.due++;
    cell.attempts++;
  }

  /** An attempt leaves its caller now. One that a breaker or a limit refuses never does. */
  sent(): void {
    this.current().sent++;
  }

  /** Like {@link succeeded}. It takes an object, because passing an instant would allocate memory. */
  end({ dueAt }: { readonly dueAt: Instant }, isDegraded: boolean): void {
    const { now } = this.clock;
    if (isDegraded || dueAt < this.from || now >= this.to) this.succeeded(dueAt, isDegraded);
    else {
      addDuration(this.cell, now - dueAt);
      this.cell.completed++;
    }
  }

  count(due: Instant, what: 'due' | 'attempts' | 'hedges' | 'fallbacks' | 'repeated', count = 1): void {
    this.at(due)[what] += count;
  }

  sentOneWay(): void {
    this.start();
    this.sent();
    this.cell.oneWay++;
  }

  attemptFailed(due: Instant, reason: string): void {
    const cell = this.at(due);
    cell.failedAttempts++;
    addReason(cell, reason, 1);
  }

  succeeded(due: Instant, isDegraded = false, count = 1): void {
    const cell = this.at(due);
    addDurations(cell, Math.round(this.clock.now - due), count);
    if (isDegraded) cell.degraded += count;
    this.current().completed += count;
  }

  /** An edge gives no reason here, because its attempts have one. */
  failed(due: Instant, reason?: string, count = 1): void {
    const cell = this.at(due);
    cell.failed += count;
    if (reason !== undefined) addReason(cell, reason, count);
  }

  /** Records the age of work that is in progress when the run is read. */
  unfinished(due: Instant, count = 1): void {
    const cell = this.at(due);
    cell.unfinished += count;
    addDurations(cell, Math.round(this.clock.now - due), count);
  }
}

function addReason(cell: FlowCell, reason: string, count: number): void {
  cell.reasons ??= new Map();
  const key = cell.reasons.size < REASONS_MAX || cell.reasons.has(reason) ? reason : 'other errors';
  cell.reasons.set(key, (cell.reasons.get(key) ?? 0) + count);
}
