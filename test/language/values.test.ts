/** Every kind of value reads back as it is printed, alone and inside a scenario, and as engineers type it. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import * as format from '../../src/analysis/format.js';
import { quantileNamed } from '../../src/kernel/text.js';
import { parseDistribution, printDistribution, quantile } from '../../src/language/distributions/index.js';
import { parseExpression, show } from '../../src/language/expression.js';
import { expandSuffix } from '../../src/language/large-number.js';
import { withPlainQuantities } from '../../src/language/loose-quantity.js';
import { NOTHING_OUTSIDE } from '../../src/language/outside.js';
import { printCpu, printMemory, readCpu, readMemory } from '../../src/language/pod-quantity.js';
import { parseQuantity, type ReadKind } from '../../src/language/quantity.js';
import { withoutBound } from '../../src/scenario/expectations/keyword.js';
import { quantityPattern } from '../../src/scenario/setting-schema.js';
import { parseValues, withPlainRanges } from '../../src/scenario/sweep-values.js';
import { sweptNumbers } from '../../src/scenario/swept-number.js';
import { parseVary, scaled, textOf } from '../../src/scenario/vary.js';
import { parsed } from '../support/evaluated.js';

const SEEDED = { seed: 7, numRuns: 200 };

/** Numbers from 1 to 10^digits, evenly spread over the magnitudes. */
const upTo = (digits: number) => fc.integer({ min: 0, max: 1000 * digits }).map((n) => 10 ** (n / 1000));

function amountOf(kind: ReadKind, text: string): number | string | undefined {
  const read = parseQuantity(kind, text);
  return read.ok ? read.value : read.problem.hint;
}

test.each<[string, ReadKind, (value: number) => string, fc.Arbitrary<number>]>([
  ['a duration', 'duration', format.formatDuration, upTo(15).map(Math.round)],
  ['a long time', 'time', format.formatDuration, upTo(19)],
  ['an instant', 'duration', format.formatInstant, upTo(9).map((n) => 1e6 * Math.round(n))],
  ['a rate', 'rate', format.formatRate, upTo(12).map((n) => n / 1000)],
  ['a ratio', 'ratio', format.formatRatio, upTo(8).map((n) => 1 / n)],
  ['an availability', 'ratio', format.formatNines, upTo(6).map((n) => 1 - 0.5 / n)],
  ['a size', 'size', format.formatBytes, upTo(15).map(Math.round)],
  ['memory', 'size', format.formatMebibytes, upTo(9).map((n) => 1000 * n)],
  ['a bandwidth', 'bandwidth', format.formatBitRate, upTo(13)],
])('%s reads back to three digits: alone, as an argument, and in an editor', (_, kind, print, values) => {
  const property = fc.property(values, (value) => {
    const text = print(value);
    expect(Math.abs(Number(amountOf(kind, text)) / value - 1)).toBeLessThan(0.0051);
    expect(amountOf(kind, withPlainQuantities(text))).toBe(amountOf(kind, text));
    expect(parseExpression(`f(${text}, ${text})`)).toMatchObject({
      value: { args: [{ value: { text } }, { value: { text } }] },
    });
    expect(text).toMatch(new RegExp(quantityPattern(kind)));
  });
  fc.assert(property, SEEDED);
});

test('counts, percentiles, CPU and memory read back exactly', () => {
  const property = fc.property(
    upTo(15).map(Math.round),
    fc.integer({ min: 1, max: 999_999 }),
    (count, parts) => {
      expect(Number(expandSuffix(format.formatCount(count)))).toBe(count);
      expect(quantileNamed(format.formatQuantile(parts / 1e6))).toBe(parts / 1e6);
      expect(readCpu(printCpu(parts / 1000))).toEqual({ ok: true, value: parts / 1000 });
      expect(readMemory(printMemory(count))).toEqual({ ok: true, value: count });
      const shown = readMemory(format.formatMebibytes(parts * 2 ** 20));
      expect(shown).toEqual({ ok: true, value: parts * 2 ** 20 });
    },
  );
  fc.assert(property, SEEDED);
});

test.each<[ReadKind, string, number | string]>([
  ['duration', '1h30m', 5400e9],
  ['duration', '1m 30.5s', 90.5e9],
  ['duration', '20 seconds', 20e9],
  ['duration', '30m1h', '"m1h" is not one of the units ns, us, µs, ms, s, m, min, h, d'],
  ['rate', '1000 rps', 1000],
  ['rate', '10k QPS', 10_000],
  ['rate', '1000 req/s', 1000],
  ['rate', '120 rpm', 2],
  ['rate', '2K/s', 'did you mean 2k/s?'],
  ['rate', '5m/s', '"m/s" is not one of the units /s, k/s, M/s, /ms, /min, /m, /h, /d'],
  ['ratio', '99,9%', 'use a decimal point: 99.9%'],
  ['ratio', '99,999 %', 'use a decimal point: 99.999 %'],
  ['bandwidth', '1Gb/s', 'did you mean 1Gbit/s?'],
  ['bandwidth', '1GBps', 'did you mean 1GB/s?'],
  ['bandwidth', '1mbps', 'did you mean 1Mbit/s?'],
  ['bandwidth', '1gb/s', 'did you mean 1GB/s or 1Gbit/s?'],
  ['size', '512Mi', 'did you mean 512MiB?'],
  ['size', '8Mb', '"Mb" is not one of the units B, kB, KB, MB, GB, TB, PB, KiB, MiB, GiB, TiB, PiB'],
])('the %s %s gives %s', (kind, text, expected) => {
  expect(amountOf(kind, text)).toBe(expected);
});

test.each(['erlang(3,200ms)', 'zipf(100,100)', 'f([1,250m])'])('the comma of %s separates', (text) => {
  const read = parseExpression(text);
  expect(read.ok && show(read.value)).toBe(text.replace(',', ', '));
});

function distribution(text: string) {
  const read = parseDistribution(text, { ...NOTHING_OUTSIDE, of: 'duration' });
  if (!read.ok) throw new Error(read.problem.expected);
  return read.value;
}

test('a lognormal distribution has any two percentiles that it is given', () => {
  const at = quantile(distribution('lognormal(p999=80 ms, p95=5 ms)'));
  expect([at(0.95) / 1e6, at(0.999) / 1e6]).toEqual([expect.closeTo(5), expect.closeTo(80)]);
  expect(printDistribution(distribution('lognormal(p50=1ms, p99=5ms)'))).toBe('lognormal(p50=1ms, p99=5ms)');
  expect(() => distribution('lognormal(p0.5=1ms, p0.99=5ms)')).toThrow('percentiles of at least 1');
  expect(() => distribution('lognormal(p50=5ms, p95=1ms)')).toThrow('a p95 that is at least p50');
  expect(() => distribution('lognormal(p50=1ms, p95=2ms, p99=9ms)')).toThrow('two percentiles');
});

const shop = (api: string, arrivals = 'poisson(10/s)', bounds = '') => `
nodes:
  api: { model: service, ${api} }
clients:
  users: { target: api, arrivals: ${arrivals} }
expect: [ ${bounds} ]`;

/** The scenario without the texts of its expectations, or its problems. */
function outcomeOf(text: string) {
  const read = parsed(text);
  if (!read.ok) return read.problems.map(({ path, hint }) => `${path}: ${hint}`);
  const { nodes, clients, expect: bounds } = read.scenario;
  return JSON.stringify({ nodes, clients, bounds }, (key, value) => (key === 'text' ? undefined : value));
}

test('a scenario with spaces, commas and units in words equals the plain one', () => {
  const steps = (a: string, b: string) => `params: { operations: [ compute ${a}, fail ${b} ] }`;
  const plain = outcomeOf(
    shop(
      steps('5ms', '1%'),
      'ramp(1200/s, 2000/s, over=90s)',
      'p99.9(users) < 1500ms, availability(users) > 99.9%, throughput(users) > 1100/s, p99.9(users -> api) < 1s',
    ),
  );
  const typed = outcomeOf(
    shop(
      steps('5 ms', '1 %'),
      'ramp(1,200/s, 2k rps, over=1m30s)',
      'p999(users) < 1,500 ms, availability(users) > 99.9 %, throughput(users) > 1,100/s, p999(users -> api) < 1 s',
    ),
  );
  expect(plain).toContain('"quantile":0.999');
  expect(typed).toBe(plain);
});

test('searches and sweeps find the number of such a value', () => {
  const varied = parseVary('arrivals', () => ({ text: 'poisson(1,200 rps)' }));
  expect(varied.ok && [varied.value.current, textOf(varied.value, 5)]).toEqual([1200, 'poisson(5/s)']);
  expect(scaled('compute 1,200 ms, wait 1m30s', 'duration', 2)).toBe('compute 2400ms, wait 180s');
  expect(sweptNumbers(['uniform(1 ms, 2 ms)', 'uniform(1 ms, 1m30s)'])).toEqual({
    unit: 'ms',
    numbers: [2, 90_000],
  });
  expect(parseValues('30 s..1m30s:3')).toEqual({ ok: true, value: ['30s', '60s', '90s'] });
  expect(parseValues('erlang(1..2:2,200ms)')).toEqual({
    ok: true,
    value: ['erlang(1,200ms)', 'erlang(2,200ms)'],
  });
  expect(withPlainRanges('erlang(1..3,200ms)')).toBe('erlang(1..3,200ms)');
  expect(withoutBound('p99(app) < 1,500 ms outside faults')).toBe('p99(app) outside faults');
});

test('an empty value is an error, unlike null and an empty section', () => {
  expect(outcomeOf(shop('count: , bandwidth: , params: { cores: }'))).toEqual(
    ['count', 'bandwidth', 'params.cores'].map((key) => `nodes.api.${key}: write a value, or remove the key`),
  );
  expect(parsed(`${shop('count: null, params: ')}\nfaults:`).ok).toBe(true);
});

test('an upper bound of 1 on a share needs a percent sign', () => {
  expect(outcomeOf(shop('', undefined, 'error-rate(users) < 1'))).toEqual([
    expect.stringContaining('write 1%'),
  ]);
  const bounds =
    'error-rate(users) < 1 %, error-rate(users) < 100%, error-rate(users) < 0.01, utilisation(api) < 1';
  expect(parsed(shop('', undefined, bounds)).ok).toBe(true);
});

test('a quantile in place of a percentile is refused as an upper bound', () => {
  expect(outcomeOf(shop('', undefined, 'p0.95(users) < 50 ms'))).toEqual([
    expect.stringContaining('write p95 '),
  ]);
  expect(parsed(shop('', undefined, 'p0.1(users) > 1ms, p1(users) < 50ms')).ok).toBe(true);
});

test('a merge key yields to own keys, and a later mapping to an earlier one', () => {
  const text = `
nodes:
  a: &a { model: service, count: 2, params: { cores: 4 } }
  b: &b { count: 5, <<: *a }
  c: { <<: [ *b, *a ] }`;
  const read = parsed(text);
  expect(read.ok && read.scenario.nodes.map(({ count, params }) => [count, params.cores])).toEqual([
    [2, 4],
    [5, 4],
    [5, 4],
  ]);
});
