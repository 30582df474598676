/**
 * Compares the write rate at which the resource `compaction` saturates, and the write amplification of a short run, with
 * long simulations of the LSM tree and with the textbook formula.
 *
 *     npm run bench -- compaction
 */
import { defaultTree, longAndShort } from './rocksdb/long-runs.js';

const row = (cells: readonly string[]) => console.log(`| ${cells.join(' | ')} |`);
row([
  'Compaction',
  'Data',
  'Limit (MB/s)',
  'Long run',
  'Formula',
  'Write amplification',
  'Long run',
  'Time stalled',
]);
console.log('|---|---|---|---|---|---|---|---|');
for (const compaction of ['levelled', 'tiered'] as const)
  for (const gigabytes of [10, 100, 1000, 4000]) {
    const { limit, amplification, stalledShare } = longAndShort(defaultTree(compaction, gigabytes * 1e9));
    row([
      compaction,
      `${gigabytes} GB`,
      ...[limit.meter, limit.long, limit.formula].map((rate) => (rate / 1e6).toPrecision(rate < 1e7 ? 2 : 3)),
      ...[amplification.short, amplification.long].map((value) => value.toFixed(1)),
      `${(100 * stalledShare).toFixed(0)} %`,
    ]);
  }
