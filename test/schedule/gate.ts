/** The slow tests that run for every change, by folder. `npm run soak` runs the others. */

/** What a user meets first: the documents, a sample of the corpus, the package and the test library. */
const FIRST_USE = {
  corpus: ['corpus'],
  docs: ['readme', 'reference'],
  'host/testing': ['matchers', 'outside', 'property'],
  packaging: ['package'],
};

/** With the servers' tests below, these have a case of each command. */
const COMMANDS = {
  'experiment/search/calibrate': ['calibrate'],
  'host/cli': [
    'check-options',
    'cli',
    'determinism',
    'hunt',
    'json-output',
    'limit',
    'report',
    'start',
    'theory',
    'trace',
    'users-files',
    'validate',
  ],
  'host/curves': ['command'],
  'host/mcp': ['server'],
  import: ['round-trip', 'sampling-option'],
};

/** Real Redis, PostgreSQL, Chromium and Go. */
const SERVERS = {
  'host/fleet': ['files'],
  'host/page': ['browser', 'open'],
  'host/postgres': ['hunt', 'scenarios', 'server'],
  'host/programs/wasi': ['go'],
  'models/caching/redis': ['clients', 'differential'],
};

/** The cheapest tests of each area and model family, by `npm run campaign -- test-cpu`. */
const CHEAPEST = {
  'analysis/check': ['linearizability'],
  'analysis/check/counting': ['properties'],
  'analysis/check/search': ['attempts'],
  'analysis/check/transactions': ['from-text', 'graph'],
  'analysis/stats': ['interval', 'pooled-quantile'],
  'analysis/stats/theory': ['general'],
  designs: ['dilution', 'hybrid-search'],
  'experiment/collapse': ['narrow'],
  'experiment/explain': ['aggregate', 'cause'],
  'experiment/explain/chain': ['programs', 'suspects'],
  'experiment/explain/interventions': ['extensions', 'sessions'],
  'experiment/hunt': ['generate-services', 'merge'],
  'experiment/predict/estimate': ['estimate'],
  'experiment/run': ['continued-runs'],
  'experiment/run/simulate': ['costs'],
  'experiment/search/size': ['effect', 'interrupted'],
  'experiment/verdict': ['rules', 'variants'],
  'experiment/verdict/bounds': ['guards'],
  'experiment/verdict/statistics': ['tails'],
  'experiment/verdict/steadiness': ['growth'],
  'host/programs': ['models', 'shapes'],
  kernel: ['math', 'random'],
  'language/distributions': ['distributions'],
  models: ['counts', 'operations', 'service-per-item'],
  'models/caching': ['load', 'orders'],
  'models/caching/http': ['measured'],
  'models/clocks': ['stamps'],
  'models/consensus': ['byzantine', 'raft-chaos'],
  'models/coordination': ['fencing', 'findings', 'if-leader'],
  'models/databases': ['go-sql', 'promotable', 'recovery'],
  'models/kit/engine': ['b-tree', 'credits', 'demand'],
  'models/kit/eviction': ['cache', 'memcached'],
  'models/kit/partitioners': ['algorithms', 'each', 'published'],
  'models/maelstrom': ['scenario'],
  'models/messaging': ['delivery'],
  'models/messaging/queue': ['hunts', 'machine', 'rabbitmq'],
  'models/partitioning': ['sharded-store', 'sharded-store-rules'],
  'models/queueing': ['audit', 'networks', 'thread-pool'],
  'models/regions': ['objectives', 'routing', 'stranded-writes'],
  'models/releases': ['combined', 'reading', 'waiting-work'],
  'models/replication': ['leaderless', 'multi-leader'],
  'models/scaling': ['lifecycle', 'policies'],
  'models/services': ['fair', 'idempotency', 'span-processor'],
  'models/streaming': ['diagram', 'polls', 'search'],
  'models/traffic': ['haproxy', 'load-balancer', 'nginx'],
  'models/transactions': ['commit', 'postgresql', 'saga'],
  'reports/charts': ['chain', 'station-charts'],
  'reports/pages': ['busiest-resource', 'subject'],
  'reports/pages/ci': ['junit', 'step-summary'],
  scenario: ['errors', 'json-schema'],
  'sim/calls': ['connection', 'primary'],
  'sim/calls/programs': ['breakers', 'like'],
  'sim/compiled': ['equality'],
  'sim/places': ['hunt', 'node-controller'],
  'sim/pods': ['gc', 'rare-events'],
  'sim/programs': ['faults'],
  'sim/spans': ['observer', 'system'],
  'sim/steps': ['batch-theory', 'steps'],
  'sim/workload': ['clients', 'transactions'],
};

export const GATE: string[] = [FIRST_USE, COMMANDS, SERVERS, CHEAPEST].flatMap((folders) =>
  Object.entries(folders).flatMap(([folder, names]) =>
    names.map((name) => `test/${folder}/${name}.slow.test.ts`),
  ),
);
