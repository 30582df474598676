/** Prints the tables and draws the chart. The published results also replace the marked parts of the documentation. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chartOf } from './chart.js';
import { comparisonsIn, errorOf } from './comparison.js';
import { PUBLISHED, type Results } from './results.js';
import { FOLDER } from './settings.js';
import { claimOf, correctionsOf, cpuText, failureModesText, summaryOf, tablesOf } from './tables.js';

const ROOT = join(FOLDER, '../..');
const CHART = 'predicted-against-measured.svg';
const MARKED = /(<!-- npm run bench -- stack report -->\n)[\s\S]*?(<!-- end -->)/g;

/** The generated parts of each document, by its path from the root. */
export const quotationsOf = (results: Results): Readonly<Record<string, readonly string[]>> => ({
  'README.md': [claimOf(results)],
  'docs/explanation/accuracy.md': [
    [
      summaryOf(results),
      tablesOf(results),
      `![Predicted against measured latencies, and the errors of all predictions](${CHART})`,
    ].join('\n\n'),
    failureModesText(results),
    cpuText(results),
  ],
});

export async function report(results: Results): Promise<void> {
  for (const textOf of [summaryOf, tablesOf, failureModesText, cpuText, correctionsOf])
    console.log(`\n${textOf(results)}`);
  const comparisons = comparisonsIn(results);
  if (comparisons.every(({ first, measured }) => errorOf('meanMs', first, measured) === undefined)) return;
  const isPublished = results.folder === PUBLISHED;
  const chart = isPublished ? join(ROOT, 'docs/explanation', CHART) : join(results.folder, CHART);
  writeFileSync(chart, await chartOf(comparisons.filter(({ experiment }) => !experiment?.isReplication)));
  console.log(`Wrote ${chart}.`);
  for (const [path, quotations] of Object.entries(isPublished ? quotationsOf(results) : {})) {
    const text = readFileSync(join(ROOT, path), 'utf8');
    let places = 0;
    const updated = text.replace(MARKED, (_, start, end) => `${start}${quotations[places++]}\n${end}`);
    writeFileSync(join(ROOT, path), updated);
    console.log(
      places === quotations.length ? `Updated ${path}.` : `${path} lacks a marked place for the results.`,
    );
  }
}
