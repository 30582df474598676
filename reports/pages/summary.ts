/** Builds the summary tables of a run: client operations, queueing resources, model metrics and counters. */

import { formatExactness } from '../../src/analysis/format.js';
import { AT_PEAK, ENDINGS, FAILURE_LATENCY } from '../../src/analysis/metrics/metrics.js';
import type { MeasureRow, ReportData, Row } from '../../src/analysis/results/result.js';
import { listed, namesGroup, number, quantileName } from '../charts/text.js';
import { measuredCell, metricText, withKey } from './metric-cells.js';
import {
  type Block,
  type Cell,
  capped,
  left,
  note,
  only,
  paragraph,
  right,
  type Table,
  table,
} from './page.js';
import {
  clientNames,
  clientRates,
  isStationRow,
  type StationMetric,
  stationLabel,
  stationMetrics,
  stationNames,
} from './stations.js';

const FOLDED_MAX = 400;
/** Maximum number of client groups whose failures are described. */
const FAILURES_MAX = 5;
const MEASURE_QUANTILES = [0.5, 0.9, 0.99];

type Data = Pick<ReportData, 'measures' | 'theories'> & {
  readonly result: Pick<ReportData['result'], 'rows' | 'seeds' | 'uncertainty'>;
};

export function summaryTables(data: Data): Block[] {
  const { rows, seeds } = data.result;
  const tables = [
    operations(rows),
    stations(rows, data.theories),
    measured(data.measures, clientNames(rows)),
    only('pages', counted(rows, data.measures)),
  ].flat();
  if (tables.length === 0) return [paragraph('No metrics were measured.')];
  const runs = seeds.length;
  const inputs = data.result.uncertainty
    ? ' For client metrics and metrics with an expectation, it includes the uncertainty of the measured inputs.'
    : '';
  const interval =
    runs > 1 ? ` Parentheses show the 95 % confidence interval over ${runs} runs.${inputs}` : '';
  return [...tables, note(`rows.csv lists every metric with its confidence interval.${interval}`, 'pages')];
}

interface Metric {
  readonly metric: string;
  readonly quantile?: number;
}

/** Columns: title, metric, and priority on a terminal. */
const METRICS: readonly (readonly [title: string, metric: Metric, weight: number])[] = [
  ['per s', { metric: 'throughput' }, 10],
  ['success', { metric: 'availability' }, 9],
  ['aborted', { metric: 'aborted' }, 6.8],
  ['deadlocks', { metric: 'deadlocks' }, 6.2],
  ['mean', { metric: 'latency mean' }, 1],
  ['p50', { metric: 'latency', quantile: 0.5 }, 8],
  ['p90', { metric: 'latency', quantile: 0.9 }, 2],
  ['p99', { metric: 'latency', quantile: 0.99 }, 7],
  ['p99.9', { metric: 'latency', quantile: 0.999 }, 5],
  ['max', { metric: 'latency max' }, 4],
  ['outage', { metric: 'longest outage' }, 6],
  ['worst', { metric: 'worst outage' }, 3],
];

/** Builds the table with one row per client group and operation, each followed by its theoretical values, if any. */
function operations(rows: readonly Row[]): Block[] {
  const rates = clientRates(rows);
  const ratesOf = Map.groupBy(rates, ({ of }) => of);
  const rowsOf = Map.groupBy(rows, ({ of }) => of);
  const lines = rates.filter(({ of, operation }) => operation === 'all' || ratesOf.get(of)!.length > 2);
  if (lines.length === 0) return [];
  const mayAbort = lines.some(({ of }) => rowsOf.get(of)!.some(({ metric }) => metric === 'aborted'));
  const shown = METRICS.filter(([title]) => mayAbort || (title !== 'aborted' && title !== 'deadlocks'));
  const body = lines.flatMap(({ of, operation }) => {
    const own = rowsOf.get(of)!.filter((row) => row.operation === operation);
    const find = ({ metric, quantile }: Metric) =>
      own.find((row) => row.metric === metric && row.quantile === quantile);
    const metrics = shown.map(([, metric]) => find(metric));
    const counts = ENDINGS.map((metric) => find({ metric })?.value);
    const theory = metrics.some((row) => row?.theory !== undefined);
    return [
      [
        operation === 'all' ? of : `${of}.${operation}`,
        ...metrics.map(measuredCell),
        counts.map((count) => (count == null ? '–' : number(count))).join(' / '),
      ],
      ...successful(metrics).map((cells) => [SUCCESSFUL, ...cells, '']),
      ...(theory ? [['in theory', ...metrics.map(theoryCell), '']] : []),
    ];
  });
  const hasTheory = body.some(([label]) => label === 'in theory');
  const columns = [
    'Clients',
    // The mean gets a higher priority if it has a theoretical value, because theory most often predicts the mean.
    ...shown.map(([title, , weight]) => right(title, title === 'mean' && hasTheory ? 8 : weight)),
    right('ok / negative / failed / unknown', 0),
  ];
  return [
    ...withKey(table(columns, body)),
    ...failures(rows),
    note(
      'Per s: successful operations per second. Outage: the longest period with requests but no success, averaged over the runs. Worst: the longest outage in any run.',
    ),
    note(
      'Percentiles cover all operations, and failed operations count as the slowest. The maximum covers successful operations only. A valid negative result, such as a compare-and-set that found another value, counts as a success. Outcomes are counted per run.',
      'pages',
    ),
  ];
}

const SUCCESSFUL: Cell = { text: 'successful only', brief: 'successful' };
const NOT_FINISHED: Cell = { text: 'not finished', brief: 'none' };

/** A row with the percentiles of successful operations only, shown where the overall percentiles are undefined. */
function successful(rows: readonly (Pick<Row, 'at_least_ms' | 'successful_ms'> | undefined)[]): string[][] {
  if (rows.every((row) => row?.successful_ms === undefined)) return [];
  const cells = rows.map((row) => {
    if (row?.successful_ms !== undefined) return metricText(row.successful_ms, 'ms');
    return row?.at_least_ms === undefined ? '' : 'too few';
  });
  return [cells];
}

/** How long clients waited before their failed operations returned an error. */
function failures(rows: readonly Row[]): Block[] {
  const all = rows.filter(({ metric, operation }) => metric === FAILURE_LATENCY && operation === 'all');
  return [...Map.groupBy(all, ({ of }) => of)].slice(0, FAILURES_MAX).flatMap(([client, latencies]) => {
    const values = latencies.flatMap(({ value, unit, quantile }) =>
      value === null || quantile === undefined
        ? []
        : [`${metricText(value, unit)} (${quantileName(quantile)})`],
    );
    return values.length === 0 ? [] : [note(`Failed operations of ${client} ended after ${listed(values)}.`)];
  });
}

/** Builds the cell with a metric's theoretical value. */
const theoryCell = (row: Row | undefined): Cell =>
  row?.theory === undefined ? { text: '' } : measuredCell({ value: row.theory, unit: row.unit });

/** With more stations than this, the page shows a compact table and collapses the full one. */
const STATIONS_OPEN = 3;
const FILLING =
  'The runs are too short to measure "in system" and "throughput": queues start empty and have not filled by the end. Set a warm-up or a longer duration.';
/** Metrics in the compact table, for many stations. */
const BRIEF = [
  'utilisation',
  AT_PEAK,
  'queue length',
  'wait mean',
  'wait p99',
  'response time mean',
  'response time p99',
];

function stations(rows: readonly Row[], theories: ReportData['theories']): Block[] {
  const metrics = stationMetrics(rows);
  if (metrics.length === 0) return [];
  const names = [...new Set(metrics.map(({ station }) => station))];
  const isMany = names.length > STATIONS_OPEN;
  const sources = theories
    .filter(({ of }) => !isMany || names.indexOf(of) < STATIONS_OPEN)
    .map(
      (theory) =>
        `theory for ${theory.of}: ${theory.name}, ${formatExactness(theory)} (${theory.source.replace(/\.$/, '')})`,
    );
  const isFilling = metrics.some(
    ({ row: { metric, missing } }) => metric === 'throughput' && missing === 'too short',
  );
  const notes = [...sources, ...(isFilling ? [FILLING] : [])].map((text) => note(text));
  if (!isMany) {
    const brief = withoutZeros(metrics);
    const left = note('Metrics that are 0 are omitted.', 'terminal');
    return [
      ...only('pages', withKey(everyMetric(metrics))),
      ...only('terminal', withKey(everyMetric(brief))),
      ...(brief.length < metrics.length ? [left] : []),
      ...notes,
    ];
  }
  const all: Block = {
    kind: 'details',
    summary: `Metrics of ${names.length} resources`,
    blocks: capped(everyMetric(metrics), FOLDED_MAX),
  };
  return [...withKey(lineEach(names, metrics)), ...notes, ...only('pages', [all])];
}

/** Omits metrics that are 0 in all runs and have no theoretical value. If all are 0, the station keeps one row. */
function withoutZeros(metrics: readonly StationMetric[]): readonly StationMetric[] {
  const isZero = ({ row: { value, ciHigh, theory, unit } }: StationMetric) =>
    value === 0 && (!ciHigh || unit === 'ratio') && theory === undefined;
  const used = new Set(metrics.filter((metric) => !isZero(metric)).map(({ station }) => station));
  const idle = (metric: StationMetric) => !used.has(metric.station);
  return metrics.filter(
    (metric, i) => !isZero(metric) || (idle(metric) && metrics[i - 1]?.station !== metric.station),
  );
}

/** Reasons for a missing value that may apply to many metrics of a station. */
const UNREPORTED: readonly string[] = ['too short', 'growing', 'too few'];
const UNREPORTED_MIN = 3;

/** Replaces a station's metrics that could not be measured by a single row, "all other metrics", with the reason. */
function joinMissing(metrics: readonly StationMetric[]): readonly StationMetric[] {
  return [...Map.groupBy(metrics, ({ station }) => station).values()].flatMap((own) => {
    const unreported = own.filter(
      ({ row: { missing = '', theory } }) => theory === undefined && UNREPORTED.includes(missing),
    );
    if (unreported.length < UNREPORTED_MIN) return own;
    // Prefer another reason to "too few", because runs that are too short also have too few samples.
    const reason = unreported.find(({ row }) => row.missing !== 'too few') ?? unreported[0]!;
    return [
      ...own.filter((metric) => !unreported.includes(metric)),
      { ...reason, name: 'all other metrics' },
    ];
  });
}

/** One line per metric of each station, with theory. */
function everyMetric(metrics: readonly StationMetric[]): Table {
  const theory = metrics.some(({ row }) => row.theory !== undefined);
  const rows = joinMissing(metrics).map((metric) => [
    stationLabel(metric),
    metric.name,
    measuredCell(metric.row),
    ...(theory ? [theoryCell(metric.row)] : []),
  ]);
  const measuredColumn = right('measured', 9, { interval: '95 % interval' });
  return table(
    ['Resource', left('Metric', 10), measuredColumn, ...(theory ? [right('theory', 8)] : [])],
    rows,
  );
}

function lineEach(stations: readonly string[], metrics: readonly StationMetric[]): Table {
  const byStation = Map.groupBy(metrics, ({ station }) => station);
  const find = (station: string, name: string) =>
    byStation.get(station)!.find((metric) => metric.name === name)?.row;
  const names = BRIEF.filter((name) => stations.some((station) => find(station, name) !== undefined));
  const rows = stations.map((station) => [
    stationLabel(byStation.get(station)![0]!),
    ...names.map((name) => measuredCell(find(station, name))),
  ]);
  return table(
    [
      'Resource',
      ...names.map((name, i) => right(name, 10 - i, name === AT_PEAK ? { brief: 'at peak' } : {})),
    ],
    rows,
  );
}

/** One line per measure and group. */
function measured(measures: readonly MeasureRow[], clients: readonly string[]): Block[] {
  const means = measures.filter(({ quantile: q }) => q === null);
  if (means.length === 0) return [];
  const at = (mean: MeasureRow, q: number | null) =>
    measures.find((row) => row.measure === mean.measure && row.of === mean.of && row.quantile === q);
  const some = MEASURE_QUANTILES.filter((q) => means.some((mean) => at(mean, q) !== undefined));
  const names = [...new Set(means.map(({ measure }) => measure))];
  const grouped = names.flatMap((name) => means.filter(({ measure }) => measure === name));
  const rows = grouped.flatMap((mean) => {
    const { measure, of, value, samples: metrics, unfinished = 0 } = mean;
    const quantiles = some.map((q) => at(mean, q));
    const line = (first: Cell) => [
      measure,
      of,
      first,
      ...quantiles.map((row) => (row?.value === null ? NOT_FINISHED : measuredCell(row))),
      number(metrics),
    ];
    if (unfinished === 0 || value === null) return [line(measuredCell(mean))];
    const [cells = some.map(() => '')] = successful(quantiles);
    return [line(NOT_FINISHED), [SUCCESSFUL, of, measuredCell(mean), ...cells, number(metrics - unfinished)]];
  });
  const columns = [
    'Model metric',
    left('Group', 10),
    right('mean or share', 9),
    ...some.map((q) => right(quantileName(q))),
    right('Samples', 0),
  ];
  const notes = grouped.flatMap(({ measure, of, samples: metrics, unfinished }) =>
    unfinished === undefined
      ? []
      : note(
          `${of}, ${measure}: ${number(unfinished)} of ${number(metrics)} ${clients.includes(of) ? 'did not succeed' : 'never finished'}.`,
        ),
  );
  return [...capped(table(columns, rows)), ...notes];
}

/** Counters by node group, and events. */
function counted(rows: readonly Row[], measures: readonly MeasureRow[]): Block[] {
  const clients = new Set(clientRates(rows).map(({ of }) => of));
  const names = new Set(stationNames(rows));
  const outcomes: readonly string[] = ENDINGS;
  const isMeasure = (row: Row) => measures.some(({ measure, of }) => measure === row.metric && of === row.of);
  const body = rows
    .filter((row) => row.unit === 'count' && row.quantile === undefined)
    .filter(
      (row) =>
        !isStationRow(row, names) &&
        !isMeasure(row) &&
        !namesGroup(row) &&
        !(clients.has(row.of) && outcomes.includes(row.metric)),
    )
    .map((row) => [row.metric, row.of, measuredCell(row)]);
  return capped(table(['Counter', 'Group', right('per run')], body));
}
