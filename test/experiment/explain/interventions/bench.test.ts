/** The runs of changed designs. */
import { expect, test } from 'vitest';
import { createBench } from '../../../../src/experiment/explain/interventions/bench.js';
import { earlierRun } from '../../../../src/experiment/run/run-plan.js';
import { runProcedureHere } from '../../../../src/experiment/run-one.js';
import { chooseTimes } from '../../../../src/experiment/verdict/times/horizon.js';
import { sourceOfText } from '../../../support/advice.js';
import { runnerOf } from '../../../support/runner.js';

const OVERLOADED = `
nodes: { api: { model: service, params: { cores: 1, threads: 10, operations: [ compute 40ms ] } } }
clients: { users: { target: api, arrivals: poisson(40/s) } }
expect: [ p99(users) < 500ms ]`;

test('a change does not repeat the longer pilot run that has shown an overload', async () => {
  const source = sourceOfText(OVERLOADED);
  const { scenario, models } = await source.load();
  const shown = runProcedureHere(chooseTimes(scenario, models), models);
  expect(earlierRun(shown, '1')!.endedAt).toBeGreaterThan(3 * shown.duration);

  const bench = createBench({ source, settings: [] }, 'test', runnerOf(), shown);
  const inert = [{ path: 'nodes.api.params.queueLimit', value: '1000000' }];
  await bench.observe([inert], ['1'], { stopsIfHopeless: { factor: 1, misses: 0 } });
  expect(bench.counts.wholeRuns).toBeLessThan(0.5);

  const [before, after] = await bench.observe([[], inert], ['1']);
  expect(after!.digest).toBe(before!.digest);
});
