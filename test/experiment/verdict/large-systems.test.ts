/** When a large system gets brief runs. `large-systems.slow.test.ts` has their verdicts. */

import { expect, test } from 'vitest';
import { runProcedureHere } from '../../../src/experiment/run-one.js';
import { briefPeriod } from '../../../src/experiment/verdict/times/brief.js';
import { SECOND } from '../../../src/kernel/time.js';
import { HAZARDS, large, models } from './large-systems.js';

test('a large steady system is measured for the 20,000 operations of a seed', () => {
  const { warmUp, duration } = runProcedureHere(briefPeriod(large(), models), models)!;
  expect(duration - warmUp).toBeGreaterThanOrEqual(0.2 * SECOND);
  expect(duration).toBeLessThan(0.5 * SECOND);
});

test.for([
  ['a small system', { rate: 20_000 }],
  ['slow work', { steps: 'by chance: { 0.1%: [ wait 300ms ] }' }],
  ['a fault', { rest: 'faults: [ { at: 0s, crash: api/1 } ]' }],
  ['a stated warm-up', { rest: 'warmUp: 1s' }],
  ['a bound on a maximum', { bound: 'max(users) < 1s' }],
  ['a bound on the busiest node', { bound: 'utilisation(api) < 60%' }],
  ['a bound with a window', { bound: 'p99(users) < 50ms in every 1s' }],
] as const)('the file alone rules out brief runs for %s', ([, parts]) => {
  expect(briefPeriod(large(parts), models).next()).toEqual({ done: true, value: undefined });
});

test('a stall that no file states rules out brief runs', () => {
  const scenario = large(HAZARDS['a stall that no file states']);
  expect(runProcedureHere(briefPeriod(scenario, models), models)).toBeUndefined();
});
