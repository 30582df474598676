import { expect, test } from 'vitest';
import { runScenario } from '../../src/experiment/run-scenario.js';
import { openScenario } from '../../src/host/files/scenario-file.js';
import { designs } from '../support/designs.js';
import { runnerOf } from '../support/runner.js';

const { write } = designs();

const TEXT = `
duration: 5s
warmUp: 1s
nodes: { api: { model: service, params: { cores: 8, operations: [ compute 3ms ] } } }
clients: { users: { target: api, arrivals: poisson(50/s) } }
expect: [ p50(users) < 100ms ]
`;

test.each([
  { stopAt: Infinity, announced: ['pass'], verdict: 'pass' },
  { stopAt: 20, announced: [], verdict: 'inconclusive' },
])('a pass is announced only after all requested runs (stop at $stopAt)', async ({ stopAt, ...expected }) => {
  const source = openScenario(write(TEXT));
  const runner = runnerOf();
  const announced = [];
  let runs = 0;
  const request = {
    runs: 30,
    report: false,
    onRun() {
      runner.stopped = ++runs >= stopAt;
    },
    onDecision: async ({ verdict }) => void announced.push(verdict),
  };
  const { result } = await runScenario(source, await source.load(), request, runner);
  expect({ announced, verdict: result.verdict }).toEqual(expected);
});
