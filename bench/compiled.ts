/**
 * The compiled tier beside the general engine: `npm run bench -- compiled [ROW…] [--commit HASH]`.
 *
 * Each engine has a process, and they simulate seeds in turn. With `--commit`, the general engine is that of the commit.
 * The time is the CPU time of a warm seed, including that of the garbage collector's threads.
 */

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { buildOf } from './beside/build.js';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const WEB = 'scenarios/designs/web-stack.yaml';
const ORDERS = 'scenarios/services/orders.yaml';

interface Row {
  readonly file: string;
  readonly seconds: number;
  /** The number of seeds that warm a process up, and then of those that count. */
  readonly seeds: number;
  /** Replaces the arrivals. Such a row also measures the memory of the requests that pile up. */
  readonly overload?: number;
}

const ROWS: Readonly<Record<string, Row>> = {
  'web-stack': { file: WEB, seconds: 43, seeds: 5 },
  orders: { file: ORDERS, seconds: 206, seeds: 7 },
  timeline: { file: 'bench/beside/timeline.yaml', seconds: 3, seeds: 3 },
  'web-stack-overloaded': { file: WEB, seconds: 10, seeds: 3, overload: 4000 },
  'orders-overloaded': { file: ORDERS, seconds: 40, seeds: 3, overload: 1500 },
  failover: { file: 'bench/beside/failover.yaml', seconds: 300, seeds: 3 },
  queue: { file: 'bench/beside/jobs.yaml', seconds: 100, seeds: 3 },
  gateway: { file: 'bench/beside/gateway.yaml', seconds: 100, seeds: 3 },
  regions: { file: 'bench/beside/regions.yaml', seconds: 100, seeds: 3 },
  autoscaler: { file: 'bench/beside/autoscaler.yaml', seconds: 300, seeds: 3 },
};

/** Earlier commits shed all operations beyond 10,000 by default, and would then simulate a smaller overload. */
const NO_SHEDDING = 'maxInFlight: 1000000';

/** The CLI runs with the same flags. */
const FLAGS = ['--no-allocation-site-pretenuring', '--heap-growing-percent=80', '--expose-gc'];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { commit: { type: 'string' }, build: { type: 'string' }, engine: { type: 'string' } },
});

/** Responds to a seed with CPU milliseconds, and to `memory` with the bytes for each request at the group `api`. */
async function serve({ file, seconds, overload }: Row, build: string, engine: string): Promise<void> {
  const { builtinModels } = await import(`${build}/models/index.js`);
  const { parseScenario } = await import(`${build}/src/host/builtin.js`);
  const { simulate } = await import(`${build}/src/experiment/run/simulate.js`);
  const models = new Map(builtinModels.map((model: { name: string }) => [model.name, model]));
  const stated = readFileSync(`${ROOT}/${file}`, 'utf8').replace(/^(duration|warmUp):.*/gm, '');
  const text = overload
    ? stated
        .replace(/ arrivals: \w+\(.*?\)(, |\n +)/, ` arrivals: poisson(${overload}/s)$1${NO_SHEDDING}$1`)
        .replace(/^faults:\n.*/m, '')
    : stated;
  const read = parseScenario(`${text}\nduration: ${seconds}s\nwarmUp: 0s`, { file, models });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const run = (seed: string) =>
    simulate(read.scenario, models, { seed, engine, histories: 'needed', isShown: false });
  const memory = () => {
    gc!();
    gc!();
    return process.memoryUsage().heapUsed + process.memoryUsage().arrayBuffers;
  };
  process.on('message', (seed: string) => {
    const before = seed === 'memory' ? memory() : 0;
    const start = process.cpuUsage();
    const { nodes } = run(seed);
    const { user, system } = process.cpuUsage(start);
    const bytes = before && memory() - before;
    let requests = 0;
    for (const { group, ctx } of nodes)
      if (before && group.name === 'api')
        requests += ctx.occupancy('threads').waiting + ctx.occupancy('threads').inService;
    process.send!(before ? bytes / requests : (user + system) / 1000);
  });
}

async function compare(name: string): Promise<void> {
  const { seeds, overload } = ROWS[name]!;
  const start = (build: string, engine: string) =>
    fork(fileURLToPath(import.meta.url), [name, '--build', build, '--engine', engine], { execArgv: FLAGS });
  const sides = [
    start(values.commit ? buildOf(values.commit, ROOT) : `${ROOT}/dist`, 'general'),
    start(`${ROOT}/dist`, 'auto'),
  ];
  const measure = async (seed: string) => {
    const pair: number[] = [];
    for (const side of sides) {
      side.send(seed);
      pair.push((await once(side, 'message'))[0]);
    }
    return pair;
  };
  const print = (unit: string, [general, compiled]: readonly number[]) =>
    console.log(
      `| ${name} | ${unit} | ${general!.toFixed(0)} | ${compiled!.toFixed(0)} | ${(compiled! / general!).toFixed(2)} |`,
    );
  if (overload) print('bytes for a request in flight', await measure('memory'));
  const pairs: number[][] = [];
  for (let seed = 1; seed <= 2 * seeds; seed++) pairs.push(await measure(String(seed)));
  print(
    'CPU ms for a warm seed',
    [0, 1].map(
      (side) =>
        pairs
          .slice(seeds)
          .map((pair) => pair[side]!)
          .sort((a, b) => a - b)[seeds >> 1]!,
    ),
  );
  for (const side of sides) side.kill();
}

if (values.build !== undefined) await serve(ROWS[positionals[0]!]!, values.build, values.engine!);
else {
  console.log('| scenario | measure | general | compiled | ratio |\n|---|---|--:|--:|--:|');
  for (const name of positionals.length > 0 ? positionals : Object.keys(ROWS)) await compare(name);
}
