/**
 * The memory and CPU time that sessions cost the simulator, relative to requests of `scenarios/services/orders.yaml`.
 *
 *     npm run bench -- sessions [rounds]
 *
 * The runs are measured alternately, and the median of the rounds is reported.
 */
import { readFileSync } from 'node:fs';
import { builtinModels } from '../models/index.js';
import { simulate } from '../src/experiment/run/simulate.js';
import { parseScenario } from '../src/host/builtin.js';
import { median, usedMs } from './measure.js';

const models = new Map(builtinModels.map((model) => [model.name, model]));
const ROUNDS = Number(process.argv[2] ?? 3);

function scenarioOf(text: string, settings: Readonly<Record<string, string>> = {}) {
  const listed = Object.entries(settings).map(([path, value]) => ({ path, value }));
  const parsed = parseScenario(text, { file: 'bench', models, readFile: () => undefined, settings: listed });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

function cpuMsOf(text: string, settings?: Readonly<Record<string, string>>): number {
  const scenario = scenarioOf(text, settings);
  const began = usedMs();
  const { stopped } = simulate(scenario, models, { seed: '1', histories: 'needed', isShown: false }).record;
  if (stopped !== undefined) throw new Error(stopped);
  return usedMs() - began;
}

const ORDERS = readFileSync(new URL('../../scenarios/services/orders.yaml', import.meta.url), 'utf8');
const millionOrdersMs = () => cpuMsOf(ORDERS, { duration: '4000s' });

const chat = (users: string, gateways = '', more = '') => `
duration: 5m
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: gateways, balance: least-connections, check: none } }
  gateways:
    model: service
    count: 10
    params: { cores: 1, operations: { connect: [ compute 0.2ms ], send: [ push users via redis ] } }
    ${gateways}
  redis: { model: caching/cache }
  ${more}
clients:
  users: { target: lb, like: socket.io, ${users} }
`;
const sending = (rate: number) => `arrivals: poisson(${rate}/s), operations: { send: 100% }`;

/** The bytes that the simulator holds in the middle of a run, and the events of the run. */
function idle(sessions: number) {
  let bytes = 0;
  const { events } = simulate(scenarioOf(chat(`sessions: ${sessions}, keys: uniform(${sessions})`)), models, {
    seed: '1',
    steer({ kernel }) {
      const measure = kernel.handler(() => {
        globalThis.gc!();
        const { heapUsed, arrayBuffers } = process.memoryUsage();
        bytes = heapUsed + arrayBuffers;
      });
      kernel.post(1e9, measure, 0, 0, undefined);
    },
  }).record;
  return { bytes, events };
}

const few = idle(10);
const many = idle(1_000_010);
console.log(`An idle session: ${((many.bytes - few.bytes) / 1e6).toFixed(0)} bytes`);
console.log(`  events of a run: ${few.events} with 10 sessions, ${many.events} with a million`);

const PUSHES = 60_000;
const pushMs = () => cpuMsOf(chat(`sessions: 100k, keys: uniform(100), ${sending(PUSHES / 300)}`));

/** One gateway is replaced every 29 s, so the rollout lasts for the whole run. */
const deployMs = () =>
  cpuMsOf(
    chat(
      `sessions: 200k, keys: uniform(10k), ${sending(500)}`,
      'versions: { v2: {} }\n    lifecycle: { ready: 27s }\n    connections: { drain: 20s }',
      'deploy: { model: releases/rollout, params: { group: gateways, version: v2, at: 1s, maxSurge: 1, maxUnavailable: 0 } }',
    ),
  );

const rounds = Array.from({ length: ROUNDS }, () => {
  const orders = millionOrdersMs();
  return { push: (pushMs() / PUSHES / orders) * 1e6, deploy: deployMs() / orders, orders };
});
const of = (key: keyof (typeof rounds)[number]) => median(rounds.map((round) => round[key]));
console.log(`A million requests of the order service: ${(of('orders') / 1000).toFixed(1)} s`);
console.log(`A push to 1,000 sessions, with its request: ${of('push').toFixed(1)} requests`);
console.log(`A rolling deploy with 200,000 sessions: ${of('deploy').toFixed(2)} million requests`);
