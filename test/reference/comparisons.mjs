/** What each model was compared with, for the list of models. A model without an entry was compared with nothing. */
import { existsSync } from 'node:fs';
import { code } from './markdown.mjs';

const entry =
  (kind) =>
  (what, ...tests) => ({ kind, what, tests: tests.map((test) => `test/${test}.test.ts`) });
const real = entry('Real program');
const theory = entry('Theory');

const STACK = 'bench/stack-replay.slow';
const PROTOCOL = theory(
  'latency, messages and failover time, by arithmetic',
  'models/consensus/protocols.slow',
);

const COMPARISONS = {
  service: real('latency and capacity of Node.js services that mostly wait', STACK),
  database: real(
    'pools and locks of PostgreSQL, and the processor time of its replication, but not lag or failover',
    STACK,
    'models/databases/hot-rows.slow',
    'models/kit/replication-cost.slow',
  ),
  'caching/cache': real('a restart of Redis, and its evictions', STACK, 'models/kit/eviction/redis.slow'),
  'caching/service': theory('only the probability of an early refresh', 'models/caching/load.slow'),
  'caching/http-proxy': real(
    'fetches and response times of Varnish, nginx, Squid and Traffic Server',
    'models/caching/http/measured.slow',
  ),
  'caching/redis-server': real('replies of one Redis server', 'models/caching/redis/differential.slow'),
  'clocks/stamps': theory('only the commit wait of TrueTime', 'models/clocks/stamps.slow'),
  'consensus/raft': real(
    'failovers, slow disks and membership changes of etcd, with `like`',
    'models/consensus/etcd-measured.slow',
  ),
  'consensus/paxos': PROTOCOL,
  'consensus/vr': PROTOCOL,
  'consensus/zab': PROTOCOL,
  'consensus/pbft': theory('latency and messages, by arithmetic', 'models/consensus/byzantine.slow'),
  'coordination/locks': real(
    'failover times of etcd and ZooKeeper, partly fitted',
    'models/coordination/locks-measured.slow',
  ),
  'coordination/swim': real(
    'detection times of serf, with up to 12 members',
    'models/coordination/serf.slow',
  ),
  'coordination/heartbeats': theory('false positives of a timeout', 'models/coordination/membership.slow'),
  'databases/pooler': real('logins, timeouts and restarts of PgBouncer', 'models/databases/pooler'),
  'databases/postgres-server': real(
    'it runs PostgreSQL itself, and its simulated timers follow measurements',
    'host/postgres/timers.slow',
  ),
  'examples/station': theory('only the mean response time at half load', 'sim/world/examples.slow'),
  'examples/bloom-filter': theory('the rate of false positives', 'designs/questions.slow'),
  'examples/distinct-counter': theory('the standard error', 'designs/questions.slow'),
  'messaging/queue': real(
    'deliveries of RabbitMQ, NATS and BullMQ',
    'models/messaging/queue/rabbitmq.slow',
    'models/messaging/queue/programs',
  ),
  'partitioning/sharded-store': theory(
    'only the share of keys that move',
    'models/partitioning/sharded-store.slow',
  ),
  'partitioning/placement': theory('balance, movement and lookups', 'models/partitioning/placement.slow'),
  'partitioning/shard': theory('only the hit ratio for uniform keys', 'models/partitioning/shard'),
  'partitioning/tenants': theory('the share of affected tenants', 'models/partitioning/running.slow'),
  'partitioning/secondary-index': theory('the share of slow queries', 'models/partitioning/running.slow'),
  'queueing/station': theory('Markov chains', 'models/queueing/station.slow'),
  'queueing/source': theory('Markov chains, as the input of a station', 'models/queueing/station.slow'),
  'queueing/dispatcher': theory('Markov chains and closed forms', 'models/queueing/dispatcher.slow'),
  'queueing/fork-join': theory(
    'order statistics, and the formula for two queues',
    'models/queueing/fork-join.slow',
  ),
  'regions/dns': real('failover of gdnsd, but no other routing', 'models/regions/servers.slow'),
  'regions/resolver': real('caching of unbound and dnsmasq, partly fitted', 'models/regions/servers.slow'),
  'releases/rollout': real(
    'rolling updates of Kubernetes, but no other strategy',
    'models/releases/kubernetes',
  ),
  'releases/monitoring': real('alerts of Prometheus', 'models/releases/prometheus.slow'),
  'releases/migration': theory('load and durations, by arithmetic', 'models/releases/migration.slow'),
  'replication/leader-follower': real(
    'only the processor time of replication in Valkey',
    'models/kit/replication-cost.slow',
  ),
  'replication/leaderless': theory(
    'stale reads and latency in the WARS model',
    'models/replication/leaderless-staleness.slow',
  ),
  'scaling/autoscaler': real('decisions of Kubernetes, but not of KEDA', 'models/scaling/kubernetes-rules'),
  'scaling/machine': real('only how Kubernetes spreads pods over zones', 'sim/places/node-controller.slow'),
  'scaling/node-controller': real('taints and evictions of Kubernetes', 'sim/places/node-controller.slow'),
  'streaming/consumer': real(
    'duplicates and losses of librdkafka and KafkaJS, with a mock broker',
    'models/streaming/clients.slow',
  ),
  'streaming/projection': theory(
    'only the time of a rebuild, by arithmetic',
    'models/streaming/read-models.slow',
  ),
  'streaming/processor': theory('the share of late events', 'models/streaming/processor.slow'),
  'traffic/load-balancer': real('the servers that nginx and HAProxy pick', 'models/traffic/recorded'),
  'traffic/gateway': real('rate limits of nginx and HAProxy', 'models/traffic/gateway'),
  'transactions/store': real(
    'three isolation levels of PostgreSQL, but not shards or replicas',
    'models/transactions/postgresql.slow',
  ),
  'transactions/commit': theory(
    'latency and blocking time, by arithmetic',
    'models/transactions/commit.slow',
  ),
};

export function comparisonOf(model) {
  const comparison = COMPARISONS[model];
  return comparison ? `**${comparison.kind}:** ${comparison.what}.` : '**Nothing.**';
}

/** The comparison with the tests that make it. Throws if one of them does not exist. */
export function evidenceOf(model) {
  if (!(model in COMPARISONS)) return 'Nothing.';
  const { kind, what, tests } = COMPARISONS[model];
  const missing = tests.find((test) => !existsSync(new URL(`../../${test}`, import.meta.url)));
  if (missing) throw new Error(`the comparison of ${model} names ${missing}, which does not exist`);
  return `${kind}: ${what} (${tests.map(code).join(', ')}).`;
}
