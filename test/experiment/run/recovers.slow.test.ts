/** Recovery after the last fault or load peak is checked against a run of the same seed without them. */
import { describe, expect, test } from 'vitest';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { generateScenario } from '../../../src/experiment/hunt/generate.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { huntingOf } from '../../../src/scenario/read/hunt.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { models } from '../../support/small-scenario.js';

interface Parts {
  readonly clients?: string;
  readonly arrivals?: string;
  readonly timeout?: string;
  readonly others?: string;
  readonly faults?: string;
  readonly duration?: string;
  readonly expectations?: string;
}

const SLOW = '{ at: 5s, for: 3s, slow: api, by: 4 }';
const EXPECTATION = 'recovers(users) within 8s';

/** Four servers at 60 % utilisation, whose clients retry without a budget. */
function storm(parts: Parts = {}): Scenario {
  const text = `
duration: ${parts.duration ?? '24s'}
nodes:
  api: { model: queueing/station, params: { servers: 4, service: exponential(10ms) } }
network: { latency: 1ms }
clients:
  users:
    target: api
    arrivals: ${parts.arrivals ?? 'poisson(240/s)'}
    operations: { request: 100% }
    timeout: ${parts.timeout ?? '200ms'}
    ${parts.clients ?? 'attempts: 4'}
  ${parts.others ?? ''}
faults: [${parts.faults ?? SLOW}]
${parts.expectations ?? `expect: ['${EXPECTATION}']`}
`;
  const parsed = parseScenario(text, { file: 'test.yaml', models });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

function evaluated(parts: Parts = {}, seed = '1') {
  const { summary } = runOne(storm(parts), models, seed);
  return [...summary.evaluations, ...summary.informational][0]!;
}

describe('a retry storm', () => {
  test('outlasts its cause if retries are not limited', () => {
    const { verdict, reason } = evaluated();
    expect(verdict).toBe('fail');
    expect(reason).toMatch(/^8 s after .*fault.* [\d.]+ % .*users .* 100 % without/);
  });

  test.each([
    ['a budget', 'attempts: 4\n    budget: share(10%)'],
    ['a breaker', "attempts: 4\n    breaker: 'share(50%, open=2s)'"],
    ['no retries', 'attempts: 1'],
  ])('ends with %s', (_, clients) => {
    expect(evaluated({ clients })).toMatchObject({ verdict: 'pass' });
  });

  test('is also found by hunts, and reported if it is only observed', () => {
    const [failure] = runCase(storm(), models).failures;
    expect(failure).toMatchObject({ signature: EXPECTATION });
    expect(evaluated({ expectations: `observe: ['${EXPECTATION}']` }).verdict).toBe('fail');
  });

  test('can appear in every generated case, because faults end early enough', () => {
    const faultFree = storm({ faults: '' });
    const cases = { variants: [faultFree], hunting: huntingOf(faultFree) };
    const ends = Array.from({ length: 40 }, (_, seed) =>
      generateScenario(cases, models, String(seed)).faults.map(({ at, duration = 0 }) => at + duration),
    ).flat();
    expect(ends.length).toBeGreaterThan(40);
    expect(Math.max(...ends)).toBeLessThanOrEqual(10e9);
  });

  test('can be caused by a load peak of the same or other clients', () => {
    const peak = 'profile(0s 240/s, 5s 240/s, 5001ms 900/s, 8s 900/s, 8001ms 240/s)';
    expect(evaluated({ faults: '', arrivals: peak }).reason).toContain('load peak of users');
    const others =
      'batch: { target: api, arrivals: poisson(700/s), from: 5s, until: 8s, attempts: 4, timeout: 200ms }';
    expect(evaluated({ faults: '', others }).reason).toMatch(/peak of batch .* 100 % without/);
  });
});

describe('the verdict is inconclusive', () => {
  test('if there was no fault or peak', () => {
    expect(evaluated({ faults: '' })).toMatchObject({
      verdict: 'inconclusive',
      reason: expect.stringContaining('no fault or load spike'),
    });
  });

  test('if the run ends too soon, and the required duration is reported', () => {
    expect(evaluated({ duration: '12s' })).toMatchObject({
      verdict: 'inconclusive',
      reason: expect.stringMatching(/less than 8 s .* run of 20 s/),
    });
  });

  test('if there are few operations, which a hunt does not treat as a checker failure', () => {
    const few = { arrivals: 'poisson(10/s)' };
    expect(evaluated(few)).toMatchObject({
      verdict: 'inconclusive',
      checked: 0,
      idle: 'too short',
      reason: expect.stringMatching(/^only \d+ operations .* 8 s .* run of \d+ s/),
    });
    expect(runCase(storm(few), models)).toMatchObject({ failures: [], unknown: undefined });
  });
});

test('a busy system that was barely disturbed recovers for every seed', () => {
  const slightFault = {
    arrivals: 'poisson(350/s)',
    clients: 'attempts: 1',
    faults: '{ at: 1s, for: 10ms, slow: api, by: 2 }',
  };
  const seeds = ['1', '2', '3', '4', '5', '6'];
  expect(seeds.map((seed) => evaluated(slightFault, seed).verdict)).toEqual(seeds.map(() => 'pass'));
});

test('checking recovery does not affect the run', () => {
  const digest = (expectations: string) => runOne(storm({ expectations }), models, '1').summary.digest;
  expect(digest(`expect: ['${EXPECTATION}']`)).toBe(digest(''));
});

test('a long healthy time does not dilute a late recovery', () => {
  // The pause leaves 480 requests, which the spare 160 a second serve in 3 s.
  const verdictWithin = (limit: string) =>
    evaluated({
      timeout: '10s',
      faults: '{ at: 5s, for: 2s, pause: api }',
      duration: '200s',
      expectations: `expect: ['recovers(users) within ${limit}']`,
    }).verdict;
  expect([verdictWithin('2s'), verdictWithin('6s')]).toEqual(['fail', 'pass']);
});
