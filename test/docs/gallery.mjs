/**
 * Regenerates the pictures of the gallery from their scenarios.
 *
 *     npm run gallery
 *     node test/docs/gallery.mjs hockey pool      (only those whose name has one of these words)
 */
import { execFileSync } from 'node:child_process';
import { copyFileSync, cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));
const out = mkdtempSync(join(tmpdir(), 'foretell-gallery-'));
process.on('exit', () => rmSync(out, { recursive: true, force: true }));

/** The columns are command, scenario, arguments, and a map from chart names to picture names. */
const PICTURES = [
  ['run', 'designs/web-stack', [], { dashboard: 'web-stack-dashboard' }],
  ['sweep', 'queueing/hockey-stick', [], { 'latency-against-load': 'hockey-stick' }],
  [
    'compare',
    'queueing/pooling-queue-each',
    ['scenarios/queueing/pooling-one-queue.yaml'],
    { comparison: 'pooling' },
  ],
  ['sweep', 'services/hedging', [], { 'latency-by-variant': 'hedging' }],
  ['run', 'services/eight-hops', [], { 'critical-path': 'eight-hops' }],
  [
    'size',
    'capacity/api-servers',
    ['--vary', 'nodes.api.params.servers', '--slo', 'p99(users) < 100ms', '--set', 'expect=[]'],
    { sizing: 'api-servers' },
  ],
  [
    'sweep',
    'capacity/api-servers',
    ['--set', 'clients.users.arrivals=poisson(300/s..800/s:6)', '--set', 'nodes.api.params.servers=6..18:7'],
    { 'heat-map': 'api-servers-map' },
  ],
  ['limit', 'services/orders', [], { limit: 'order-service-limit' }],
  [
    'limit',
    'overload/vulnerable',
    ['--margin', '--set', 'expect=[availability(users) > 99%]'],
    { margin: 'margin' },
  ],
  ['run', 'scaling/cheapest-design', ['--sensitivity'], { sensitivity: 'gains-and-savings' }],
  ['run', 'services/slow-dependency', [], { 'system-graph': 'slow-dependency' }],
  ['run', 'services/slow-payments', [], { dashboard: 'slow-payments' }],
  ['run', 'services/retry-storm', [], { dashboard: 'retry-storm' }],
  ['sweep', 'overload/remedies', [], { 'throughput-by-variant': 'overload-remedies' }],
  ['run', 'messaging/backlog', [], { dashboard: 'backlog' }],
  ['sweep', 'caching/cold-restart', [], { 'cache-by-variant': 'cache-cold-restart' }],
  ['sweep', 'caching/stampede', [], { stampedes: 'cache-stampede' }],
  ['hunt', 'consensus/raft-stale-reads', [], { operations: 'stale-read' }],
  ['run', 'consensus/raft-leader-partition', [], { leadership: 'leader-partition-leadership' }],
  ['sweep', 'consensus/cluster-size', [], { expectation: 'cluster-size' }],
  ['sweep', 'consensus/byzantine-cost', [], { expectation: 'byzantine-cost' }],
  ['sweep', 'replication/guarantees', [], { guarantees: 'guarantees' }],
  ['sweep', 'replication/quorum-price', [], { 't-visibility': 'quorum-price' }],
  ['sweep', 'transactions/cost-of-serializable', [], { aborts: 'cost-of-serializable' }],
  // The index of scenarios shows the diagram of each design.
  ...readdirSync(join(root, 'scenarios/designs'))
    .map((file) => `designs/${file.replace('.yaml', '')}`)
    .map((design) => ['run', design, [], { 'system-graph': design }]),
];

mkdirSync(join(root, 'reports/gallery/designs'), { recursive: true });
const words = process.argv.slice(2);
const wanted = PICTURES.filter(
  ([, , , charts]) =>
    words.length === 0 ||
    Object.values(charts).some((picture) => words.some((word) => picture.includes(word))),
);

function foretell(...args) {
  try {
    execFileSync('node', ['dist/bundle/cli.js', ...args], { cwd: root, stdio: 'ignore' });
  } catch (error) {
    if (error.status !== 1) throw error; // 1 means a failed expectation, which some pictures show
  }
}

for (const [command, scenario, args, charts] of wanted) {
  foretell(command, `scenarios/${scenario}.yaml`, ...args, '--out', out);
  const name = scenario.split('/').at(-1);
  for (const [chart, picture] of Object.entries(charts)) {
    copyFileSync(
      join(out, name, 'latest', command === 'hunt' ? 'failure-1/charts' : 'charts', `${chart}.svg`),
      join(root, `reports/gallery/${picture}.svg`),
    );
    console.log(`reports/gallery/${picture}.svg`);
  }
}

if (words.length === 0 || words.includes('design-review')) {
  const document = join(root, 'reports/gallery/design-review');
  foretell('report', 'scenarios/designs/web-stack.yaml', '--out', join(out, 'document'));
  rmSync(document, { recursive: true, force: true });
  cpSync(join(out, 'document'), document, {
    recursive: true,
    filter: (path) => !/\.(html|json)$/.test(path),
  });
  console.log('reports/gallery/design-review/report.md');
}
