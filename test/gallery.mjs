/**
 * Regenerates the pictures of the gallery from their scenarios.
 *
 *     npm run gallery
 *     node test/gallery.mjs hockey tail      (only those whose name has one of these words)
 */
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const out = mkdtempSync(join(tmpdir(), 'foretell-gallery-'));
process.on('exit', () => rmSync(out, { recursive: true, force: true }));

/** The columns are command, scenario, arguments, and a map from chart names to picture names. */
const PICTURES = [
  ['run', 'consensus/raft-stale-reads', ['--runs', '1'], { 'space-time': 'stale-read' }],
  [
    'run',
    'consensus/raft-leader-partition',
    [],
    { 'latency-over-time': 'leader-partition-latency', leadership: 'leader-partition-leadership' },
  ],
  ['run', 'messaging/prefetch', ['--set', 'nodes.jobs.params.prefetch=10'], { deliveries: 'deliveries' }],
  ['run', 'messaging/backlog', [], { backlog: 'backlog' }],
  ['run', 'consensus/raft-election-time', [], { measures: 'election-time' }],
  ['run', 'consensus/raft-split-votes', [], { measures: 'split-votes' }],
  ['sweep', 'replication/guarantees', [], { guarantees: 'guarantees' }],
  ['sweep', 'transactions/cost-of-serializable', [], { aborts: 'cost-of-serializable' }],
  ['sweep', 'replication/quorum-price', [], { 't-visibility': 'quorum-price' }],
  ['run', 'examples/station', [], { 'latency-distribution': 'station-distribution' }],
  ['sweep', 'queueing/hockey-stick', [], { 'latency-against-load': 'hockey-stick' }],
  ['sweep', 'queueing/variability', [], { 'latency-against-load': 'variability' }],
  [
    'compare',
    'queueing/pooling-queue-each',
    ['scenarios/queueing/pooling-one-queue.yaml'],
    { comparison: 'pooling' },
  ],
  ['sweep', 'queueing/priority', [], { 'latency-against-load': 'priority' }],
  ['sweep', 'queueing/tail-at-scale', [], { 'latency-against-load': 'tail-at-scale' }],
  ['sweep', 'queueing/thread-pool', [], { 'latency-against-load': 'thread-pool' }],
  [
    'size',
    'queueing/call-centre',
    ['--vary', 'nodes.agents.params.servers=40..60', '--slo', 'dropped(agents) < 2%'],
    { sizing: 'call-centre' },
  ],
  [
    'size',
    'capacity/api-servers',
    ['--vary', 'nodes.api.params.servers', '--slo', 'p99(users) < 100ms'],
    { sizing: 'api-servers' },
  ],
  [
    'sweep',
    'capacity/api-servers',
    ['--set', 'clients.users.arrivals=poisson(300/s..800/s:6)', '--set', 'nodes.api.params.servers=6..18:13'],
    { 'heat-map': 'api-servers-map' },
  ],
  ['sweep', 'caching/policies', [], { 'hit-ratio': 'eviction-policies' }],
  ['sweep', 'capacity/scalability', [], { scalability: 'scalability' }],
  ['run', 'capacity/ad-serving', [], { 'critical-path': 'ad-serving' }],
  ['run', 'capacity/above-the-limit', [], { 'stations-over-time': 'above-the-limit' }],
  ['limit', 'services/orders', [], { limit: 'order-service-limit' }],
  ['run', 'services/slow-dependency', [], { 'system-graph': 'slow-dependency' }],
  ['sweep', 'services/slow-dependency', [], { 'critical-path': 'slow-dependency-variants' }],
  [
    'sweep',
    'services/deadlines',
    [],
    { 'system-graph-2': 'deadlines-kept', 'system-graph-1': 'deadlines-handed-down' },
  ],
  ['run', 'services/empty-pool', [], { 'system-graph': 'empty-pool' }],
  [
    'run',
    'services/eight-hops',
    [],
    { 'critical-path': 'eight-hops', 'hop-by-hop': 'eight-hops-operations' },
  ],
  ['run', 'services/slow-payments', [], { 'latency-over-time': 'slow-payments' }],
  ['run', 'services/retry-storm', [], { 'stations-over-time': 'retry-storm' }],
  ['sweep', 'services/lost-leader', [], { 'latency-by-variant': 'lost-leader' }],
  ['sweep', 'services/frontend', [], { 'latency-by-variant': 'missing-part' }],
  ['sweep', 'services/scatter-gather', [], { 'latency-by-variant': 'scatter-gather' }],
  ['sweep', 'services/hedging', [], { 'latency-by-variant': 'hedging' }],
  ['run', 'services/five-layers', [], { 'stations-over-time': 'five-layers' }],
  ['sweep', 'services/timeout-outside-breaker', [], { 'latency-by-variant': 'timeout-outside-breaker' }],
  ['sweep', 'services/client-libraries', [], { 'latency-by-variant': 'client-libraries' }],
  [
    'size',
    'services/orders',
    [
      ...['--vary', 'nodes.api.count', '--set', 'clients.shoppers.arrivals=poisson(750/s)'],
      ...['--slo', 'p99(shoppers) < 900ms', '--slo', 'availability(shoppers) > 99.9%'],
    ],
    { sizing: 'orders' },
  ],
  [
    'run',
    'services/charged-twice',
    ['--set', 'nodes.shop.calls.accounts.idempotencyKeys=false'],
    { 'space-time': 'charged-twice' },
  ],
  ['run', 'services/charged-twice', [], { 'space-time': 'charged-once' }],
  [
    'run',
    'traffic/one-server-dies',
    ['--set', 'nodes.lb.params.check=none'],
    { throughput: 'server-dies-unchecked' },
  ],
  ['run', 'traffic/one-server-dies', [], { throughput: 'server-dies-checked' }],
  ['run', 'traffic/deep-health-check', [], { throughput: 'deep-health-check' }],
  ['sweep', 'traffic/slow-start', [], { 'latency-by-variant': 'slow-start' }],
  ['sweep', 'traffic/unequal-servers', [], { 'latency-by-variant': 'unequal-servers' }],
  ['sweep', 'caching/cold-restart', [], { 'cache-by-variant': 'cache-cold-restart' }],
  ['sweep', 'caching/stampede', [], { stampedes: 'cache-stampede' }],
  ['sweep', 'overload/remedies', [], { 'throughput-by-variant': 'overload-remedies' }],
  ['sweep', 'overload/metastable', [], { 'throughput-by-variant': 'overload-metastable' }],
  ['sweep', 'overload/noisy-tenant', [], { 'throughput-by-variant': 'overload-noisy-tenant' }],
  ['sweep', 'overload/flash-sale', [], { 'throughput-by-variant': 'overload-flash-sale' }],
  ['sweep', 'overload/store-gone', [], { 'throughput-by-variant': 'overload-store-gone' }],
  ['sweep', 'overload/ten-nodes', [], { 'throughput-by-variant': 'overload-ten-nodes' }],
  ['sweep', 'overload/priority-shedding', [], { 'throughput-by-variant': 'overload-priority-shedding' }],
  ['sweep', 'partitioning/virtual-nodes', [], { 'measures-by-value': 'virtual-nodes' }],
  ['sweep', 'partitioning/disruption', [], { 'measures-by-value': 'disruption' }],
  ['sweep', 'partitioning/resharding', [], { moves: 'resharding' }],
  ['run', 'partitioning/node-loss', [], { leadership: 'node-loss' }],
  ['sweep', 'partitioning/lookup-cost', [], { 'measures-by-value': 'lookup-cost' }],
  [
    'sweep',
    'partitioning/celebrity-reads',
    [],
    { 'latency-by-variant': 'celebrity-latency', 'measures-by-value': 'celebrity-load' },
  ],
  ['run', 'partitioning/celebrity-changes', [], { leadership: 'celebrity-changes' }],
  ['sweep', 'partitioning/small-cache', [], { 'measures-by-value': 'small-cache' }],
  ['run', 'partitioning/hot-ranges', [], { leadership: 'hot-ranges' }],
  ['sweep', 'partitioning/shuffle-sharding', [], { 'measures-by-value': 'shuffle-sharding' }],
  ['sweep', 'partitioning/secondary-index', [], { 'measures-by-value': 'secondary-index' }],
];

const words = process.argv.slice(2);
const wanted = PICTURES.filter(
  ([, , , charts]) =>
    words.length === 0 ||
    Object.values(charts).some((picture) => words.some((word) => picture.includes(word))),
);

for (const [command, scenario, args, charts] of wanted) {
  const file = `scenarios/${scenario}.yaml`;
  try {
    execFileSync('node', ['dist/bundle/cli.js', command, file, ...args, '--out', out], {
      cwd: root,
      stdio: 'ignore',
    });
  } catch (error) {
    if (error.status !== 1) throw error; // 1 means a failed expectation, which some pictures show
  }
  const name = scenario.split('/').at(-1);
  for (const [chart, picture] of Object.entries(charts)) {
    copyFileSync(
      join(out, name, 'latest/charts', `${chart}.svg`),
      join(root, `reports/gallery/${picture}.svg`),
    );
    console.log(`reports/gallery/${picture}.svg`);
  }
}
