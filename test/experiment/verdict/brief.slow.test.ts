/** Work that a verdict or a search leaves out where it would show nothing. */
import { expect, test } from 'vitest';
import { seedsOf } from '../../../src/experiment/run/simulate.js';
import { runProcedureHere } from '../../../src/experiment/run-one.js';
import { SEEDS } from '../../../src/experiment/verdict/constants.js';
import { chooseTimes } from '../../../src/experiment/verdict/times/horizon.js';
import { trialOf } from '../../../src/experiment/verdict/trials.js';
import { decide } from '../../../src/experiment/verdict/verdict.js';
import { SECOND } from '../../../src/kernel/time.js';
import { sourceOfText } from '../../support/advice.js';

/** The seconds that the chosen run lasts after a pause of 10 s. The backlog drains in `10 s × rate / (100 − rate)`. */
async function waitAfter(rate: number, at = ''): Promise<number> {
  const { scenario, models } = await sourceOfText(`
nodes: { api: { model: service, params: { threads: 10, operations: [ wait 100ms ] } } }
clients: { users: { target: api, arrivals: poisson(${rate}/s), timeout: 1min } }
faults: [ { ${at} for: 10s, pause: api } ]
expect: [ availability(users) > 99% ]`).load();
  const { duration, faults } = runProcedureHere(chooseTimes(scenario, models), models);
  return (duration - faults[0]!.at) / SECOND - 10;
}

test('a run ends sooner after a fault without a time, but only if the system recovers quickly', async () => {
  expect(await waitAfter(20)).toBeLessThan(40);
  expect(await waitAfter(70)).toBeGreaterThanOrEqual(60);
  expect(await waitAfter(20, 'at: 27s,')).toBeGreaterThanOrEqual(60);
});

async function movesOf(bound: string, isScreening: boolean) {
  const { scenario, models } = await sourceOfText(`
duration: 60s
warmUp: 1s
nodes:
  lb: { model: load-balancer, params: { upstream: api, checkInterval: 5s } }
  api: { model: service, count: 2, params: { operations: [ wait 10ms ] } }
clients: { users: { target: lb, arrivals: poisson(600/s) } }
faults: [ { at: 20s, for: 10s, slow: api/1, by: 2 } ]
expect: [ ${bound} ]`).load();
  const measured = runProcedureHere(trialOf(scenario, models, seedsOf('1', SEEDS.min)), models);
  const question = { scenario, models, hasFixedRuns: true, stopping: { isScreening } };
  const { verdict, followUp } = runProcedureHere(decide(question, measured), models);
  expect(verdict).toBe('pass');
  return followUp.faultTimes;
}

test('screening moves the faults of a large run once if it is far from its bounds', async () => {
  expect(await movesOf('p99(users) < 100ms', true)).toBe(1);
  expect(await movesOf('p99(users) < 30ms', true)).toBe(SEEDS.min);
  expect(await movesOf('p99(users) < 100ms', false)).toBe(SEEDS.min);
});

test('near saturation, a search measures half as long as a run', async () => {
  const { scenario, models } = await sourceOfText(`
nodes: { api: { model: service, params: { threads: 4, operations: [ wait exponential(20ms) ] } } }
clients: { users: { target: api, arrivals: poisson(196/s) } }
expect: [ p99(users) < 5s ]`).load();
  const lengthOf = (isSearched: boolean) => {
    const { warmUp, duration } = runProcedureHere(chooseTimes(scenario, models, { isSearched }), models);
    return duration - warmUp;
  };
  expect(lengthOf(true) / lengthOf(false)).toBeCloseTo(0.5, 1);
});
