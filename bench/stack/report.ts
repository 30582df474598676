/** Prints the tables and draws the chart. The published results also replace the marked parts of the documentation. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chartOf } from './chart.js';
import { comparisonsIn, errorOf } from './comparison.js';
import { PUBLISHED, type Results } from './results.js';
import { FOLDER } from './settings.js';
import { claimOf, summaryOf, tablesOf } from './tables.js';

const ROOT = join(FOLDER, '../..');
const CHART = 'predicted-against-measured.svg';
const MARKED = /(<!-- npm run bench -- stack report -->\n)[\s\S]*?(<!-- end -->)/;

/** The generated text of each document, by its path from the root. */
export const quotationsOf = (results: Results): Readonly<Record<string, string>> => ({
  'README.md': claimOf(results),
  'docs/explanation/accuracy.md': [
    summaryOf(results),
    tablesOf(results),
    `![Predicted against measured latencies, and the errors of all predictions](${CHART})`,
  ].join('\n\n'),
});

export async function report(results: Results): Promise<void> {
  console.log(`\n${summaryOf(results)}\n\n${tablesOf(results)}\n`);
  const comparisons = comparisonsIn(results);
  if (comparisons.every(({ first, measured }) => errorOf('meanMs', first, measured) === undefined)) return;
  const isPublished = results.folder === PUBLISHED;
  const chart = isPublished ? join(ROOT, 'docs/explanation', CHART) : join(results.folder, CHART);
  writeFileSync(chart, await chartOf(comparisons.filter(({ experiment }) => !experiment?.isReplication)));
  console.log(`Wrote ${chart}.`);
  for (const [path, quotation] of Object.entries(isPublished ? quotationsOf(results) : {})) {
    const text = readFileSync(join(ROOT, path), 'utf8');
    const updated = text.replace(MARKED, (_, start, end) => `${start}${quotation}\n${end}`);
    writeFileSync(join(ROOT, path), updated);
    console.log(MARKED.test(text) ? `Updated ${path}.` : `${path} has no marked place for the results.`);
  }
}
