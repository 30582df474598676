/** The page of `foretell cache`: the best policy, and miss ratios by size. */

import { formatBytes, formatCount } from '../../src/analysis/format.js';
import type { CacheResult, CacheRow } from '../../src/analysis/results/curves.js';
import { CHE, distinct, findingOf, isShown, METRICS, type Metric, sizeText } from '../charts/miss-ratio.js';
import { type ResultPage, remark, resultPage, sentence } from './overview.js';
import { type Block, type Drawn, note, right, table, titled } from './page.js';
import { reproduceWith } from './reproduce.js';
import { type TerminalOptions, writeTerminal } from './terminal.js';

/** Terminal width available for the policy columns. */
const ROOM = 64;

export function composeCache(result: CacheResult, drawn: Drawn): ResultPage {
  const { stopped, workingSet, columns } = result;
  const metrics = METRICS.filter((metric) => isShown(metric, result));
  const requests = formatCount(result.requests, 'request');
  const bytes = workingSet.bytes === null ? '' : `, ${formatBytes(workingSet.bytes)}`;
  const incomplete = stopped === null ? [] : [`Stopped after ${requests}: ${stopped.message}`];
  const [answer = 'The trace has no requests', ...others] = metrics.map((metric) =>
    findingOf(result, metric),
  );
  const overview = {
    topic: 'Which eviction policy and size does the cache need?',
    question: '',
    answer: sentence(answer),
    warnings: [...incomplete, ...result.notes].map(sentence),
    checks: [],
    findings: others.map((text) => remark('Finding', text)),
    steps: [],
    basis: `${requests}, seed ${result.seed}`,
    rerun: result.rerun,
    files: result.files,
  };
  const facts = [
    ['trace', `${requests}, ${result.format}${columns === null ? '' : ` (${columns})`}`],
    ['keys', `${workingSet.exact ? '' : 'about '}${formatCount(workingSet.keys)}${bytes}`],
    ['seed', `${result.seed}, foretell ${result.version}`],
  ] as const;
  return resultPage(
    result.trace,
    overview,
    { ...drawn, missing: [] },
    {
      metrics: metrics.flatMap((metric) => titled(metric.title, tables(result, metric))),
      reproduce: reproduceWith(result, facts),
    },
  );
}

/** Terminal output of `foretell cache`. The tables are the answer, so it always has the whole page. */
export const cacheSummary = (result: CacheResult, options: TerminalOptions): string =>
  writeTerminal(composeCache(result, { charts: [], missing: [] }), options);

const percent = (ratio: number): string => (100 * ratio).toFixed(2);

/** Builds tables with one row per cache size and one column per policy. Policies that do not fit go into further tables. */
function tables(result: CacheResult, { of, value, low, high }: Metric): Block[] {
  const { rows } = result;
  const sizes = distinct(rows, 'size');
  const error = (row: CacheRow) => Math.max(row[high]! - row[value]!, row[value]! - row[low]!);
  const cell = (row: CacheRow) =>
    `${percent(row[value]!)}${row.sample < 1 ? ` ± ${percent(error(row))}` : ''}`;
  const hasChe = of === 'requests' && rows[0]!.che !== null;
  const columns = [
    ...distinct(rows, 'policy').map((policy) => [
      policy,
      ...rows.filter((row) => row.policy === policy).map(cell),
    ]),
    ...(hasChe ? [['Che', ...sizes.map((_, i) => percent(rows[i]!.che!))]] : []),
  ];
  const parts: string[][][] = [];
  let used = ROOM;
  for (const column of columns) {
    const width = 2 + Math.max(...column.map(({ length }) => length));
    used = used + width > ROOM ? width : used + width;
    if (used === width) parts.push([]);
    parts.at(-1)!.push(column);
  }
  return [
    note(`Miss ratio in percent of ${of === 'bytes' ? 'bytes' : 'requests'}.`),
    ...parts.map((part) =>
      table(
        [right(result.unit === 'bytes' ? 'Size' : 'Entries'), ...part.map(([title]) => right(title!))],
        sizes.map((size, i) => [sizeText(result, size), ...part.map((column) => column[i + 1]!)]),
      ),
    ),
    ...(hasChe ? [note(`The last column is ${CHE}.`)] : []),
    ...(rows.some(({ sample }) => sample < 1)
      ? [note('±: the 95 % confidence interval of the sample.')]
      : []),
  ];
}
