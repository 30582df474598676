/**
 * CPU time per request with a concurrency limit for each of a thousand and of a million keys.
 *
 *     npm run bench -- key-limit [rounds]
 *
 * The sizes are measured alternately, and the median of the ratios is reported.
 */
import { builtinModels } from '../models/index.js';
import { simulate } from '../src/experiment/run/simulate.js';
import { parseScenario } from '../src/host/builtin.js';
import { median, usedMs } from './measure.js';

const REQUESTS = 300_000;
const models = new Map(builtinModels.map((model) => [model.name, model]));

function nsPerRequest(keys: number): number {
  const text = `
duration: ${REQUESTS / 10_000}s
nodes:
  gateway:
    model: traffic/gateway
    params: { upstream: api, limit: unlimited }
    calls: { api: { keyLimit: pool(2) } }
  api: { model: queueing/station, params: { servers: 20 } }
clients:
  users: { target: gateway, arrivals: poisson(10000/s), keys: uniform(${keys}), operations: { read: 100% }, history: false }`;
  const parsed = parseScenario(text, { file: 'bench', models, readFile: () => undefined });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const before = usedMs();
  simulate(parsed.scenario, models, { seed: '1' });
  return ((usedMs() - before) * 1e6) / REQUESTS;
}

const rounds = Array.from({ length: Number(process.argv[2] ?? 7) }, () =>
  [1000, 1_000_000].map(nsPerRequest),
);
const [few, many] = [0, 1].map((i) => median(rounds.map((round) => round[i]!)).toFixed(0));
const ratio = median(rounds.map(([few, many]) => many! / few!)).toFixed(2);
console.log(`${few} ns per request with a thousand keys, ${many} ns with a million; ratio ${ratio}`);
