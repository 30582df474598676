/**
 * Checks a scenario's expectations in many random cases, and reports the minimal failing one.
 *
 * fast-check generates and shrinks the cases, which are checked as in a hunt. A smaller case counts only if it fails in
 * the same way.
 */
import * as fc from 'fast-check';
import { chainLines } from '../../../reports/pages/chain.js';
import { huntReasonText } from '../../../reports/reason-text.js';
import { uncontrolledTexts } from '../../../reports/uncontrolled-text.js';
import { formatCount } from '../../analysis/format.js';
import type { Success } from '../../analysis/results/hunt.js';
import type { NotRepeated } from '../../analysis/results/uncontrolled.js';
import { subjectOf } from '../../experiment/explain/chain/subject.js';
import { replayChain } from '../../experiment/explain/chain.js';
import { failureOf } from '../../experiment/explain/detail/failure.js';
import { type CaseOutcome, type Failure, runCase } from '../../experiment/hunt/case.js';
import { designChanges, statedDesign } from '../../experiment/hunt/changed-settings.js';
import { controlsOf } from '../../experiment/hunt/controls.js';
import { simplerDesign } from '../../experiment/hunt/design.js';
import { explicit } from '../../experiment/hunt/explicit.js';
import { designTexts, sizeText, withoutWarmUp } from '../../experiment/hunt/minimal.js';
import { repeatCase } from '../../experiment/hunt/repeat.js';
import { noLargerThan, TRIES_MAX } from '../../experiment/hunt/shrink.js';
import { neverSucceeded, sumOfSuccesses } from '../../experiment/hunt/successes.js';
import { hasChecks } from '../../experiment/hunt/tracker.js';
import { networkConditionsOf } from '../../experiment/run/network-conditions.js';
import { listed } from '../../kernel/text.js';
import { UsageError } from '../../kernel/thrown.js';
import { isCorrectness } from '../../scenario/expectations/bounded.js';
import type { Expectation } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import { type Case, type CaseOptions, caseSpec } from './arbitraries.js';
import { arbitraryOf } from './arbitrary.js';
import { evaluateRuns, expectationOf, textsOf } from './evaluate.js';
import { compose, explain, failedRun, lines, WIDTH } from './explain.js';
import type { Loaded } from './load.js';
import { type Shrunk, type Written, writeMinimal } from './minimal.js';
import { type Run, runScenario } from './run.js';
import { runDetailsOf } from './run-details.js';
import { warnOf } from './uncontrolled.js';

export interface PropertyOptions extends CaseOptions {
  /** The expectations to check, written as for matchers. The default is the file's expectations, except bounds on metrics. */
  readonly expectations?: readonly string[];
  /** Number of cases; default 100. */
  readonly runs?: number;
  /** fast-check's seed; default 1, so that every machine generates the same cases. */
  readonly seed?: number;
  /** fast-check's path to a known failure: `6:0:1`. If that case does not fail, the usual cases are checked. */
  readonly path?: string;
  /** Maximum number of cases tried while shrinking. By default, each stage of shrinking has its own limit. */
  readonly shrinkTries?: number;
  /** Time limit in milliseconds for starting further cases. The number of cases then depends on the machine. */
  readonly timeLimit?: number;
  /** Folder for the minimal failing case; default `out`. */
  readonly out?: string;
}

/** Statistics of a property that holds. */
export interface Held {
  readonly runs: number;
  readonly operations: number;
}

const RUNS_DEFAULT = 100;
const SEED_DEFAULT = 1;
/** The copy of fast-check that the package includes for `runDetailsOf`. */
const BUNDLED = { Arbitrary: fc.Arbitrary, Value: fc.Value, toStringMethod: fc.toStringMethod } as const;

/**
 * Generates cases and throws if one violates an expectation, with the minimal case and its explanation. Also throws if
 * an expectation was never exercised, or if a case was inconclusive.
 *
 *     test('no crash loses a write', () => {
 *       assertHolds(loadScenario('register.yaml'), { runs: 200 });
 *     });
 */
export function assertHolds(loaded: Loaded, options: PropertyOptions = {}): Held {
  const { runs = RUNS_DEFAULT, seed = SEED_DEFAULT, path, timeLimit, shrinkTries, out = 'out' } = options;
  if (!Number.isInteger(runs) || runs < 1)
    throw new UsageError(`the option runs is ${runs}; expected a whole number of at least 1`);
  if (timeLimit !== undefined && !(timeLimit >= 0))
    throw new UsageError(`the option timeLimit is ${timeLimit}; expected a number of milliseconds`);
  const expect = expectationsOf(loaded, options.expectations);
  const cases = { ...loaded.cases, variants: loaded.cases.variants.map((each) => ({ ...each, expect })) };
  const search = createSearch(expect, shrinkTries ?? TRIES_MAX);
  const generated = arbitraryOf(caseSpec({ ...loaded, cases }, options), BUNDLED);
  const endsAt = performance.now() + (timeLimit ?? Infinity);
  const property = fc.property(generated, (drawn) => {
    if (performance.now() >= endsAt) throw new fc.PreconditionFailure(true); // interrupts the property
    search.evaluate(drawn);
  });
  const details = runDetailsOf(property, {
    seed,
    numRuns: runs,
    endOnFailure: false,
    ...(path !== undefined && { path }),
  });
  const { found } = search;
  if (found === undefined) {
    if (details.failed && details.errorInstance !== null) throw details.errorInstance; // a bug in Foretell or the test
    // A path belongs to one version of the scenario and of the options. With another, it leads to a few trivial cases.
    const { path: _, ...withoutPath } = options;
    if (path !== undefined) return assertHolds(loaded, withoutPath);
    search.assertChecked(details.numRuns);
    return { runs: details.numRuns, operations: search.operations };
  }
  if (found.notRepeated) throw unconfirmed(found, found.notRepeated);
  const at = `{ seed: ${seed}, path: '${details.counterexamplePath}' }`;
  const [{ scenario: smallest }] = details.counterexample as [Case];
  const { signature, expect: failed } = found.failure;
  const { models } = loaded;
  const first = withoutWarmUp({ ...smallest, expect: failed, runs: 1, report: [] }, models, signature);
  const goOn = (count: number) => !details.interrupted && count < (shrinkTries ?? Infinity);
  const common = { goOn, isSame: search.isSame };
  const smaller = { scenario: first, tried: search.tried, finished: !details.interrupted && !search.spent };
  const last = simplerDesign(
    explicit(smaller, models, signature, common),
    found.drawn.scenario,
    models,
    signature,
    common,
  );
  const operationsOf = (each: Scenario) => runCase(each, models).operations;
  const original = { ...found.drawn.scenario, expect: failed, runs: 1, report: [] };
  const { scenario, tried, finished } = noLargerThan(original, smaller, last, operationsOf);
  const stated = statedDesign(cases, models, found.drawn.scenario.seed);
  const shrunk: Shrunk = { ...found, stated, smallest: scenario, tried, finished };
  const notRepeated = repeatCase(scenario, models, { signature });
  if (notRepeated) throw unconfirmed(found, notRepeated);
  const set = loaded.settings.length === 0 ? '' : `, { set: { ${loaded.settings.map(asCode).join(', ')} } }`;
  const foundBy = `assertHolds(loadScenario('${loaded.file}'${set}), ${at})`;
  const written = writeMinimal(loaded, shrunk, out, foundBy);
  const error = new Error(explainFailure(loaded, shrunk, written, { ordinal: details.numRuns, runs, at }));
  Error.captureStackTrace(error, assertHolds); // so that the test runner shows the line of the test
  throw error;
}

/** The error for a failure that does not replay. It has the evidence of the first run, and no way to reproduce it. */
function unconfirmed({ failure, drawn }: Pick<Shrunk, 'failure' | 'drawn'>, how: NotRepeated): Error {
  const { signature, explanation, context } = failure;
  const texts = [explanation, context, ...uncontrolledTexts(drawn.outcome.uncontrolled, how)];
  const error = new Error(
    compose([lines(`${signature} does not hold`, ''), ...texts.map((text) => lines(text))]),
  );
  Error.captureStackTrace(error, assertHolds);
  return error;
}

/** A setting as code: `'nodes.db.count': '3'` for `nodes.db.count=3`. */
const asCode = (setting: string): string => `'${setting.replace('=', "': '")}'`;

/** Selects the correctness expectations to check in every case. Throws if there are none, or if one is a metric bound. */
function expectationsOf(loaded: Loaded, expectations: readonly string[] | undefined): readonly Expectation[] {
  const { scenario, models, file } = loaded;
  const expect =
    expectations === undefined
      ? scenario.expect.filter(isCorrectness)
      : expectations
          .flatMap((expectation) => textsOf(expectation, loaded))
          .map((text) => expectationOf(text, loaded));
  const bound = expect.find((each) => !isCorrectness(each));
  if (bound !== undefined)
    throw new UsageError(
      `${bound.text}: bounds on metrics cannot be checked on random cases; use runScenarios(…) and toMeet(…)`,
    );
  if (!hasChecks({ ...scenario, expect }, models))
    throw new UsageError(
      `${file}: there is no correctness expectation to check; add one to the file, or pass the option expectations`,
    );
  return expect;
}

/** Creates the checker for generated cases. Once a case has failed, only failures with the same signature are reported. */
function createSearch(expect: readonly Expectation[], triesMax: number) {
  const untested = new Set(expect);
  const unknown: CaseOutcome[] = [];
  let found: { failure: Failure; drawn: Shrunk['drawn']; notRepeated: NotRepeated | undefined } | undefined;
  let isSame = (_: Scenario) => true;
  /** See `CaseOutcome.endsHunt`. */
  let endsHunt = false;
  let successes: readonly Success[] = [];
  let tried = 0;
  let operations = 0;

  const evaluateFirst = (drawn: Case): void => {
    if (endsHunt) return;
    const { scenario, models } = drawn;
    const outcome = runCase(scenario, models);
    if (outcome.mistake) throw new UsageError(outcome.mistake);
    warnOf(outcome.uncontrolled, outcome.sqlErrors);
    operations += outcome.operations;
    successes = sumOfSuccesses([...successes, ...(outcome.activity.successes ?? [])], () => 0);
    const [failure] = outcome.failures;
    if (failure !== undefined) {
      const notRepeated = repeatCase(scenario, models, {
        ...failure,
        digest: outcome.digest,
        events: outcome.events,
      });
      found = { failure, drawn: { scenario, outcome }, notRepeated };
      isSame = controlsOf({ ...scenario, expect: failure.expect }, models, failure.signature);
      throw new Error(failure.signature);
    }
    if (outcome.unknown !== undefined) unknown.push(outcome);
    endsHunt = outcome.endsHunt === true;
    // Rerun each case to see which expectations checked an operation, until all of them have checked at least one.
    if (untested.size === 0) return;
    const run = runScenario(drawn);
    for (const each of untested) if (evaluateRuns([run], each).evaluation.checked > 0) untested.delete(each);
  };
  const evaluateSmaller = ({ scenario, models }: Case, { signature, expect: own }: Failure): void => {
    if (tried >= triesMax || found?.notRepeated) return;
    tried += 1;
    const smaller: Scenario = { ...scenario, expect: own };
    if (runCase(smaller, models).failures.some((each) => each.signature === signature) && isSame(smaller))
      throw new Error(signature);
  };

  return {
    evaluate: (drawn: Case) =>
      found === undefined ? evaluateFirst(drawn) : evaluateSmaller(drawn, found.failure),
    isSame: (candidate: Scenario) => isSame(candidate),
    get found() {
      return found;
    },
    get tried() {
      return tried;
    },
    get spent() {
      return tried >= triesMax;
    },
    get operations() {
      return operations;
    },
    /** Throws if an expectation was never exercised, or a case was inconclusive. */
    assertChecked(runs: number): void {
      const of = formatCount(runs, 'case');
      const [first] = unknown;
      if (runs === 0) throw new Error('no case finished within the time limit');
      if (first !== undefined)
        throw new Error(
          compose([
            lines(`${formatCount(unknown.length)} of ${of} could not be checked`, ''),
            lines(`The first had seed ${first.seed}: ${first.unknown}`),
          ]),
        );
      const [failing] = neverSucceeded(successes);
      if (failing !== undefined) throw new Error(`${huntReasonText(failing)}, so it was not tested in ${of}`);
      const [expectation] = untested;
      if (expectation !== undefined)
        throw new Error(`${expectation.text} checked nothing in ${of}, so it was never tested`);
    },
  };
}

interface Finding {
  /** Number of the failing case, from 1. */
  readonly ordinal: number;
  readonly runs: number;
  /** The options that reproduce the failing case directly. */
  readonly at: string;
}

/** The error message of a failed property: the explanation of the minimal case, and how to reproduce it. */
function explainFailure(
  { models }: Loaded,
  { failure, stated, smallest, tried, finished }: Shrunk,
  { before, after, path, replay }: Written,
  { ordinal, runs, at }: Finding,
): string {
  const run = runScenario({ scenario: smallest, models });
  const [expectation] = failure.expect;
  const evaluated = expectation && evaluateRuns([run], expectation);
  const subject = subjectOf(failure.expect, evaluated ? [evaluated.evaluation] : [], run.record);
  const chain = subject === undefined ? [] : replayChain(smallest, models, run.record, subject);
  const timeline =
    evaluated === undefined
      ? ofViolation(run, failure.signature)
      : explain(evaluated, [], chain.length === 0);
  const network = networkConditionsOf(smallest.network);
  const changes = designTexts(designChanges(stated, smallest, models));
  const plan = smallest.faults.map(({ text }) => text);
  const size = `${sizeText(before)} became ${sizeText(after)}`;
  const how = `Found in case ${ordinal} of ${runs}. Shrunk in ${formatCount(tried, 'run')}: ${size}${finished ? '' : '; shrinking stopped early, so a smaller case may exist'}.`;
  return compose([
    timeline.split('\n'),
    chainLines(chain, WIDTH - 2).map((line) => line && `  ${line}`),
    lines(how),
    changes.length === 0 ? [] : lines(changes.join(' ')),
    network.length === 0 ? [] : lines(`The network has ${listed(network)}.`),
    plan.length === 0
      ? []
      : ['  Remaining faults:', ...plan.flatMap((text) => lines(text, '    ', '      '))],
    uncontrolledTexts(run.record.uncontrolled).flatMap((text) => lines(text)),
    [`  Reproduce: ${replay ?? path}`, `  In this test: ${at}`],
  ]);
}

/** Explains the violation of a rule that is always checked, such as that no handler throws. */
function ofViolation({ scenario, record }: Run, signature: string): string {
  const timeline = failureOf({ ...scenario, expect: [] }, record, {
    evaluations: [],
    informational: [],
    result: failedRun(),
    replay: '',
  });
  return compose([
    lines(timeline?.title ?? signature, ''),
    lines(timeline?.explanation ?? ''),
    lines(timeline?.context ?? ''),
  ]);
}
