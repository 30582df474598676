/** Spent burst credits are no backlog, unless they run out or keep falling. */
import { expect, test } from 'vitest';
import { createExperiment } from '../../../../src/experiment/experiment.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import { scenarioWith } from '../../../sim/spans/followed.js';
import { eventsNamed } from '../../../support/findings.js';
import { models } from '../../../support/small-scenario.js';

/** A peak of 12 s needs 1,200 credits. */
function afterPeak(rate: number, settings: object = {}) {
  const disk = { iops: 30, burstIops: 300, burstCredits: 3000, ...settings };
  const engine = { kind: 'b-tree', stored: '100GB', cache: '100MB', disk };
  const scenario = scenarioWith(
    { a: { model: 'database', params: { service: '0.2ms', maxConnections: 'unlimited', engine } } },
    { arrivals: `profile(0s 10/s, 45s 10/s, 45s 130/s, 57s 130/s, 57s ${rate}/s)`, keys: 'uniform(100k)' },
    { duration: '60s', expect: ['p50(users) < 1min'] },
  );
  const experiment = createExperiment(scenario, models, {
    seeds: ['1'],
    version: '0',
    file: 'a.yaml',
  });
  const outcome = runOne(scenario, models, '1');
  experiment.add(outcome);
  const { result } = experiment.conclude();
  return {
    verdict: result.verdict,
    balances: outcome.summary.measures.find(({ key }) => key === 'burst-credits')!.values,
    isUsedUp: eventsNamed(result, 'burst credits').length > 0,
  };
}

test('a peak that credits cover passes, and the balance shows the credits spent and their return', () => {
  const { balances, ...rest } = afterPeak(0);
  expect(rest).toEqual({ verdict: 'pass', isUsedUp: false });
  const least = Math.min(...balances);
  expect(Math.abs(3000 - least - 1200)).toBeLessThan(100);
  expect(balances.at(-1)! - least).toBeGreaterThan(80);
});

test('a load that keeps spending credits does not pass', () => {
  expect(afterPeak(60).verdict).not.toBe('pass');
});

test.each([{ burstCredits: 300 }, { burstIops: 60 }])(
  'work that credits cannot cover does not pass (%o)',
  (disk) => {
    const { verdict, isUsedUp } = afterPeak(10, disk);
    expect(isUsedUp).toBe('burstCredits' in disk);
    expect(verdict).not.toBe('pass');
  },
);
