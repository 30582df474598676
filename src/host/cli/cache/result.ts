/** The result of `foretell cache`, with notes on how the trace was understood. */

import { formatCount, formatDuration, formatRatio } from '../../../analysis/format.js';
import type { CacheResult, CacheRow } from '../../../analysis/results/curves.js';
import { zipfClasses } from '../../../analysis/stats/theory.js';
import { sumOf } from '../../../kernel/collect.js';
import { needsOf } from '../../curves/point.js';
import { version } from '../../files/version.js';
import { columnsText } from '../../traces/columns.js';
import { CHECKED_MAX } from '../../traces/key-numbers.js';
import { UsageError } from '../exit.js';
import type { CacheOptions } from './options.js';
import type { Replayed } from './replay.js';
import type { Source } from './source.js';

export function resultOf(
  replayed: Replayed,
  { keys }: Source,
  options: CacheOptions,
  rerun: string,
): CacheResult {
  const { pass, curves, stopped } = replayed;
  const { census, asked } = curves;
  if (curves.requests === 0)
    throw new UsageError(
      stopped?.message ??
        `no read is left to count among ${formatCount(pass.requests, 'request')}, after a warm-up of ${formatCount(asked.warmUp)}`,
    );
  const { bytes } = asked.settings;
  const seen = census.classes();
  const popularity = (keys?.kind === 'zipf' ? zipfClasses(keys.count, keys.exponent) : seen).map((each) => ({
    ...each,
    size: !bytes ? each.keys : options.valueSize === undefined ? each.size : each.keys * options.valueSize,
  }));
  const rows = curves.rows(popularity, pass.sized);
  const { format, columns } = pass.trace;
  return {
    kind: 'cache',
    trace: options.trace,
    version: version(),
    seed: options.seed,
    format,
    columns: format === 'csv' || format === 'twitter' ? columnsText(columns) : null,
    requests: pass.requests,
    workingSet: {
      keys: census.keys,
      bytes: pass.sized ? sumOf(seen, ({ size }) => size) : null,
      exact: census.rate === 1,
    },
    unit: bytes ? 'bytes' : 'entries',
    rows,
    stopped,
    notes: notesOf(replayed, rows, keys?.kind === 'zipf'),
    rerun,
    files: {},
  };
}

function notesOf({ pass, curves }: Replayed, rows: readonly CacheRow[], isZipf: boolean): string[] {
  const { census, changes } = curves;
  const { policies, settings, sample, operations, warmUp } = curves.asked;
  const cold = Math.min(1, census.keys / census.requests);
  const isCold = warmUp === 0 && !operations && rows.some(({ missRatio }) => cold > missRatio / 4);
  const timed = settings.ttl !== undefined || policies.some((policy) => needsOf(policy) === 'time');
  const refusing = rows.filter(({ refused }) => refused > 0);
  return [
    pass.backwards > 0 &&
      `The time goes backwards at ${formatCount(pass.backwards, 'request')}; the order of the file counts. If that column is no time, name the columns, as in --columns key=1,size=2.`,
    refusing.length > 0 &&
      `Some entries found no room in the cache, or in the part of it for new entries: ${[...new Set(refusing.map(({ policy }) => policy))].join(', ')}. See the column refused in rows.csv.`,
    refusing.some((row) => row.sample < 1) &&
      'The small caches of a sample refuse more than the real one, which the intervals do not cover. Take a larger --sample.',
    pass.inSeconds &&
      policies.some((policy) => policy.startsWith('memcached')) &&
      'The requests of each second come at one instant, which outruns the background work of memcached. --rate spreads them.',
    pass.sized &&
      !settings.bytes &&
      'Sizes count entries. For bytes, give them a unit, as in --sizes 4096B,64MiB.',
    isCold &&
      `The caches start empty, and ${formatRatio(cold)} of the requests are the first for their key. --warm-up leaves the start out.`,
    changes > 0 &&
      !operations &&
      `Writes and deletes (${formatCount(changes)}) count as reads, as in libCacheSim. --operations carries them out.`,
    pass.empty > 0 && `Requests of size 0 (${formatCount(pass.empty)}) are left out, as in libCacheSim.`,
    timed &&
      `The figures depend on the pace: ${formatCount(pass.requests, 'request')} in ${formatDuration(pass.elapsed)}.`,
    rows.some((row) => row.sample > 1.1 * sample) &&
      `A sample of ${formatRatio(sample)} would misjudge small caches, Redis and memcached. These got more of the keys, or all.`,
    settings.bytes === true &&
      policies.some((policy) => needsOf(policy) === 'future') &&
      'Belady is the optimum for entries of equal size. With different sizes, another policy can miss less.',
    census.rate < 1 &&
      !isZipf &&
      rows[0]!.che !== null &&
      `Che’s approximation uses one key in ${1 / census.rate}, and is rough for small caches.`,
    pass.trace.hashed === true &&
      `Keys after the first ${formatCount(CHECKED_MAX)} are told apart by a hash of 53 bits. In a cache of a million entries, about one miss in nine billion counts as a hit.`,
  ].filter((note) => note !== false);
}
