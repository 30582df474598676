/** Importing Foretell's own traces recovers the scenario, and fits keep the mean and the tail of a sample. */
import { expect, test } from 'vitest';
import { simulateAndFollow } from '../../src/experiment/run/span-tracing.js';
import { fitDistribution } from '../../src/import/fit.js';
import { lawOf, parseDistribution } from '../../src/language/distributions/index.js';
import { NOTHING_OUTSIDE } from '../../src/language/outside.js';
import { otlpJson } from '../../src/sim/spans/otlp.js';
import { evaluated } from '../support/evaluated.js';
import { MS } from '../support/scenario.js';
import { models } from '../support/small-scenario.js';
import { imported } from './imported.js';

function lawIn(text: string) {
  const read = parseDistribution(text.replace(/^(compute|wait) /, ''), {
    ...NOTHING_OUTSIDE,
    of: 'duration',
  });
  if (!read.ok) throw new Error(text);
  return lawOf(read.value);
}

const ORIGINAL = `
duration: 60s
nodes:
  api:
    model: service
    count: 2
    params:
      threads: 4
      cores: 1
      operations:
        view: [compute exponential(4ms), parallel: [call stock, call prices], by chance: { 30%: [call db] }]
        buy: [compute 2ms, repeat 2: [call db]]
    calls: { db: { limit: pool(1) } }
  stock: { model: service, params: { operations: "wait uniform(5ms, 15ms)" } }
  prices: { model: service, params: { operations: [compute exponential(8ms), fail 5%] } }
  db: { model: service, params: { operations: wait 12ms } }
network: { latency: 1ms }
clients:
  users: { target: api, arrivals: poisson(80/s), operations: { view: 70%, buy: 30% }, history: false }`;

test('a busy system is recovered without its waiting', () => {
  const { traced, record } = simulateAndFollow(evaluated(ORIGINAL).scenario, models, { seed: '1' }, 'spans');
  const { tree, stepsOf } = imported(otlpJson(traced!.exported!, record.digest, '0'));
  const { view, buy } = stepsOf('api');
  const isNear = (value: number, truth: number, standardError: number) =>
    expect(Math.abs(value - truth)).toBeLessThan(3 * standardError);
  expect(buy).toEqual(['compute 2ms', { 'repeat 2': ['call db.buy'] }]);
  expect(view[1].parallel.sort()).toEqual(['call prices', 'call stock']);
  expect([tree.nodes.api.count, stepsOf('db').view, tree.network.links[0].latency]).toEqual([
    2,
    ['compute 12ms'],
    '1ms',
  ]);
  // The export holds about 1,200 operations, of which 840 are views.
  isNear(lawIn(view[0]).mean / MS, 4, 4 / 29);
  isNear(lawIn(stepsOf('stock')[0]).mean / MS, 10, 2.9 / 29);
  isNear(Number.parseFloat(Object.keys(view[2]['by chance'])[0]!), 30, 46 / 29);
  isNear(Number.parseFloat(stepsOf('prices')[1].slice('fail '.length)), 5, 22 / 29);
  isNear(Number(/[\d.]+/.exec(tree.clients.users.arrivals)), 80, 80 / 69);
  expect(tree.clients.users.arrivals).toMatch(/^poisson/);
  expect(tree.unknown).toEqual(
    expect.arrayContaining(['nodes.api.params.threads', 'nodes.api.calls.db.limit']),
  );
});

const sampleOf = (text: string) =>
  Array.from({ length: 4000 }, (_, i) => lawIn(text).quantile((i + 0.5) / 4000));

test.each([
  ['exponential(5ms)', 'exponential'],
  ['uniform(5ms, 15ms)', 'uniform'],
  ['lognormal(p50=28ms, p99=140ms)', 'lognormal'],
  ['mixture(95% lognormal(p50=1ms, p99=2ms), 5% lognormal(p50=200ms, p99=400ms))', 'mixture'],
])('the fit of %s keeps its form, its mean and its p99', (text, form) => {
  const fitted = fitDistribution(sampleOf(text));
  expect(fitted.split('(')[0]).toBe(form);
  expect(lawIn(fitted).mean / lawIn(text).mean).toBeCloseTo(1, 1);
  expect(lawIn(fitted).quantile(0.99) / lawIn(text).quantile(0.99)).toBeCloseTo(1, 1);
});

test('censored values restore the tail that a timeout has cut off', () => {
  const all = sampleOf('lognormal(p50=60ms, p99=250ms)');
  const values = all.filter((value) => value < 120 * MS);
  const censored = Array(all.length - values.length).fill(120 * MS);
  expect(lawIn(fitDistribution(values, { censored })).quantile(0.99) / (250 * MS)).toBeCloseTo(1, 1);
  expect(lawIn(fitDistribution(values)).quantile(0.99)).toBeLessThan(170 * MS);
});
