/**
 * Linearizability: whether there is an order in which each operation takes effect at one instant between its invocation
 * and its completion (M. Herlihy and J. Wing, 1990).
 *
 * Each key is checked separately, because a history is linearizable if and only if each key's history is (Herlihy and
 * Wing, §3.3). The searches take turns and share a budget, so that a difficult key cannot hide a simple violation on
 * another key. If a specification throws, the verdict is `inconclusive`.
 */
import { byStart, filtered } from '../../kernel/collect.js';
import { InvariantViolation, invariant } from '../../kernel/invariant.js';
import { listed } from '../../kernel/text.js';
import type { Json, Operation } from '../history/history.js';
import type { ModelResponse } from '../results/check-result.js';
import type { Verdict } from '../verdict.js';
import { explainContradiction, explainStuck, type LinearizabilityFailure, operationName } from './explain.js';
import { explainFailedEffect } from './failed-effects.js';
import {
  type Decision,
  ILLEGAL,
  type Illegal,
  type Specification,
  type State,
} from './objects/specification.js';
import { sameJson, showJson } from './objects/value.js';
import { type Partition, type PartitionOptions, partition } from './partition.js';
import { cutAt, earliestStuck } from './search/earliest.js';
import { createSearch, type Progress, SEARCH_DEFAULTS, type Search } from './search/search.js';
import type { SearchOptions } from './search/walk.js';
import { missingFrom } from './witness.js';
import { fitsInZones } from './zones.js';

export interface LinearizabilityBudget {
  /** The maximum number of calls to the specification's `step`, or of equivalent work, summed over all keys. */
  readonly steps: number;
  /** The maximum number of search states to keep in memory, summed over all keys. */
  readonly entries: number;
}

/** The default budget, which allows about ten seconds and a few hundred megabytes. */
export const BUDGET_DEFAULTS: LinearizabilityBudget = { steps: 20_000_000, entries: 1_000_000 };

export interface LinearizabilityOptions extends PartitionOptions {
  readonly budget?: Partial<LinearizabilityBudget>;
  /** The initial state of every key. Defaults to the specification's initial state. */
  readonly initial?: Json;
  readonly search?: SearchOptions;
}

export type PartitionResult = NonNullable<ModelResponse['partitions']>[number];

export interface LinearizabilityResult {
  readonly verdict: Verdict;
  /** Why the verdict is `inconclusive`. */
  readonly reason?: string;
  /**
   * Number of operations checked, which includes every operation that may have taken effect. Zero if there were none.
   */
  readonly checked: number;
  /** Number of operations ignored, because they failed and give no information. */
  readonly skipped: number;
  readonly partitions: readonly PartitionResult[];
  readonly failure?: LinearizabilityFailure;
  readonly steps: number;
}

/** Maximum number of steps for finding the earliest illegal completion. */
const EXPLAIN_STEPS_MAX = 3_000_000;

/** Number of steps that one key's search runs before the next key gets a turn. The number doubles in every round. */
const SLICE = 10_000;

/**
 * Checks operations, which must be sorted by invocation. Failed operations are considered only if `failed` is
 * `'observed'` and the specification can use them.
 */
export function checkLinearizable(
  operations: readonly Operation[],
  spec: Specification,
  options: LinearizabilityOptions = {},
): LinearizabilityResult {
  const result = checkKeys(operations, spec, options);
  return result.failure
    ? { ...result, failure: completed(result.failure, operations, spec, options) }
    : result;
}

/** The steps for all checks of parts of a history, which complete the operations of a failure. */
const WITNESS_STEPS_MAX = 1_000_000;
const ADDED_NAMED_MAX = 4;

function completed(
  failure: LinearizabilityFailure,
  operations: readonly Operation[],
  spec: Specification,
  options: LinearizabilityOptions,
): LinearizabilityFailure {
  const { key, stuckAt, window, explanation } = failure;
  const earlier = operations.filter(
    (each) => each.start < stuckAt.end && (key === undefined || sameJson(each.key ?? null, key)),
  );
  let steps = WITNESS_STEPS_MAX;
  const added = missingFrom(window, earlier, (part) => {
    const own = steps > 0 ? checkKeys(part, spec, { ...options, budget: { steps } }) : undefined;
    steps -= own?.steps ?? 0;
    return own?.failure === undefined ? 'none' : own.failure.stuckAt.id === stuckAt.id ? 'same' : 'other';
  });
  if (added.length === 0) return failure;
  const names = added.map((each) => operationName(spec, each));
  return {
    ...failure,
    window: [...window, ...added].sort(byStart),
    explanation: `${explanation} The contradiction also involves ${listed(names, ADDED_NAMED_MAX)}.`,
  };
}

function checkKeys(
  operations: readonly Operation[],
  spec: Specification,
  options: LinearizabilityOptions,
): LinearizabilityResult {
  const counts = (one: Operation) =>
    one.outcome !== 'fail' || (options.failed === 'observed' && spec.informativeWhenFailed?.(one) === true);
  const failed = operations.filter((one) => !counts(one));
  const progress: CheckProgress = { checked: 0, skipped: 0, partitions: [], steps: 0, entries: 0, failed };
  try {
    progress.partitions = partition(filtered(operations, counts), options.partition);
    progress.checked = progress.partitions.reduce((sum, { operations: { length } }) => sum + length, 0);
    progress.skipped = operations.length - progress.checked;
    return searchAll(spec, progress, options);
  } catch (error) {
    if (error instanceof InvariantViolation) throw error;
    const message = error instanceof Error ? error.message : String(error);
    return result(progress, 'inconclusive', { reason: `the model ${spec.name} failed: ${message}` });
  }
}

interface CheckProgress {
  checked: number;
  skipped: number;
  partitions: readonly Partition[];
  steps: number;
  /** Memory used by all active searches. */
  entries: number;
  /** Failed operations, which are not checked. */
  readonly failed: readonly Operation[];
}

function searchAll(
  spec: Specification,
  progress: CheckProgress,
  options: LinearizabilityOptions,
): LinearizabilityResult {
  const initial = spec.initial(options.initial);
  if (initial === ILLEGAL) {
    const reason = `${showJson(options.initial ?? null)} cannot be the initial state of a ${spec.name}`;
    return result(progress, 'inconclusive', { reason });
  }
  const decided = decideAll(spec, initial, progress);
  if (decided !== undefined) return result(progress, 'fail', { failure: decided });
  const budget = { ...BUDGET_DEFAULTS, ...options.budget };
  let waiting: readonly Partition[] = progress.partitions.filter(({ verdict }) => verdict === 'inconclusive');
  for (let slice = SLICE; waiting.length > 0; slice *= 2) {
    const unfinished: Partition[] = [];
    for (const [index, part] of waiting.entries()) {
      part.search ??= createSearch(spec, initial, part.operations, options.search ?? SEARCH_DEFAULTS);
      const outcome = takeTurn(
        part,
        part.search,
        Math.min(slice, budget.steps - progress.steps + 1),
        progress,
      );
      if (outcome === 'exhausted') {
        const failure = failureOf(spec, initial, part, part.search, progress.failed, options);
        part.verdict = 'fail';
        return result(progress, 'fail', { failure });
      }
      if (part.refuted !== undefined) {
        part.verdict = 'fail';
        const failure = decidedFailure(spec, initial, part, part.refuted, progress.failed);
        return result(progress, 'fail', { failure });
      }
      if (outcome === 'found') {
        part.verdict = 'pass';
        part.search = undefined;
      } else unfinished.push(part);
      const undecided = unfinished.length + waiting.length - index - 1;
      const spent = spentBudget(progress, budget);
      if (undecided > 0 && spent !== undefined) {
        return result(progress, 'inconclusive', {
          reason: explainExhaustedBudget(progress, spent, undecided, unfinished.at(-1) ?? part),
        });
      }
    }
    waiting = unfinished;
  }
  return result(progress, 'pass', {});
}

/** Checks the keys that need no search. Stops at the first violation. */
function decideAll(
  spec: Specification,
  initial: State,
  { partitions, failed }: CheckProgress,
): LinearizabilityFailure | undefined {
  for (const part of partitions) {
    if (fitsInZones(spec, initial, part.operations)) part.verdict = 'pass';
    const decision = spec.decide?.(part.operations, initial);
    if (decision === undefined) continue;
    if (decision.kind === 'illegal' && decision.latest !== undefined) {
      part.refuted = decision;
      continue;
    }
    part.verdict = decision.kind === 'legal' ? 'pass' : 'fail';
    if (decision.kind === 'illegal') {
      return decidedFailure(spec, initial, part, decision, failed);
    }
  }
  return undefined;
}

/** Runs a search for one slice, and updates the totals. */
function takeTurn(part: Partition, search: Search, slice: number, progress: CheckProgress): Progress {
  const before = search.steps();
  const outcome = search.run(slice);
  part.steps = search.steps();
  progress.steps += part.steps - before;
  progress.entries += outcome === 'running' ? search.entries() - part.entries : -part.entries;
  part.entries = outcome === 'running' ? search.entries() : 0;
  return outcome;
}

function spentBudget({ steps, entries }: CheckProgress, budget: LinearizabilityBudget): string | undefined {
  if (steps > budget.steps) return `${budget.steps} steps`;
  return entries > budget.entries ? `${budget.entries} entries` : undefined;
}

function explainExhaustedBudget(
  { partitions }: CheckProgress,
  spent: string,
  undecided: number,
  part: Partition,
): string {
  const where = part.key === undefined ? '' : ` on key ${showJson(part.key)}`;
  const reached = part.search?.explained();
  const far =
    reached === undefined ? '' : ` after checking ${reached.events} of ${reached.of} events${where}`;
  const others = partitions.length > 1 ? ` (${undecided} of ${partitions.length} keys inconclusive)` : '';
  return `the search budget of ${spent} ran out${far}${others}; no violation was found up to that point`;
}

function failureOf(
  spec: Specification,
  initial: State,
  part: Partition,
  search: Search,
  failed: readonly Operation[],
  options: LinearizabilityOptions,
): LinearizabilityFailure {
  const found = search.stuck();
  const stepsMax = Math.min(EXPLAIN_STEPS_MAX, options.budget?.steps ?? BUDGET_DEFAULTS.steps);
  const how = options.search ?? SEARCH_DEFAULTS;
  const stuck = earliestStuck(spec, initial, part.operations, found, how, stepsMax);
  const { window, explanation, advice } = explainStuck(spec, part, stuck, failed);
  return {
    key: part.key,
    stuckAt: stuck.operation,
    window,
    since: stuck.since,
    longestPrefixes: stuck.prefixes.map(({ from, steps, state }) => ({
      from: spec.describeState(from),
      order: steps.map(({ operation }) => operation.id),
      state: spec.describeState(state),
    })),
    explanation,
    ...(advice && { advice }),
  };
}

function result(
  { checked, skipped, partitions }: CheckProgress,
  verdict: Verdict,
  more: { reason?: string; failure?: LinearizabilityFailure },
): LinearizabilityResult {
  const shown = partitions.map(({ key, verdict: own, operations: { length }, steps }) => ({
    key,
    verdict: own,
    operations: length,
    steps,
  }));
  const steps = partitions.reduce((sum, each) => sum + each.steps, 0);
  return { verdict, checked, skipped, partitions: shown, steps, ...more };
}

/** Maximum number of operations shown at the end of a legal order. */
const ORDER_SHOWN = 256;

type Legal = Extract<Decision, { kind: 'legal' }>;

/**
 * Explains violations that a specification found without a search. Checks prefixes of the history to find the earliest
 * illegal completion, then reports the contradiction and a valid order of the earlier operations.
 *
 * Builds the failure report for a history that `spec.decide` rejected.
 */
function decidedFailure(
  spec: Specification,
  initial: State,
  { key, operations }: Pick<Partition, 'key' | 'operations'>,
  whole: Illegal,
  failed: readonly Operation[],
): LinearizabilityFailure {
  const { stuckAt, illegal, legal } = earliest(spec, initial, operations, whole);
  const { state, ...prefix } = longestPrefix(spec, initial, legal);
  const unexplained = { states: [state], stuckAt: stuckAt, operations, failed };
  const description = explainFailedEffect(spec, unexplained) ?? illegal.explain(operations, stuckAt);
  const ids = new Set(description.window.map(({ id }) => id).concat(stuckAt.id));
  return {
    key,
    stuckAt,
    window: [...operations, ...failed].filter(({ id }) => ids.has(id)).sort(byStart),
    explanation: explainContradiction(spec, key, operations, stuckAt, description),
    ...(description.advice && { advice: description.advice }),
    ...prefix,
  };
}

/** Uses binary search to find the first completion at which the history becomes illegal. */
function earliest(spec: Specification, initial: State, operations: readonly Operation[], whole: Illegal) {
  if (whole.latest !== undefined) return { stuckAt: whole.latest, illegal: whole, legal: undefined };
  const ends = operations.filter(({ end }) => end !== Infinity).sort((a, b) => a.end - b.end);
  let illegal = whole;
  let legal: Legal | undefined;
  let low = -1;
  let high = ends.length - 1;
  /** Returns `undefined` if the specification cannot decide this prefix; the current result is then kept. */
  const evaluate = (index: number): Decision['kind'] | undefined => {
    const decision = spec.decide?.(cutAt(operations, ends[index]!.end), initial);
    if (decision?.kind === 'legal') {
      low = index;
      legal = decision;
    } else if (decision?.kind === 'illegal') {
      high = index;
      illegal = decision;
    }
    return decision?.kind;
  };
  // The history most likely becomes illegal when the last contradicting operation completes, so start there.
  const final = ends[high]!;
  const shown = whole
    .explain(operations, final)
    .window.filter(({ id, end }) => id !== final.id && end !== Infinity);
  const last = shown.reduce((latest, { end }) => Math.max(latest, end), -Infinity);
  let index = ends.findIndex(({ end }) => end >= last);
  for (let distance = 1; low < index && index < high; distance *= 4) {
    const kind = evaluate(index);
    if (kind === undefined) break;
    index += kind === 'legal' ? distance : -distance;
  }
  while (high - low > 1 && evaluate((low + high) >> 1) !== undefined);
  const stuckAt = ends[high];
  invariant(stuckAt !== undefined, 'a history without completions must be legal');
  return { stuckAt, illegal, legal };
}

function longestPrefix(spec: Specification, initial: State, legal: Legal | undefined) {
  // If the first completion is already wrong, there is nothing before it to explain.
  const before = legal?.order(ORDER_SHOWN) ?? { since: 0, from: initial, operations: [], state: initial };
  const { since, from, operations, state } = before;
  const order = operations.map(({ id }) => id);
  const prefix = { from: spec.describeState(from), order, state: spec.describeState(state) };
  return { since, longestPrefixes: [prefix], state };
}
