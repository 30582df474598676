/**
 * Tests which faults caused the symptom of a run, by repeating the run with the same seed and fewer faults.
 *
 * Every fault has its own random stream, so the remaining faults hit the same nodes unless the state of the system differs.
 */

import type { Evaluation } from '../../analysis/check/evaluation.js';
import { linearizableIn } from '../../analysis/check/linearizable-object.js';
import { formatCount, formatRatio } from '../../analysis/format.js';
import { resourcesIn, utilisationOf } from '../../analysis/metrics/resource.js';
import { type Cause, indirectText } from '../../analysis/results/cause.js';
import { groupRepeated } from '../../analysis/results/repeated.js';
import type { Result } from '../../analysis/results/result.js';
import { SATURATED } from '../../analysis/results/subject.js';
import type { FaultRecord, RunRecord } from '../../analysis/run-record.js';
import { greatest } from '../../kernel/collect.js';
import { firstFew, listed } from '../../kernel/text.js';
import { boundedBy } from '../../scenario/expectations/bounded.js';
import { type Expectation, withoutWindow } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import { withoutFaults } from '../../sim/faults/schedule.js';
import { theoryOf } from '../predict/theory.js';
import { disturbanceOf } from '../run/disturbance.js';
import { withEarlier } from '../run/earlier-runs.js';
import type { Point } from '../run/job.js';
import { reliable, unreliabilityOf } from '../run/network-conditions.js';
import { evaluationsOf } from '../run/outage.js';
import type { Runner } from '../run/runs.js';
import { runAhead } from '../run/seeds-in-advance.js';
import { hasPrograms } from '../run/simulate/programs.js';
import type { Models } from '../run/simulate.js';
import { type RunSummary, summarise } from '../run/summary.js';
import { createEvaluator } from '../verdict/evaluator.js';
import { collectFinished, runVariant } from '../verdict/variants.js';
import { type Found, type Suspects, smallestRemoval } from './cause/search.js';
import { type Findings, type Symptom, symptomOf } from './cause/symptom.js';
import { subjectOf } from './chain/subject.js';

/** If a fault plan is longer than this, all occurrences of a repeated fault are removed together. */
const SEPARATE_MAX = 6;
const NAMED_MAX = 4;

/** The run that the report shows. */
export interface ShownRun {
  readonly record: RunRecord;
  readonly evaluations: readonly Evaluation[];
}

/** The cause of a symptom, and the run's data adjusted to that cause. */
export interface Explained {
  readonly cause: Cause;
  /** The record, with the faults that are not the cause marked as incidental. */
  readonly record: RunRecord;
}

/**
 * Returns a function that explains a run. That function returns `undefined` if the run does not fail, or has neither
 * faults nor an unreliable network that could cause it. It caches its last result.
 */
export function createCauseFinder() {
  let last: Explained | undefined;
  return async (setup: Setup, run: ShownRun, result: Result): Promise<Explained | undefined> => {
    if (result.verdict !== 'fail') return undefined;
    const { scenario, models } = setup;
    if (scenario.faults.length === 0 && unreliabilityOf(scenario.network).length === 0) return undefined;
    const { record, evaluations } = run;
    const isOverloaded = result.steadiness.kind === 'growing';
    const seen = { violations: record.violations, evaluations };
    const findings = isOverloaded ? withOverload(scenario, models, seen, summaryOf(setup, record)) : seen;
    const symptom = symptomOf(scenario.expect, result, findings);
    if (symptom === undefined) return undefined;
    if (last?.cause.seed !== record.seed || last.cause.symptom !== symptom.text)
      last = await explain({ ...setup, isOverloaded }, run, symptom);
    return scenario.faults.length + last.cause.network.length === 0 ? undefined : last;
  };
}

async function explain(setup: Setup, run: ShownRun, symptom: Symptom): Promise<Explained> {
  const { faults } = setup.scenario;
  const indexed = faults.map(({ text }, index) => ({ text, index }));
  const suspects =
    faults.length > SEPARATE_MAX
      ? groupRepeated(indexed)
      : indexed.map((fault) => ({ text: fault.text, occurrences: [fault] }));
  const indicesOf = (some: Suspects) =>
    new Set(some.flatMap((i) => suspects[i]!.occurrences.map(({ index }) => index)));
  let runs = 0;
  const controls = new Map<string, Trial>();
  const { complete, ...needed } = await smallestRemoval(suspects.length, async (some) => {
    const seen = await trialOf(setup, { faults: withoutFaults(faults, indicesOf(some)) });
    if (seen === undefined) return undefined;
    runs++;
    controls.set(some.join(), seen);
    if (symptom.isIn(seen)) return false;
    return ranToEnd(seen) && !seen.mayBeOverloaded ? true : undefined;
  });
  const recordsOf = (i: number) => [...indicesOf([i])].flatMap((index) => run.record.faults[index] ?? []);
  const { removed, alternatives, earlier } = latestFirst(needed, recordsOf);
  const textsOf = (some: Suspects) => some.map((i) => suspects[i]!.text);
  const network = complete ? await neededNetwork(setup, symptom, removed.length === 0) : [];
  const found = {
    seed: run.record.seed,
    symptom: symptom.text,
    faults: textsOf(removed),
    alternatives: textsOf(alternatives),
    network,
    ...(isIndirect(setup.scenario, run, indicesOf([...removed, ...alternatives])) && { indirect: true }),
    complete,
    runs,
  };
  const control = setup.isOverloaded && removed.length > 0 ? controls.get(removed.join()) : undefined;
  const cause = { ...found, text: describe(found, textsOf(earlier), symptom) + saturationText(control) };
  const blamed = indicesOf([...removed, ...alternatives]);
  const marked = run.record.faults.map((fault, i) =>
    complete && !blamed.has(i) ? { ...fault, incidental: true as const } : fault,
  );
  return { cause, record: { ...run.record, faults: marked } };
}

/**
 * If a symptom needs several faults together, those that are over when the last one begins have only set the scene. One of the
 * others then leads.
 */
function latestFirst(
  found: Pick<Found, 'removed' | 'alternatives'>,
  recordsOf: (suspect: number) => readonly FaultRecord[],
): typeof found & { readonly earlier: Suspects } {
  if (found.alternatives.length === 0) return { ...found, earlier: [] };
  const all = [...found.removed, ...found.alternatives].sort((a, b) => a - b);
  const lastStart = Math.max(...all.map((i) => recordsOf(i)[0]?.from ?? 0));
  const isOver = ({ from, to, doneAt = to }: FaultRecord) => from < lastStart && doneAt <= lastStart;
  const earlier = all.filter((i) => recordsOf(i).every(isOver));
  const [lead, ...others] = [...all.filter((i) => !earlier.includes(i)), ...earlier];
  return { removed: [lead!], alternatives: others, earlier };
}

/**
 * Whether all of the faults ended before the failing operations began. Any fault shifts a program's timers and
 * `Math.random` values, so removing a fault can hide the failure even if that fault is unrelated to the bug.
 */
function isIndirect(
  scenario: Scenario,
  { record, evaluations }: ShownRun,
  faults: ReadonlySet<number>,
): boolean {
  if (faults.size === 0 || !hasPrograms(scenario)) return false;
  const { operations = [] } =
    subjectOf(scenario.expect, evaluations.slice(0, scenario.expect.length), record) ?? {};
  const end = Math.max(...[...faults].map((i) => record.faults[i]?.to ?? Infinity));
  return operations.length > 0 && operations.every(({ operation }) => operation.invokedAt > end);
}

/** Lists the network's unreliable conditions, if the symptom disappears on a reliable network. */
async function neededNetwork(
  setup: Setup,
  symptom: Symptom,
  isWithoutFaults: boolean,
): Promise<readonly string[]> {
  const { network, faults } = setup.scenario;
  const conditions = unreliabilityOf(network);
  if (conditions.length === 0) return [];
  const seen = await trialOf(setup, { network: reliable(network), faults: isWithoutFaults ? [] : faults });
  return ranToEnd(seen) && !symptom.isIn(seen) ? conditions : [];
}

/** Summarises the shown run without evaluating its expectations. */
function summaryOf({ scenario, models, runner }: Setup, record: RunRecord) {
  const disturbance = disturbanceOf(scenario, record, models, runner.options);
  return summarise({ ...scenario, expect: [], observe: [] }, record, linearizableIn(models), disturbance);
}

function describe(
  { seed, faults, alternatives, network, indirect, complete, runs }: Omit<Cause, 'text'>,
  earlier: readonly string[],
  symptom: Symptom,
): string {
  const named = (texts: readonly string[]) => firstFew(texts, NAMED_MAX);
  if (faults.length === 0 && network.length > 0)
    return `Cause: a network with ${listed(network)}. On a reliable network without faults, ${symptom.absent} (seed ${seed}).`;
  if (faults.length === 0)
    return complete
      ? `No fault is the cause: with seed ${seed}, ${symptom.present} without faults too.`
      : `The cause is unknown: with seed ${seed}, the run without faults ended too early to decide.`;
  const [one, several] = network.length === 0 ? ['it', 'them'] : ['the fault', 'the faults'];
  const together = [...faults, ...alternatives.slice(0, alternatives.length - earlier.length)];
  const after = earlier.length === 0 ? '' : `, after ${named(earlier)}`;
  const them = alternatives.length > 0 ? `any one of ${several}` : faults.length === 1 ? one : several;
  const cut = complete
    ? ''
    : ` The search stopped after ${formatCount(runs, 'run')}; fewer faults may be enough.`;
  const on = network.length === 0 ? '' : `, on a network with ${listed(network)}`;
  const caveat = indirect ? ` ${indirectText(faults.length + alternatives.length)}` : '';
  return `Cause: ${named(together)}${after}${on}. Without ${them}, ${symptom.absent} (seed ${seed}).${caveat}${cut}`;
}

/** A slight overload may not show as a growing backlog, and the fault would then be blamed for it. */
function saturationText(control: Trial | undefined): string {
  const resources = control === undefined ? [] : resourcesIn(control.summary.metrics);
  const busiest = greatest(resources, (each) => utilisationOf(each) ?? 0);
  const utilisation = (busiest && utilisationOf(busiest)) ?? 0;
  return utilisation < SATURATED
    ? ''
    : ` That run uses ${formatRatio(utilisation, 2)} of the ${busiest!.name} of ${busiest!.group}, so it may be slightly overloaded too.`;
}

interface Setup extends Point {
  readonly seed: string;
  readonly runner: Runner;
  /** Whether a backlog grows in the original runs. If so, each trial is examined for a growing backlog too. */
  readonly isOverloaded?: boolean;
}

interface Trial extends Findings {
  readonly summary: RunSummary;
}

/** Returns `undefined` if the run is lost or interrupted. */
async function trialOf(
  { seed, runner, isOverloaded, ...original }: Setup,
  changes: Partial<Scenario>,
): Promise<Trial | undefined> {
  const scenario = changed(original.scenario, changes);
  const collect = () =>
    collectFinished(({ summary }): Trial => {
      const trial = {
        summary,
        evaluations: evaluationsOf(scenario, summary),
        violations: summary.violations,
      };
      return isOverloaded ? withOverload(scenario, original.models, trial, summary) : trial;
    });
  const plan = { label: `${original.name}: testing a cause`, seeds: [seed], isPart: true, collect };
  return (await runVariant({ ...original, scenario }, plan, runner))?.values[0];
}

const changed = (scenario: Scenario, changes: Partial<Scenario>): Scenario => ({
  ...withEarlier(scenario, undefined),
  ...changes,
  expect: changes.faults?.length === 0 ? scenario.expect.map(overWholeRun) : scenario.expect,
});

/** Lets a spare core begin the first trial for the cause of a large run that has failed. No result depends on this. */
export function prepareCause(
  { name, scenario, models, modelFiles }: Point,
  { seed, evaluations }: RunSummary,
  runner: Runner,
): void {
  if (scenario.faults.length > 0 && evaluations.some(({ verdict }) => verdict === 'fail'))
    runAhead({ name, models, modelFiles }, [seed], runner)(changed(scenario, { faults: [] }));
}

/** Without faults, a bound that applies during them would check nothing, and so could never fail. */
function overWholeRun<E extends Expectation>(each: E): E {
  if (each.kind === 'in every') return { ...each, inner: overWholeRun(each.inner) };
  return 'during' in each && each.during === 'during faults' ? { ...each, during: 'always' } : each;
}

const ranToEnd = (trial: Trial | undefined): trial is Trial =>
  trial !== undefined && trial.summary.stopped === undefined;

/**
 * Checks a repeated run for a growing backlog. As in `foretell run`, such a backlog fails a bound on a duration even if
 * the run ends before the bound is exceeded.
 *
 * Adds the effects of a growing backlog to the findings of a run of `scenario`.
 */
function withOverload<Run extends Findings>(
  scenario: Scenario,
  models: Models,
  run: Run,
  summary: RunSummary,
): Run {
  const evaluator = createEvaluator(
    { ...scenario, observe: [] },
    { loads: theoryOf(scenario, models, []).loads },
  );
  evaluator.add({ kind: 'finished', summary: { ...summary, evaluations: run.evaluations } });
  const { kind } = evaluator.steadiness.steadiness;
  if (kind !== 'growing')
    return evaluator.steadiness.drifts.length > 0 ? { ...run, mayBeOverloaded: true } : run;
  const evaluations = evaluator.expectations().map(({ verdict }, index) => {
    const own = run.evaluations[index]!;
    const bound = withoutWindow(scenario.expect[index]!);
    // The evaluator knows the queues of clients. Any other duration may include the time in this backlog.
    const mayGrow =
      bound.kind !== 'bound' && boundedBy(bound)?.unit === 'duration' && summary.faults.length === 0;
    return verdict === 'fail' || mayGrow ? { ...own, verdict: 'fail' as const } : own;
  });
  return { ...run, isOverloaded: true, evaluations };
}
