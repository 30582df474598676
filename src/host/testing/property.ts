/** Runs a hunt inside a test: the procedure of `foretell hunt`, synchronously and in this thread. */

import { huntSummary } from '../../../reports/pages/hunt-page.js';
import type { HuntResult } from '../../analysis/results/hunt.js';
import { isOfSearch } from '../../analysis/results/search-seed.js';
import { runCase } from '../../experiment/hunt/case.js';
import { generateScenario } from '../../experiment/hunt/generate.js';
import { replayed, type TestedRegression, testRegression } from '../../experiment/hunt/regression.js';
import { exhaust, type Hunted, startHunt } from '../../experiment/hunt/run.js';
import { hasChecks } from '../../experiment/hunt/tracker.js';
import { runProcedureHere } from '../../experiment/run-one.js';
import { UsageError } from '../../kernel/thrown.js';
import { withHuntDefaults } from '../../scenario/defaults/apply.js';
import { isCorrectness } from '../../scenario/expectations/bounded.js';
import { pasteable } from '../files/pasteable.js';
import { isAbout, openRegressions } from '../files/regressions.js';
import { version } from '../files/version.js';
import { type CaseOptions, settingsOf } from './arbitraries.js';
import { expectationOf, textsOf } from './evaluate.js';
import { WIDTH } from './explain.js';
import type { Loaded } from './load.js';
import { writtenResult } from './minimal.js';
import { watchTimeout } from './timeout.js';
import { warnOf } from './uncontrolled.js';

export interface PropertyOptions extends CaseOptions {
  /** The expectations to check, written as for matchers. The default is the file's expectations, except bounds on metrics. */
  readonly expectations?: readonly string[];
  /** Number of cases. The default is that of `foretell hunt`: at least 1,000, or 100 with programs, and an exhaustive search. */
  readonly runs?: number;
  /** The seed of the first case; by default, that of the file. */
  readonly seed?: number | string;
  /** The seed of a known failure, which is tried first. If that case does not fail, the usual cases are checked. */
  readonly path?: string;
  /** Whether every condition that a model declares under `sometimes` must be reached. */
  readonly require?: boolean;
  /** The folder of past failures. The default is `regressions`, in the file's folder or its parent. */
  readonly corpus?: string;
  /** Maximum number of cases tried while shrinking. By default, each stage of shrinking has its own limit. */
  readonly shrinkTries?: number;
  /** Time limit in milliseconds for starting further cases. The number of cases then depends on the machine. */
  readonly timeLimit?: number;
  /** Folder for the minimal failing case; default `out`. */
  readonly out?: string;
}

/** What ran, for a property that holds. */
export interface Held {
  readonly runs: number;
  readonly operations: number;
  /** The number of past failures that were tested. */
  readonly regressions: number;
  /** The digest of all cases, which `foretell hunt` prints too. */
  readonly digest: string;
  /** The output of `foretell hunt`, with what the cases covered and what they left untested. */
  readonly summary: string;
}

/**
 * Tests the past failures and then random cases, as `foretell hunt` does, and throws unless its verdict is PASS. The
 * error has the minimal failing case and its steps.
 *
 *     test('no crash loses a write', { timeout: 600_000 }, () => {
 *       assertHolds(loadScenario('register.yaml'));
 *     });
 */
export function assertHolds(loaded: Loaded, options: PropertyOptions = {}): Held {
  checkOptions(options);
  const checkTimeout = watchTimeout();
  const design = loaded.withSettings({ ...settingsOf(options), ...expecting(loaded, options.expectations) });
  if (!hasChecks(design.scenario, design.models))
    throw new UsageError(
      `${design.file}: there is no correctness expectation to check; add one to the file, or pass the option expectations`,
    );
  const known = options.path === undefined ? undefined : hunt(design, { seed: options.path, runs: 1 }, []);
  const past = known?.search.found.length ? undefined : testCorpus(design, options.corpus);
  const hunted = past ? hunt(design, options, past, checkTimeout) : known!;
  const result = writtenResult(hunted, past ?? [], options);
  const summary = summaryOf(result);
  if (result.verdict !== 'pass') {
    const error = new Error(summary);
    Error.captureStackTrace(error, assertHolds); // so that the test runner shows the line of the test
    throw error;
  }
  const { seeds, operations, regressions, digest, uncontrolled, sqlErrors } = result;
  warnOf(uncontrolled, sqlErrors);
  return { runs: seeds.done, operations, regressions: regressions.length, digest, summary };
}

function checkOptions({ runs, timeLimit }: PropertyOptions): void {
  if (runs !== undefined && !(Number.isInteger(runs) && runs >= 1))
    throw new UsageError(`the option runs is ${runs}; expected a whole number of at least 1`);
  if (timeLimit !== undefined && !(timeLimit >= 0))
    throw new UsageError(`the option timeLimit is ${timeLimit}; expected a number of milliseconds`);
}

/** The setting that replaces the expectations of the file. Throws if one is a bound on a metric. */
function expecting(loaded: Loaded, expectations: readonly string[] | undefined): Record<string, string> {
  if (expectations === undefined) return {};
  const all = expectations
    .flatMap((each) => textsOf(each, loaded))
    .map((text) => expectationOf(text, loaded));
  const bound = all.find((each) => !isCorrectness(each));
  if (bound !== undefined)
    throw new UsageError(
      `${bound.text}: bounds on metrics cannot be checked on random cases; use runScenarios(…) and toMeet(…)`,
    );
  return { expect: JSON.stringify(all.map(({ text }) => text)) };
}

function testCorpus(design: Loaded, folder: string | undefined): readonly TestedRegression[] {
  return openRegressions(design.file, design, folder).flatMap((source) => {
    const past = design.loadOther(source);
    if (folder === undefined && !isAbout(design, past)) return [];
    const decision = runProcedureHere(replayed(past), past.models);
    return testRegression(source, past, decision, { version: version(), options: {} });
  });
}

function hunt(
  { file, scenario, models, cases, overrides }: Loaded,
  { runs, seed, require, timeLimit = Infinity }: PropertyOptions,
  past: readonly TestedRegression[],
  checkTimeout?: ReturnType<typeof watchTimeout>,
): Hunted {
  const request = {
    settings: overrides,
    ...(runs !== undefined && { seeds: runs }),
    ...(seed !== undefined && { seed: String(seed) }),
    ...(require && { require }),
  };
  const design = { scenario: withHuntDefaults(scenario), models };
  const hunted = startHunt(file, design, cases, request, { version: version(), options: {} });
  const { search, seeds } = hunted;
  const endsAt = performance.now() + timeLimit;
  if (past.some(({ result }) => result.verdict === 'fail')) return hunted;
  while (search.done < seeds.length && performance.now() < endsAt) {
    if (search.take(runCase(generateScenario(cases, models, seeds.at(search.done)!), models))) break;
    checkTimeout?.(search.done, seeds.length);
  }
  const steps = exhaust(hunted, scenario, request);
  for (let step = steps.next(false); ; step = steps.next(performance.now() >= endsAt)) {
    if (step.done) return step.value;
    checkTimeout?.(search.done, seeds.length);
  }
}

function summaryOf(result: HuntResult): string {
  // Only the command has the option --verbose.
  const text = huntSummary(result, { width: WIDTH, color: false }).replace(/^ *More: [\s\S]*/m, '');
  const [first] = result.failures;
  const again =
    first?.minimal && !isOfSearch(first.seeds[0]!) ? `\n\nIn this test: { path: '${first.seeds[0]}' }` : '';
  return pasteable(text.trimEnd() + again);
}
