/** The result of `foretell cache`: misses by policy and size. */
import * as z from 'zod';
import {
  count,
  flag,
  list,
  number,
  numberOrNull,
  oneOf,
  outcome,
  record,
  type TypeOf,
  text,
  textOrNull,
  texts,
} from './definition.js';

export const cacheRow = record(
  'The result for one policy at one cache size. Byte metrics are null if requests have no sizes.',
  {
    policy: text('The eviction policy.'),
    size: count('The capacity of the cache, in entries or bytes (see unit).'),
    requests: count('Number of measured requests, which are the reads after the warm-up.'),
    misses: count('Number of misses. It is an estimate if only a sample of the keys was simulated.'),
    missRatio: number('Misses divided by requests.'),
    low: numberOrNull(
      'Lower end of the 95 % confidence interval of the miss ratio, or null if the ratio is exact.',
    ),
    high: numberOrNull('Upper end of the confidence interval of the miss ratio.'),
    bytes: numberOrNull('The sum of the sizes of the requests.'),
    bytesMissed: numberOrNull('The sum of the sizes of the misses.'),
    byteMissRatio: numberOrNull('Missed bytes divided by requested bytes.'),
    byteLow: numberOrNull(
      'Lower end of the 95 % confidence interval of the byte miss ratio, or null if the ratio is exact.',
    ),
    byteHigh: numberOrNull('Upper end of the confidence interval of the byte miss ratio.'),
    refused: count(
      'Number of entries that the cache did not store, usually because they are larger than the cache segment that should hold them.',
    ),
    sample: number('The share of the keys that was simulated; 1 for exact counts.'),
    che: numberOrNull(
      'The LRU miss ratio that Che’s approximation predicts for this size. Null if the replay uses TTLs, an admission policy or writes.',
    ),
  },
);

export const cacheResult = record('Output of foretell cache.', {
  kind: z.literal('cache'),
  trace: text('The file, or the expression that generates keys.'),
  version: text('Version of foretell.'),
  seed: text('The seed of generated keys, samples and random policies.'),
  format: text('The trace format: csv, twitter, oracleGeneral, keys or generated.'),
  columns: textOrNull(
    'The columns that were used, in the syntax of --columns. Null for formats without columns.',
  ),
  requests: count('Number of replayed requests, including the warm-up.'),
  workingSet: record('The distinct keys in the replayed requests.', {
    keys: count('Number of distinct keys.'),
    bytes: numberOrNull('Total size of the distinct keys, or null if requests have no sizes.'),
    exact: flag('False if keys and bytes are estimated from a sample of about a million keys.'),
  }),
  unit: oneOf('The unit of cache sizes.', ['entries', 'bytes']),
  rows: list('The results, sorted by policy and then by size.', cacheRow),
  stopped: record('Why the replay stopped early, or null if the whole trace was read.', {
    reason: oneOf(
      'The trace is malformed (broken), the user pressed Ctrl-C (interrupted), or memory ran out (memory).',
      ['broken', 'interrupted', 'memory'],
    ),
    line: numberOrNull('Number of the malformed line or record, starting at 1.'),
    message: text('What happened, and where.'),
  }).nullable(),
  notes: texts('Warnings about the results.'),
  ...outcome,
});

export type CacheResult = TypeOf<typeof cacheResult>;
export type CacheRow = TypeOf<typeof cacheRow>;
