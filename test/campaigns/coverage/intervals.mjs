/**
 * Measures how often the 95 % intervals of results cover the theoretical value, for each queue and metric.
 *
 *     npm run campaign -- coverage            100 experiments of 10 runs of each queue: about 20 minutes
 *     npm run campaign -- coverage 400 20     400 experiments of 20 runs
 *     npm run campaign -- coverage chosen     the same for files without duration and warmUp; it takes the same numbers
 *     npm run campaign -- coverage one-run    coverage of single runs (see one-run.mjs)
 *     npm run campaign -- coverage until-ci   coverage of --until-ci (see one-run.mjs)
 *
 * Each experiment runs a whole scenario through to its result rows, with its own seeds. The exit code is 1 if a
 * metric of a queue is covered significantly less often than 95 %. `one-run` and `until-ci` only measure.
 */
import { runVariant } from '../../../dist/src/experiment/verdict/variants.js';
import { createInProcess } from '../../../dist/src/host/executors/in-process.js';
import { builtinModels, createExperiment, parseScenario, seedsOf } from '../../../dist/src/index.js';
import { NO_MODEL_FILES } from '../../../dist/src/scenario/source.js';
import { countMaxOf } from '../../support/binomial.mjs';
import { partOf } from '../../support/part.mjs';
import { singleRuns, untilCi } from './one-run.mjs';

const campaign = { 'one-run': singleRuns, 'until-ci': untilCi }[process.argv[2]];
if (campaign !== undefined) {
  const [many, other, only] = process.argv.slice(3).filter((word) => word !== 'measured');
  campaign(many && Number(many), other && Number(other), only);
  process.exit();
}
const isChosen = process.argv[2] === 'chosen';
const [experiments = 100, runs = 10] = process.argv.slice(isChosen ? 3 : 2).map(Number);
const models = new Map(builtinModels.map((model) => [model.name, model]));

/** The columns are name, station parameters, arrivals, operations, and further keys of the client group. */
const QUEUES = [
  ['M/M/1, load 0.5', 'service: exponential(1ms)', 'poisson(500/s)'],
  ['M/M/1, load 0.8', 'service: exponential(1ms)', 'poisson(800/s)'],
  ['M/M/3, load 0.8', 'servers: 3, service: exponential(3ms)', 'poisson(800/s)'],
  ['M/M/2/5', 'servers: 2, queueLimit: 3, service: exponential(2ms)', 'poisson(900/s)'],
  ['M/D/1, load 0.8', 'service: 1ms', 'poisson(800/s)'],
  ['M/G/1, lognormal', 'service: "lognormal(p50=500us, p99=4ms)"', 'poisson(700/s)'],
  ['GI/M/1, uniform', 'service: exponential(1ms)', 'renewal(uniform(0ms, 2.5ms))'],
  ['M/M/5+M', 'servers: 5, service: exponential(5ms), queueTimeout: exponential(10ms)', 'poisson(1000/s)'],
  [
    'priorities',
    'service: exponential(1ms), discipline: priority, priorities: [gold, silver]',
    'poisson(700/s)',
    'gold: 30%, silver: 70%',
  ],
  ['M/M/1-PS', 'service: exponential(1ms), discipline: processor-sharing', 'poisson(700/s)'],
  ['batches of 5', 'service: exponential(1ms)', 'poisson(120/s, batch=5)'],
  [
    '8 customers',
    'servers: 2, service: exponential(5ms)',
    'closed(think=exponential(20ms))',
    undefined,
    ', count: 8',
  ],
];

const scenario = ([name, params, arrivals, operations = 'request: 100%', more = ''], seed) => `
name: ${name}
question: Do the intervals hold?
seed: ${seed}
${isChosen ? '' : 'duration: 25s\nwarmUp: 5s'}
network: { latency: 0ms }
nodes:
  server: { model: queueing/station, params: { ${params} } }
clients:
  users: { target: server, arrivals: ${arrivals.includes(',') ? `"${arrivals}"` : arrivals}, operations: { ${operations} }, timeout: 1000s, history: false${more} }
`;

const runner = {
  options: {},
  executor: async () => createInProcess({}),
  progress: () => ({ update() {}, end() {} }),
  report() {},
  within: () => () => true,
};

/** Pilot runs use the seed of the file, so each experiment chooses its own times. */
async function resultOf(queue, seeds) {
  const [file] = queue;
  const parsed = parseScenario(scenario(queue, seeds[0]), { file, models, readFile: () => undefined });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  let experiment;
  const collect = (timed) =>
    (experiment = createExperiment(timed.scenario, models, { seeds, version: '0', file }));
  const point = { name: file, scenario: parsed.scenario, models, modelFiles: NO_MODEL_FILES };
  await runVariant(point, { seeds, collect }, runner);
  return experiment.result();
}

const totals = new Map();
for (const [index, queue] of partOf([...QUEUES.entries()])) {
  const held = new Map();
  const durations = [];
  for (let i = 0; i < experiments; i++) {
    // Queues with the same seeds have the same arrivals, so their intervals would miss together.
    const first = 1 + (index * experiments + i) * runs;
    const { rows, period } = await resultOf(queue, seedsOf(String(first), runs));
    durations.push(period.duration_s);
    for (const { metric, of, operation, quantile, theory, ciLow, ciHigh } of rows) {
      if (theory === undefined || ciLow === null || theory === 0) continue;
      const name = [of, operation === 'all' ? '' : operation, metric, quantile].filter(Boolean).join(' ');
      const known = held.get(name) ?? [0, 0, 0];
      held.set(name, [known[0] + (theory >= ciLow && theory <= ciHigh), known[1] + 1, known[2]]);
    }
  }
  console.log(`\n${queue[0]}, runs of ${Math.min(...durations)} to ${Math.max(...durations)} s`);
  for (const [name, [inside, all]] of held) {
    console.log(`  ${name.padEnd(34)} ${((100 * inside) / all).toFixed(1).padStart(6)} %  of ${all}`);
    const missesMax = countMaxOf(all, 0.05, QUEUES.length * held.size);
    if (all - inside > missesMax) {
      console.log(`    FAIL: ${all - inside} intervals miss, and chance explains at most ${missesMax}`);
      process.exitCode = 1;
    }
    const total = totals.get(name.replace(/^(users|server) /, '')) ?? [0, 0];
    totals.set(name.replace(/^(users|server) /, ''), [total[0] + inside, total[1] + all]);
  }
}
console.log('\nall queues together');
for (const [name, [inside, all]] of totals)
  if (all > experiments)
    console.log(`  ${name.padEnd(34)} ${((100 * inside) / all).toFixed(1).padStart(6)} %  of ${all}`);
