/** Compares a scenario with measurements at several loads, after fitting the parameters that the user has marked. */
import { formatRate, trimZeros } from '../../../analysis/format.js';
import type {
  CalibrationResult,
  ComparedLevel,
  FittedParameter,
} from '../../../analysis/results/calibration.js';
import { mean } from '../../../analysis/stats/interval.js';
import { sumOf } from '../../../kernel/collect.js';
import { log } from '../../../kernel/math.js';
import type { Override } from '../../../scenario/settings.js';
import type { ScenarioFile } from '../../../scenario/source.js';
import type { Runner } from '../../run/runs.js';
import { type Level, type Simulated, simulateLevel } from './level.js';
import { descend, type Loss, type Position, reach, scan } from './search.js';

/** A parameter to fit, with its candidates in ascending order. */
export interface Unknown {
  readonly path: string;
  readonly values: readonly string[];
  /** Whether the first candidate is the smallest possible value, such as a count of 1. */
  readonly startsAtLeast: boolean;
}

export interface CalibrationRequest {
  readonly settings: readonly Override[];
  readonly levels: readonly Level[];
  readonly unknowns: readonly Unknown[];
  /** Every simulation uses these seeds, so candidates share their random numbers. */
  readonly seeds: readonly string[];
}

/** The 95 % quantile of the chi-squared distribution with one degree of freedom. */
const CHI_SQUARED = 3.84;
/** The minimum relative error that is assumed for any statistic. */
const NOISE_MIN = 0.02;
/** The logarithmic error that is assigned to a simulation in which no request got a response. */
const ERROR_MAX = 10;
/** Rates that differ by less than this factor are the same load. */
const SAME_LOAD = 1.05;

class Interrupted extends Error {}

type Calibration = Pick<CalibrationResult, 'levels' | 'fitted' | 'refitted'>;

/** Returns `undefined` if the command was interrupted. */
export async function calibrateScenario(
  source: ScenarioFile,
  { settings, levels: given, unknowns, seeds }: CalibrationRequest,
  runner: Runner,
): Promise<Calibration | undefined> {
  const levels = given.toSorted((a, b) => a.rate - b.rate);
  const lower = levels.filter(({ rate }) => rate * SAME_LOAD < levels.at(-1)!.rate);
  const training = lower.length > 0 ? lower : levels;
  const known = new Map<string, Simulated>();
  const simulate = async (position: Position, chosen: readonly Level[]) => {
    const set = unknowns.map(({ path, values }, i) => ({ path, value: values[position[i]!]! }));
    const all: Simulated[] = [];
    for (const level of chosen) {
      const key = `${levels.indexOf(level)} ${position}`;
      const simulated =
        known.get(key) ?? (await simulateLevel(source, [...settings, ...set], level, seeds, runner));
      if (simulated === undefined) throw new Interrupted();
      known.set(key, simulated);
      all.push(simulated);
    }
    return all;
  };
  try {
    const { best, fitted } =
      unknowns.length === 0
        ? { best: [], fitted: [] }
        : await fitAll(unknowns, (position) => simulate(position, training));
    const compared = (await simulate(best, levels)).map(({ rows, errors }, i): ComparedLevel => {
      const { source, rate, failed, requests } = levels[i]!;
      return {
        source,
        rate,
        load: trimZeros(formatRate(rate)),
        role: unknowns.length === 0 ? 'compared' : i < training.length ? 'fitted' : 'left out',
        rows: rows.map(({ noise: _, ...row }) => row),
        measuredErrors: failed === undefined ? null : failed / requests,
        simulatedErrors: errors,
      };
    });
    const needsAll = training !== levels && fitted.some(({ limited }) => limited !== 'both');
    const again = needsAll ? await fitAll(unknowns, (position) => simulate(position, levels)) : undefined;
    return { levels: compared, fitted, refitted: again?.fitted ?? [] };
  } catch (error) {
    if (error instanceof Interrupted) return undefined;
    throw error;
  }
}

async function fitAll(unknowns: readonly Unknown[], simulate: (position: Position) => Promise<Simulated[]>) {
  const sizes = unknowns.map(({ values }) => values.length);
  const unweighted: Loss = async (position) => misfitOf(await simulate(position));
  const first = await descend(sizes, unweighted, await scan(sizes, unweighted));
  // Weight all candidates by the same noise. Otherwise a noisy candidate would seem to fit better.
  const noise = await simulate(first);
  const loss: Loss = async (position) => misfitOf(await simulate(position), noise);
  const best = await descend(sizes, loss, first);
  const least = await loss(best);
  // If even the best fit is off by more than the noise, widen the parameter ranges in proportion.
  const limit = least + CHI_SQUARED * Math.max(1, least / noise.length);
  const fitted: FittedParameter[] = [];
  for (const [i, { path, values, startsAtLeast }] of unknowns.entries()) {
    const last = values.length - 1;
    const low = await reach(sizes, loss, best, i, 0, limit);
    const high = await reach(sizes, loss, best, i, last, limit);
    const limited =
      high === last ? (low > 0 ? 'below' : 'neither') : low > 0 || startsAtLeast ? 'both' : 'above';
    fitted.push({ path, value: values[best[i]!]!, low: values[low]!, high: values[high]!, limited });
  }
  return { best, fitted };
}

/**
 * The squared logarithmic errors in units of the noise. The statistics of one level are strongly correlated, so they
 * count as one. Quantiles below the median are left out if there are others, because they show fixed overheads.
 */
function misfitOf(levels: readonly Simulated[], noise?: readonly Simulated[]): number {
  const misfits = levels.map(({ rows }, level) => {
    const squares = rows.map(({ simulated_ms, measured_ms }, i) => {
      const error = simulated_ms === null ? ERROR_MAX : log(simulated_ms / Math.max(1e-6, measured_ms));
      const scaled = error / Math.max(NOISE_MIN, noise?.[level]?.rows[i]?.noise ?? 1);
      return scaled * scaled;
    });
    const upper = squares.filter((_, i) => (rows[i]!.quantile ?? 1) >= 0.5);
    return mean(upper.length > 0 ? upper : squares);
  });
  return sumOf(misfits);
}
