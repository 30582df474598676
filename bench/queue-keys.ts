/**
 * CPU time per message of a queue with a limit per key, for a million keys against a thousand.
 *
 *     npm run bench -- queue-keys [rounds]
 *
 * The sizes are measured alternately, and the median of the rounds is reported.
 */
import { builtinModels } from '../models/index.js';
import { simulate } from '../src/experiment/run/simulate.js';
import { parseScenario } from '../src/host/builtin.js';
import { median, usedMs } from './measure.js';

const RATE = 5000;
const SECONDS = 20;
const models = new Map(builtinModels.map((model) => [model.name, model]));

function microsecondsPerMessage(keys: number, discipline: string): number {
  const text = `
duration: ${SECONDS}s
nodes:
  jobs:
    model: messaging/queue
    params: { consumers: workers, prefetch: 600, maxUnackedPerKey: 2, discipline: ${discipline} }
  workers: { model: service, params: { operations: [ wait exponential(100ms) ] } }
clients:
  app: { target: jobs, arrivals: poisson(${RATE}/s), keys: uniform(${keys}), operations: { job: 100% }, history: false }`;
  const parsed = parseScenario(text, { file: 'bench', models, readFile: () => undefined });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const before = usedMs();
  simulate(parsed.scenario, models, { seed: '1' });
  return (1000 * (usedMs() - before)) / (RATE * SECONDS);
}

for (const discipline of ['fifo', 'fair']) {
  const round = () => [1000, 1_000_000].map((keys) => microsecondsPerMessage(keys, discipline));
  round();
  const rounds = Array.from({ length: Number(process.argv[2] ?? 5) }, round);
  const [few, many] = [0, 1].map((i) => median(rounds.map((each) => each[i]!))) as [number, number];
  console.log(
    `${discipline}: ${few.toFixed(1)} µs per message with a thousand keys, ${many.toFixed(1)} µs with a million, ratio ${(many / few).toFixed(2)}`,
  );
}
