/** Designs that fail, across the families. `run` must find the failure and end its search for remedies, and `size` must find a size. */
import type { SizingResult } from '../../src/analysis/results/sweep.js';
import { about, anyRemedy, type Check, searchEnds, verdict, within } from './checks.js';
import { type Row, row } from './rows.js';

/** In the unit L. */
const TARGET = 5;

const fileOf = (name: string): string => `bench/questions/failing/${name}.yaml`;

/** The designs for which the search is known to find a remedy. */
const REPAIRED: readonly string[] =
  `api-cpu call-chain cold-starts cpu-limit dead-backend deploy-at-peak disk-iops dns-ttl
  etcd-election fan-out hot-shard launch-spike nested-retries noisy-tenant replica-lag short-ttl
  slow-partner small-pool`.split(/\s+/);
const OTHERS: readonly string[] =
  `cdn-age consumer-crash email-burst global-lock global-raft kafka-partitions nines quorum-tail
  redelivery redis-restart serializable-aborts slow-failover stale-followers zone-loss`.split(/\s+/);

const runRow = (name: string): Row =>
  row('run', TARGET, [verdict('fail'), searchEnds, ...(REPAIRED.includes(name) ? [anyRemedy] : [])], {
    file: fileOf(name),
  });

const sized =
  (size: number): Check<SizingResult> =>
  ({ answer }) =>
    within('the size', answer?.number, about(size));

const exactly =
  (size: number): Check<SizingResult> =>
  ({ answer }) =>
    within('the size', answer?.number, [size, size]);

const noSize: Check<SizingResult> = ({ variants }) =>
  variants.length > 0 && variants.every(({ verdict }) => verdict === 'fail') ? [] : ['not every size fails'];

/** A size may depend on an unstated fact, and is then no answer. The size below it fails in any case. */
const failsBelow =
  (size: number): Check<SizingResult> =>
  ({ variants }) => {
    const [below, own] = [size - 1, size].map(
      (each) => variants.find(({ number }) => number === each)?.verdict,
    );
    return below === 'fail' && (own ?? 'fail') !== 'fail'
      ? []
      : [`${size} is not the first size that may pass`];
  };

/** The value to vary, the checks of the answer, and further options. */
const SIZES: Readonly<Record<string, readonly [string, readonly Check<SizingResult>[], ...string[]]>> = {
  'size-servers': ['nodes.api.count', [sized(11)]],
  // The database needs 1,400/s × 2 × 3 ms = 8.4 cores, and has 8.
  'size-wrong-tier': ['nodes.api.count', [noSize]],
  // With the network, a server uses 250/s × 18 ms = 4.5 connections. Five are 90 % busy, and six 75 %.
  'size-pool': ['nodes.api.calls.db.limit=pool(2..50)', [failsBelow(6)]],
  // A worker does 31 jobs a second. Of a backlog of 20,400, seven clear 14,100 in five minutes, and eight 23,400.
  'size-workers': ['nodes.workers.count', [exactly(8)]],
  // Three partitions load a consumer by 3 × 1,000/s ÷ 24 × 8 ms = 100 %, so none may have more than two.
  'size-consumers': ['nodes.scorer.count=4..24', [exactly(12)]],
  // Che's approximation of LRU.
  'size-hit-ratio': ['nodes.cache.params.capacity=20k..1M', [sized(217_000)]],
  // The load needs 20 cores. Eight servers can lose three, and are then 100 % busy.
  'size-zones': ['nodes.api.count', [exactly(9)], '--surviving', 'zone'],
  'size-minimum': ['nodes.hpa.params.min=3..20', [sized(7)]],
  'size-shards': ['nodes.shard.count', [sized(9)]],
  'size-threads': ['nodes.shop.params.threads=20..400', [sized(78)]],
};

export const FAILING_ROWS: Readonly<Record<string, Row>> = Object.fromEntries([
  ...[...REPAIRED, ...OTHERS].toSorted().map((name) => [name, runRow(name)]),
  ...Object.entries(SIZES).map(([name, [vary, checks, ...more]]) => [
    name,
    row('size', TARGET, checks, { file: fileOf(name), options: ['--vary', vary, ...more] }),
  ]),
]);
