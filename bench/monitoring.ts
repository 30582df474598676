/**
 * CPU time of a run with monitoring, relative to the same run without it.
 *
 *     npm run bench -- monitoring [rounds]
 *
 * The runs are measured alternately, and the median of the rounds is reported.
 */
import { builtinModels } from '../models/index.js';
import { simulate } from '../src/experiment/run/simulate.js';
import { parseScenario } from '../src/host/builtin.js';
import { median, usedMs } from './measure.js';

const models = new Map(builtinModels.map((model) => [model.name, model]));

const MONITORING = `prom:
    model: releases/monitoring
    params:
      targets: api
      alerts:
        burn: { when: burn-rate(api) > 14.4, window: [1h, 5min] }
        slow: { when: p99(api) > 500ms }`;

const FRONTS = {
  'no balancer': '',
  'a load balancer': 'front: { model: traffic/load-balancer, params: { upstream: api, check: none } }',
};

/** Returns a function that runs the system, and returns the CPU time of that run. */
function timerOf(front: string, monitoring: string): () => number {
  const text = `
duration: 1min
nodes:
  ${front}
  api: { model: service, count: 10, params: { cores: 1, operations: compute exponential(10ms) } }
  ${monitoring}
clients:
  users: { target: ${front ? 'front' : 'api'}, balance: round-robin, arrivals: poisson(500/s), history: false }`;
  const parsed = parseScenario(text, { file: 'bench', models, readFile: () => undefined });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return () => {
    const began = usedMs();
    simulate(parsed.scenario, models, { seed: '1' });
    return usedMs() - began;
  };
}

console.log('CPU time with monitoring, relative to a run without it');
for (const [name, front] of Object.entries(FRONTS)) {
  const plain = timerOf(front, '');
  const monitored = timerOf(front, MONITORING);
  const round = () => monitored() / plain();
  for (let i = 0; i < 3; i++) round();
  const ratios = Array.from({ length: Number(process.argv[2] ?? 21) }, round);
  console.log(`  ${name.padEnd(20)}${median(ratios).toFixed(2)}`);
}
