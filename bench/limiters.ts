/**
 * Memory and CPU time of a token bucket for each of a thousand and of a million keys.
 *
 *     npm run bench -- limiters [rounds]
 *
 * Keys are drawn uniformly, the worst case for the CPU's caches. The sizes are measured alternately, and the median of
 * the rounds is reported.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { builtinModels } from '../models/index.js';
import { createLimiter, type Key } from '../models/kit/limiters.js';
import { simulate } from '../src/experiment/run/simulate.js';
import { parseScenario } from '../src/host/builtin.js';
import { median, usedMs } from './measure.js';

const MILLION = 1_000_000;
const models = new Map(builtinModels.map((model) => [model.name, model]));
const bucket = () => createLimiter('token-bucket', { limit: 100, period: 1e9 });
setFlagsFromString('--expose-gc');
const gc = runInNewContext('gc') as () => void;

function usedMiB(): number {
  // Array buffers are freed one collection later.
  gc();
  gc();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return (heapUsed + arrayBuffers) / 2 ** 20;
}

/** All limiters stay alive, so that none is freed while another is measured. */
const kept = [bucket(), bucket()];
for (const [i, keyOf] of [(n: number): Key => n, (n: number) => `user-${n}`].entries()) {
  const before = usedMiB();
  for (let n = 0; n < MILLION; n++) kept[i]!(keyOf(n), n);
  console.log(`a million keys such as ${keyOf(7)}: ${(usedMiB() - before).toFixed(0)} MiB`);
}
kept.length = 0;

function alone(keys: number): void {
  const limiter = bucket();
  for (let i = 0; i < MILLION; i++) limiter((Math.imul(i, 0x9e3779b1) >>> 4) % keys, i * 1e5);
}

function wholeRun(keys: number): void {
  const text = `
duration: 100s
nodes:
  gateway: { model: traffic/gateway, params: { upstream: api, limit: 100, limitPer: key } }
  api: { model: queueing/station, params: { servers: 20 } }
clients:
  users: { target: gateway, arrivals: poisson(10000/s), keys: uniform(${keys}), operations: { read: 100% }, history: false }`;
  const parsed = parseScenario(text, { file: 'bench', models, readFile: () => undefined });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  simulate(parsed.scenario, models, { seed: '1' });
}

for (const [name, run] of Object.entries({ 'the limiter alone': alone, 'a whole run': wholeRun })) {
  // Milliseconds per million requests equal nanoseconds per request.
  const ns = (keys: number) => {
    const before = usedMs();
    run(keys);
    return usedMs() - before;
  };
  const rounds = Array.from({ length: Number(process.argv[2] ?? 5) }, () => [ns(1000), ns(MILLION)]);
  const [few, many] = [0, 1].map((i) => median(rounds.map((round) => round[i]!)).toFixed(0));
  console.log(`${name}: ${few} ns per request with a thousand keys, ${many} ns with a million`);
}
