/** The variants of a constant system are dismissed by the opening of their runs, but pass only on whole runs. */
import { expect, test } from 'vitest';
import { createBench } from '../../../../src/experiment/explain/interventions/bench.js';
import { screenOf, shortened } from '../../../../src/experiment/explain/interventions/screen.js';
import { createInProcess } from '../../../../src/host/executors/in-process.js';
import { advised, sourceOfText } from '../../../support/advice.js';
import { runnerOf } from '../../../support/runner.js';

const SLOW = `
nodes:
  api: { model: service, params: { operations: [ wait exponential(50ms) ] } }
clients:
  users: { target: api, arrivals: poisson(1000/s) }
expect: [ p99(users) < 100ms ]`;
const TIMED = `duration: 41s\nwarmUp: 1s${SLOW}`;
const waiting = (time: string) => [
  { path: 'nodes.api.params.operations.0', value: `wait exponential(${time})` },
];

/** A runner that lists the seed and the duration in seconds of each run. */
function watched() {
  const executor = createInProcess({});
  const runs: { seed: string; duration_s: number }[] = [];
  const runner = runnerOf({
    ...executor,
    run(job, ...rest) {
      runs.push({ seed: job.seed, duration_s: job.point.scenario.duration / 1e9 });
      return executor.run(job, ...rest);
    },
  });
  return { runner, runs };
}

async function scored(text: string, changes: ReturnType<typeof waiting>) {
  const { runner, runs } = watched();
  const source = sourceOfText(text);
  await source.load();
  const bench = createBench({ source, settings: [] }, 'test', runner);
  const clues = { scenario: bench.load([])!.scenario, failed: [0], isOfSafety: false };
  const screen = await shortened((await screenOf(bench, clues, ['1']))!, bench, clues);
  runs.length = 0;
  const [score] = await screen.score([changes]);
  return { score: score!, durations_s: runs.map(({ duration_s }) => duration_s), counts: bench.counts };
}

test('a variant that misses the bound by far gets only the opening', async () => {
  const { score, durations_s } = await scored(TIMED, waiting('45ms'));
  expect([score.isMet, durations_s]).toEqual([false, [11]]);
});

test('a variant that passes the opening is judged by its whole run, and counts once against the budget', async () => {
  const { score, durations_s, counts } = await scored(TIMED, waiting('10ms'));
  expect([score.isMet, durations_s, counts.wholeRuns]).toEqual([true, [11, 41], 1]);
  expect(score.observation.operations).toBeGreaterThan(39_000);
});

test.each([
  ['a fault', `${TIMED}\nfaults: [ { at: 30s, for: 1s, slow: api, by: 2 } ]`],
  ['a narrow miss', TIMED.replace('< 100ms', '< 200ms')],
])('there is no opening with %s', async (_, text) => {
  expect((await scored(text, waiting('45ms'))).durations_s).toEqual([41]);
});

test('after a failure of one seed, each fresh seed of a remedy is simulated for one period only', async () => {
  const { runner, runs } = watched();
  const { result } = await advised(SLOW, {}, { remediesMax: 1 }, runner);
  expect(result.seeds).toHaveLength(1);
  const [, , , fourth] = result.advice![0]!.seeds;
  expect(runs.filter(({ seed }) => seed === fourth)).toHaveLength(1);
});
