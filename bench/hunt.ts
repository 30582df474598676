/**
 * The speed of a hunt: cases per second on one core, and the time to shrink a failure.
 *
 *     npm run bench -- hunt [seconds]
 *
 * Each case is generated, run and checked: a 3-node Raft, 100 operations, 2 faults, linearizability and all invariants.
 * Shrinking is measured on the first failures of misconfigured 5-node clusters, with up to 12 faults each. Results are
 * medians over rounds of 50 seeds, and over failures. Times are CPU times, so other work on the machine does not affect
 * them.
 */
import type { Cases } from '../src/experiment/hunt/generate.js';
import type { Scenario } from '../src/scenario/scenario.js';
import { HUNT } from './beside/scenarios.js';
import { load } from './load.js';
import { median, seedsPerSecond, usedMs } from './measure.js';

const SECONDS = Number(process.argv[2] ?? 5);
const FAILURES = 5;
const SEEDS_MAX = 5000;

const { builtinModels, generateScenario, parseScenario, runCase, shrink } = await load();
const models = new Map(builtinModels.map((model) => [model.name, model]));

function casesOf(text: string): Cases {
  const parsed = parseScenario(text, { file: 'hunt.yaml', models, readFile: () => undefined });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return { variants: [parsed.scenario], hunting: parsed.hunt };
}

const RAFT = casesOf(HUNT);

function hunt(cases: Cases): void {
  const operations: number[] = [];
  const events: number[] = [];
  const rate = seedsPerSecond((seed) => {
    const outcome = runCase(generateScenario(cases, models, seed), models);
    if (outcome.failures.length > 0) throw new Error(`seed ${seed}: ${outcome.failures[0]!.explanation}`);
    operations.push(outcome.operations);
    events.push(outcome.events);
  }, SECONDS);
  console.log('case                                              seeds/s  operations  events');
  console.log(
    'raft, 3 nodes, 2 s, 2 faults'.padEnd(47),
    rate.toFixed(0).padStart(9),
    median(operations).toFixed(0).padStart(11),
    median(events).toFixed(0).padStart(7),
  );
}

/** A misconfigured 5-node cluster, with everything that a hunt can randomise. */
const wrong = (params: string, clock: string, faults: string): Cases =>
  casesOf(`
duration: 20s
nodes:
  db: { model: consensus/raft, count: 5, params: ${params}, clock: ${clock} }
network: { latency: 'lognormal(p50=1ms, p99=8ms)', loss: 0.5%, duplicate: 0.5% }
clients:
  app:
    count: 8
    target: db
    arrivals: poisson(80/s)
    operations: { read: 50%, write: 30%, cas: 20% }
    keys: uniform(5)
    timeout: 150ms
    attempts: unlimited
    deadline: 1s
    balance: random
expect: [ linearizable(app), invariant(db) ]
hunt: { faults: ${faults}, network: as-is, workload: as-is }
`);

interface Row {
  readonly seed: number;
  readonly ms: number;
  readonly tried: number;
  readonly before: Scenario;
  readonly after: Scenario;
}

function shrinkFailures(name: string, cases: Cases): void {
  const rows: Row[] = [];
  for (let seed = 1; seed <= SEEDS_MAX && rows.length < FAILURES; seed++) {
    const before = generateScenario(cases, models, String(seed));
    const [failure] = runCase(before, models).failures;
    if (failure === undefined) continue;
    const began = usedMs();
    const fails = (candidate: Scenario) =>
      runCase(candidate, models).failures.find(({ signature }) => signature === failure.signature) ?? false;
    const { scenario, tried } = shrink({ ...before, expect: failure.expect }, fails, {
      models,
      failedAt: failure.at,
    });
    rows.push({ seed, ms: usedMs() - began, tried, before, after: scenario });
  }
  const metrics = [
    rows.length,
    (rows.at(-1)?.seed ?? SEEDS_MAX) / rows.length,
    median(rows.map(({ ms }) => ms)) / 1000,
    Math.max(...rows.map(({ ms }) => ms)) / 1000,
    median(rows.map(({ tried }) => tried)),
    median(rows.map(({ before }) => before.faults.length)),
    median(rows.map(({ after }) => after.faults.length)),
    median(rows.map(({ after }) => after.duration)) / 1e9,
  ];
  const digits = [0, 0, 2, 2, 0, 0, 0, 2];
  console.log(name.padEnd(42), ...metrics.map((metric, i) => metric.toFixed(digits[i]).padStart(9)));
}

hunt(RAFT);
console.log();
console.log(
  `${'failure, 5 nodes, 20 s'.padEnd(42)}    found  seeds to  s median     s max     tried    faults        to     run s`,
);
shrinkFailures('reads: stale', wrong('{ reads: stale }', '{}', '4..12'));
shrinkFailures(
  'reads: lease, clocks up to twice as fast',
  wrong(
    "{ reads: lease, driftBound: 0%, electionTimeout: 'uniform(150ms, 160ms)' }",
    "{ drift: 'uniform(0%, 50%)' }",
    '8..12, kinds: [partition, pause]',
  ),
);
