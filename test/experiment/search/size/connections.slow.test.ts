/** `limit`, `size` and the advice on systems with pools and with sessions. */
import { describe, expect, test } from 'vitest';
import { limitFinding } from '../../../../reports/charts/limit-text.js';
import { withTrial } from '../../../../src/experiment/collapse/trial.js';
import { candidatesOf } from '../../../../src/experiment/explain/interventions/candidates.js';
import { hasConstantLoad } from '../../../../src/experiment/run/constant-load.js';
import { runLimit } from '../../../../src/experiment/search/limit/run.js';
import { SECOND } from '../../../../src/kernel/time.js';
import { read } from '../../../campaigns/agreement/cases.js';
import { advised, sourceOfText } from '../../../support/advice.js';
import { CHAT, LISTENERS, POOLS } from '../../../support/connections.js';
import { runnerOf } from '../../../support/runner.js';
import type { Settings } from '../../../support/small-scenario.js';

describe('limit', () => {
  test('without a rate, it searches the number of sessions, and confirms that the slots run out', async () => {
    const request = {
      slo: ['mean(users.connected) > 99.9%'],
      precision: 0.03,
      confidence: 0.95,
      advice: true,
    };
    const search = { source: sourceOfText(LISTENERS), fixed: [], axis: undefined, request };
    const limit = (await runLimit(search, runnerOf()))!;
    const { result } = await limit.explain(limit.result);
    expect(result.answer?.number).toBeGreaterThan(0.97 * 300);
    expect(result.answer?.number).toBeLessThanOrEqual(300);
    expect(limitFinding(result)).toContain('users sessions');
    expect(result.bottleneck).toMatchObject([{ group: 'gateways', resource: 'open connections' }]);
  });

  test('a spike keeps all sessions, and adds none', () => {
    const { scenario } = read(CHAT, { 'clients.users.arrivals': 'constant(100/s)' });
    const { clients, duration } = withTrial(scenario, {
      trigger: { kind: 'spike' },
      size: SECOND,
      after: 4 * SECOND,
    });
    expect(clients).toMatchObject([
      { name: 'users', sessions: { count: 300 }, until: duration },
      { name: 'readers', sessions: { count: 600 }, until: duration, maxOperations: 0 },
    ]);
  });

  test('listeners are a constant load, unless they still connect after the warm-up', () => {
    const isConstant = (rampUp: string) =>
      hasConstantLoad(read(CHAT, { 'clients.readers.rampUp': rampUp }).scenario);
    expect(['1s', '2s'].map(isConstant)).toEqual([true, false]);
  });
});

describe('advice', () => {
  const ROLLOUT = {
    'nodes.gateways.versions': '{ v2: {} }',
    'nodes.deploy': '{ model: releases/rollout, params: { group: gateways, version: v2, at: 2s } }',
  };

  async function candidates(text: string, set: Settings) {
    const settings = Object.entries(set).map(([path, value]) => ({ path, value }));
    const source = sourceOfText(text);
    await source.load(settings);
    return candidatesOf({ source, settings });
  }

  async function remedyFor(text: string, set: Settings) {
    const { result } = await advised(text, set);
    const remedy = result.advice![0]!.set;
    expect((await advised(text, { ...set, ...remedy }, { advice: false })).result.verdict).toBe('pass');
    return remedy;
  }

  test('a pool that opens a connection for each request is told to reuse them', async () => {
    const remedy = await remedyFor(POOLS, { duration: '3s', expect: '[p50(users) < 10ms]' });
    expect(remedy).toEqual({ 'nodes.api.calls.db.connection': 'postgres(idle=60s)' });
  });

  test('a caller is told to close its connections before the server does', async () => {
    const set = { 'nodes.api.connections.idle': '5s', 'clients.users.connection': 'tcp(idle=60s)' };
    const settings = (await candidates(POOLS, set)).flatMap(({ steps }) =>
      steps.flatMap((step) => step.settings),
    );
    expect(settings).toContainEqual({ path: 'clients.users.connection', value: 'tcp(idle=4s)' });
  });

  test('a drain that outlasts the grace period extends it', async () => {
    const drain = (await candidates(CHAT, ROLLOUT)).find(({ factor }) => factor.subject.includes('drain'))!;
    // The grace period also covers the 5 s of preStop.
    const valuesFor = (period: string) =>
      drain.steps.find(({ settings }) => settings[0]!.value === period)?.settings.map(({ value }) => value);
    expect(['20s', '60s'].map(valuesFor)).toEqual([['20s'], ['60s', '65s']]);
  });

  test('listeners have only the changes of their connection, and each change of a connection is valid', async () => {
    const all = (await candidates(CHAT, ROLLOUT)).flatMap(({ steps }) => steps[0]!.settings);
    const paths = new Set(all.map(({ path }) => path).filter((path) => path.startsWith('clients.readers')));
    expect([...paths]).toEqual(['clients.readers.connection', 'clients.readers.reconnect']);
    for (const { path, value } of all.filter((each) => /connect/.test(each.path)))
      expect(() => read(CHAT, { ...ROLLOUT, [path]: value }), `${path}=${value}`).not.toThrow();
  });
});
