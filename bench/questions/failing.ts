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
  etcd-election launch-spike`.split(/\s+/);
const OTHERS: readonly string[] =
  `cdn-age consumer-crash email-burst fan-out global-lock global-raft hot-shard kafka-partitions
  nested-retries nines noisy-tenant quorum-tail redelivery redis-restart replica-lag
  serializable-aborts short-ttl slow-failover slow-partner small-pool stale-followers zone-loss`.split(/\s+/);

const runRow = (name: string): Row =>
  row('run', TARGET, [verdict('fail'), searchEnds, ...(REPAIRED.includes(name) ? [anyRemedy] : [])], {
    file: fileOf(name),
  });

const sized =
  (size: number): Check<SizingResult> =>
  ({ answer }) =>
    within('the size', answer?.number, about(size));

/** The value to vary, the checks of the answer, and further options. */
const SIZES: Readonly<Record<string, readonly [string, readonly Check<SizingResult>[], ...string[]]>> = {
  'size-servers': ['nodes.api.count', [sized(11)]],
  'size-wrong-tier': ['nodes.api.count', []],
  'size-pool': ['nodes.api.calls.db.limit=pool(2..50)', []],
  'size-workers': ['nodes.workers.count', []],
  'size-consumers': ['nodes.scorer.count=4..24', []],
  'size-hit-ratio': ['nodes.cache.params.capacity=20k..1M', []],
  'size-zones': ['nodes.api.count', [], '--surviving', 'zone'],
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
