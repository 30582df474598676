/**
 * CPU time of a run with `resources` and `runtime`, relative to the same run without them.
 *
 *     npm run bench -- pods [rounds]
 *
 * The runs are measured alternately, and the median of the rounds is reported.
 */
import { builtinModels } from '../models/index.js';
import { simulate } from '../src/experiment/run/simulate.js';
import { parseScenario } from '../src/host/builtin.js';
import { median, usedMs } from './measure.js';

const models = new Map(builtinModels.map((model) => [model.name, model]));

const memory = { base: '100Mi', perRequest: '1Mi' };
const both = { limits: { cpu: '800m', memory: '1Gi' } };
const SETTINGS = {
  'a CPU limit': { resources: { limits: { cpu: '800m' } } },
  'time slicing': { resources: { limits: { cpu: '800m' } }, runtime: { scheduling: 'time-slicing' } },
  'a memory limit': { resources: { limits: { memory: '1Gi' } }, runtime: { memory } },
  'both limits': { resources: both, runtime: { memory } },
  'both, and G1': { resources: both, runtime: { memory, gc: { like: 'jvm-g1@17', allocation: '100Ki' } } },
};

/** Returns a function that runs the system, and returns the CPU time of that run. */
function timerOf(settings: object): () => number {
  const params = { cores: 2, operations: 'compute exponential(2ms)' };
  const text = JSON.stringify({
    duration: '1min',
    nodes: { api: { model: 'service', count: 4, params, ...settings } },
    clients: {
      users: { target: 'api', balance: 'round-robin', arrivals: 'poisson(1200/s)', history: false },
    },
  });
  const parsed = parseScenario(text, { file: 'bench', models, readFile: () => undefined });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return () => {
    const began = usedMs();
    simulate(parsed.scenario, models, { seed: '1' });
    return usedMs() - began;
  };
}

console.log('CPU time relative to a run without these settings');
const plain = timerOf({});
for (const [name, settings] of Object.entries(SETTINGS)) {
  const own = timerOf(settings);
  const round = () => own() / plain();
  for (let i = 0; i < 2; i++) round();
  const ratios = Array.from({ length: Number(process.argv[2] ?? 11) }, round);
  console.log(`  ${name.padEnd(20)}${median(ratios).toFixed(2)}`);
}
