/**
 * The input and the outcome of one run. Both survive a structured clone (including Maps, typed arrays and `Infinity`),
 * so the run may take place in any thread.
 */

import type { Evaluation } from '../../analysis/check/evaluation.js';
import type { Operation } from '../../analysis/history/history.js';
import type { System } from '../../analysis/results/system.js';
import type { RunRecord, ViolationRecord } from '../../analysis/run-record.js';
import type { Instant } from '../../kernel/time.js';
import type { ModelFiles, Models } from '../../scenario/source.js';
import type { PlannedScenario } from './run-plan.js';
import type { SimulateOptions } from './simulate.js';
import type { RunSummary } from './summary.js';
import type { Pilot } from './warm-up.js';

/** Options that must be the same for all runs of an experiment. */
export type RunOptions = Pick<SimulateOptions, 'engine' | 'queue' | 'shuffleTies' | 'histories'>;

/** A scenario to run with many seeds, such as one point of a sweep. Worker threads load its models from `modelFiles`. */
export interface Point {
  /** Name in progress and errors: `raft.yaml`, or `queue.yaml: servers 2` in a sweep. */
  readonly name: string;
  readonly scenario: PlannedScenario;
  readonly models: Models;
  readonly modelFiles: ModelFiles;

  /** The seed whose run gets span tracing, if the scenario is a system. */
  readonly followed?: string | undefined;
  /** Replaces `simulate` for measured runs in this thread, so that the caller can keep a run. It is not sent to workers. */
  readonly simulateHere?: ((seed: string) => RunRecord) | undefined;
}

export interface FinishedRun {
  readonly kind: 'finished';
  readonly seed: string;
  readonly summary: RunSummary;
  /** The time window to trace if the report shows this run. */
  readonly span: Span | undefined;
  /** The violation to explain if the report shows this run. If it is set, `span` is `undefined`. */
  readonly subject?: Subject;
  /** The system view, if the run had span tracing. */
  readonly system?: System;
}

/** A run without a result, because it crashed its worker thread. */
export interface LostRun {
  readonly kind: 'lost';
  readonly seed: string;
  readonly why: string;
  /** Whether the executor dropped it, because its outcome was no longer needed. */
  readonly isDropped?: true;
}

export type RunOutcome = FinishedRun | LostRun;

/** A run that detects the end of the warm-up. */
export interface PilotRun {
  readonly kind: 'pilot';
  readonly seed: string;
  readonly pilot: Pilot;
}

/** The outcomes of jobs, by kind. `hunt/case.ts` adds the outcome of a case. */
export interface Outcomes {
  readonly finished: FinishedRun;
  readonly lost: LostRun;
  readonly pilot: PilotRun;
}

/** A time window of a run that is worth tracing. */
export interface Span {
  readonly from: Instant;
  readonly to: Instant;
  readonly why: string;
  /** True if the end of the window matters most, false if its start does. */
  readonly leadsUp: boolean;
  /** Names of the nodes concerned, most important first. */
  readonly focus: readonly string[];
}

/** A violation in a run that is worth explaining. */
export interface Subject {
  /** The text of the violated expectation, if an expectation names the violation. */
  readonly expectation?: string;
  /** The operations that contradict each other. */
  readonly operations: readonly Owned[];
  /** All operations that the checker names, sorted by invocation. */
  readonly window: readonly Owned[];
  readonly violation: ViolationRecord | undefined;
  /**
   * Set if `violation` is the step that made a liveness condition false. No earlier step contradicts such a step, but the
   * steps until this time may have prevented the recovery.
   */
  readonly aftermathTo?: Instant;
  readonly transaction?: Evaluation['transaction'];
  /** The period in which to look for causes. */
  readonly from: Instant;
  readonly to: Instant;
}

export interface Owned {
  readonly client: string;
  readonly operation: Operation;
}

/** Receives the runs of one variant. */
export interface Collector {
  /** Adds the next outcome, in the order of the seeds. The outcome is shared, and must not be changed. */
  add(outcome: RunOutcome): void;
  /**
   * The total number of runs that are known to be needed. It is read after each outcome, and the variant is complete
   * when it has that many. If it is absent, all seeds are used.
   */
  readonly wanted?: number | undefined;
}
