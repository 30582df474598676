/**
 * Compares both engines of Foretell with a hand-written event loop and with SimPy on `scenarios/services/orders.yaml`.
 *
 *     npm run bench -- orders
 *
 * The contenders take turns, each time in a new process. The command fails if their latencies disagree.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { Result } from '../src/analysis/results/result.js';
import { median } from './measure.js';
import { agree, type Latencies } from './orders/loop.js';
import { measureNode } from './process.js';

type Measured = Latencies & { readonly cpuMs: number };

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const ROUNDS = 3;
const SECONDS = 2000;
/** SimPy simulates a shorter time, to keep the benchmark under a minute. Its start-up takes about 1 % of that run. */
const SIMPY_SECONDS = 200;
const RATE_PER_S = 250;
const WARM_UP_S = 5;

function foretell(...options: readonly string[]): Measured {
  const { cpuMs, stdout } = measureNode([
    `${ROOT}/dist/bundle/cli.js`,
    'run',
    `${ROOT}/scenarios/services/orders.yaml`,
    '--set',
    `duration=${SECONDS}s`,
    '--runs',
    '1',
    '--no-report',
    '--json',
    ...options,
  ]);
  const { rows } = JSON.parse(stdout) as Result;
  const latency = (share: number) =>
    rows.find(({ quantile, of }) => quantile === share && of === 'shoppers')!.value!;
  return {
    cpuMs,
    requests: RATE_PER_S * (SECONDS - WARM_UP_S),
    p50Ms: latency(0.5),
    p99Ms: latency(0.99),
  };
}

function loop(): Measured {
  const module = JSON.stringify(new URL('./orders/loop.js', import.meta.url));
  const code = `import(${module}).then(({ ordersLoop }) => console.log(JSON.stringify(ordersLoop(${SECONDS}))))`;
  const { cpuMs, stdout } = measureNode(['--eval', code]);
  return { ...(JSON.parse(stdout) as Latencies), cpuMs };
}

// Debian's package is visible only to the system's interpreter, which may not be the first one in PATH.
const python = ['/usr/bin/python3', 'python3'].find(
  (each) => spawnSync(each, ['-c', 'import simpy']).status === 0,
);

const simpy = (): Measured =>
  JSON.parse(
    execFileSync(python!, [`${ROOT}/bench/orders/orders_simpy.py`, `${SIMPY_SECONDS}`], { encoding: 'utf8' }),
  );

const contenders = Object.entries({
  Foretell: foretell,
  'general engine': () => foretell('--engine', 'general'),
  'hand-written loop': loop,
  ...(python && { SimPy: simpy }),
});
const rounds = Array.from({ length: ROUNDS }, () => contenders.map(([, run]) => run()));
const microseconds = ({ cpuMs, requests }: Measured) => (1000 * cpuMs) / requests;
const print = (name: string, ...cells: readonly string[]) =>
  console.log(name.padEnd(18) + cells.map((cell) => cell.padStart(cell === cells.at(-1) ? 24 : 16)).join(''));

print('simulator', 'p50', 'p99', 'CPU / request', 'Foretell / simulator');
for (const [i, [name]] of contenders.entries()) {
  const ours = rounds[0]![0]!;
  const its = rounds[0]![i]!;
  print(
    name,
    `${its.p50Ms.toFixed(1)} ms`,
    `${its.p99Ms.toFixed(0)} ms`,
    `${median(rounds.map((round) => microseconds(round[i]!))).toFixed(2)} µs`,
    median(rounds.map((round) => microseconds(round[0]!) / microseconds(round[i]!))).toFixed(2),
  );
  if (agree(ours, its)) continue;
  console.error(
    `The latencies of ${name} differ from Foretell's, so the two do not simulate the same system.`,
  );
  process.exitCode = 1;
}
if (python === undefined)
  console.log('SimPy was skipped, because it is not installed (apt install python3-simpy3).');
