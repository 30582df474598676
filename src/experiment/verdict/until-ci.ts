/** The seeds of a command or a study, and the note about the precision that `--until-ci` has reached. */

import { formatCount, formatRatio } from '../../analysis/format.js';
import { quoted } from '../../kernel/text.js';
import { percentNotation } from '../../language/quantity-format.js';
import type { Scenario } from '../../scenario/scenario.js';
import { seedsOf } from '../run/simulate.js';
import { SEEDS, UNTIL_CI_RUNS_MAX } from './constants.js';
import type { PrecisionTracker } from './precision.js';
import { addsRuns } from './stopping.js';

/** Options of a command that override the scenario's runs and seeds. */
export interface SeedOptions {
  /** The first seed. */
  readonly seed?: string;
  readonly runs?: number;
  /**
   * Stop when the half-width of every mean's 95 % interval is below this share of the mean. `runs` is then the maximum.
   */
  readonly untilCi?: number;
}

export interface Sampling {
  /** All seeds that a variant may use. */
  readonly seeds: readonly string[];
  /** False if the stopping rule decides the number of runs. */
  readonly hasFixedRuns: boolean;
}

/** Whether the stopping rule decides the number of runs. */
export const isOpenEnded = ({ runs, untilCi }: SeedOptions, scenario: Scenario): boolean =>
  runs === undefined && untilCi === undefined && addsRuns(scenario);

/** All seeds that may be used. */
export const seedsRequested = ({ seed, runs, untilCi }: SeedOptions, scenario: Scenario): readonly string[] =>
  seedsOf(seed ?? scenario.seed, runs ?? (untilCi === undefined ? (scenario.runs ?? 1) : UNTIL_CI_RUNS_MAX));

/** The stopping rule applies to all variants if it applies to one. It then has `runsMax` seeds. */
export function samplingOf(
  options: SeedOptions,
  scenario: Scenario,
  { variants = [scenario], runsMax = SEEDS.max }: { variants?: readonly Scenario[]; runsMax?: number } = {},
): Sampling {
  const hasFixedRuns = !variants.some((each) => isOpenEnded(options, each));
  const seeds = seedsRequested(hasFixedRuns ? options : { ...options, runs: runsMax }, scenario);
  return { seeds, hasFixedRuns };
}

/** Seeds that no search has used, and that an ordinary experiment does not reach. All confirmations share them. */
export const freshSeeds = (count: number): readonly string[] => seedsOf('confirm-1', count);

/** Builds a one-line note about the precision that the least precise metric reached. */
export function precisionNote(
  what: string,
  runs: number,
  untilCi: number,
  {
    met,
    statistics: metrics,
    steadiness,
    longer,
  }: Pick<PrecisionTracker, 'met' | 'statistics'> & Partial<PrecisionTracker>,
): string {
  const [worst] = metrics.toSorted((a, b) => (b.relative ?? Infinity) - (a.relative ?? Infinity));
  const after = `${what}: ${formatCount(runs, 'run')}`;
  if (worst === undefined) return `${after}: there is no mean latency`;
  if (steadiness?.kind === 'growing')
    return `${after}: the backlog of ${steadiness.backlog.group} keeps growing, so there is no steady-state mean`;
  const known = worst.relative === null ? 'not known' : `± ${formatRatio(worst.relative)}`;
  const targetText = formatRatio(untilCi);
  if (met) return `${after}: ${worst.what} is ${known}, within ± ${targetText}`;
  if (longer !== undefined)
    return `${after}: ${worst.what} is ${known}; more runs of this length would not help; each should last ${longer / 1e9}s`;
  return `${after} (the maximum): ${worst.what} is ${known}, not within ± ${targetText}`;
}

/** The options as text, to repeat the command. */
export const seedsText = (seeds: readonly string[], untilCi?: number): string =>
  ` --seed ${quoted(seeds[0]!)} --runs ${seeds.length}${untilCi === undefined ? '' : ` --until-ci ${percentNotation(untilCi)}`}`;
