/**
 * Three ways in which each design of `scenarios/designs/` fails, as values for `--set`.
 *
 * They are mistakes and events that an engineer would meet. Never change one because the search finds no remedy for it.
 */

export type Overrides = Readonly<Record<string, string>>;

export const FAILURES: Readonly<Record<string, Readonly<Record<string, Overrides>>>> = {
  autocomplete: {
    'low hit ratio': { 'nodes.edge.params.hitRatio': '5%', 'nodes.index.count': '3' },
    'over budget': { 'nodes.api.count': '6' },
    'small pool': {
      'nodes.api.calls.index.limit': 'pool(1)',
      'clients.typists.arrivals': 'daily(600/s, peak=3)',
    },
  },
  chat: {
    'no drain': { 'nodes.gateways.connections.drain': '0s' },
    'slow history': { 'nodes.history.params.service.read': '9ms' },
    'few slots': { 'nodes.gateways.connections.max': '4500' },
  },
  checkout: {
    'few threads': { 'nodes.shop.params.threads': '4' },
    'no payment retries': { 'nodes.shop.calls.payments.attempts': '1' },
    'breaker stays open': { 'nodes.shop.calls.payments.breaker': 'share(10%, last=50, open=3min)' },
  },
  'file-sync': {
    'short upload timeout': { 'nodes.sync.calls.blocks.timeout': '3s' },
    'small pool': { 'nodes.sync.calls.blocks.limit': 'pool(4)' },
    'last write wins': { 'nodes.sync.params.operations.cas': '[call blocks.put, call metadata.write]' },
  },
  'hybrid-search': {
    'two replicas': { 'nodes.vectors.params.cores': '2' },
    'short deadline': { 'nodes.api.calls.vectors.timeout': '40ms' },
    'no batches': { 'nodes.embedder.params.operations': '[batch(size=1): [wait 8ms + 0.5ms per item]]' },
  },
  'job-scheduler': {
    'low prefetch': { 'nodes.jobs.params.prefetch': '4' },
    'longer jobs': { 'nodes.workers.params.operations': '["wait lognormal(mean=2s, sd=1s)"]' },
    'two workers crash': { faults: '[{ at: 90s, for: 1min, crash: [workers/1, workers/2] }]' },
  },
  'metrics-pipeline': {
    'two partitions': { 'nodes.kafka.params.partitions': '2' },
    'more agents': { 'clients.agents.arrivals': 'poisson(70/s)' },
    'short retention': { 'nodes.kafka.params.retention': '10s' },
  },
  'model-inference': {
    'no spare GPU': { 'nodes.gpus.count': '2' },
    'small batches': { 'nodes.gpus.params.operations': '[batch(size=4): [wait 20ms + 2ms per item]]' },
    'a GPU hangs': { faults: '[{ at: 20s, for: 15s, pause: gpus/1 }]' },
  },
  'news-feed': {
    'no priorities': { 'nodes.fan-out.params.priorities': '[]' },
    'more readers': { 'clients.readers.arrivals': 'poisson(480/s)' },
    'low hit ratio': { 'nodes.feeds.params.hitRatio': '20%' },
  },
  notifications: {
    'short mail timeout': { 'nodes.mailers.calls.mail-provider.timeout': '5s' },
    'short visibility timeout': { 'nodes.events.params.visibilityTimeout': '10s' },
    'slow text provider': { 'nodes.text-provider.params.operations': '[wait 700ms]' },
  },
  'photo-feed': {
    'reads from lagging replicas': { 'network.links': '[{ from: postgres, to: postgres, latency: 300ms }]' },
    'few workers': { 'nodes.workers.count': '20' },
    'CDN misses more': { 'nodes.cdn.params.hitRatio': '60%' },
  },
  'ride-matching': {
    'lock per cell': { 'clients.riders.keys': 'hot(100, 1, 50%)' },
    'slow position store': { 'nodes.positions.params.service': '1.9ms' },
    'few route threads': { 'nodes.routes.params.threads': '2' },
  },
  shop: {
    'three times the load': { 'clients.users.arrivals': 'poisson(650/s)' },
    'more errors': { 'faults.0.share': '2%' },
    'small database': { 'nodes.db.params.cores': '1' },
  },
  'ticket-sale': {
    'admits too fast': { 'nodes.waiting-room.params.limit': '1000' },
    'small waiting room': { 'nodes.waiting-room.params.burst': '2000' },
    'no row lock': { 'clients.fans.transactions.buy': 'reserve(100)' },
  },
  'url-shortener': {
    'small cache': { 'nodes.redis.params.capacity': '100', 'nodes.links.count': '2' },
    'a slow server': { faults: '[{ at: 2s, for: 5s, slow: api/1, by: 3 }]' },
    'invalidates new links': {
      'nodes.api.params.operations.shorten': '[compute 2ms, call links, call redis.invalidate]',
    },
  },
  video: {
    'one encoder': { 'nodes.encoders.count': '1' },
    'over budget': { 'nodes.encoders.count': '8' },
    'large segments': { 'nodes.cdn.responseSize': '3.2MB' },
  },
  'web-crawler': {
    'one queue': { 'nodes.frontier.params.maxUnackedPerKey': 'unlimited' },
    'few threads': { 'nodes.fetchers.params.threads': '20' },
    'slower hosts': { 'nodes.hosts.params.operations': '["wait lognormal(mean=900ms, sd=500ms)"]' },
  },
  'web-stack': {
    'longer outage with one replica': { 'faults.0.for': '5s', 'nodes.postgres.count': '2' },
    'reads from the primary': { 'nodes.api.calls.postgres.balance': 'primary' },
    'no fallback': { 'nodes.api.calls.redis.fallback': 'none' },
  },
  webhooks: {
    'no limit per customer': { 'nodes.events.params.maxUnackedPerKey': 'unlimited' },
    'more customers down': { 'keyClasses.down': '8%' },
    'short timeout': { 'nodes.senders.calls.customers.timeout': '300ms' },
  },
};
