/** The result of `foretell cache`, with notes on how the trace was interpreted. */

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
  const { census, requested } = curves;
  if (curves.requests === 0)
    throw new UsageError(
      stopped?.message ??
        `no reads remain to be counted: the trace has ${formatCount(pass.requests, 'request')}, with a warm-up of ${formatCount(requested.warmUp)}`,
    );
  const { bytes } = requested.settings;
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
  const { policies, settings, sample, operations, warmUp } = curves.requested;
  const cold = Math.min(1, census.keys / census.requests);
  const isCold = warmUp === 0 && !operations && rows.some(({ missRatio }) => cold > missRatio / 4);
  const timed = settings.ttl !== undefined || policies.some((policy) => needsOf(policy) === 'time');
  const refusing = rows.filter(({ refused }) => refused > 0);
  return [
    pass.backwards > 0 &&
      `The time goes backwards at ${formatCount(pass.backwards, 'request')}. Requests are replayed in file order. If that column is not a timestamp, specify the columns, as in --columns key=1,size=2.`,
    refusing.length > 0 &&
      `Some entries did not fit into the cache, or into its segment for new entries, with these policies: ${[...new Set(refusing.map(({ policy }) => policy))].join(', ')}. See the column refused in rows.csv.`,
    refusing.some((row) => row.sample < 1) &&
      'Sampling scales the caches down, so they reject more entries than a full-size cache would. The confidence intervals do not include this error. Use a larger --sample.',
    pass.inSeconds &&
      policies.some((policy) => policy.startsWith('memcached')) &&
      'Timestamps are whole seconds, so the requests of each second arrive together, faster than the background threads of memcached can work. Use --rate to spread them out.',
    pass.sized &&
      !settings.bytes &&
      'Cache sizes are numbers of entries. For sizes in bytes, add a unit, as in --sizes 4096B,64MiB.',
    isCold &&
      `The caches start empty, and ${formatRatio(cold)} of the requests are the first for their key. Use --warm-up to exclude these cold misses.`,
    changes > 0 &&
      !operations &&
      `Writes and deletes (${formatCount(changes)}) count as reads, as in libCacheSim. Use --operations to apply them as writes and deletes.`,
    pass.empty > 0 && `Requests of size 0 (${formatCount(pass.empty)}) are ignored, as in libCacheSim.`,
    timed &&
      `The results depend on the request rate: ${formatCount(pass.requests, 'request')} in ${formatDuration(pass.elapsed)}.`,
    rows.some((row) => row.sample > 1.1 * sample) &&
      `A sample of ${formatRatio(sample)} would be inaccurate for small caches, Redis and memcached, so these were simulated with a larger sample or with all keys.`,
    settings.bytes === true &&
      policies.some((policy) => needsOf(policy) === 'future') &&
      'Belady’s policy is optimal only if all entries have the same size. With different sizes, another policy can have fewer misses.',
    census.rate < 1 &&
      !isZipf &&
      rows[0]!.che !== null &&
      `Che’s approximation is computed from a sample of 1 in ${1 / census.rate} keys, so it is inaccurate for small caches.`,
    pass.trace.hashed === true &&
      `Keys after the first ${formatCount(CHECKED_MAX)} are identified only by a 53-bit hash. In a cache of a million entries, about one miss in nine billion counts as a hit.`,
  ].filter((note) => note !== false);
}
