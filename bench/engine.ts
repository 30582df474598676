/**
 * Compares the CPU time of a store that has a storage engine with the same store without one, and shows that memory
 * does not depend on the amount of data.
 *
 *     npm run bench -- engine [rounds]
 *
 * The systems take turns in one process.
 */
import { builtinModels } from '../models/index.js';
import { simulate } from '../src/experiment/run/simulate.js';
import { parseScenario } from '../src/host/builtin.js';
import type { AnyModel } from '../src/model/index.js';
import { median, usedMs } from './measure.js';

const ROUNDS = Number(process.argv[2] ?? 15);
const WARM_UP = 2;
const KINDS = ['b-tree', 'lsm'];
const STORES = [
  ['database', 1],
  ['database', 3],
  ['consensus/raft', 3],
] as const;

const models = new Map<string, AnyModel>(builtinModels.map((model) => [model.name, model]));
const row = (name: string, cells: readonly string[]) =>
  console.log(name.padEnd(28) + cells.map((cell) => cell.padStart(10)).join(''));

row('CPU time with an engine', KINDS);
for (const [model, count] of STORES) {
  const scenarios = [undefined, ...KINDS].map((kind) => scenarioOf(model, count, kind, '100GB'));
  const rounds = Array.from({ length: WARM_UP + ROUNDS }, (_, seed) =>
    scenarios.map((scenario) => {
      const began = usedMs();
      simulate(scenario, models, { seed: String(seed) });
      return usedMs() - began;
    }),
  ).slice(WARM_UP);
  const ratios = KINDS.map((_, i) => median(rounds.map((round) => round[i + 1]! / round[0]!)).toFixed(2));
  row(`${model} × ${count}`, ratios);
}

row('heap at the end of a run', KINDS);
for (const stored of ['10GB', '100TB'])
  row(
    stored,
    KINDS.map((kind) => `${heapMb(kind, stored).toFixed(1)} MB`),
  );

/** Measures the heap from the monitor of the store, while the simulation is still alive. */
function heapMb(kind: string, stored: string): number {
  const database = models.get('database')!;
  let bytes = 0;
  const ended = () => {
    globalThis.gc?.();
    bytes = process.memoryUsage().heapUsed;
  };
  const watched: AnyModel = { ...database, monitor: (group) => ({ ...database.monitor!(group), ended }) };
  simulate(scenarioOf('database', 1, kind, stored), new Map([...models, ['database', watched]]), {
    seed: '1',
  });
  return bytes / 1e6;
}

function scenarioOf(model: string, count: number, kind: string | undefined, stored: string) {
  const engine = `, engine: { kind: ${kind}, stored: ${stored}, cache: 8GB, disk: { iops: 16000, bandwidth: 1GB/s } }`;
  const text = `duration: 6s
nodes:
  db: { model: ${model}, count: ${count}, params: { cores: 8, service: exponential(1ms)${kind ? engine : ''} }, disk: { sync: ${kind ? 0 : 0.5}ms } }
network: { latency: 0.25ms }
clients:
  app:
    target: db
    arrivals: poisson(2000/s)
    from: 1s # after the first election
    operations: { read: 50%, write: 50% }
    keys: uniform(100k)
    balance: primary`;
  const parsed = parseScenario(text, { file: 'engine.yaml', models, readFile: () => undefined });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}
