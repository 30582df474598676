/**
 * Measures the coverage of intervals from single runs and from `--until-ci`, how many are shown, and the run time
 * needed.
 *
 *     npm run campaign -- coverage one-run                  400 runs each of 30 s and 5 min, and 100 of the recommended length
 *     npm run campaign -- coverage one-run 100 25 "M/M/1"   fewer runs, and only systems with M/M/1 in their name
 *     npm run campaign -- coverage until-ci 100 0.05        100 experiments that stop when the means are known to within 5 %
 *     … measured                                   uses measured utilisation instead of the theoretical one
 *
 * The recommended length is found iteratively: a run of 30 s recommends a length, and a run of that length may
 * recommend more.
 */

import { createAggregate } from '../../../dist/src/experiment/explain/aggregate.js';
import { theoryOf } from '../../../dist/src/experiment/predict/theory.js';
import { runOne } from '../../../dist/src/experiment/run-one.js';
import { trackPrecision } from '../../../dist/src/experiment/verdict/precision.js';
import { CURVE_QUANTILES } from '../../../dist/src/experiment/verdict/statistics/statistics.js';
import { trackSteadiness } from '../../../dist/src/experiment/verdict/steadiness.js';
import { builtinModels, parseScenario } from '../../../dist/src/index.js';

const models = new Map(builtinModels.map((model) => [model.name, model]));
const METRICS = ['p50', 'p99', 'mean'];
const TIMES_MAX = 5;
const RUNS_MAX = 1000;
const measured = process.argv.includes('measured');

/** Requests take 10 ms. In the chain, both stations are equally busy, and the total time is Erlang-2. */
const systems = [0.5, 0.8, 0.9].flatMap((load) => [
  { name: `M/M/1 at ${load}`, load, servers: 1, stations: 1 },
  { name: `M/M/3 at ${load}`, load, servers: 3, stations: 1 },
  { name: `two tiers at ${load}`, load, servers: 1, stations: 2 },
]);

const station = (servers, next) =>
  `{ model: queueing/station, params: { servers: ${servers}, service: exponential(10ms)${next} } }`;

function scenarioOf({ name, load, servers, stations }) {
  const text = `
name: ${name}
question: How long do requests take?
duration: 30s
network: { latency: 0ms }
nodes:
  front: ${station(servers, stations === 2 ? ', next: { back: 100% }' : '')}
${stations === 2 ? `  back: ${station(servers, '')}` : ''}
clients:
  users: { target: front, arrivals: poisson(${load * 100 * servers}/s), operations: { request: 100% }, timeout: 1000s, history: false }
`;
  const parsed = parseScenario(text, { file: name, models, readFile: () => undefined });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

const lasting = (scenario, seconds) => {
  const duration = seconds * 1e9;
  return { ...scenario, duration, clients: scenario.clients.map((group) => ({ ...group, until: duration })) };
};
const loadsOf = (scenario) => (measured ? new Map() : theoryOf(scenario, models, []).loads);

/** The clients' result rows for p50, p99 and the mean. */
function resultsOf(aggregate) {
  const { rows, steadiness } = aggregate.result();
  const row = (metric, quantile) =>
    rows.find((each) => each.of === 'users' && each.metric === metric && each.quantile === quantile);
  return { metrics: [row('latency', 0.5), row('latency', 0.99), row('latency mean')], steadiness };
}

const aggregateOf = (scenario) =>
  createAggregate(
    scenario,
    '0',
    theoryOf(scenario, models, CURVE_QUANTILES),
    trackSteadiness(scenario, loadsOf(scenario)),
  );

function measure(scenario, seconds, seed) {
  const one = lasting(scenario, seconds);
  const aggregate = aggregateOf(one);
  aggregate.add(runOne(one, models, seed).summary);
  return { ...resultsOf(aggregate), seconds };
}

function truthOf(scenario, { load, stations }) {
  if (stations === 1) {
    const { predict } = theoryOf(scenario, models, CURVE_QUANTILES);
    const name = { of: 'users', operation: 'all' };
    return [
      predict({ ...name, metric: 'latency', quantile: 0.5 }),
      predict({ ...name, metric: 'latency', quantile: 0.99 }),
      predict({ ...name, metric: 'latency mean' }),
    ];
  }
  const each = 10 / (1 - load);
  // Quantiles of the sum of two exponentials with mean 1.
  return [1.678347 * each, 6.638352 * each, 2 * each];
}

function report(label, runs, truth) {
  const cells = METRICS.map((name, i) => {
    const shown = runs.map(({ metrics }) => metrics[i]).filter(({ ciLow }) => ciLow !== null);
    const held = shown.filter(({ ciLow, ciHigh }) => ciLow <= truth[i] && truth[i] <= ciHigh).length;
    const share = Math.round((100 * shown.length) / runs.length);
    const hold = shown.length === 0 ? '' : `${((100 * held) / shown.length).toFixed(0)} % cover`;
    return `${name} ${String(share).padStart(3)} % shown ${hold}`.padEnd(28);
  });
  console.log(`  ${label.padEnd(22)}${cells.join('')}`);
}

/** Prints the recommended run lengths, and compares them with the length needed to estimate p99 within 10 %. */
function reportLengths(runs) {
  const lengths = runs.map(({ seconds }) => seconds).sort((a, b) => a - b);
  const median = lengths[Math.floor(runs.length / 2)];
  const p99 = runs.flatMap(({ metrics }) => metrics[1].value ?? []);
  const centre = p99.reduce((sum, x) => sum + x, 0) / p99.length;
  const deviation = Math.sqrt(p99.reduce((sum, x) => sum + (x - centre) ** 2, 0) / (p99.length - 1));
  const ten = median * ((1.96 * deviation) / centre / 0.1) ** 2;
  console.log(
    `  ${lengths[0]} to ${lengths.at(-1)} s; the p99 to within 10 % takes about ${ten.toFixed(0)} s: ${(median / ten).toFixed(2)} times that\n`,
  );
  return median;
}

export function singleRuns(many = 400, last = 100, only = '') {
  for (const system of systems.filter(({ name }) => name.includes(only))) {
    const scenario = scenarioOf(system);
    const truth = truthOf(scenario, system);
    console.log(system.name);
    for (const seconds of [30, 300])
      report(
        `${seconds} s`,
        Array.from({ length: many }, (_, i) => measure(scenario, seconds, String(i + 1))),
        truth,
      );
    const ended = Array.from({ length: last }, (_, i) => {
      let run = measure(scenario, 30, String(i + 1));
      for (let times = 1; times < TIMES_MAX && run.steadiness.kind === 'too short'; times++)
        run = measure(scenario, run.steadiness.needs_s, String(i + 1));
      return run;
    });
    report('recommended length', ended, truth);
    reportLengths(ended);
  }
}

/** Imitates `foretell run --until-ci`, which lengthens the runs if adding more runs does not help. */
function untilKnown(scenario, ratio, first) {
  let seconds = 30;
  for (let times = 0; ; times++) {
    const one = lasting(scenario, seconds);
    const aggregate = aggregateOf(one);
    const watch = trackPrecision(one, ratio, loadsOf(one));
    let runs = 0;
    for (; runs < RUNS_MAX && !watch.over; runs++) {
      const { summary } = runOne(one, models, String(first + runs));
      aggregate.add(summary);
      watch.add(summary);
    }
    if (watch.longer === undefined || times === TIMES_MAX)
      return { ...resultsOf(aggregate), seconds: runs * seconds, met: watch.met };
    seconds = watch.longer / 1e9;
  }
}

export function untilCi(experiments = 100, ratio = 0.05, only = '') {
  for (const system of systems.filter(({ name }) => name.includes(only))) {
    const scenario = scenarioOf(system);
    console.log(system.name);
    const ended = Array.from({ length: experiments }, (_, i) =>
      untilKnown(scenario, ratio, 1 + 10 * RUNS_MAX * i),
    );
    const met = ended.filter((each) => each.met).length;
    report(`${met} of ${experiments} met`, ended, truthOf(scenario, system));
    reportLengths(ended);
  }
}
