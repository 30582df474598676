/**
 * CPU time to simulate, and to check, 100,000 transactions of four operations on three shards.
 *
 * Run with `npm run bench -- store [isolation] [kind of transaction]`.
 */
import { store } from '../models/transactions/store.js';
import { evaluateLevel } from '../src/analysis/check/isolation.js';
import { simulate } from '../src/experiment/run/simulate.js';
import { parseScenario } from '../src/host/builtin.js';
import type { AnyModel } from '../src/model/index.js';

const [isolation = 'two-phase-locking', kind = 'list-append'] = process.argv.slice(2);
const models = new Map<string, AnyModel>([[store.name, store]]);
const text = `
duration: 102s
nodes: { db: { model: transactions/store, count: 3, params: { isolation: ${isolation} } } }
clients:
  app: { target: db, balance: by-key, arrivals: poisson(1000/s), maxOperations: 100000, keys: uniform(1000), transactions: { txn: ${kind}(length=4) } }`;
const parsed = parseScenario(text, { file: 'store', models, readFile: () => undefined });
if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
const { scenario } = parsed;

function timed<T>(work: () => T): [T, number] {
  const before = process.cpuUsage();
  const result = work();
  const { user, system } = process.cpuUsage(before);
  return [result, (user + system) / 1e6];
}

const [{ record }, runS] = timed(() => simulate(scenario, models, { seed: '1' }));
const [{ verdict, observed }, checkS] = timed(() =>
  evaluateLevel('serializable', 'app', { scenario, record }),
);
console.log(`${isolation}, ${kind}: ${verdict}, ${observed}, ${record.events} events`);
console.log(
  `run ${runS.toFixed(2)} s, check ${checkS.toFixed(2)} s: together ${(1 + runS / checkS).toFixed(1)} times the check`,
);
