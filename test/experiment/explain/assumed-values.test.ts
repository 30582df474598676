/** The effects of unstated values refer to the period that a result reports. */
import { expect, test } from 'vitest';
import { assumedIn } from '../../../src/experiment/explain/assumed-values.js';
import { withEarlier } from '../../../src/experiment/run/earlier-runs.js';
import { earlierRun } from '../../../src/experiment/run/run-plan.js';
import { runOne, runProcedureHere } from '../../../src/experiment/run-one.js';
import { chooseTimes } from '../../../src/experiment/verdict/times/horizon.js';
import { SECOND } from '../../../src/kernel/time.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { sourceOfText } from '../../support/advice.js';

test('the timeouts of a longer pilot run do not count', async () => {
  const { scenario, models } = await sourceOfText(`
nodes: { api: { model: service, params: { cores: 1, threads: 10, operations: [ compute 40ms ] } } }
clients: { users: { target: api, arrivals: poisson(40/s) } }
expect: [ p99(users) < 500ms ]`).load();
  const chosen = runProcedureHere(chooseTimes(scenario, models), models);
  const timeoutsIn = (own: Scenario) =>
    assumedIn(own, [runOne(own, models, '1').summary]).assumed!.find(({ effect }) => effect === 'timed out')!
      .amount;
  expect(earlierRun(chosen, '1')!.isPast).toBe(true);
  expect(timeoutsIn(chosen)).toBeLessThan((40 * chosen.duration) / SECOND);
  expect(timeoutsIn(chosen)).toBe(timeoutsIn(withEarlier(chosen, undefined)));
});

test('a limit at which work has hardly ever waited is not listed', async () => {
  const { scenario } = await sourceOfText(`
nodes: { cache: { model: redis, params: { hitRatio: 90% } } }
clients: { users: { target: cache, arrivals: poisson(40/s) } }`).load();
  const effects = (waited: number) =>
    scenario.unstated!.map(({ watch }) => (watch?.kind === 'limit' ? { waited } : {}));
  const settingsWith = (waited: number) =>
    assumedIn(scenario, [{ effects: effects(waited) }]).assumed?.map(({ setting }) => setting);
  expect(settingsWith(0.01)).toContain('nodes.cache.params.threads');
  expect(settingsWith(1e-7)).toBeUndefined();
});
