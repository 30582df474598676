/** Runs a comparison: both scenarios for each seed in turn. */

import type { Result } from '../../../analysis/results/result.js';
import type { ComparedSide, ComparisonResult } from '../../../analysis/results/sweep.js';
import { worst } from '../../../analysis/verdict.js';
import { quoted } from '../../../kernel/text.js';
import { UsageError } from '../../../kernel/thrown.js';
import type { LoadedScenario } from '../../../scenario/source.js';
import { trafficOf } from '../../evaluate/traffic.js';
import { precisionNote, type SeedOptions, seedsRequested, seedsText } from '../../evaluate/until-ci.js';
import type { Point, RunOptions, RunOutcome } from '../../run/job.js';
import { warmedUp } from '../../run/pilots.js';
import { type Runner, runAll } from '../../run/runs.js';
import { flagsText } from '../../run/seeds.js';
import { type Both, createComparison } from '../compare.js';

export type Side = Pick<ComparedSide, 'name' | 'file' | 'settings'> & { readonly loaded: LoadedScenario };

/** The number of runs used if the scenario has only one, because a single pair of runs gives no interval. */
const RUNS_DEFAULT = 3;

/** Runs the comparison. Returns `undefined` if it was interrupted before the first pair of runs was complete. */
export async function compareScenarios(
  sides: Both<Side>,
  options: SeedOptions & { readonly report?: boolean },
  runner: Runner,
): Promise<ComparisonResult | undefined> {
  const { version } = runner;
  const { untilCi } = options;
  const { scenario: base } = sides[0].loaded;
  const seeds = seedsRequested(options, base.runs > 1 ? base : { ...base, runs: RUNS_DEFAULT });
  const followed = options.report ? seeds[0] : undefined;
  const points = await warmedUp(
    sides.map(({ file, loaded }, i): Point => ({ ...loaded, followed, name: `${file} (${'AB'[i]})` })),
    seeds,
    runner,
  );
  const [a, b] = points.map(({ scenario }) => scenario);
  const comparison = createComparison([a!, b!], { version, untilCi });
  const all = 2 * seeds.length;
  const work = {
    label: sides[0].file,
    jobs: seeds.flatMap((seed) => points.map((point) => ({ point, seed }))),
    runs: all,
    atMost: untilCi !== undefined,
  };
  const systems: Pick<ComparedSide, 'system'>[] = [];
  let done = 0;
  let first: RunOutcome | undefined;
  for await (const { outcome } of runAll('finished', work, runner)) {
    if (outcome.kind === 'finished' && outcome.system) systems[done % 2] = { system: outcome.system };
    done += 1;
    const pair = first === undefined ? undefined : ([first, outcome] as const);
    first = pair === undefined ? outcome : undefined;
    if (pair !== undefined && comparison.take(pair)) break;
  }
  if (runner.stopped) runner.report(`interrupted after ${done} of ${all} runs`);
  const name = [...new Set(sides.map(({ file }) => file))].join(' and ');
  if (comparison.seeds.length === 0) {
    if (runner.stopped) return undefined;
    throw new UsageError(`${name}: there is no result, because a run crashed for every seed`);
  }
  const { precision, seeds: counted } = comparison;
  if (!runner.stopped && precision !== undefined && untilCi !== undefined)
    runner.report(precisionNote(name, counted.length, untilCi, precision));
  const { results, rows, courses } = comparison.result();
  const short = runner.stopped && done < all;
  const resultOf = (
    { loaded, ...side }: Side,
    { verdict, reasons, expectations, informational, digest, steadiness, notes, sizes }: Result,
  ): ComparedSide => ({
    ...side,
    verdict: short ? worst([verdict, 'inconclusive']) : verdict,
    reasons,
    expectations,
    ...(informational.length > 0 && { informational }),
    ...(expectations.length > loaded.scenario.expect.length && {
      borrowed: expectations.slice(loaded.scenario.expect.length).map(({ text }) => text),
    }),
    digest,
    steadiness,
    ...(notes && { notes }),
    ...(sizes && { sizes }),
  });
  return {
    kind: 'comparison',
    scenario: [...new Set(results.map(({ scenario }) => scenario))].join(' / '),
    question: a!.question,
    version,
    seeds: counted,
    a: { ...resultOf(sides[0], results[0]), ...systems[0], ...(courses[0] && { sizeCourse: courses[0] }) },
    b: { ...resultOf(sides[1], results[1]), ...systems[1], ...(courses[1] && { sizeCourse: courses[1] }) },
    rows,
    ...(short && { interrupted: { kind: 'interrupted', done, requested: all } }),
    ...trafficOf(...sides.map(({ loaded }) => loaded.scenario)),
    rerun: rerunOf(sides, seeds, options, runner.options),
    files: {},
  };
}

/** The command that repeats the comparison. */
function rerunOf(
  [a, b]: Both<Side>,
  seeds: readonly string[],
  { untilCi }: SeedOptions,
  { shuffleTies = false }: RunOptions,
): string {
  const second = a.file === b.file ? '' : ` ${quoted(b.file)}`;
  const flags = flagsText({ settings: b.settings, shuffleTies });
  return `foretell compare ${quoted(a.file)}${second}${flags}${seedsText(seeds, untilCi)}`;
}
