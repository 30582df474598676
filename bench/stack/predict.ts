/** Makes the predictions with the command line, as a user would. Nothing here reads a measured value. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import type { Result, Row } from '../../src/analysis/results/result.js';
import { UsageError } from '../../src/kernel/thrown.js';
import { CAPACITY, EXPERIMENTS, type Experiment } from './experiments.js';
import type { Answer, Estimate, Remedy, Results } from './results.js';
import { argumentsOf, type Design } from './scenario.js';
import { FOLDER } from './settings.js';

/** Runs a command of Foretell, and returns its standard output. */
export type Foretell = (...args: readonly string[]) => string;

const CLI = join(FOLDER, '../../dist/bundle/cli.js');
/** Node.js runs JavaScript on one core, and every request was traced. */
const IMPORT = ['--cores', 'web=1', '--cores', 'pricing=1', '--sampling', '100%'];
/** Several times the repetitions of a measurement, so that the error of the prediction is not that of its sample. */
const RUNS = 20;
const LIMIT_RUNS = 80;
/** One collapse in any run fails `no-collapse`, so more runs than the measurement has would ask another question. */
const COLLAPSE_RUNS = 3;

export function predict(results: Results, names: readonly string[], because: string | undefined): void {
  const measured = names.filter((name) => results.isMeasured(name));
  requireReason(measured, because);
  const foretell: Foretell = (...args) => run([...args, '--out', join(results.folder, 'out')]);
  if (existsSync(results.traces))
    console.log(run(['import', results.traces, ...IMPORT, '--out', results.imported, '--force']));
  for (const name of names) {
    const experiment = EXPERIMENTS.find((each) => each.name === name);
    const prediction = {
      at: new Date().toISOString(),
      ...(experiment
        ? answerTo(experiment, results.imported, foretell, experiment.runs)
        : capacityOf(results.imported, foretell)),
      ...(experiment?.needsRemedy && { remedy: remedyFor(experiment, results.imported, foretell) }),
      ...(measured.includes(name) && { because: because! }),
    };
    const file = measured.includes(name) ? 'corrected' : 'first';
    results.write(file, { ...results.read(file), [name]: prediction });
    console.log(`Predicted ${name}.`);
  }
}

/** Stores all predictions of a study. After any of its measurements, they are corrections, and need a reason. */
export function storePredictions(
  results: Results,
  because: string | undefined,
  make: () => readonly (readonly [string, Answer])[],
): void {
  const measured = Object.keys(results.read('measured'));
  requireReason(measured, because);
  const reason = measured.length > 0 && { because: because! };
  const all = make().map(([name, answer]) => [name, { at: new Date().toISOString(), ...answer, ...reason }]);
  results.write(reason ? 'corrected' : 'first', Object.fromEntries(all));
}

function requireReason(measured: readonly string[], because: string | undefined): void {
  if (measured.length > 0 && because === undefined)
    throw new UsageError(
      `A new prediction of ${measured.join(', ')} comes after the measurement. Name the mechanism that you have corrected with --because TEXT.`,
    );
}

export function run(args: readonly string[]): string {
  const env = { ...process.env, FORETELL_NO_ADVICE: undefined };
  const { stdout, stderr } = spawnSync(process.execPath, [CLI, ...args], {
    encoding: 'utf8',
    env,
    maxBuffer: 1e8,
  });
  // The exit code is the verdict, so only the lack of a result is an error.
  if (stdout === '') throw new Error(`foretell ${args[0]} failed: ${stderr}`);
  return stdout;
}

function json<T>(foretell: Foretell, command: string, args: readonly string[]): T {
  return JSON.parse(foretell(command, ...args, '--json', '--no-report'));
}

function capacityOf(imported: string, foretell: Foretell): Answer {
  const design = { ratePerS: CAPACITY.rangePerS[0], duration: CAPACITY.duration };
  const args = [...argumentsOf(imported, design), '--no-advice', '--runs', String(LIMIT_RUNS)];
  return capacityIn(json(foretell, 'limit', args));
}

/** The highest load that `limit` confirms. The interval ends at the lowest load that it has seen fail. */
export function capacityIn({ load, variants: steps }: LimitResult): Answer {
  if (load?.held == null) return {};
  const failing = steps.flatMap(({ verdict, number }) => (verdict === 'fail' ? (number ?? []) : []));
  return { capacityPerS: { value: load.held, low: load.held, high: Math.min(...failing) } };
}

export function answerTo(design: Design, imported: string, foretell: Foretell, runs?: number): Answer {
  const count = runs ?? (design.asksCollapse ? COLLAPSE_RUNS : RUNS);
  const args = [...argumentsOf(imported, design), '--no-advice', '--runs', String(count)];
  const { rows, expectations } = json<Result>(foretell, 'run', args);
  const slo = expectations[0]!.verdict;
  return {
    meanMs: estimateIn(rows, 'latency mean'),
    p99Ms: estimateIn(rows, 'latency', 0.99),
    failedShare: estimateIn(rows, 'errors')?.value,
    slo,
  };
}

export const estimateFrom = ({
  value,
  ciLow,
  ciHigh,
}: Pick<Row, 'value' | 'ciLow' | 'ciHigh'>): Estimate | undefined =>
  value === null ? undefined : { value, low: ciLow ?? undefined, high: ciHigh ?? undefined };

export function estimateIn(rows: readonly Row[], metric: string, quantile?: number): Estimate | undefined {
  const isWanted = (row: Row) => row.of === 'users' && row.operation === 'all' && row.metric === metric;
  const row = rows.find((each) => isWanted(each) && each.quantile === quantile);
  return row && estimateFrom(row);
}

function remedyFor(experiment: Experiment, imported: string, foretell: Foretell): Remedy | null {
  const [first] = json<Result>(foretell, 'run', argumentsOf(imported, experiment)).advice ?? [];
  return first === undefined ? null : { label: first.label, set: first.set };
}
