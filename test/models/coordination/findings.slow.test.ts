/** What a report says and shows first when a lock or an election fails. */
import { expect, test } from 'vitest';
import { shortLeaseWarnings } from '../../../models/coordination/plugin/short-lease.js';
import { createRenderer } from '../../../reports/pages/render.js';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { variedOf } from '../../../src/host/cli/sizing.js';
import { openScenario } from '../../../src/host/files/scenario-file.js';
import type { RunFindings } from '../../../src/scenario/scenario.js';
import { layoutProblems, titleOf, vegaLite } from '../../reports/charts/contract.js';
import { chooseCharts } from '../../support/charts.js';
import { evaluated, parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';
import { textOf } from './elections.js';

const locks = 'like: kubernetes@1.34';
const PAUSE = 'at: 55s, for: 25s, pause: leader(workers)';
const SETTINGS = { 'nodes.db.params.fencing': 'false', 'nodes.workers.params.schedule.write': '4s' };

test.each([
  [
    'mutual-exclusion(locks)',
    'holders',
    /^workers.. and workers.. both led election workers for [\d.]+ s, from/,
  ],
  ['fenced(db)', 'holders', /^db accepted a write of workers.. with token 1 at 80.* with token 2$/],
  [
    'at-most-once-per-period(workers.write)',
    'scheduled-runs',
    /ran 2 times for the period that begins at 80 s/,
  ],
  ['at-least-once-per-period(workers.write)', 'scheduled-runs', /begins at 56 s: no leader started it/],
])('the first chart shows the violation of %s', async (expectation, name, title) => {
  const read = parsed(textOf({ locks, faults: [PAUSE], rest: `expect: [ ${expectation} ]` }), SETTINGS);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const experiment = createExperiment(read.scenario, models, {
    seeds: ['1'],
    version: 'test',
    file: 'test.yaml',
  });
  experiment.add(runOne(read.scenario, models, '1'));
  const { report } = experiment.conclude();
  const first = chooseCharts(report, undefined).drawn[0]!;
  expect(first.name).toBe(name);
  const spec = first.spec(report);
  expect(titleOf(spec)).toMatch(title);
  expect(vegaLite.safeParse(spec).error?.issues[0]).toBeUndefined();
  expect(layoutProblems(spec, await (await createRenderer()).svg(name, spec))).toEqual([]);
});

test('a counterexample omits faults on other groups, and faults long before the takeover', () => {
  const faults = [
    PAUSE,
    'at: 10s, for: 1s, pause: leader(workers)',
    'at: 60s, for: 1s, pause: other',
    'at: 60s, for: 1s, pause: db',
  ];
  const text = textOf({ locks, faults, rest: 'expect: [ mutual-exclusion(locks) ]' });
  const { reason } = evaluated(text.replace('  db:', '  other: { model: database }\n  db:'), SETTINGS)
    .evaluations[0]!;
  expect(reason).toMatch(
    /Faults in that time: "pause leader.workers. at 55s for 25s", "pause db at 60s for 1s"\.$/,
  );
});

test.each([
  ['crash: leader(workers)', /at 56 s, 60 s, 64 s and \d+ more \(first: no leader started it\)/],
  ['crash: workers', /first: no node started it/],
  ['crash: db', /first: workers.. failed: \w+/],
])('a missed period is named, with the reason, after %s', (fault, observed) => {
  const rest = 'expect: [ at-least-once-per-period(workers.write) ]';
  const text = textOf({ locks, faults: [`at: 55s, for: 25s, ${fault}`], rest });
  expect(evaluated(text, SETTINGS).evaluations[0]!.observed).toMatch(observed);
});

test.each([
  ['11s', 'fail', 1],
  ['14s', 'pass', 0],
])(
  'a Kubernetes lease of %s has a warning only if a partition leaves two leaders',
  (lease, verdict, warnings) => {
    const faults = [10, 40, 70].map((at) => `at: ${at}s, for: 25s, partition: isolate(leader(workers))`);
    const text = textOf({
      locks: `${locks}, lease: ${lease}, retryPeriod: 4s`,
      count: 12,
      faults,
      rest: 'expect: [ mutual-exclusion(locks) ]',
    });
    const { scenario, verdicts } = evaluated(text, SETTINGS);
    expect(verdicts).toEqual([verdict]);
    expect(shortLeaseWarnings(scenario, {} as RunFindings)).toHaveLength(warnings);
  },
);

test('a search says why it skips invalid values, with the bound as a number', async () => {
  const source = openScenario('scenarios/coordination/paused-holder.yaml');
  await source.load();
  const fixed = [{ path: 'nodes.locks.params.renewEvery', value: '3s' }];
  expect(variedOf(source, 'nodes.locks.params.lease=2s..10s', fixed).notes?.join()).toMatch(
    /2s is not valid: nodes\.locks\.params\.renewEvery .*\(1\.98s\)/,
  );
});
