/** The commands on the webhook scenario at a tenth of its size, checked with Little's law. */
import { expect, test } from 'vitest';
import { limitResult } from '../../../src/analysis/results/limit.js';
import { result } from '../../../src/analysis/results/result.js';
import { sizingResult } from '../../../src/analysis/results/sweep.js';
import { designs } from '../../support/designs.js';
import { load, pointOf, textOf } from '../../support/small-scenario.js';

const FILE = 'designs/webhooks.yaml';
const HEALTHY = 'p99(events.done.healthy) < 1s';
const SMALL = {
  duration: '60s',
  'clients.app.arrivals': 'poisson(50/s)',
  'clients.app.keys': 'uniform(200)',
  'nodes.senders.count': '1',
  'nodes.senders.params.threads': 'unlimited',
  'nodes.events.params.prefetch': '25',
};
const { runCommand } = designs();
const command = (name: string, settings: object, ...args: string[]) =>
  runCommand(
    name,
    textOf(FILE),
    ...args,
    ...Object.entries({ ...SMALL, ...settings }).flatMap((each) => ['--set', each.join('=')]),
  );
const verdicts = (expected: string[], settings = {}) => {
  const { verdict, expectations } = pointOf(FILE, { ...SMALL, ...settings }, { runs: 2, expect: expected });
  return [verdict, ...expectations!.map((each) => each.verdict)];
};

test('the backlog of another class is a warning, and not the bottleneck', () => {
  const { json, output } = command('run', {});
  const { verdict, steadiness } = result.parse(json);
  expect(verdict).toBe('pass');
  expect(output).not.toContain('A backlog builds up');
  expect(steadiness.kind).not.toBe('growing');
  expect(steadiness.exempt).toMatchObject([
    { backlog: { group: 'events', resource: 'queue of class down' } },
  ]);
});

test('a shared queue delays the healthy class', () => {
  expect(verdicts([HEALTHY], { 'nodes.events.params.maxUnackedPerKey': 'unlimited' })).toEqual([
    'fail',
    'fail',
  ]);
});

test.each(['p50(events.done.down) < 1h', 'lag(events.down) < 1h', 'lag(events) < 1h'])(
  'a growing backlog fails the run if a bound covers its class, however loose: %s',
  (bound) => {
    expect(verdicts([HEALTHY, bound]).slice(0, 2)).toEqual(['fail', 'pass']);
  },
);

test('dropped messages count only for their class', () => {
  const bounds = [HEALTHY, 'at-least-once(events.healthy)', 'at-least-once(events.down)'];
  expect(verdicts(bounds, { 'nodes.events.params.retryFor': '5s' })).toEqual([
    'fail',
    'pass',
    'pass',
    'fail',
  ]);
});

test('a bound on the worst key finds the customers that a percentile of all messages hides', () => {
  const bounds = [
    'p50(events.done) < 1s',
    'p50(events.done.worst-key) < 1s',
    'p50(events.done.healthy.worst-key) < 1s',
  ];
  const settings = {
    'clients.app.keys': 'uniform(50)',
    'nodes.events.params.retryFor': '5s',
    'nodes.senders.calls.customers.timeout': '1s',
  };
  expect(verdicts(bounds, settings)).toEqual(['fail', 'pass', 'fail', 'pass']);
  const { json } = command('run', { continue: 'false', expect: '[lag(events.healthy.worst-key) < 5s]' });
  expect(result.parse(json).expectations[0]!.observed).toMatch(/longest lag .* for key \d+/);
});

test('size needs more slots than the 17.7 that are busy on average', () => {
  const { answer } = sizingResult.parse(
    command('size', { continue: 'false' }, '--vary', 'nodes.events.params.prefetch=12..30', '--runs', '5')
      .json,
  );
  expect(answer?.number).toBeGreaterThan(17.7);
  expect(answer?.number).toBeLessThan(26);
});

test('limit names the limit per key of the selected class', () => {
  // Each of the 10 keys can complete 2 deliveries per 100 ms. The keys that are down or slow are always at their limit.
  const settings = {
    duration: '20s',
    continue: 'false',
    keyClasses: '{ down: top(1), slow: top(1), healthy: rest }',
    'clients.app.keys': 'uniform(10)',
  };
  const { json } = command('limit', settings, '--runs', '5');
  const { resources, answer } = limitResult.parse(json);
  expect(resources![0]!.resource).toBe('per-key limit of class healthy');
  expect(answer?.number).toBeGreaterThan(100);
  expect(answer?.number).toBeLessThan(200);
}, 60_000);

test.each([
  ['p99(events.done.helthy) < 1s', 'did you mean healthy?'],
  ['lag(events.helthy) < 1s', 'did you mean healthy?'],
  ['p99(events.healthy) < 1s', 'did you mean events.done.healthy?'],
  ['p99(events.worst-key) < 1s', 'events.done'],
])('%s is an error', (bound, hint) => {
  expect(JSON.stringify(load(FILE, { expect: JSON.stringify([bound]) }))).toContain(hint);
});
