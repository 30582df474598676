/** Words the results for the accuracy page and the README. */
import { formatNumber } from '../../src/analysis/format.js';
import {
  type Comparison,
  comparisonsIn,
  errorOf,
  meetsTarget,
  type Quantity,
  type Repair,
  repairsIn,
  TARGETS,
} from './comparison.js';
import { CURVE, type Experiment } from './experiments.js';
import type { Answer, Estimate, Results } from './results.js';
import { NoMapping, settingsOf } from './settings.js';
import { type Check, curveChecksOf, FAILURE_CHECKS, rowOf, scoreOf } from './studies.js';

const NOT_MEASURED = 'no valid measurement';

export const QUANTITIES = { capacityPerS: 'capacity', meanMs: 'mean', p99Ms: 'p99', slo: 'outcome' } as const;

/** The sentence of the README, which counts only first predictions. */
export function claimOf(results: Results): string {
  const all = comparisonsIn(results).filter(({ experiment }) => !experiment?.isReplication);
  const met = all.filter(({ quantity, first, measured }) => meetsTarget(quantity, first, measured));
  const cpu = results.of('cpu');
  return (
    `On real programs, first predictions [met their accuracy targets](docs/explanation/accuracy.md) in ${met.length} of ${all.length} cases ` +
    `for a stack that is limited by pools and locks, in ${scoreOf(FAILURE_CHECKS, results.of('failure-modes'))} for its failure modes, ` +
    `and in ${scoreOf(curveChecksOf(cpu), cpu)} for a service that is limited by its CPU.`
  );
}

function studyText(heading: string, checks: readonly Check[], results: Results): string {
  const [{ because } = { because: undefined }] = Object.values(results.read('corrected'));
  const later = because ? `, and ${scoreOf(checks, results, 'corrected')} did after a correction` : '';
  return [
    `Of the first predictions, ${scoreOf(checks, results)} met their targets${later}.`,
    table(
      [heading, 'Quantity', 'Measured', 'Repetitions', 'First prediction', 'Corrected prediction'],
      checks.map((each) => rowOf(each, results)),
    ),
    ...Object.entries(results.read('measured')).flatMap(([name, { invalid }]) =>
      invalid ? `The measurement \`${name}\` is invalid, and must be repeated: ${invalid}.` : [],
    ),
  ].join('\n\n');
}

export const failureModesText = (results: Results): string =>
  studyText('Failure', FAILURE_CHECKS, results.of('failure-modes'));

export function cpuText(all: Results): string {
  const results = all.of('cpu');
  const { cpuMs, ratePerS } = results.read('recording');
  if (cpuMs === undefined) return 'The service that computes has not been recorded.';
  const costs = CURVE.names
    .flatMap((name) => results.measurement(name) ?? [])
    .map((each) => `${formatNumber(each.cpuMs!, 2)} ms at ${each.ratePerS}/s`);
  return `${studyText('Load (share of the capacity)', curveChecksOf(results), results)}

A request took ${formatNumber(cpuMs, 2)} ms of CPU time in the recording at ${ratePerS}/s. In the measurements, it took ${costs.join(', ')}.`;
}

/** One sentence, which counts the first predictions apart from the corrected ones. */
export function summaryOf(results: Results): string {
  const all = comparisonsIn(results).filter(({ experiment }) => !experiment?.isReplication);
  const met = (select: (each: Comparison) => Answer | undefined) =>
    all.filter((each) => meetsTarget(each.quantity, select(each), each.measured)).length;
  const later = all.some(({ corrected }) => corrected)
    ? `, ${met(({ first, corrected }) => corrected ?? first)} did after corrections`
    : '';
  const remedies = repairsIn(results).filter(({ isCorrected }) => !isCorrected);
  const [capacity, mean, p99] = Object.values(TARGETS).map((share) => `${100 * share} %`);
  const targets = `capacity within ${capacity}, mean within ${mean}, p99 within ${p99}, and the outcome of an overload`;
  const working = remedies.filter(({ works }) => works).length;
  return (
    `On a real stack of nginx, Node.js, Redis and PostgreSQL, ${met(({ first }) => first)} of ${all.length} first predictions ` +
    `from low-load traces met their targets (${targets})${later}, and ${working} of ${remedies.length} first remedies worked.`
  );
}

/** The reasons for the corrected predictions of all studies. The command prints them, and the documents leave them out. */
export function correctionsOf(results: Results): string {
  const corrected = [results, results.of('failure-modes'), results.of('cpu')].flatMap((study) =>
    Object.entries(study.read('corrected')),
  );
  return [...Map.groupBy(corrected, ([, { because }]) => because)]
    .map(([because, all]) => `- Correction of ${all.map(([name]) => `\`${name}\``).join(', ')}: ${because}`)
    .join('\n');
}

export function tablesOf(results: Results): string {
  return [
    table(
      ['Change', 'Quantity', 'Measured (95 % interval)', 'First prediction', 'Corrected prediction'],
      comparisonsIn(results).map(comparisonRow),
    ),
    table(
      ['Design', 'Measured', 'First remedy', 'Measured with the remedy', 'Works'],
      repairsIn(results).map(repairRow),
    ),
    conditionsText(results),
  ].join('\n\n');
}

const table = (head: readonly string[], rows: readonly (readonly string[])[]) =>
  [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');

function comparisonRow({ title, experiment, quantity, measured, first, corrected }: Comparison) {
  const cell = (predicted: Answer | undefined) => {
    if (predicted === undefined) return '–';
    const error = errorOf(quantity, predicted, measured);
    const percent =
      error === undefined ? [] : `${error < 0 ? '−' : '+'}${Math.abs(100 * error).toFixed(1)} %`;
    const miss = measured === undefined || meetsTarget(quantity, predicted, measured) ? [] : '**missed**';
    return [valueText(quantity, predicted, experiment), percent, miss].flat().join(', ');
  };
  const interval = quantity === 'slo' ? '' : intervalText(measured?.[quantity]);
  return [
    experiment ? `${title}, ${experiment.ratePerS}/s` : title,
    QUANTITIES[quantity],
    measured ? valueText(quantity, measured, experiment) + interval : NOT_MEASURED,
    cell(first),
    cell(corrected),
  ];
}

function valueText(quantity: Quantity, answer: Answer, experiment: Experiment | undefined): string {
  if (quantity === 'slo') {
    const [pass, fail] = experiment?.asksCollapse
      ? ['recovers', 'collapses']
      : ['meets the SLO', 'fails the SLO'];
    return { pass, fail, inconclusive: 'undecided' }[answer.slo!];
  }
  const estimate = answer[quantity];
  if (estimate === undefined) return quantity === 'p99Ms' ? 'over 1 % failed' : 'none';
  return `${formatNumber(estimate.value)}${quantity === 'capacityPerS' ? '/s' : ' ms'}`;
}

const intervalText = (estimate: Estimate | undefined) =>
  estimate?.low === undefined ? '' : ` (${formatNumber(estimate.low)} to ${formatNumber(estimate.high!)})`;

function repairRow({ experiment, isCorrected, remedy, before, after, works }: Repair) {
  const cell = (measured: Answer | undefined) => {
    if (measured === undefined) return NOT_MEASURED;
    if (experiment.asksCollapse) return valueText('slo', measured, experiment);
    return `p99 ${valueText('p99Ms', measured, experiment)}${intervalText(measured.p99Ms)}`;
  };
  const problem = remedy === undefined ? 'Foretell found no remedy' : mappingProblem(remedy.set);
  const label = remedy === undefined ? '–' : `${isCorrected ? 'corrected: ' : ''}${remedy.label}`;
  return [experiment.title, cell(before), label, problem ?? cell(after), works ? 'yes' : '**no**'];
}

function mappingProblem(...changes: Parameters<typeof settingsOf>): string | undefined {
  try {
    settingsOf(...changes);
    return undefined;
  } catch (error) {
    if (!(error instanceof NoMapping)) throw error;
    return `not applied: ${error.message}`;
  }
}

function conditionsText(results: Results): string {
  const { requests = 0, versions = {}, cores } = results.read('recording');
  const all = Object.entries(results.read('measured'));
  const strains = all.flatMap(([, { strain, invalid }]) => (invalid === undefined ? strain : []));
  const worst = (key: 'ownCores' | 'latenessMsP99') =>
    formatNumber(Math.max(...strains.map((each) => each[key])), 2);
  const programs = Object.entries(versions).map((entry) => entry.join(' '));
  return [
    `The import had ${requests.toLocaleString('en')} traces. The programs were ${programs.join(', ')}.`,
    strains.length === 0
      ? []
      : `They used at most ${worst('ownCores')} of ${cores} cores, including the load generator. It sent 99 % of its requests within ${worst('latenessMsP99')} ms of their scheduled time.`,
    all.flatMap(([key, { invalid }]) =>
      invalid ? `The measurement \`${key}\` is invalid: ${invalid}.` : [],
    ),
  ]
    .flat()
    .join('\n');
}
