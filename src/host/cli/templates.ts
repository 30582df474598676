/** Starter scenarios for `foretell new` and `foretell open`. */
import { readdirSync, readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { inPackage } from '../files/version.js';

interface Template {
  readonly title: string;
  /** The heading under which the page lists the template. */
  readonly section: string;
  /** The text of a scenario file with this name, which is saved as `file`. */
  readonly text: (name: string, file: string) => string;
}

export const DEFAULT_TEMPLATE = 'web-stack';

/** All templates by name, with the default first. */
export function templates(): ReadonlyMap<string, Template> {
  const basics = Object.entries(BASICS).map(
    ([name, each]) => [name, { ...each, section: 'Basics' }] as const,
  );
  const all = new Map([
    ...basics,
    ...shipped('designs', 'Designs'),
    ...shipped('outages', 'Published outages'),
  ]);
  return new Map([[DEFAULT_TEMPLATE, all.get(DEFAULT_TEMPLATE)!], ...all]);
}

/** Loads templates from a folder in the package's `scenarios`, and removes the lines that apply only in that folder. */
function shipped(folder: string, section: string): readonly (readonly [string, Template])[] {
  return readdirSync(inPackage(`scenarios/${folder}`))
    .toSorted()
    .map((base) => {
      const path = `scenarios/${folder}/${base}`;
      const source = readFileSync(inPackage(path), 'utf8').replace(
        /^(# yaml-language-server.*\n#\n)|(#\n)?# EXPECTED:.*\n/gm,
        '',
      );
      const text = (name: string, file: string) =>
        source.replace(/^name: .*/m, () => `name: ${JSON.stringify(name)}`).replaceAll(path, () => file);
      return [base.replace(/\.yaml$/, ''), { title: parse(source).name, section, text }];
    });
}

const BASICS: Readonly<Record<string, Omit<Template, 'section'>>> = {
  service: {
    title: 'A service with its database',
    text: (
      name,
    ) => `# Users call an API. The API calls a database and, for orders, a payment provider that is slow for a while.
# Change any value. \`npx foretell models service\` lists the available steps.
name: ${name}
question: Do users notice when payments are slow?

nodes:
  api:
    model: service
    count: 2
    params:
      threads: 16
      operations:
        browse: [ compute 2ms, call database.read ]
        order: [ compute 3ms, call database.write, call payments.charge ]
    calls:
      payments: { timeout: 1s, attempts: 2 }
  database:
    model: database
    params:
      service:
        read: lognormal(p50=2ms, p99=20ms)
        write: lognormal(p50=6ms, p99=40ms)
  payments:
    model: service
    params:
      operations: [ wait lognormal(p50=80ms, p99=400ms) ]

network: { latency: 0.5ms }

clients:
  users:
    target: api
    arrivals: poisson(200/s)
    operations: { browse: 90%, order: 10% }

faults:
  - { for: 10s, slow: payments, by: 3 }

expect:
  - p99(users) < 1s
  - availability(users) > 99%
  - recovers(users) within 10s
`,
  },
  balancer: {
    title: 'Three servers behind a balancer',
    text: (name) => `# Requests fail until health checks find the dead server. Try attempts: 2.
name: ${name}
question: Do users notice when one of three servers dies?
runs: 3

nodes:
  lb:
    model: traffic/load-balancer
    params:
      upstream: api
      balance: round-robin
      check: connect
      attempts: 1
  api:
    model: service
    count: 3
    params:
      threads: 16
      operations:
        - wait lognormal(p50=100ms, p99=400ms)

network: { latency: 0.5ms }

clients:
  users:
    target: lb
    arrivals: poisson(100/s)
    operations: { read: 100% }

faults:
  - { for: 30s, crash: api/2 }

expect:
  - availability(users) > 99%
  - p99(users) < 1s
`,
  },
  store: {
    title: 'A store replicated with Raft',
    text: (
      name,
    ) => `# Raft elects a new leader when the old one is partitioned. Set the parameter reads: stale to see a stale read.
name: ${name}
question: Does the store stay correct when its leader is cut off?

nodes:
  db:
    model: consensus/raft
    count: 3
    params:
      electionTimeout: uniform(150ms, 300ms)
      heartbeat: 50ms

network:
  latency: lognormal(p50=1ms, p99=5ms)

clients:
  app:
    count: 5
    target: db
    arrivals: poisson(100/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(10)
    timeout: 1s

faults:
  - { for: 5s, partition: isolate(leader(db)) }

expect:
  - linearizable(app)
  - availability(app) > 80%
`,
  },
  quorums: {
    title: 'Read and write quorums',
    text: (
      name,
    ) => `# Each key has three replicas. With r + w > 3, every read quorum overlaps every write quorum.
# Set r: 1 and w: 1 to see a client miss its own write.
name: ${name}
question: Do clients read their own writes while one of three replicas is cut off?
duration: 20s
runs: 3

nodes:
  db:
    model: replication/leaderless
    count: 3
    params: { r: 2, w: 2 }

network:
  latency: lognormal(p50=1ms, p99=5ms)

clients:
  app:
    count: 5
    target: db
    balance: random
    arrivals: closed(exponential(50ms))
    operations: { read: 50%, write: 50% }
    keys: uniform(20)
    timeout: 1s

faults:
  - { at: 5s, for: 5s, partition: 'split(db/1, others(db/1))' }

expect:
  - read-your-writes(app)
`,
  },
  'consistent-hashing': {
    title: 'Consistent hashing when a node joins',
    text: (
      name,
    ) => `# A sixth node joins a hash ring, and ideally takes a sixth of the keys. Try partitioner: modulo.
name: ${name}
question: Do fewer than half of the keys move when a node joins?
duration: 20s
runs: 3

nodes:
  store:
    model: partitioning/sharded-store
    count: 7 # A coordinator, five members and a spare node.
    params:
      partitioner: ring
      initialMembers: 5
      slots: 256
      service: exponential(2ms)

network: { latency: 0.5ms }

clients:
  app:
    target: store
    balance: by-key
    arrivals: poisson(200/s)
    operations: { read: 60%, write: 40% }
    keys: uniform(1000)
    timeout: 1s

faults:
  - { at: 8s, request: coordinator(store), f: change-membership, nodes: 'others(store/1)' }

expect:
  - mean(store.moved) < 50%
  - linearizable(app)
`,
  },
  'work-queue': {
    title: 'A work queue',
    text: (name) => `# A worker dies while it holds unacknowledged messages. Try ack: auto, or like: bullmq.
name: ${name}
question: Is every order billed when a worker dies, and how late?
runs: 3

nodes:
  orders:
    model: messaging/queue
    params: { consumers: billing, prefetch: 5, ack: manual }
  billing:
    model: service
    count: 3
    params: { threads: 1, operations: [wait exponential(50ms)] }

network: { latency: 1ms }

clients:
  shop:
    target: orders
    arrivals: poisson(50/s)
    operations: { publish: 100% }

faults:
  - { for: 5s, crash: billing/1 }

expect:
  - at-least-once(orders)
  - lag(billing) < 5s
`,
  },
  transactions: {
    title: 'Transactions on three shards',
    text: (
      name,
    ) => `# Each transaction reads two rows and writes one. Snapshot isolation lets two of them miss each other's write (write skew).
# Try isolation: serializable-snapshot, two-phase-locking or optimistic, and compare the aborts.
name: ${name}
question: Is snapshot isolation enough for these transactions?
duration: 10s # A short history is quick to check.
runs: 3

nodes:
  db:
    model: transactions/store
    count: 3
    params:
      isolation: snapshot-isolation
      roundTrip: 1ms
    disk: { sync: 1ms }

network: { latency: 0.5ms }

clients:
  app:
    target: db
    balance: by-key
    arrivals: poisson(100/s)
    keys: zipf(20, 0.99)
    transactions: { update: read-modify-write }
    restarts: 10
    backoff: full-jitter(5ms)

expect:
  - serializable(app)
`,
  },
  'retry-storm': {
    title: 'A retry storm',
    text: (
      name,
    ) => `# Retries keep the service overloaded after the fault. Set budget: share(10%) to limit the retries.
name: ${name}
question: Does a service recover from five slow seconds if its clients retry?
runs: 3

nodes:
  api:
    model: queueing/station
    params:
      servers: 4
      service: exponential(10ms)

network: { latency: 1ms }

clients:
  users:
    target: api
    arrivals: poisson(240/s)
    operations: { request: 100% }
    timeout: 200ms
    attempts: 4
    budget: none

faults:
  - { for: 5s, slow: api, by: 3 }

expect:
  - recovers(users) within 15s
`,
  },
  cache: {
    title: 'A cache in front of a database',
    text: (name) => `# A read-through cache of two nodes, one of which restarts empty.
# \`npx foretell models caching/cache\` lists the caching patterns and stampede protections.
name: ${name}
question: Do users notice when a cache node restarts?

nodes:
  cache:
    model: caching/cache
    count: 2
    params: { upstream: database, capacity: 1000, ttl: 1min, leases: true }
  database:
    model: service
    params:
      threads: 8
      operations: [ compute lognormal(p50=10ms, p99=40ms) ]

network: { latency: 0.5ms }

clients:
  users:
    target: cache
    balance: by-key
    arrivals: poisson(600/s)
    operations: { read: 98%, write: 2% }
    keys: zipf(2000, 0.9)

faults:
  - { for: 100ms, crash: cache/1 }

expect:
  - availability(users) > 99%
  - mean(cache.hit) > 80%
`,
  },
};
