/** A system that collapses by chance within 30 days fails, although no run sees that. */
import { expect, test } from 'vitest';
import { runOne } from '../../../../src/experiment/run-one.js';
import { decidedBy } from '../../../support/decided.js';
import { models, type Settings } from '../../../support/small-scenario.js';
import { RARE_COLLAPSE, scenarioOf } from '../../collapse/designs.js';

function verdictAt(rate: number, settings: Settings = {}) {
  const own = {
    'clients.c.arrivals': `poisson(${rate}/s)`,
    duration: '10min',
    expect: '[ "availability(c) > 99%" ]',
  };
  const plans = new Set<string>();
  const run = (scenario, seed) => {
    for (const key of ['forced', 'splitting']) if (scenario.plan?.[key]) plans.add(key);
    return runOne(scenario, models, seed, { histories: 'needed' });
  };
  return { ...decidedBy(run, scenarioOf(RARE_COLLAPSE, { ...own, ...settings }), 3), plans: [...plans] };
}

// An independent simulation gives 10.5 h at 7/s and 18 days at 6/s.
test('a mean time of a few days fails', () => {
  const { verdict, followUp } = verdictAt(6.5);
  expect([verdict, followUp.episodes]).toMatchObject(['fail', [{ name: 'collapse', lasts_s: null }]]);
  expect(Math.abs(Math.log2(followUp.episodes![0]!.every_s / (67 * 3600)))).toBeLessThan(1.5);
  expect(verdictAt(6.5, { continue: 'false' }).verdict).toBe('pass');
});

test('a mean time of years passes, and the result says that the system is vulnerable', () => {
  const { verdict, followUp } = verdictAt(4.8);
  expect([verdict, followUp.vulnerable?.group]).toEqual(['pass', 's']);
});

test.each<[string, Settings, string[]]>([
  ['nothing repeats work', { 'clients.c.attempts': '1' }, []],
  ['no queue comes near the timeout', { 'clients.c.timeout': '2min' }, []],
  ['the system recovers from a long queue', { 'clients.c.budget': 'throttling(10, 0.1)' }, ['forced']],
])('no splitting is needed if %s', (_, settings, plans) => {
  expect(verdictAt(6.5, settings)).toMatchObject({ verdict: 'pass', plans });
});
