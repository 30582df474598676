/**
 * The CPU time of one request in systems of 10 to 10,000 nodes, at the same total load.
 *
 *     npm run bench -- nodes [ROW ...]
 *
 * The time is that of the second half of a run, so that it leaves out the creation of the nodes.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withClockListener } from '../src/experiment/run/simulate/clock-listener.js';
import { simulate } from '../src/experiment/run/simulate.js';
import { loadScenario } from '../src/host/files/scenario-file.js';
import { SECOND } from '../src/kernel/time.js';
import { usedMs } from './measure.js';

const SIZES = [10, 100, 1000, 10_000];
const RATE = 40_000;

const service = (count: number, steps = 'compute exponential(0.2ms)', calls = '') =>
  `{ model: service, count: ${count}, params: { cores: 4, operations: [ ${steps} ] }, calls: { ${calls} } }`;
const called = (policy: string) => (count: number) =>
  `front: ${service(2, 'call back', `back: { ${policy} }`)}, back: ${service(count)}`;
// Health checks are work for each node, and not for a request.
const balanced = (balance: string) => (count: number) =>
  `front: { model: traffic/load-balancer, params: { upstream: back, balance: ${balance}, check: none } }, back: ${service(count)}`;
const cached = (partitioner: string) => (count: number) =>
  `front: ${service(2, 'call back')}, back: { model: caching/cache, count: ${count}, params: { hitRatio: 90%, partitioner: ${partitioner} } }`;

const ROWS: Readonly<Record<string, (count: number) => string>> = {
  'round-robin': called('balance: round-robin'),
  hash: called('balance: hash'),
  'least-connections': called('balance: least-connections'),
  'power-of-d': called('balance: power-of-d(2)'),
  'peak-ewma': called('balance: peak-ewma'),
  pool: called('limit: pool(1000), connection: tcp(idle=60s)'),
  retries: (count) =>
    `front: ${service(2, 'call back', 'back: { attempts: 3 }')}, back: ${service(count, 'fail 20%')}`,
  tiers: (count) => `front: ${service(count / 2, 'call back')}, back: ${service(count / 2)}`,
  'lb-round-robin': balanced('round-robin'),
  'lb-least-connections': balanced('least-connections'),
  'nginx-round-robin': balanced('round-robin, like: nginx@1.22'),
  'nginx-least-connections': balanced('least-connections, like: nginx@1.22'),
  'lb-random': balanced('random'),
  'cache-jump': cached('jump'),
  'cache-rendezvous': cached('rendezvous'),
};

async function microsecondsOf(nodes: string): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-bench-'));
  const file = join(folder, 'scenario.yaml');
  const users = `{ target: front, balance: random, arrivals: poisson(${RATE}/s), operations: { read: 100% } }`;
  writeFileSync(file, `duration: 1s\nnodes: { ${nodes} }\nclients: { users: ${users} }`);
  const { scenario, models } = await loadScenario(file).finally(() => rmSync(folder, { recursive: true }));
  const samples: { readonly now: number; readonly ms: number }[] = [];
  withClockListener(
    ({ now, duration }) => 2 * now >= duration && now < duration && samples.push({ now, ms: usedMs() }),
    () => simulate(scenario, models, { seed: '1', histories: 'needed', isShown: false }),
  );
  const [first, last] = [samples[0]!, samples.at(-1)!];
  return (1000 * (last.ms - first.ms) * SECOND) / (RATE * (last.now - first.now));
}

const print = (name: string, cells: readonly number[]) =>
  console.log(name.padEnd(24) + cells.map((cell) => cell.toFixed(0).padStart(8)).join(''));

print('µs per request at nodes', SIZES);
for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(ROWS)) {
  const times: number[] = [];
  // The first run compiles the code.
  for (const count of [SIZES[0]!, ...SIZES]) times.push(await microsecondsOf(ROWS[name]!(count)));
  print(name, times.slice(1));
}
