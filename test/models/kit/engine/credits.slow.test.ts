/** Spent burst credits are no backlog, unless they run out or keep falling. */
import { expect, test } from 'vitest';
import { createExperiment } from '../../../../src/experiment/experiment.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import { scenarioWith } from '../../../sim/spans/followed.js';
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
    follow: 'spans',
  });
  experiment.add(runOne(scenario, models, '1'));
  const { verdict, notes, system } = experiment.conclude().result;
  return {
    verdict,
    note: notes!.find(({ label }) => label === 'Burst credits')?.text,
    hasBacklog: system!.timeline.some(({ resource }) => resource === 'disk'),
  };
}

test('a peak that credits cover passes, and reports the credits spent and their rate of return', () => {
  const { note, ...rest } = afterPeak(0);
  expect(rest).toEqual({ verdict: 'pass', hasBacklog: false });
  expect(note).toMatch(/1,[12]\d0 .* 3,000 .* 30\.0\/s/);
});

test('a load that keeps spending credits does not pass', () => {
  expect(afterPeak(60).verdict).not.toBe('pass');
});

test.each([{ burstCredits: 300 }, { burstIops: 60 }])(
  'work that credits cannot cover is a backlog (%o)',
  (disk) => {
    const { verdict, hasBacklog } = afterPeak(10, disk);
    expect(hasBacklog).toBe(true);
    expect(verdict).not.toBe('pass');
  },
);
