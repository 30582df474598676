/** A release or a move between stores is followed to its end, and is never part of the warm-up. */
import { describe, expect, test } from 'vitest';
import { decided } from '../../support/advice.js';
import { meanIn, warningKinds } from '../../support/findings.js';

describe('a rolling update of eight nodes that take 40 s each', () => {
  const RELEASE = `
nodes:
  api: { model: service, count: 8, lifecycle: { start: 40s }, params: { operations: [ wait 1ms ] }, versions: { v2: {} } }
  deploy: { model: releases/rollout, params: { group: api, version: v2, at: 30s, maxSurge: 1, maxUnavailable: 0 } }
clients: { users: { target: api, arrivals: constant(5/s) } }
expect: [ availability(users) > 90% ]`;

  test('is measured in full without a duration', async () => {
    const result = await decided(RELEASE);
    expect([result.verdict, warningKinds(result)]).toEqual(['pass', []]);
    expect(result.period!.warmUp_s).toBeLessThan(30);
    expect(result.period!.duration_s).toBeGreaterThan(350);
  });

  test('is continued to its end after a stated duration', async () => {
    const result = await decided(RELEASE, { duration: '60s' });
    expect([result.verdict, warningKinds(result)]).toEqual(['pass', ['unfinished plan']]);
    expect(result.followUp!.continuedTo_s).toBeGreaterThan(350);
  });

  test('cannot pass if the budget ends before it does', async () => {
    const { verdict, reasons } = await decided(RELEASE, {
      duration: '60s',
      'nodes.deploy.params':
        '{ group: api, version: v2, at: 30s, strategy: canary, stages: [ 25% ], bake: 2d }',
      effort: '0.002',
      runs: '3',
    });
    expect([verdict, reasons]).toEqual([
      'inconclusive',
      [{ kind: 'remaining plan', plan: 'release', group: 'deploy' }],
    ]);
  });

  test.for([
    ['fail', { 'nodes.api.versions.v2.errors': '2%' }],
    ['pass', { 'nodes.api.versions.v2.errors': '2%', continue: 'false' }],
    ['pass', { 'nodes.api.versions.v1.errors': '2%' }],
  ])('gives a bound on its failed requests the verdict %s with %j', async ([verdict, settings]) => {
    // A version that stays fails six requests a minute.
    const total = {
      duration: '400s',
      runs: '3',
      'expect.0': 'max(deploy.failed-requests) < 100',
      ...settings,
    };
    expect((await decided(RELEASE, total)).verdict).toBe(verdict);
  });

  test('fails once most nodes have a defect', async () => {
    const defective = { duration: '60s', 'nodes.api.versions.v2.errors': '20%' };
    expect((await decided(RELEASE, defective)).verdict).toBe('fail');
    expect((await decided(RELEASE, { ...defective, continue: 'false' })).verdict).toBe('pass');
  });

  test('has an outage that the time after it does not dilute', async () => {
    const recreated = {
      'nodes.deploy.params': '{ group: api, version: v2, strategy: recreate }',
      'expect.0': 'availability(users) > 30%',
    };
    expect((await decided(RELEASE, recreated)).verdict).toBe('fail');
  });
});

describe('a move between stores that takes more than 100 s', () => {
  const MOVE = `
nodes:
  data: { model: releases/migration, params: { from: old, to: new, backfillRows: 100, backfillRate: 1/s, maxBatch: 1, stepTime: 5s, versioned: true } }
  old: { model: database }
  new: { model: database }
clients: { app: { target: data, arrivals: poisson(10/s), keys: uniform(100) } }
expect: [ p90(app) < 100ms ]`;

  test('is measured in full without a duration', async () => {
    const result = await decided(MOVE);
    expect([result.verdict, result.period!.warmUp_s, meanIn(result, 'stages-left')]).toEqual(['pass', 0, 0]);
  });

  test('lengthens a run that checks the data', async () => {
    expect(
      await decided(MOVE, { duration: '10s', 'expect.0': 'staleness(app) <= 0 versions' }),
    ).toMatchObject({ verdict: 'pass', followUp: { extendedFrom_s: 10 } });
  });
});
