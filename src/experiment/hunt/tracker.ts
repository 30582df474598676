/**
 * Tracks a hunt, which runs one randomly generated scenario (a case) per seed until a case fails or all seeds are done.
 *
 * Failures are grouped by signature, which names the violated expectation or invariant.
 */

import { conditionName } from '../../analysis/format.js';
import type { HuntResult, Minimal, Unexercised } from '../../analysis/results/hunt.js';
import type { NotRepeated } from '../../analysis/results/uncontrolled.js';
import { sumDigests } from '../../kernel/digest.js';
import { UsageError } from '../../kernel/thrown.js';
import { type Instant, SECOND } from '../../kernel/time.js';
import { isCorrectness } from '../../scenario/expectations/bounded.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { LostRun } from '../run/job.js';
import type { Models } from '../run/simulate.js';
import { NO_ACTIVITY } from './activity.js';
import type { CaseOutcome } from './case.js';
import { keyOfPart } from './exercised-parts.js';
import type { Searched } from './exhaustive/exhaustive.js';
import type { OwnTime } from './own-times.js';
import { type Counted, createTotals } from './totals.js';
import { digestOfCase, huntResult, requiredOf } from './verdict.js';

/** A kind of failure, and the seeds that had it. */
export interface Found {
  readonly signature: string;
  readonly explanation: string;
  /** The seeds that had this failure, in order. The failure of the first seed is explained and shrunk. */
  readonly seeds: string[];
  /** The time by which the failure had occurred in the run with the first seed. */
  readonly at: Instant;
  /** The outcome of that run. */
  readonly outcome: CaseOutcome;
}

export interface HuntOptions {
  /** Continue after the first failure. */
  readonly all: boolean;
  /** The conditions (`ctx.sometimes`) that the hunt must reach. `all` means every condition that a model declares. */
  readonly required: 'all' | readonly string[];
  /** The models' time parameters (timeouts, leases), with each length listed once. */
  readonly ownTimes: readonly OwnTime[];
  /** The result lists those of these parts that no case has exercised. */
  readonly toExercise?: readonly Unexercised[];
  /** What the key `hunt` asks for besides the expectations. Without seeds, it stays unchecked. */
  readonly ownChecks?: readonly string[];
}

/** Parts of the result that the calling command provides. */
export type Surroundings = Pick<
  HuntResult,
  | 'version'
  | 'file'
  | 'source'
  | 'shard'
  | 'regressions'
  | 'rerun'
  | 'files'
  | 'interrupted'
  | 'fileOperations'
> & {
  readonly first: string;
  readonly requested: number | null;
  readonly timeLimit_s?: number;
  /** The counterexample of each failure by its signature, or how the failure did not replay. */
  readonly minimals: ReadonlyMap<string, Minimal | NotRepeated>;
};

/** The progress of a partly completed hunt, in a form that can be saved as JSON. */
export interface Checkpoint {
  readonly done: number;
  readonly digest: string;
  readonly counted: Counted;
  readonly exercised: readonly string[];
  /** The seeds of each kind of failure. */
  readonly failed: readonly (readonly string[])[];
}

export interface Hunt {
  /** Adds the next outcome, in the order of seeds. Returns true if no more are needed. */
  take(outcome: CaseOutcome | LostRun): boolean;
  /** Adds the exhaustive search, after all seeds. */
  takeSearch(searched: Searched): void;
  readonly done: number;
  readonly found: readonly Found[];
  /** Digest of all cases so far. */
  readonly digest: string;
  checkpoint(): Checkpoint;
  /** Resumes from a checkpoint, before any call of `take`. It calls `run` to repeat the first seed of each failure. */
  restore(checkpoint: Checkpoint, run: (seed: string) => CaseOutcome): void;
  result(around: Surroundings): HuntResult;
}

export function createHunt(
  scenario: Scenario,
  { all, required, ownTimes, toExercise = [], ownChecks = [] }: HuntOptions,
): Hunt {
  let done = 0;
  let digest = sumDigests([]);
  const found: Found[] = [];
  const totals = createTotals();
  const exercised = new Set<string>();
  let exhaustive: Searched['result'] | undefined;
  return {
    take(outcome) {
      const { seed } = outcome;
      done += 1;
      digest = sumDigests([digest, digestOfCase(seed, outcome.kind === 'lost' ? '' : outcome.digest)]);
      if (outcome.kind === 'lost') {
        totals.add({
          ...NOTHING,
          outlasted: ownTimes.map(() => 0),
          inconclusive: [{ seed, why: outcome.why }],
        });
        return false;
      }
      totals.add(countedIn(outcome, ownTimes));
      for (const key of outcome.exercised) exercised.add(key);
      addFailure(found, outcome);
      return (found.length > 0 && !all) || outcome.endsHunt === true;
    },
    takeSearch({ result, failure }) {
      exhaustive = result;
      if (failure) addFailure(found, failure.outcome);
    },
    get done() {
      return done;
    },
    found,
    get digest() {
      return digest;
    },
    checkpoint: () => ({
      done,
      digest,
      counted: totals.sum(),
      exercised: [...exercised],
      failed: found.map(({ seeds }) => seeds),
    }),
    restore(checkpoint, run) {
      ({ done, digest } = checkpoint);
      totals.add(checkpoint.counted);
      for (const key of checkpoint.exercised) exercised.add(key);
      for (const seeds of checkpoint.failed) found.push(foundAgain(seeds, run));
    },
    result({ first, requested, timeLimit_s, minimals, ...surroundings }) {
      const { outlasted, ...counted } = totals.sum();
      const { conditions } = counted;
      const names = requested === 0 ? [] : required === 'all' ? conditions.map(conditionName) : required;
      const correctness = scenario.expect.filter(isCorrectness).map(({ text }) => text);
      const { name, question } = scenario;
      const ignored = scenario.expect.filter((each) => !isCorrectness(each)).map(({ text }) => text);
      return huntResult({
        scenario: name,
        question,
        ...surroundings,
        ...counted,
        ...(exhaustive && { exhaustive }),
        ...(requested === 0 && { expectations: searchedIn(exhaustive, [...correctness, ...ownChecks]) }),
        ...(ignored.length > 0 && { ignored }),
        seeds: { first, done, requested, ...(timeLimit_s !== undefined && { timeLimit_s }) },
        digest,
        failures: found.map(({ signature, explanation, seeds }) => {
          const minimal = minimals.get(signature) ?? null;
          const shown = typeof minimal === 'string' ? { minimal: null, notRepeated: minimal } : { minimal };
          return { signature, explanation, seeds: [...seeds], ...shown };
        }),
        unexercised: toExercise.filter((part) => requested !== 0 && !exercised.has(keyOfPart(part))),
        required: requiredOf(names, conditions),
        ownTimes: ownTimes.map((time, i) => ({
          name: time.name,
          length_s: time.length / SECOND,
          outlasted: outlasted[i] ?? 0,
        })),
      });
    },
  };
}

function addFailure(found: Found[], outcome: CaseOutcome): void {
  const [failure] = outcome.failures;
  const known = found.find(({ signature }) => signature === failure?.signature);
  if (known !== undefined) known.seeds.push(outcome.seed);
  else if (failure !== undefined) found.push({ ...failure, seeds: [outcome.seed], outcome });
}

/** The checks of a hunt without seeds, each with the most states in which it has held. */
function searchedIn(
  result: Searched['result'] | undefined,
  stated: readonly string[],
): HuntResult['expectations'] {
  const states = new Map(stated.map((text) => [text, 0]));
  for (const { expectations, finished } of result?.searches ?? [])
    for (const text of expectations) states.set(text, Math.max(0, ...finished.map((each) => each.states)));
  return Array.from(states, ([expectation, checked]) => ({ expectation, checked }));
}

const NOTHING = {
  expectations: [],
  conditions: [],
  faults: [],
  operations: 0,
  events: 0,
  activity: NO_ACTIVITY,
};

/** Converts the outcome of one case into counts that can be added to the totals of the hunt. Throws its `mistake`. */
function countedIn(outcome: CaseOutcome, ownTimes: readonly OwnTime[]): Counted {
  if (outcome.mistake) throw new UsageError(outcome.mistake);
  const { seed, expectations, conditions, faults, unknown, operations, events, activity } = outcome;
  const kinds = [...new Set(faults.map(({ kind }) => kind))];
  return {
    expectations,
    operations,
    events,
    activity,
    ...(outcome.uncontrolled && { uncontrolled: outcome.uncontrolled }),
    ...(outcome.sqlErrors && { sqlErrors: outcome.sqlErrors }),
    conditions: conditions.map(({ group, condition, times, during }) => ({
      group,
      condition,
      seeds: times > 0 ? 1 : 0,
      first: times > 0 ? seed : null,
      during: times > 0 ? during.map((kind) => ({ kind, seeds: 1 })) : [],
    })),
    faults: kinds.map((kind) => {
      const alike = faults.filter((fault) => fault.kind === kind);
      return {
        kind,
        drawn: 1,
        hit: alike.some(({ hit }) => hit) ? 1 : 0,
        count: alike.length,
        longest_s: Math.max(...alike.map(({ length }) => length)) / SECOND,
      };
    }),
    inconclusive: unknown === undefined ? [] : [{ seed, why: unknown }],
    outlasted: ownTimes.map((time) => faults.filter(({ length }) => length >= time.length).length),
  };
}

/** Whether there is anything to check: an expectation in the file, or a model with a monitor. */
export const hasChecks = ({ expect, nodes }: Scenario, models: Models): boolean =>
  expect.some(isCorrectness) || nodes.some(({ model }) => models.get(model)?.monitor !== undefined);

/** Repeats the first of the seeds that showed one kind of failure. */
function foundAgain(seeds: readonly string[], run: (seed: string) => CaseOutcome): Found {
  const outcome = run(seeds[0]!);
  const [failure] = outcome.failures;
  if (failure === undefined)
    throw new UsageError(`seed ${seeds[0]} no longer fails as it did before; run the hunt without --resume`);
  return { ...failure, seeds: [...seeds], outcome };
}
