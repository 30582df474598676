/**
 * CPU time per request of a load balancer with least connections, with 10 and with 1,000 servers at a load of 70 %.
 *
 *     npm run build && node dist/bench/balancer.js [rounds]
 *
 * Whole runs are timed, with clients, network and servers. Round robin, whose pick costs the same at any size, shows what
 * the larger world costs by itself. Sizes alternate, and the median of the rounds counts.
 */
import { builtinModels } from '../models/index.js';
import { simulate } from '../src/experiment/simulate.js';
import { parseScenario } from '../src/scenario/parse.js';
import { median } from './measure.js';

const REQUESTS = 350_000;
const PER_S = 7000;
const models = new Map(builtinModels.map((model) => [model.name, model]));

function nsPerRequest(balance: string, servers: number): number {
  const text = `
duration: ${REQUESTS / PER_S}s
nodes:
  lb: { model: traffic/load-balancer, params: { servers: api, balance: ${balance} } }
  api: { model: queueing/station, count: ${servers}, params: { service: exponential(${servers / 10}ms) } }
network: { latency: 0.1ms }
clients:
  users: { target: lb, arrivals: poisson(${PER_S}/s), operations: { read: 100% }, timeout: 10s, history: false }`;
  const parsed = parseScenario(text, { file: 'bench', models, readFile: () => undefined });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const before = process.cpuUsage();
  simulate(parsed.scenario, models, { seed: '1' });
  const { user, system } = process.cpuUsage(before);
  return (1000 * (user + system)) / REQUESTS;
}

for (const balance of ['least-connections', 'round-robin']) {
  nsPerRequest(balance, 100);
  const rounds = Array.from({ length: Number(process.argv[2] ?? 5) }, () => [
    nsPerRequest(balance, 10),
    nsPerRequest(balance, 1000),
  ]);
  const [few, many] = [0, 1].map((i) => median(rounds.map((round) => round[i]!))) as [number, number];
  console.log(
    `${balance}: ${few.toFixed(0)} ns with 10 servers, ${many.toFixed(0)} ns with 1,000: ${(many / few).toFixed(2)} times`,
  );
}
