/** The page of `foretell calibrate`: the errors of the simulation at each load, and the fitted parameters. */

import { formatCount, formatDuration, formatShare } from '../../src/analysis/format.js';
import {
  type CalibrationResult,
  type ComparedLevel,
  type FittedParameter,
  isWithinNoise,
} from '../../src/analysis/results/calibration.js';
import { errorOf, findingOf, mainRows } from '../charts/calibration.js';
import { type ResultPage, remark, resultPage, sentence } from './overview.js';
import { type Drawn, right, table } from './page.js';
import { reproduceWith } from './reproduce.js';
import { type TerminalOptions, writeTerminal } from './terminal.js';

export function composeCalibration(result: CalibrationResult, drawn: Drawn): ResultPage {
  const { warnings, rerun, files, set, seeds } = result;
  const parameters = result.fitted.flatMap((each, i) =>
    fittedTexts(each, result.refitted[i], result.levels.at(-1)!.load),
  );
  // If the data does not determine a fitted value, the errors mean little, so report the parameters first.
  const isArbitrary = result.fitted.some(({ limited }) => limited !== 'both');
  const errors = sentence(findingOf(result));
  const [answer = '', ...fitted] = isArbitrary ? [...parameters, errors] : [errors, ...parameters];
  const columns = [
    'Load',
    'Latency',
    right('Measured'),
    right('Simulated'),
    right('Error'),
    right('95 % of runs', 4),
  ];
  const numbers = table(columns, result.levels.flatMap(rowsOf));
  const basis = `${formatCount(seeds.length, 'run')} at each load, from seed ${seeds[0]}`;
  const overview = {
    topic: 'How well does the model match the measurements?',
    question: '',
    answer,
    warnings: warnings.map(sentence),
    checks: [],
    numbers: { table: numbers, noun: 'statistic' },
    findings: fitted.map((text) => remark('Finding', text)),
    steps: set === '' ? [] : [{ ...remark('Next', 'Use the fitted values'), options: set }],
    basis,
    rerun,
    files,
  };
  return resultPage(result.scenario, overview, drawn, {
    reproduce: reproduceWith(result, [['runs', `${basis}, foretell ${result.version}`]]),
  });
}

export const calibrationSummary = (result: CalibrationResult, options: TerminalOptions): string =>
  writeTerminal(composeCalibration(result, { charts: [], missing: [] }), options);

function fittedTexts(
  fitted: FittedParameter,
  refitted: FittedParameter | undefined,
  highest: string,
): string[] {
  const { path, value, limited } = fitted;
  const identified = (each: FittedParameter) => `${path} is ${each.value}; ${rangeText(each)}.`;
  const untested =
    refitted?.limited === 'both'
      ? [`With ${highest} included, which leaves no load to test the fit, ${identified(refitted)}`]
      : [];
  if (limited === 'both') return [identified(fitted), ...untested];
  const unknown = `cannot identify ${path}: ${rangeText(fitted)}. The table uses ${value}.`;
  if (untested.length > 0) return [`The loads below ${highest} ${unknown}`, ...untested];
  return [
    `The data ${unknown} Measure at a higher load${limited === 'neither' ? '' : ', or widen the range'}.`,
  ];
}

const rangeText = ({ low, high, limited }: FittedParameter): string =>
  ({
    both: low === high ? 'no other value fits' : `values from ${low} to ${high} fit`,
    below: `every value from ${low} to the end of the range fits`,
    above: `every value from the start of the range to ${high} fits`,
    neither: `every value from ${low} to ${high} fits`,
  })[limited];

function rowsOf(level: ComparedLevel) {
  const { role, measuredErrors, simulatedErrors } = level;
  const load = role === 'left out' ? `${level.load}, left out` : level.load;
  const time = (ms: number | null) => (ms === null ? 'none' : formatDuration(ms * 1e6));
  const latencies = mainRows(level).map((row) => {
    const error = errorOf(row);
    const text = error === undefined ? '' : `${error > 0 ? '+' : ''}${error} %`;
    const cell = isWithinNoise(row) ? text : ({ text, verdict: 'fail' } as const);
    return [
      load,
      row.statistic,
      time(row.measured_ms),
      time(row.simulated_ms),
      cell,
      error === undefined ? '' : `${time(row.low_ms)} to ${time(row.high_ms)}`,
    ];
  });
  if (Math.max(measuredErrors ?? 0, simulatedErrors) < 0.005) return latencies;
  return [
    ...latencies,
    [
      load,
      'failed',
      measuredErrors === null ? 'unknown' : formatShare(measuredErrors),
      formatShare(simulatedErrors),
      '',
      '',
    ],
  ];
}

export function calibrationCsv({ levels }: CalibrationResult): string {
  const columns = ['statistic', 'measured_ms', 'simulated_ms', 'low_ms', 'high_ms'] as const;
  const lines = levels.flatMap(({ rate, role, rows }) =>
    rows.map((row) => [rate, role, ...columns.map((column) => row[column])]),
  );
  return [['rate', 'role', ...columns], ...lines].map((line) => `${line.join(',')}\n`).join('');
}
