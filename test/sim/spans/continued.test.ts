/** The spans of a run that is continued. */
import { expect, test, vi } from 'vitest';
import { continuing } from '../../../src/experiment/run/earlier-runs.js';
import { simulateOrContinue } from '../../../src/experiment/run/open-runs.js';
import { withTimes } from '../../../src/experiment/run/other-times.js';
import { simulateAndFollow, withSpans } from '../../../src/experiment/run/span-tracing.js';
import { SECOND } from '../../../src/kernel/time.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';

/** Reads a run of 20 s, and continues it. Its spans must equal those of a new run. */
function continued(seed: string, work: string, isReported = false, seconds = 30) {
  const read = parsed(`
duration: 20s
warmUp: 1s
nodes:
  api: { model: service, params: { operations: [ compute 1ms, call backend ] } }
  backend: { model: service, params: { operations: [ wait ${work} ] } }
clients: { users: { target: api, arrivals: poisson(150/s), timeout: 10s } }`);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { scenario } = read;
  const options = { seed, histories: 'needed' } as const;
  const first = simulateAndFollow(scenario, models, options, 'system', simulateOrContinue);
  if (isReported) withSpans(first, scenario, models, options, 'system');
  const longer = withTimes(scenario, { duration: seconds * SECOND });
  const next = continuing({ scenario, evaluator: { runs: [first.record] } }, longer);
  const run = simulateAndFollow(next, models, options, 'system', simulateOrContinue);
  const onSend = vi.fn();
  const watched = { ...options, onSend };
  const { traced } = withSpans(run, next, models, watched, 'system');
  expect(run.nodes === first.nodes).toBe(seconds === 30);
  expect(traced).toEqual(simulateAndFollow(next, models, options, 'system').traced);
  return { isReplayed: onSend.mock.calls.length > 0, operations: traced!.paths[0]!.operations };
}

test('they equal those of a new run, cover the whole period, and need no replay', () => {
  const { isReplayed, operations } = continued('1', 'exponential(20ms)');
  expect(isReplayed).toBe(false);
  expect(operations / (29 * 150)).toBeCloseTo(1, 1);
});

test('they come from a replay if the earlier run has waited long for its operations', () => {
  expect(continued('2', '2s').isReplayed).toBe(true);
});

test('they come from a replay if those of the earlier run have been read', () => {
  expect(continued('3', 'exponential(20ms)', true).isReplayed).toBe(true);
});

test('a short beginning whose spans have been read is repeated, so that the whole run needs no replay', () => {
  expect(continued('4', 'exponential(20ms)', true, 60).isReplayed).toBe(false);
});
