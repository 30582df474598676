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
  'One policy at one size. Figures of bytes are null if requests have no sizes.',
  {
    policy: text('The eviction policy.'),
    size: count('The capacity of the cache, in the unit of the result.'),
    requests: count('Requests that count: the reads after the warm-up.'),
    misses: count('Those that missed; an estimate if sample is below 1.'),
    missRatio: number('Misses over requests.'),
    low: numberOrNull('Lower end of its 95 % confidence interval; null if it is exact.'),
    high: numberOrNull('Upper end.'),
    bytes: numberOrNull('The sum of the sizes of the requests.'),
    bytesMissed: numberOrNull('The sum of the sizes of the misses.'),
    byteMissRatio: numberOrNull('Bytes missed over bytes.'),
    byteLow: numberOrNull('Lower end of its 95 % confidence interval; null if it is exact.'),
    byteHigh: numberOrNull('Upper end.'),
    refused: count(
      'Entries that were not stored, mostly because they are too large for a part of the cache.',
    ),
    sample: number('The share of the keys that was simulated; 1 for exact counts.'),
    che: numberOrNull(
      'The miss ratio of LRU at this size by Che’s approximation; null with TTLs, admission or writes.',
    ),
  },
);

export const cacheResult = record('What foretell cache prints.', {
  kind: z.literal('cache'),
  trace: text('The file, or the expression that generates keys.'),
  version: text('Version of foretell.'),
  seed: text('The seed of generated keys, samples and random policies.'),
  format: text('csv, twitter, oracleGeneral, keys or generated.'),
  columns: textOrNull(
    'The columns that were used, as --columns takes them; null for formats without columns.',
  ),
  requests: count('Requests that were replayed, with the warm-up.'),
  workingSet: record('The different keys among them.', {
    keys: count('Their number.'),
    bytes: numberOrNull('The sum of their sizes; null if requests have none.'),
    exact: flag('False if both are estimated from a sample of about a million keys.'),
  }),
  unit: oneOf('What sizes of caches count.', ['entries', 'bytes']),
  rows: list('By policy, then by size.', cacheRow),
  stopped: record('Why the figures are of the first requests only; null if the trace was read to its end.', {
    reason: oneOf('A broken trace, Ctrl-C, or caches that fill the memory.', [
      'broken',
      'interrupted',
      'memory',
    ]),
    line: numberOrNull('The line or record that is broken, from 1.'),
    message: text('What happened, and where.'),
  }).nullable(),
  notes: texts('What to know before using the figures.'),
  ...outcome,
});

export type CacheResult = TypeOf<typeof cacheResult>;
export type CacheRow = TypeOf<typeof cacheRow>;
