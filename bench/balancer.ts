/**
 * CPU time per request of a load balancer with least connections, with 10 and with 1,000 servers.
 *
 *     npm run bench -- balancer [rounds]
 *
 * Whole runs include clients, network and servers. Runs without a balancer show the cost of the larger system alone.
 * The sizes are measured alternately, and the median of the rounds is reported.
 */
import { builtinModels } from '../models/index.js';
import { simulate } from '../src/experiment/run/simulate.js';
import { parseScenario } from '../src/host/builtin.js';
import { leastConnections } from '../src/model/index.js';
import { median } from './measure.js';

const REQUESTS = 210_000;
const PER_S = 7000;
const models = new Map(builtinModels.map((model) => [model.name, model]));

function nsPerRequest(run: () => void): number {
  const before = process.cpuUsage();
  run();
  const { user, system } = process.cpuUsage(before);
  return (1000 * (user + system)) / REQUESTS;
}

function wholeRun(target: 'lb' | 'api', servers: number, serviceMs: number): number {
  const text = `
duration: ${REQUESTS / PER_S}s
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: api, balance: least-connections, check: none } }
  api: { model: queueing/station, count: ${servers}, params: { service: exponential(${serviceMs}ms) } }
network: { latency: 0.1ms }
clients:
  users: { target: ${target}, balance: round-robin, arrivals: poisson(${PER_S}/s), timeout: 10s, history: false }`;
  const parsed = parseScenario(text, { file: 'bench', models, readFile: () => undefined });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return nsPerRequest(() => simulate(parsed.scenario, models, { seed: '1' }));
}

/** Each new request replaces one of those in progress. */
function algorithm(count: number): number {
  const servers = Array.from({ length: count }, (_, index) => ({
    index,
    weight: 1,
    load: 0,
    penalty: 0,
  }));
  const picker = leastConnections(servers);
  const busy: typeof servers = [];
  const change = (server: (typeof servers)[number] | undefined, by: number) => {
    if (server === undefined) return;
    server.load += by;
    picker.loadChanged!(server);
  };
  return nsPerRequest(() => {
    for (let i = 0; i < REQUESTS; i++) {
      const slot = (Math.imul(i, 0x9e3779b1) >>> 8) % ((7 * count) / 10);
      change(busy[slot], -1);
      busy[slot] = picker.pick(() => true)!;
      change(busy[slot], 1);
    }
  });
}

const ROWS: Readonly<Record<string, (servers: number) => number>> = {
  'the algorithm alone': algorithm,
  'whole run, the same traffic': (servers) => wholeRun('lb', servers, 1),
  '  without a balancer': (servers) => wholeRun('api', servers, 1),
  'whole run, each server 70 % busy': (servers) => wholeRun('lb', servers, servers / 10),
  '  the same without a balancer': (servers) => wholeRun('api', servers, servers / 10),
};

const print = (name: string, ...cells: string[]) =>
  console.log(name.padEnd(34) + cells.map((cell) => cell.padStart(8)).join(''));

print('ns per request, by servers', '10', '1,000', 'ratio');
for (const [name, measure] of Object.entries(ROWS)) {
  measure(100);
  const rounds = Array.from({ length: Number(process.argv[2] ?? 5) }, () => [measure(10), measure(1000)]);
  const [few, many] = [0, 1].map((i) => median(rounds.map((round) => round[i]!))) as [number, number];
  print(name, few.toFixed(0), many.toFixed(0), (many / few).toFixed(2));
}
