/** Which part of a run the metrics cover, and when a run continues after its duration. */
import { describe, expect, test } from 'vitest';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { models, parsed } from '../../support/queues.js';
import { resultOf } from '../../support/result-of.js';

const observed = (text: string) =>
  resultOf(text).expectations.map((each) => Number.parseFloat(each.observed));

describe.each([true, false])('throughput (history: %s)', (history) => {
  const overload = (clients: string, more: string) => `
duration: 4s
nodes:
  api: { model: service, params: { threads: 1, operations: [ compute 10ms ] } }
clients:
  users: { target: api, arrivals: constant(200/s), operations: { get: 100% }, timeout: 60s, history: ${history}${clients} }
${more}`;

  test.each([
    ['', ''],
    ['', 'warmUp: 2s'],
    [', until: 2s', ''],
  ])('equals the capacity in overload: %j %j', (clients, more) => {
    const [rate] = observed(overload(clients, `${more}\nexpect: [ "throughput(users) > 110/s" ]`));
    expect(rate).toBeGreaterThan(98);
    expect(rate).toBeLessThanOrEqual(100);
  });

  test('counts a response during a fault only if it arrives during the fault', () => {
    const [during, outside] = observed(
      overload(
        '',
        `faults: [ { at: 1s, for: 1s, pause: api } ]
expect: [ "throughput(users) > 1/s during faults", "throughput(users) > 1/s outside faults" ]`,
      ),
    );
    expect(during).toBeLessThanOrEqual(1);
    expect(outside).toBeGreaterThan(98);
    expect(outside).toBeLessThan(101);
  });
});

const queue = (work: string, more: string) => `
nodes:
  jobs: { model: messaging/queue, params: { consumers: workers, prefetch: 1000 } }
  workers: { model: service, params: { operations: [ wait ${work} ] } }
clients:
  api: { target: jobs, arrivals: constant(10/s), operations: { job: 100% } }
${more}`;

describe('the warm-up', () => {
  const afterOutage = (warmUp: string) =>
    resultOf(
      queue(
        '10ms',
        `duration: 10s
warmUp: ${warmUp}
faults: [ { at: 0s, for: 3s, crash: workers } ]
expect: [ "max(jobs.done) < 1s", "lag(workers) < 1s" ]`,
      ),
    ).expectations;

  test.each([
    ['6s', 40],
    ['2.9s', 71],
  ])('of %s is excluded from measures and lag, as are the messages published during it', (warmUp, count) => {
    expect(afterOutage(warmUp)).toMatchObject([{ verdict: 'pass', checked: count }, { verdict: 'pass' }]);
  });

  test('does not hide an outage after it', () => {
    expect(afterOutage('1s')).toMatchObject([{ verdict: 'fail' }, { verdict: 'fail' }]);
  });

  test('keeps a measure that is recorded only at the start', () => {
    const { expectations } = resultOf(`
duration: 2s
warmUp: 1s
nodes:
  ring: { model: partitioning/placement, params: { keys: 100 } }
expect: [ "mean(ring.fullest) >= 1" ]`);
    expect(expectations).toMatchObject([{ verdict: 'pass', checked: 1 }]);
  });
});

describe('the duration of a run', () => {
  const endOf = (text: string) => simulate(parsed(text), models, { seed: '1' }).record.endedAt / 1e9;

  test('is not extended for consumers that no client waits for', () => {
    const text = queue('3s', 'duration: 5s');
    expect(endOf(text)).toBeLessThan(5.01);
    expect(resultOf(text).extended).toBeUndefined();
  });

  test('is extended for a resource that an expectation names, and the extension is reported', () => {
    const text = queue('3s', 'duration: 5s\nexpect: [ "max(workers) < 4s" ]');
    expect(endOf(text)).toBeGreaterThan(7.9);
    expect(resultOf(text).extended).toMatch(/5\.00 s to 7\.9\d s.* at workers/);
  });
});
