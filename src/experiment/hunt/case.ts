/**
 * One case of a hunt: runs the scenario generated for a seed, and checks its correctness.
 *
 * Performance is not checked, because it means little under random faults. Each failure gets a signature, which
 * identifies the same failure when the case is shrunk.
 */

import type { Evaluation } from '../../analysis/check/evaluation.js';
import { linearizableIn } from '../../analysis/check/linearizable-object.js';
import type { Disturbance } from '../../analysis/check/recovery.js';
import { emptyMetrics } from '../../analysis/metrics/metrics.js';
import type { Activity, HuntResult } from '../../analysis/results/hunt.js';
import type { ConditionRecord, RunRecord, ViolationRecord } from '../../analysis/run-record.js';
import { mapped } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { isCorrectness } from '../../scenario/expectations/bounded.js';
import { type Expectation, evaluate } from '../../scenario/expectations/index.js';
import { statisticsOf } from '../../scenario/expectations/workload-statistics.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Fault } from '../../sim/faults/index.js';
import { contextOf, operationOf } from '../explain/detail/context.js';
import { disturbanceOf } from '../run/disturbance.js';
import { byProcesses } from '../run/node-names.js';
import { hasPrograms } from '../run/simulate/programs.js';
import { type Models, type SimulateOptions, simulate } from '../run/simulate.js';
import { activityOf, recoveryOf } from './activity.js';
import { addExercised, watchHandlers } from './exercised-parts.js';
import { successesOf } from './successes.js';

/** A failure of a case. */
export interface Failure {
  /** Identifies the kind of failure, such as `linearizable(app)` or `invariant(db): leader-completeness`. */
  readonly signature: string;
  readonly explanation: string;
  /** Describes the state of the system at the failure, such as the leader and the active faults. */
  readonly context: string;
  /** Set if the failure names processes: the texts of the faults, with clients named in the same way. */
  readonly faults?: string[];
  /** The time by which the failure had occurred. A run that reproduces it need not be longer. */
  readonly at: Instant;
  /** When the operations began that the checker names. */
  readonly named?: readonly Instant[];
  /**
   * The expectations that a scenario needs in order to detect this failure. The list is empty if every run detects it
   * anyway. Outcomes sent between threads list only invariants, because other expectations may contain functions.
   */
  readonly expect: readonly Expectation[];
}

export interface CaseOutcome {
  readonly kind: 'case';
  readonly seed: string;
  readonly digest: string;
  readonly events: number;
  readonly operations: number;
  readonly activity: Activity;
  /**
   * The failures of the case, or an empty list if it passed. Invariant violations come before failed history checks,
   * because they are closer to the cause.
   */
  readonly failures: readonly Failure[];
  /** All expectations that were checked, and the number of operations or checks for each. */
  readonly expectations: HuntResult['expectations'];
  /** Why the case is inconclusive, if it is. */
  readonly unknown: string | undefined;
  /** Set if a program did not return, which takes seconds, or could not start, which no other seed changes. */
  readonly endsHunt?: true;
  /** See `Evaluation.mistake`. It ends a hunt, but only rules out a candidate of shrinking. */
  readonly mistake?: string;
  readonly uncontrolled?: readonly string[];
  readonly sqlErrors?: readonly string[];
  readonly conditions: readonly ConditionRecord[];
  /** The keys of the parts that the case exercised; see `exercised-parts.ts`. */
  readonly exercised: readonly string[];
  /** The kind and planned duration of each fault, and whether it had any effect. */
  readonly faults: readonly { readonly kind: string; readonly hit: boolean; readonly length: Duration }[];
}

declare module '../run/job.js' {
  interface Outcomes {
    readonly case: CaseOutcome;
  }
}

/** Runs a scenario with its own seed, and checks it. */
export function runCase(
  scenario: Scenario,
  models: Models,
  options: CaseOptions & Pick<SimulateOptions, 'steer' | 'journal'> = {},
): CaseOutcome {
  const { seed } = scenario;
  const exercised = new Set<string>();
  const steer: SimulateOptions['steer'] = (world) => {
    watchHandlers(scenario, world, exercised);
    options.steer?.(world);
  };
  const needsDisturbance = scenario.expect.some(({ kind }) => kind === 'recovers' || kind === 'own');
  const { record } = simulate(scenario, models, {
    seed,
    ...options,
    steer,
    histories: 'all',
    hasOneWindow: true,
  });
  addExercised(scenario, record, exercised);
  return evaluated(
    scenario,
    models,
    record,
    needsDisturbance ? disturbanceOf(scenario, record, models, options) : undefined,
    [...exercised],
  );
}

export type CaseOptions = Pick<SimulateOptions, 'onSend' | 'queue' | 'shuffleTies' | 'freeze'>;

function evaluated(
  scenario: Scenario,
  models: Models,
  record: RunRecord,
  disturbance: Disturbance | undefined,
  exercised: readonly string[],
): CaseOutcome {
  const { seed, digest, events, faults, conditions } = record;
  const failures = mapped(record.violations, (violation) => brokenRule(record, violation));
  let unknown = failures.length > 0 ? undefined : record.stopped;
  // A store that only serves programs may leave its invariants unchecked, unless the file lists them as expectations.
  const isDemanded = !hasPrograms(scenario) || scenario.expect.some(({ kind }) => kind === 'invariant');
  const expectations = invariantChecks(record, scenario).filter(({ checked }) => isDemanded || checked > 0);
  const evidence = {
    scenario,
    record,
    metrics: emptyMetrics(scenario),
    isHunt: true,
    linearizable: linearizableIn(models),
    disturbance,
  };
  let mistake: string | undefined;
  for (const expectation of scenario.expect) {
    if (!isCorrectness(expectation) || expectation.kind === 'invariant') continue;
    const evaluation = evaluate(expectation, evidence);
    const { verdict, checked: count, reason, observed, idle } = evaluation;
    mistake ??= evaluation.mistake;
    const tooShort = idle === 'too short' && count === 0 && reason;
    expectations.push({
      expectation: expectation.text,
      checked: count,
      ...(tooShort && { tooShort }),
      ...(evaluation.lacksTime && { skippedRuns: 1 }),
    });
    if (verdict === 'inconclusive' && !idle) unknown ??= `${expectation.text}: ${reason ?? observed}`;
    // With random faults, a case may have nothing to check. That is not a failure of the model.
    if (verdict === 'fail' && count !== 0) failures.push(brokenExpectation(record, expectation, evaluation));
  }
  const operations = record.clients.reduce((sum, client) => sum + client.operations.length, 0);
  const values = scenario.clients.flatMap((group) => statisticsOf(group, record));
  return {
    kind: 'case',
    seed,
    digest,
    events,
    operations,
    activity: {
      ...activityOf(record, scenario.duration, recoveryOf(scenario, models)),
      ...(hasPrograms(scenario) && { successes: successesOf(record) }),
      ...(values.length > 0 && { statistics: { seed, values } }),
    },
    failures: distinct(failures),
    expectations,
    unknown,
    ...((record.aborted === 'hung' || cannotStart(record)) && { endsHunt: true }),
    ...(mistake && { mistake }),
    ...(record.uncontrolled && { uncontrolled: record.uncontrolled }),
    ...(record.sqlErrors && { sqlErrors: record.sqlErrors.map(({ text }) => text) }),
    conditions,
    exercised,
    faults: mapped(faults, ({ kind, affected }, i) => ({
      kind,
      hit: affected > 0,
      length: lengthOf(scenario.faults[i]!, scenario.duration),
    })),
  };
}

const brokenRule = (record: RunRecord, { group, rule, at, node, explanation }: ViolationRecord): Failure => ({
  signature: `invariant(${group}): ${rule}`,
  explanation: `${rule} violated on ${node}: ${explanation}`,
  context: contextOf(record, { window: [], at, node }).context,
  at,
  expect: record.rules.some((each) => each.group === group && each.rule === rule)
    ? [{ kind: 'invariant', text: `invariant(${group}.${rule})`, group, rule }]
    : [],
});

function brokenExpectation(record: RunRecord, expectation: Expectation, evaluation: Evaluation): Failure {
  const { reason, observed, window, at, onset, steps } = evaluation;
  const ends = window.map(({ client, id }) => operationOf(record, client, id).completedAt ?? 0);
  return {
    signature: expectation.text,
    explanation: reason ?? observed,
    context: contextOf(record, { window, at, node: undefined, ...onset, steps }).context,
    ...(window.length > 0 && { faults: record.faults.map(({ text }) => byProcesses(text, record)) }),
    at: at ?? (Math.max(...ends, 0) || record.endedAt),
    named: window.map(({ client, id }) => operationOf(record, client, id).invokedAt),
    expect: [expectation],
  };
}

/** Returns how long a fault lasts within the run. For a clock jump, it returns the size of the jump. */
function lengthOf({ at, duration = Infinity, action }: Fault, end: Instant): Duration {
  if (action.kind === 'restart' || action.kind === 'request') return 0;
  if (action.kind === 'clock' && action.drift === 0) return Math.abs(action.jump);
  return Math.max(0, Math.min(duration, end - at));
}

/** Reports how many times the invariants were checked, as the scenario states them. The other rules count for their group. */
function invariantChecks({ rules }: RunRecord, { expect }: Scenario): CaseOutcome['expectations'][number][] {
  const times = new Map<string, number>();
  for (const { group, rule, checked } of rules) {
    const isStated = (name: string | undefined) =>
      expect.some((each) => each.kind === 'invariant' && each.group === group && each.rule === name);
    const add = (name: string) => times.set(name, (times.get(name) ?? 0) + checked);
    if (isStated(rule)) add(`invariant(${group}.${rule})`);
    if (!isStated(rule) || isStated(undefined)) add(`invariant(${group})`);
  }
  return mapped([...times], ([expectation, checked]) => ({ expectation, checked }));
}

/** The first failure of each signature. */
function distinct(failures: readonly Failure[]): readonly Failure[] {
  return failures.filter(
    ({ signature }, i) => failures.findIndex((other) => other.signature === signature) === i,
  );
}

/** Whether a program needed something that is not simulated, before any fault had an effect or any operation succeeded. */
const cannotStart = ({ aborted, faults, clients }: RunRecord): boolean =>
  aborted === 'unsimulated' &&
  faults.every(({ affected }) => affected === 0) &&
  clients.every(({ operations }) => operations.every(({ outcome }) => outcome !== 'ok'));
