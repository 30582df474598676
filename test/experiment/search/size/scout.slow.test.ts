/** A search spends large runs only on the values that decide. */
import { expect, test } from 'vitest';
import { limitResult } from '../../../../src/analysis/results/limit.js';
import { sizingResult } from '../../../../src/analysis/results/sweep.js';
import { withPlan } from '../../../../src/experiment/run/run-plan.js';
import { seedsOf } from '../../../../src/experiment/run/simulate.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import { findSize } from '../../../../src/experiment/search/size/find.js';
import { designs } from '../../../support/designs.js';
import { models, parsed } from '../../../support/queues.js';
import { valuesOf } from '../../../support/runner.js';

const { runCommand } = designs();

const design = (waitMs: number, threads = 1000) => `
duration: 10s
warmUp: 1s
nodes: { api: { model: service, params: { threads: ${threads}, operations: [ wait ${waitMs}ms ] } } }
clients: { users: { target: api, operations: { get: 100% }, arrivals: poisson(300/s), history: false } }
expect: [ p99(users) < 100ms ]`;

/** Finds the largest number of steps of 10 ms. The runs claim to be large, and `stepsIn` can make a seed lucky. */
async function largestWait(stepsIn = (steps: number, _seed: string) => steps) {
  const runs: number[] = [];
  const found = await findSize({
    range: { from: 1, to: 64, whole: true, open: false, precision: 0 },
    goal: 'largest',
    goalByDefault: 'largest',
    seeds: seedsOf('1', 10),
    confidence: 0.95,
    describe: (number) => ({ number, text: `${number}` }),
    ...valuesOf(
      models,
      (steps) => parsed(design(10 * steps)),
      (scenario, seed, steps) => {
        runs.push(steps);
        const run = runOne(
          { ...scenario, nodes: parsed(design(10 * stepsIn(steps, seed))).nodes },
          models,
          seed,
        );
        return { ...run, summary: { ...run.summary, events: 1e6 } };
      },
    ),
  });
  return { ...found, runsOf: (steps: number) => runs.filter((each) => each === steps).length };
}

test('a distant value gets one run, and is not reported if that run was stopped', async () => {
  const { answer, nextCheaper, variants: steps, runsOf } = await largestWait();
  expect(answer).toMatchObject({ number: 9, verdict: 'pass', runs: 10 });
  expect(nextCheaper).toMatchObject({ number: 10, verdict: 'fail' });
  expect(nextCheaper!.value).toBeCloseTo(102, 0);
  expect(runsOf(64)).toBe(1);
  expect(steps.map(({ number }) => number)).not.toContain(64);
});

test.each([
  ['lucky', 0.5],
  ['unlucky', 2],
])('the answer has a full evaluation even if the first seed is %s', async (_, factor) => {
  const { answer } = await largestWait((steps, seed) => (seed === '1' ? factor * steps : steps));
  expect(answer!.number).toBeLessThanOrEqual(factor < 1 ? 9 : 4);
  expect(answer!.verdict).toBe('pass');
  expect(answer!.runs).toBeGreaterThanOrEqual(3);
});

test('only a run that cannot meet its bound stops early', () => {
  const runOf = (waitMs: number, stopsIfHopeless: boolean) =>
    runOne(
      withPlan(parsed(design(waitMs)), stopsIfHopeless ? { stopsIfHopeless: { factor: 20, misses: 0 } } : {}),
      models,
      '1',
    ).summary;
  expect(runOf(200, true).events).toBeLessThan(0.4 * runOf(200, false).events);
  expect(runOf(90, true).digest).toBe(runOf(90, false).digest);
});

test('a search starts from the estimate if the file is heavily overloaded', () => {
  // 300/s for 50 ms occupy 15 threads.
  const sized = sizingResult.parse(
    runCommand(
      'size',
      design(50, 3),
      '--vary',
      'nodes.api.count',
      '--set',
      'clients.users.balance=round-robin',
    ).json,
  );
  expect([sized.variants[0]!.number, sized.answer!.number]).toEqual([6, 6]);
  const { variants: steps } = limitResult.parse(
    runCommand('limit', design(50, 5), '--precision', '20%').json,
  );
  expect(Math.max(...steps.map(({ number }) => number))).toBeLessThan(150);
});
