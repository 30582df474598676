/** The parameter `engine` of a store, and the metrics of an engine. */

import type { BurstAllowance } from '../../../src/model/index.js';
import {
  change,
  count,
  type Given,
  MICROSECOND,
  overTime,
  structured,
  withChanges,
} from '../../../src/model/index.js';
import { bTree } from './b-tree.js';
import { lsm } from './lsm/lsm.js';
import { bandwidthOr, countIn, durationOr, GIB, MIB, sizeIn } from './settings.js';
import type { CommonSettings, EngineKind } from './types.js';
import type { DiskSettings } from './volume.js';

export const KINDS = { lsm, 'b-tree': bTree } satisfies Record<string, EngineKind<object>>;

export type EngineSettings = CommonSettings & { readonly kind: keyof typeof KINDS };

const COMMON = ['kind', 'stored', 'recordSize', 'cache', 'disk'];
const STORED_MAX = 1e15;
const IOPS_MAX = 100_000_000;

const VOLUMES = 'An estimate, from a small network volume of SSDs to a local NVMe disk';

/** The defaults of the disk are the baseline of an Amazon EBS gp3 volume. */
const FACTS = {
  'disk.iops': {
    kind: 'speed',
    default: 3000,
    fact: { range: [500, 400_000], source: VOLUMES, seenIn: 'disk', noun: 'IOPS limit' },
  },
  'disk.bandwidth': {
    kind: 'bandwidth',
    default: 125e6,
    fact: { range: ['100MB/s', '2GB/s'], source: VOLUMES, seenIn: 'disk', noun: 'disk bandwidth' },
  },
  'disk.latency': {
    kind: 'duration',
    default: 500 * MICROSECOND,
    fact: {
      range: ['100us', '2ms'],
      source: 'An estimate, from a local NVMe disk to a network volume of SSDs',
      seenIn: 'disk',
      noun: 'disk latency',
    },
  },
  cache: {
    kind: 'memory',
    default: GIB,
    fact: {
      range: ['128MiB', '256GiB'],
      source:
        'An estimate, from the usual `shared_buffers` of a new PostgreSQL to the memory of a large machine',
      noun: 'cache size',
    },
  },
} as const;

const engine = structured(
  'The storage engine of each node and its disk, such as `{ kind: b-tree, stored: 100GB, cache: 8GB, disk: { iops: 3000 } }`. ' +
    'See docs/components/databases.md. Without it, the amount of data and the write rate do not affect the disk',
  readEngine,
  'mapping',
);

export const engineParams = withChanges(
  { engine: { ...engine, innerFacts: FACTS } },
  {
    engine: [
      change.hardware('disk', { within: 'disk.iops', start: 3000 }),
      change.hardware('disk', { within: 'disk.bandwidth', start: '125MB/s' }),
      change.hardware('disk', { within: 'cache', start: '1GiB' }),
      change.limit('compaction', { within: 'rateLimit' }),
      change.more('latency', { within: 'bloomBitsPerKey', start: 5 }),
      change.more('overload', { within: 'maxWalSize', start: '1GiB', givesUp: 'fast crash recovery' }),
      change.to('90%', 'latency', { within: 'checkpointCompletionTarget' }),
    ],
  },
);

export const ENGINE_MEASURES = {
  'write-amplification': count('write amplification (bytes written to disk per byte of records)'),
  'read-amplification': count('read amplification (disk reads per lookup)'),
  'space-amplification': count('space amplification (bytes on disk per byte of live data)'),
  'burst-credits': overTime(count('burst credits that remain')),
};

export function creditsOf({ engine }: Readonly<Record<string, unknown>>): BurstAllowance | undefined {
  const disk = (engine as EngineSettings | undefined)?.disk;
  return disk?.burstCredits
    ? { meter: 'disk', path: 'engine.disk.burstCredits', size: disk.burstCredits, refill: disk.iops }
    : undefined;
}

function readEngine(given: Given): EngineSettings {
  const names = Object.keys(KINDS) as (keyof typeof KINDS)[];
  const kind = given.get('kind').choice(names);
  const known = [...COMMON, ...KINDS[kind].keys];
  for (const [key, value] of given.fields()) {
    const owner = names.find((name) => KINDS[name].keys.includes(key));
    if (owner !== undefined && !known.includes(key))
      value.fail(`no ${key} with kind: ${kind}`, `it is a setting of kind: ${owner}`);
  }
  given.fields(known);
  const recordSize = sizeIn(given.get('recordSize'), 1000, 1, 16 * MIB, 'a size from 1B to 16MiB');
  const common = {
    recordSize,
    stored: sizeIn(given.get('stored'), 10e9, recordSize, STORED_MAX, 'a size from recordSize to 1000TB'),
    cache: sizeIn(given.get('cache'), FACTS.cache.default, 0, STORED_MAX, 'a size of at most 1000TB'),
    disk: readDisk(given.get('disk')),
  };
  return { kind, ...common, ...KINDS[kind].read(given, common) };
}

function readDisk(given: Given): DiskSettings {
  given.fields(['iops', 'bandwidth', 'latency', 'burstIops', 'burstCredits']);
  const iops = countIn(given.get('iops'), FACTS['disk.iops'].default, 1, IOPS_MAX);
  const burst = given.get('burstIops');
  const credits = given.get('burstCredits');
  if ((burst.json === undefined) !== (credits.json === undefined))
    (burst.json === undefined ? credits : burst).fail('both burstIops and burstCredits, or neither');
  return {
    iops,
    bandwidth: bandwidthOr(given.get('bandwidth'), FACTS['disk.bandwidth'].default),
    latency: durationOr(given.get('latency'), FACTS['disk.latency'].default),
    burstIops: countIn(burst, 0, iops, IOPS_MAX),
    burstCredits: countIn(credits, 0, 0, 1e12),
  };
}
