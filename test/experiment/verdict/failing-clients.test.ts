/** Clients that never succeed fail the run, with an explanation. Rates cover only the time in which clients send. */
import { describe, expect, test } from 'vitest';
import { summary } from '../../../reports/pages/run-page.js';
import { parsed, results, rowIn } from '../../support/queues.js';

const reported = (client: string, more = '') =>
  results(
    parsed(`
name: A shop
duration: 10s
network: { latency: 0s }
nodes: { shop: { model: service, params: { operations: [ wait 100ms ] } } }
clients: { app: { target: shop, arrivals: constant(50/s), operations: { order: 100% }, ${client} } }
${more}`),
    1,
  );

describe('clients that never succeed', () => {
  const shortTimeout = 'timeout: 50ms';
  const reason = { kind: 'no success', client: 'app', failed: 0, timeouts: { count: 499, shortest_s: 0.05 } };

  test('fail a run that has no expectations', () => {
    const { result } = reported(shortTimeout);
    expect([result.verdict, result.reasons]).toEqual(['fail', [reason]]);
    expect(reported('timeout: 150ms').result).toMatchObject({ verdict: 'pass', reasons: [] });
  });

  test('are reported along with a failed expectation, unless their failure was expected', () => {
    const failing = reported(shortTimeout, 'expect: [ p99(app) < 200ms ]').result;
    expect(failing.reasons).toEqual([{ kind: 'expectation', expectation: failing.expectations[0] }, reason]);
    expect(failing.expectations[0]).toMatchObject({ verdict: 'fail', metric: { missing: 'timeout' } });
    expect(reported(shortTimeout, 'expect: [ error-rate(app) > 99% ]').result).toMatchObject({
      verdict: 'pass',
    });
    // An expectation that passes for another group does not suppress the failure.
    expect(reported(shortTimeout, 'expect: [ p90(shop) < 200ms ]').result.reasons).toEqual([reason]);
  });

  test('are reported with the errors that they received', () => {
    const { result } = reported('timeout: 1s', 'faults: [ { at: 0s, fail: shop } ]');
    expect(result.reasons).toEqual([
      { kind: 'no success', client: 'app', failed: 499, error: 'internal error' },
    ]);
  });
});

test('a rate covers only the time in which clients send requests', () => {
  const rate = (client: string) => rowIn(reported(client).result.rows, 'throughput', 'app')!.value;
  // Requests are sent every 20 ms, starting at 20 ms. The last five responses arrive at the end of the period or after it.
  expect(rate('timeout: 1s')).toBeCloseTo(494 / 10, 5);
  expect(rate('from: 4s, until: 6s')).toBeCloseTo(94 / 2, 5);
});

test('a percentile is undefined if it falls among the failed operations', () => {
  const faults = 'faults: [ { at: 1s, for: 1s, fail: shop } ]';
  const { expectations } = reported('timeout: 1s', `${faults}\nexpect: [ p99(app) < 200ms ]`).result;
  expect(expectations[0]!.metric).toMatchObject({ value: null, missing: 'failed', population: 499 });
  expect(expectations[0]!.observed).toMatch(/^no p99.* 1 % failed.* 90\.0 % of 499 .*too few$/);
});

test('the summary says where to find the rows that do not fit in the terminal', () => {
  const data = reported('timeout: 1s');
  const rows = Array.from({ length: 500 }, (_, i) => [`row ${i}`]);
  const tables = [{ title: 'Rows', columns: [{ title: 'Row' }], rows, note: '' }];
  const shown = (files: Readonly<Record<string, string>>) => {
    const text = summary(
      { ...data, tables, result: { ...data.result, files } },
      { width: 80, color: false, verbose: true },
    );
    return /and .* more rows, in (.*)/.exec(text)?.[1];
  };
  expect(shown({ result: 'out/result.json' })).toBe('result.json');
  expect(shown({ result: 'out/result.json', report: 'out/report.html' })).toBe('the report');
});
