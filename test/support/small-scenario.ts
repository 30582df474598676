/** Loads and runs reduced versions of the repository's scenarios: shorter, with fewer runs, and at one sweep point. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { builtinModels } from '../../models/index.js';
import type { SweepPoint } from '../../src/analysis/results/sweep.js';
import { theoryOf } from '../../src/experiment/predict/theory.js';
import { seedsOf } from '../../src/experiment/run/simulate.js';
import { runOne } from '../../src/experiment/run-one.js';
import { createPointRuns } from '../../src/experiment/search/sweep/point.js';
import { parseScenario } from '../../src/host/builtin.js';
import type { AnyModel } from '../../src/model/index.js';
import type { Override } from '../../src/scenario/settings.js';
import { chartNames } from './charts.js';

export const FOLDER = new URL('../../scenarios/', import.meta.url);
export const models = new Map<string, AnyModel>(builtinModels.map((model) => [model.name, model]));

/** Scenarios that only tests and the bug zoo use. No file has the same name as one in {@link FOLDER}. */
const FOR_TESTS = new URL('../scenarios/', import.meta.url);

const filesIn = (folder: URL) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
    (name) => name.endsWith('.yaml') && !/^(programs|sql)\//.test(name),
  );

/** The scenario files for users, except those with programs, which need a loader. */
export const shipped: readonly string[] = filesIn(FOLDER);

/** The shipped files, and the files for tests. */
export const files: readonly string[] = [...shipped, ...filesIn(FOR_TESTS)];

export const urlOf = (file: string): URL =>
  new URL(file, existsSync(new URL(file, FOLDER)) ? FOLDER : FOR_TESTS);

export const textOf = (file: string): string => readFileSync(urlOf(file), 'utf8');

/** Values by path, as on the command line. */
export type Settings = Readonly<Record<string, string>>;

/**
 * Shorter durations than the files specify, but long enough for their expectations and findings. The folder `examples`
 * and Raft's scenarios run at full length.
 */
const SMALLER: Readonly<Record<string, Settings>> = {
  'capacity/ad-serving.yaml': { duration: '20s', warmUp: '2s' },
  'capacity/api-servers.yaml': { duration: '30s', warmUp: '2s' },
  'capacity/chat-fan-out.yaml': { duration: '15s', warmUp: '1s' },
  'capacity/large-system.yaml': {
    'clients.users.arrivals': 'poisson(1250/s)',
    'nodes.api.count': '3',
    'faults.0.for': '5s',
  },
  'capacity/scalability.yaml': { duration: '10s', warmUp: '1s' },
  'consensus/raft-lease-clock-bound.yaml': { 'clients.app.arrivals': 'poisson(150/s)' },
  'coordination/gossip.yaml': { 'nodes.cluster.count': '200' },
  'designs/checkout.yaml': { 'clients.shoppers.arrivals': 'poisson(30/s)' },
  'designs/webhooks.yaml': {
    duration: '30s',
    'clients.app.arrivals': 'poisson(100/s)',
    'clients.app.keys': 'uniform(400)',
    'nodes.senders.count': '1',
  },
  'examples/distributions.yaml': { duration: '20s' },
  'examples/gossip.yaml': { 'nodes.peers.count': '2000' },
  'examples/station.yaml': { duration: '60s' },
  'partitioning/celebrity-changes.yaml': {
    'clients.first.arrivals': 'poisson(600/s)',
    'clients.second.arrivals': 'poisson(600/s)',
  },
  'partitioning/celebrity-reads.yaml': { duration: '4s' },
  'partitioning/celebrity-writes.yaml': { duration: '4s' },
  'partitioning/cell-failure.yaml': { duration: '8s' },
  'partitioning/node-loss.yaml': {
    'clients.app.arrivals': 'poisson(100/s)',
    'clients.app.keys': 'uniform(700)',
  },
  'partitioning/resharding.yaml': { 'clients.app.arrivals': 'poisson(400/s)' },
  'partitioning/secondary-index.yaml': { duration: '5s', 'clients.app.until': '4s' },
  'partitioning/shuffle-sharding.yaml': { duration: '8s' },
  'partitioning/timestamp-keys.yaml': { duration: '5s' },
  'queueing/call-centre.yaml': {},
  'queueing/hockey-stick.yaml': { duration: '400s', warmUp: '20s' },
  'queueing/pooling-one-queue.yaml': { duration: '40s', warmUp: '2s' },
  'queueing/pooling-queue-each.yaml': { duration: '40s', warmUp: '2s' },
  'queueing/priority.yaml': { duration: '200s', warmUp: '10s' },
  'queueing/tail-at-scale.yaml': { duration: '7s', 'clients.users.until': '5s' },
  'queueing/thread-pool.yaml': { duration: '8s', warmUp: '1s' },
  'queueing/variability.yaml': { duration: '200s', warmUp: '10s' },
  'replication/quorum-price.yaml': { duration: '20s', 'clients.app.until': '18s' },
  'replication/quorum-versions.yaml': { duration: '15s' },
  'services/scatter-gather.yaml': { duration: '10s', warmUp: '1s' },
  'transactions/hot-row.yaml': { duration: '1s' },
  'transactions/tickets.yaml': {
    'clients.buyers.arrivals': 'poisson(30/s)',
    'clients.buyers.keys': 'uniform(2)',
    'clients.buyers.maxOperations': '1000',
  },
  'traffic/unequal-servers.yaml': { duration: '30s' },
};

export function load(file: string, settings: Settings = {}) {
  const all: Settings = { ...SMALLER[file], ...settings };
  const set = Object.entries(all).map(([path, value]): Override => ({ path, value }));
  return parseScenario(textOf(file), {
    file,
    models,
    charts: chartNames,
    settings: set,
  });
}

/** Loads the reduced scenario from a file that is known to be well-formed. */
export function scenarioOf(file: string, settings: Settings = {}) {
  const parsed = load(file, settings);
  if (!parsed.ok) throw new Error(`${file}: ${JSON.stringify(parsed.problems)}`);
  return parsed.scenario;
}

/** The results of the file at one point, with the theoretical values. `expect` replaces the file's expectations. */
export function pointOf(
  file: string,
  settings: Settings,
  { runs, expect }: { readonly runs: number; readonly expect?: readonly string[] },
): SweepPoint {
  const own = expect === undefined ? {} : { expect: JSON.stringify(expect) };
  const scenario = scenarioOf(file, { ...settings, ...own });
  const seeds = seedsOf(scenario.seed, runs);
  const theory = theoryOf(scenario, models, [0.5, 0.9, 0.99]);
  const point = createPointRuns(scenario, { version: 'test', untilCi: undefined, replay: () => '', theory });
  for (const seed of seeds) point.add(runOne(scenario, models, seed));
  return point.result({ at: [], text: '' });
}
