/** Runs a comparison: both scenarios for each seed in turn. */

import type { Result } from '../../../analysis/results/result.js';
import type { ComparedSide, ComparisonResult } from '../../../analysis/results/sweep.js';
import { worst } from '../../../analysis/verdict.js';
import { quoted } from '../../../kernel/text.js';
import { UsageError } from '../../../kernel/thrown.js';
import type { LoadedScenario } from '../../../scenario/source.js';
import { trafficOf } from '../../explain/traffic.js';
import { END_SEEDS_MAX, type InputEffects, inputEffects } from '../../explain/uncertainty/effects.js';
import { measuredInputs } from '../../explain/uncertainty/inputs.js';
import { theoryOf } from '../../predict/theory.js';
import type { Point, RunOptions, RunOutcome } from '../../run/job.js';
import type { Runner } from '../../run/runs.js';
import { flagsText } from '../../run/seeds.js';
import type { RunSummary } from '../../run/summary.js';
import { LONGER_RUNS, SEEDS } from '../../verdict/constants.js';
import { outcomeOfPeriod } from '../../verdict/reasons.js';
import { addsRuns } from '../../verdict/stopping.js';
import { isComplete, seedsForPass } from '../../verdict/trials.js';
import { precisionNote, type SeedOptions, seedsRequested, seedsText } from '../../verdict/until-ci.js';
import { type Collector, decideVariant, type Plan, runVariants } from '../../verdict/variants.js';
import { type Decision, hasSettled } from '../../verdict/verdict.js';
import { type Comparison, createComparison, type ScenarioPair } from '../compare.js';

export type Side = Pick<ComparedSide, 'name' | 'file' | 'settings'> & { readonly loaded: LoadedScenario };

/** Runs the comparison. Returns `undefined` if it was interrupted before the first pair of runs was complete. */
export async function compareScenarios(
  sides: ScenarioPair<Side>,
  options: SeedOptions & { readonly report?: boolean },
  runner: Runner,
): Promise<ComparisonResult | undefined> {
  const { version } = runner;
  const { untilCi } = options;
  const { scenario: base } = sides[0].loaded;
  const { comparison, systems, done, firstRuns, seeds } = await runEnoughPairs(sides, options, runner);
  const all = 2 * seeds.length;
  if (runner.stopped) runner.report(`interrupted after ${done} of ${all} runs`);
  const name = [...new Set(sides.map(({ file }) => file))].join(' and ');
  if (comparison === undefined || comparison.seeds.length === 0) {
    if (runner.stopped) return undefined;
    throw new UsageError(`${name}: there is no result, because a run crashed for every seed`);
  }
  const { precision, seeds: counted } = comparison;
  if (!runner.stopped && precision !== undefined && untilCi !== undefined)
    runner.report(precisionNote(name, counted.length, untilCi, precision));
  const { shown, decisions } = await decideSides(sides, comparison, runner);
  const short = runner.stopped && (done < all || decisions.includes(undefined));
  const { results, rows, courses } = shown.result(await effectsOf(firstRuns, runner), decisions);
  const sideAt = (i: 0 | 1): ComparedSide => ({
    text: 'AB'[i]!,
    ...sideOf(sides[i], results[i]),
    ...(short && { verdict: worst([results[i].verdict, 'inconclusive']) }),
    ...systems[i],
    ...(courses[i] && { sizeCourse: courses[i] }),
  });
  return {
    kind: 'comparison',
    scenario: [...new Set(results.map(({ scenario }) => scenario))].join(' / '),
    question: base.question,
    version,
    seeds: counted,
    a: sideAt(0),
    b: sideAt(1),
    rows,
    ...(short && { interrupted: { kind: 'interrupted', done, requested: Math.max(all, done + 1) } }),
    ...trafficOf(...comparison.trials.map(({ scenario }) => scenario)),
    rerun: rerunOf(sides, seeds, options, runner.options),
    files: {},
  };
}

/** A single pair of runs gives no interval. Unless the number is stated, a side that may pass gets the floor, and the other its seeds. */
async function runEnoughPairs(
  sides: ScenarioPair<Side>,
  options: SeedOptions & { readonly report?: boolean },
  runner: Runner,
) {
  const { scenario: base } = sides[0].loaded;
  const run = async (runs: number) => {
    const seeds = seedsRequested(options, (base.runs ?? 1) > 1 ? base : { ...base, runs });
    const followed = options.report ? seeds[0] : undefined;
    const variants = sides.map(
      ({ file, loaded }, i): Point => ({ ...loaded, followed, name: `${file} (${'AB'[i]})` }),
    );
    return { seeds, ...(await runPairs({ label: sides[0].file, variants, seeds }, options.untilCi, runner)) };
  };
  const few = await run(SEEDS.min);
  if (runner.stopped || (options.runs ?? options.untilCi ?? base.runs) !== undefined) return few;
  const open = (few.comparison?.trials ?? []).filter(
    (each) =>
      addsRuns(each.scenario) &&
      isComplete(each) &&
      outcomeOfPeriod(each.scenario, each.evaluator).verdict !== 'fail',
  );
  const wanted = Math.max(0, ...open.map(seedsForPass));
  const more = wanted > SEEDS.min ? await run(wanted) : few;
  return more.done < few.done ? few : more;
}

function sideOf({ loaded, ...side }: Side, result: Result): Omit<ComparedSide, 'text'> {
  const { verdict, reasons, expectations, informational, digest, steadiness } = result;
  const { seeds, warnings, assumed, sizes, period, followUp } = result;
  return {
    ...side,
    runs: seeds.length,
    verdict,
    reasons,
    expectations,
    ...(informational.length > 0 && { informational }),
    ...(expectations.length > loaded.scenario.expect.length && {
      borrowed: expectations.slice(loaded.scenario.expect.length).map(({ text }) => text),
    }),
    digest,
    ...(period && { period }),
    ...(followUp && { followUp }),
    steadiness,
    ...(warnings && { warnings }),
    ...(assumed && { assumed }),
    ...(sizes && { sizes }),
  };
}

/** Gives each side the verdict of `foretell run`. `shown` has the metrics of the common period. */
async function decideSides(sides: ScenarioPair<Side>, comparison: Comparison, runner: Runner) {
  const { trials, seeds } = comparison;
  const varied = sides[1].settings.flatMap((text) =>
    sides[0].settings.includes(text) ? [] : text.split('=')[0]!,
  );
  const decisions: (Decision | undefined)[] = [];
  const variants: Point[] = [];
  for (const [i, trial] of trials.entries()) {
    const stated = { ...sides[i]!.loaded, name: sides[i]!.file };
    const decision = await decideVariant(stated, trial, { varied, hasFixedRuns: true }, runner);
    decisions.push(decision);
    variants.push({ ...stated, scenario: (hasSettled(trial, decision) ? decision.shown : trial).scenario });
  }
  const isSame = variants.every(({ scenario }, i) => scenario === trials[i]!.scenario);
  const again = isSame ? undefined : await runPairs({ variants, seeds, isPart: true }, undefined, runner);
  return { shown: (!runner.stopped && again?.comparison) || comparison, decisions };
}

/** Runs both variants seed by seed. There is no comparison before the first pair of runs. */
export async function runPairs(
  plan: Omit<Plan<Point, Collector>, 'collect'>,
  untilCi: number | undefined,
  runner: Runner,
) {
  const systems: Pick<ComparedSide, 'system'>[] = [];
  const firstRuns: FirstRuns[] = [];
  let comparison: Comparison | undefined;
  let first: RunOutcome | undefined;
  let done = 0;
  const pairs: Collector = {
    add(outcome) {
      if (outcome.kind === 'finished' && outcome.system) systems[done % 2] = { system: outcome.system };
      const { nominal } = firstRuns[done % 2]!;
      const isWhole = outcome.kind === 'finished' && outcome.summary.stopped === undefined;
      if (isWhole && nominal.length < END_SEEDS_MAX) nominal.push(outcome.summary);
      if (done++ % 2 === 0) first = outcome;
      else {
        const points = firstRuns.map(({ point }) => point);
        comparison ??= createComparison([points[0]!.scenario, points[1]!.scenario], {
          version: runner.version,
          untilCi,
          theories: points.map(({ scenario, models }) => theoryOf(scenario, models, [])),
        });
        comparison.take([first!, outcome]);
      }
    },
    get wanted() {
      if (untilCi === undefined) return undefined;
      // Only a complete pair can end the comparison.
      return done % 2 === 1 ? Infinity : (comparison?.wanted ?? LONGER_RUNS);
    },
  };
  const collect = ({ followed: _, ...point }: Point) => {
    firstRuns.push({ point, nominal: [] });
    return pairs;
  };
  for await (const { isComplete } of runVariants({ ...plan, collect, isInterleaved: true }, runner))
    if (isComplete && done % 2 === 0) break;
  return { comparison, systems, done, firstRuns };
}

interface FirstRuns {
  readonly point: Point;
  readonly nominal: RunSummary[];
}

/** The effects of each design's measured inputs. With them, its verdict follows the same rule as in `foretell run`. */
async function effectsOf(sides: readonly FirstRuns[], runner: Runner) {
  const all: (InputEffects | 'incomplete' | undefined)[] = [];
  for (const { point, nominal } of sides) {
    const isExact = runner.stopped || nominal.length === 0 || measuredInputs(point.scenario).length === 0;
    all.push(isExact ? undefined : ((await inputEffects(point, nominal, runner)) ?? 'incomplete'));
  }
  return all;
}

/** The command that repeats the comparison. */
function rerunOf(
  [a, b]: ScenarioPair<Side>,
  seeds: readonly string[],
  { untilCi }: SeedOptions,
  { shuffleTies = false }: RunOptions,
): string {
  const second = a.file === b.file ? '' : ` ${quoted(b.file)}`;
  const flags = flagsText({ settings: b.settings, shuffleTies });
  return `foretell compare ${quoted(a.file)}${second}${flags}${seedsText(seeds, untilCi)}`;
}
