/**
 * Compares the CPU time of a store that has a capacity with that of a `service` in front of a store that has none.
 *
 *     npm run bench -- capacity [rounds]
 *
 * The two systems take turns in one process.
 */
import { builtinModels } from '../models/index.js';
import { simulate } from '../src/experiment/run/simulate.js';
import { parseScenario } from '../src/host/builtin.js';
import type { AnyModel } from '../src/model/index.js';
import { median, usedMs } from './measure.js';

const ROUNDS = Number(process.argv[2] ?? 15);
const WARM_UP = 2;
const RATE_PER_S = 2000;
const SECONDS = 10;
const CAPACITY = 'cores: 8, service: exponential(2ms), maxConnections: 100';

const serviceOf = (policy: string) =>
  `{ model: service, params: { cores: 8, operations: [ compute exponential(2ms), call store ] }, calls: { store: { ${policy} } } }`;
const storeOf = (model: string, count: number, params: string) =>
  `{ model: ${model}, count: ${count}, params: { ${params} }, disk: { sync: 1ms } }`;
const LEADER_FOLLOWER = storeOf('replication/leader-follower', 3, 'replication: async');

/** Each row has the name, the store with a capacity, and the store behind the service. */
const ROWS = [
  [
    'replication/leader-follower',
    storeOf('replication/leader-follower', 3, `replication: async, ${CAPACITY}`),
    LEADER_FOLLOWER,
  ],
  ['consensus/raft', storeOf('consensus/raft', 3, CAPACITY), storeOf('consensus/raft', 3, '')],
  [
    'transactions/store',
    storeOf('transactions/store', 1, CAPACITY),
    storeOf('transactions/store', 1, 'service: 0ms'),
  ],
  [
    'database',
    storeOf('database', 3, CAPACITY),
    storeOf('database', 3, 'service: 0ms, maxConnections: unlimited'),
  ],
  // This store has no transactions and measures no replication lag.
  ['database vs leader-follower', storeOf('database', 3, CAPACITY), LEADER_FOLLOWER],
] as const;

const models = new Map<string, AnyModel>(builtinModels.map((model) => [model.name, model]));

console.log(`${'store'.padEnd(28)}${['with a capacity', 'behind a service', 'ratio'].map(cell).join('')}`);
for (const [name, own, behind] of ROWS) {
  const policy = name === 'transactions/store' ? '' : 'balance: primary';
  const contenders = [costOf(`db: ${own}`, policy), costOf(`db: ${serviceOf(policy)}, store: ${behind}`, '')];
  const rounds = Array.from({ length: WARM_UP + ROUNDS }, (_, seed) =>
    contenders.map((run) => run(String(seed))),
  ).slice(WARM_UP);
  const times = [0, 1].map((i) => `${median(rounds.map((round) => round[i]!)).toFixed(1)} µs`);
  const ratio = median(rounds.map(([ours, its]) => ours! / its!));
  console.log(name.padEnd(28) + [...times, ratio.toFixed(2)].map(cell).join(''));
}

function cell(text: string): string {
  return text.padStart(18);
}

/** Returns a function that simulates the system once and returns the CPU time per request in microseconds. */
function costOf(nodes: string, policy: string): (seed: string) => number {
  const text = `duration: ${SECONDS}s
nodes: { ${nodes} }
network: { latency: 0.25ms }
clients:
  app:
    target: db
    arrivals: poisson(${RATE_PER_S}/s)
    from: 1s # after the first election
    operations: { read: 80%, write: 20% }
    keys: uniform(100k)
    ${policy}`;
  const parsed = parseScenario(text, { file: 'capacity.yaml', models, readFile: () => undefined });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return (seed) => {
    const began = usedMs();
    simulate(parsed.scenario, models, { seed });
    return (1000 * (usedMs() - began)) / (RATE_PER_S * (SECONDS - 1));
  };
}
