/** Statements beside the verdict that were once wrong for a question of the corpus. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { triggersOf } from '../../src/experiment/collapse/triggers.js';
import { advised, decided } from '../support/advice.js';
import { evaluated } from '../support/evaluated.js';
import { models } from '../support/small-scenario.js';

const question = (name: string) => readFileSync(new URL(`${name}.yaml`, import.meta.url), 'utf8');
const ONCE = { runs: 1 };

test.each([
  ['call-rate(api -> flags) < 10/s during faults', 0],
  ['error-rate(api -> flags) < 10% during faults', 1],
])('the failure of %s needs %i faults', async (bound, count) => {
  const faults = '[{ at: 2s, for: 3s, partition: isolate(flags) }]';
  const { result } = await advised(
    question('services/breaker'),
    { duration: '6s', faults, expect: `[${bound}]` },
    ONCE,
  );
  expect(result.cause!.faults).toHaveLength(count);
});

test('a timeout counts as one only on the edge where it expires', () => {
  const { flows } = evaluated(question('services/layered-retries'), {
    duration: '15s',
    faults: '[{ at: 10s, slow: auth, by: 100 }]',
  }).record.timeSeries;
  const timedOut = flows.filter(({ cells }) => cells.some((cell) => cell?.reasons?.has('timeout')));
  expect(timedOut).toMatchObject([{ kind: 'edge', group: 'api' }]);
});

test.each([
  ['warm', 'pass'],
  ['cold', 'fail'],
])('with a %s start, a bound on the first hits in front of a service must %s', (start, verdict) => {
  const settings = { duration: '3s', 'nodes.cache.params.start': start, expect: '[hit-ratio(cache) > 35%]' };
  expect(evaluated(question('caching/ttl-quota'), settings).verdicts).toEqual([verdict]);
});

test.each([
  ['caching/ttl-quota', true],
  ['caching/cache-shards-disk', false],
])('whether the cache of %s can be emptied is %s', (name, isEmptied) => {
  const { scenario } = evaluated(question(name), { duration: '1s' });
  expect(triggersOf({ scenario, models, rate: 1 }).some(({ kind }) => kind === 'empty')).toBe(isEmptied);
});

test('the cost after a ramp is that of six nodes', async () => {
  const { followUp } = await decided(question('scaling/autoscale-ramp-cost'), {}, ONCE);
  expect(followUp!.laterCost).toBeCloseTo(6 * 0.1 * 730, 0);
});

test('a release has its own phase', async () => {
  const { phases } = await decided(question('releases/canary-behind-retries'), {}, ONCE);
  expect(phases!.columns.map(({ kind }) => kind)).toEqual(['before', 'change', 'after']);
});

test('the default number of slots is named if it loads the nodes unevenly', async () => {
  const { assumed } = await decided(question('caching/cache-shards-disk'), { duration: '10s' }, ONCE);
  expect(assumed!.map(({ setting }) => setting)).toContain('nodes.kv.params.slots');
});
