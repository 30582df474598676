/**
 * The cost of groups that change size: CPU time per request beside a fixed group, and memory over a simulated week.
 *
 *     npm run bench -- scaling [rounds]
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { builtinModels } from '../models/index.js';
import { simulate } from '../src/experiment/run/simulate.js';
import { parseScenario } from '../src/host/builtin.js';
import type { World } from '../src/sim/world/world.js';
import { median, usedMs } from './measure.js';

const models = new Map(builtinModels.map((model) => [model.name, model]));

function scenarioOf(text: string) {
  const parsed = parseScenario(text, { file: 'bench', models, readFile: () => undefined });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

// ---- time

const FRONTS = {
  'no balancer': '',
  'a load balancer': 'front: { model: traffic/load-balancer, params: { upstream: api, check: none } }',
  'a queue': 'front: { model: messaging/queue, params: { consumers: api, prefetch: 10 } }',
};

/** The autoscaled group grows from 8 to about 12 nodes, of at most 100. */
const system = (front: string, isScaled: boolean) =>
  scenarioOf(`
duration: 2min
nodes:
  ${front}
  api: { model: service, count: ${isScaled ? 8 : 12}, params: { cores: 1, operations: compute exponential(10ms) } }
  ${isScaled ? 'scaler: { model: scaling/autoscaler, params: { group: api, max: 100, target: 50% } }' : ''}
clients:
  users: { target: ${front ? 'front' : 'api'}, balance: round-robin, arrivals: poisson(600/s), keys: uniform(10), history: false }`);

function msOf(scenario: ReturnType<typeof scenarioOf>): number {
  const began = usedMs();
  simulate(scenario, models, { seed: '1' });
  return usedMs() - began;
}

console.log('CPU time per request in an autoscaled group, relative to a fixed group');
for (const [name, front] of Object.entries(FRONTS)) {
  const fixed = system(front, false);
  const scaled = system(front, true);
  const round = () => msOf(scaled) / msOf(fixed);
  round();
  const ratios = Array.from({ length: Number(process.argv[2] ?? 7) }, round);
  console.log(`  ${name.padEnd(20)}${median(ratios).toFixed(2)}`);
}

// ---- memory

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

const PER_DAY = 8640;
const API = 'params: { operations: [wait 2s, call db] }, calls: { db: { limit: pool(2) } }';
const WEEKS = {
  autoscaler: `
  front: { model: traffic/load-balancer, params: { upstream: api, check: none } }
  api: { model: service, lifecycle: { start: 5s }, ${API} }
  scaler:
    model: scaling/autoscaler
    params: { group: api, metric: rate(api), target: 0.02/s, decisionInterval: 1min, window: 1min, scaleDownWindow: 0s }`,
  function: `
  front: { model: scaling/function, params: { upstream: api, idleTimeout: 20s } }
  api: { model: service, count: 0, lifecycle: { start: 500ms }, ${API} }`,
};

console.log('Live heap in MiB at the beginning of each day of a week, and instances created');
for (const [name, nodes] of Object.entries(WEEKS)) {
  const scenario = scenarioOf(`
duration: 168h
nodes: ${nodes}
  db: { model: database }
clients:
  users: { target: front, arrivals: poisson(0.1/s), keys: uniform(10), operations: { read: 100% }, timeout: 10s, history: false }`);
  const heaps: string[] = [];
  let started = 0;
  const steer = ({ recorder }: World) => {
    recorder.onArrival = (at) => {
      if (at !== 'client' || started++ % PER_DAY !== 0) return;
      collect();
      heaps.push((process.memoryUsage().heapUsed / 2 ** 20).toFixed(1).padStart(7));
    };
  };
  const { created } = simulate(scenario, models, { seed: '1', steer }).record.deployments![0]!;
  console.log(`  ${name.padEnd(12)}${heaps.join('')}${String(created).padStart(9)}`);
}
