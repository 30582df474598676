/**
 * Memory use of one long run. Clients send requests to a service, which calls a queue with a timeout, a retry budget
 * and a circuit breaker. Live memory must not grow with the number of operations.
 *
 *     npm run bench -- memory       up to 10 million operations
 *     npm run bench -- memory 100   up to 100 million: takes a while
 *     npm run bench -- memory 3 1   3 million messages through a broker with one node
 */
import { performance } from 'node:perf_hooks';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { builtinModels } from '../models/index.js';
import { simulate } from '../src/experiment/run/simulate.js';
import { parseScenario } from '../src/host/builtin.js';
import type { World } from '../src/sim/world/world.js';
import { broker, THROUGH_SERVICE } from './beside/scenarios.js';

const MILLION = 1e6;
const MIB = 2 ** 20;

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

/** Memory in use after a garbage collection. */
function report(millions: number, seconds: number): void {
  collect();
  const { heapUsed, rss } = process.memoryUsage();
  const cells = [millions, heapUsed / MIB, rss / MIB, (millions * 1000) / seconds];
  console.log(cells.map((cell) => cell.toFixed(cell < 1 ? 1 : 0).padStart(14)).join(''));
}

const models = new Map(builtinModels.map((model) => [model.name, model]));
const text = process.argv[3] === undefined ? THROUGH_SERVICE : broker(Number(process.argv[3]));
const parsed = parseScenario(text, { file: 'memory.yaml', models, readFile: () => undefined });
if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
const { scenario } = parsed;

const most = Number(process.argv[2] ?? 10) * MILLION;
const marks = [0.1, 0.3, 1, 3, 10, 30, 100]
  .map((millions) => millions * MILLION)
  .filter((mark) => mark <= most);
const endless = {
  ...scenario,
  duration: 1e15,
  maxEvents: Infinity,
  operations: {},
  clients: scenario.clients.map((clients) => ({
    ...clients,
    until: Infinity,
    maxOperations: Infinity,
    history: false,
  })),
};

console.log(
  ['million', 'heap, MiB', 'resident, MiB', 'thousand/s'].map((title) => title.padStart(14)).join(''),
);
let started = 0;
const began = performance.now();
const steer = (world: World) => {
  world.recorder.onArrival = (at) => {
    if (at !== 'client') return;
    if (marks[0] === ++started) report(marks.shift()! / MILLION, (performance.now() - began) / 1000);
    if (marks.length === 0) world.giveUp('the last mark is reached');
  };
};
simulate(endless, models, { seed: 'memory', steer });
