/** An experiment aggregates runs in seed order. Run outcomes are plain data that can be passed between threads. */

import { expect, test } from 'vitest';
import { builtinModels } from '../../models/index.js';
import { createExperiment } from '../../src/experiment/experiment.js';
import type { RunOutcome } from '../../src/experiment/run/job.js';
import { seedsOf } from '../../src/experiment/run/simulate.js';
import { runJob, runOne } from '../../src/experiment/run-one.js';
import { parseScenario } from '../../src/host/builtin.js';
import type { Scenario } from '../../src/scenario/scenario.js';

const models = new Map(builtinModels.map((model) => [model.name, model]));

function parse(text: string, file: string): Scenario {
  const parsed = parseScenario(text, { file, models });
  if (!parsed.ok) throw new Error(`${file}: ${JSON.stringify(parsed.problems)}`);
  return parsed.scenario;
}

const small = parse(
  `
name: small
question: Does order matter?
duration: 1s
nodes: { db: { model: consensus/raft, count: 3 } }
network: { latency: lognormal(p50=1ms, p99=9ms) }
clients: { app: { target: db, arrivals: poisson(100/s), operations: { read: 50%, write: 50% }, keys: uniform(3) } }
faults: [ { at: 600ms, for: 200ms, partition: isolate(leader(db)) } ]
expect: [ linearizable(app), p90(app) < 1us, availability(app) > 1% ]
`,
  'small.yaml',
);

const LOST = '4';
const seeds = seedsOf('1', 7);
const outcomes = seeds.map(
  (seed): RunOutcome =>
    seed === LOST ? { kind: 'lost', seed, why: 'it was dropped' } : runOne(small, models, seed),
);

function concluded(arriving: readonly RunOutcome[]): string {
  const experiment = createExperiment(small, models, { seeds, version: '0', file: 'small.yaml' });
  for (const outcome of arriving) experiment.add(outcome);
  expect(experiment.done).toBe(arriving.length);
  return JSON.stringify(experiment.conclude());
}

test('runs are aggregated in seed order, and missing runs are skipped', () => {
  const few = ['2', '3', '6'].map((seed) => outcomes[seeds.indexOf(seed)]!);
  expect(JSON.parse(concluded(few)).result.seeds).toEqual(['2', '3', '6']);
  expect(() => concluded(few.toReversed())).toThrow('arrives in order');
  expect(() => concluded([few[0]!, few[0]!])).toThrow('arrives in order');
});

test('a lost run makes the result inconclusive and is excluded from the metrics', () => {
  const { result } = JSON.parse(concluded(outcomes));
  expect(result.seeds).toEqual(seeds.filter((seed) => seed !== LOST));
  expect(result.reasons).toContainEqual({ kind: 'lost', why: 'it was dropped', seeds: ['4'] });
  const mild = { ...small, expect: [] };
  const verdict = (arriving: readonly RunOutcome[]) => {
    const experiment = createExperiment(mild, models, { seeds, version: '0', file: 'small.yaml' });
    for (const outcome of arriving) experiment.add(outcome);
    return experiment.conclude().result.verdict;
  };
  expect(
    verdict(outcomes.map((each) => (each.kind === 'lost' ? each : runOne(mild, models, each.seed)))),
  ).toBe('inconclusive');
});

test('the outcome of a run can be passed between threads unchanged', () => {
  const cloned = structuredClone(outcomes);
  expect(cloned).toEqual(outcomes);
  expect(concluded(cloned)).toBe(concluded(outcomes));
  expect(outcomes.some((each) => each.kind === 'finished' && each.span !== undefined)).toBe(true);
});

test('the first run is kept for the report, and gives the same report as a repeated run', () => {
  const isKept = (scenario: Scenario) => {
    const options = { seeds: ['1', '2'], version: '0', file: 'small.yaml', follow: 'spans' } as const;
    const keeping = createExperiment(scenario, models, options);
    const repeating = createExperiment(scenario, models, options);
    const records = options.seeds.map((seed) => {
      const record = keeping.simulate(seed);
      keeping.add(runJob({ scenario, models, simulateHere: () => record }, seed) as RunOutcome);
      repeating.add(runOne(scenario, models, seed));
      return record;
    });
    const concluded = keeping.conclude();
    expect(concluded.report).toEqual(repeating.conclude().report);
    return records.includes(concluded.record);
  };
  expect(isKept({ ...small, faults: [] })).toBe(true);
  expect(isKept(small)).toBe(true);
});
