/** Bounds on latency and queue length apply to the steady state, which overloaded or short runs do not reach. */
import { describe, expect, test } from 'vitest';
import { parsed, type QueueText, queueText, resultOf } from '../../../support/queues.js';

/** The verdict and explanation of each expectation, keyed by its text. */
function evaluated(of: QueueText, ...expected: readonly string[]) {
  const more = `expect: [ ${expected.map((text) => `"${text}"`).join(', ')} ]`;
  const { expectations, reasons } = resultOf(parsed(queueText({ warmUp: '0s', more, ...of })), 1);
  return { verdicts: expectations.map(({ verdict }) => verdict), expectations, reasons };
}

describe('a backlog that grows', () => {
  const grows = { duration: '10s', arrivals: 'poisson(1300/s)' };
  test('satisfies no upper bound, however high', () => {
    const { verdicts, expectations, reasons } = evaluated(
      grows,
      'mean(users) < 1h',
      'queue(server) < 1000000',
    );
    expect(verdicts).toEqual(['fail', 'fail']);
    expect(expectations[0]!.observed).toMatch(/, and growing$/);
    expect(reasons[0]).toMatchObject({
      expectation: { reason: { kind: 'backlog', backlog: { group: 'server' } } },
    });
  });

  test('control: other bounds still pass, and a busy but stable queue satisfies the upper bound', () => {
    expect(evaluated(grows, 'mean(users) > 100ms', 'utilisation(server) > 95%').verdicts).toEqual([
      'pass',
      'pass',
    ]);
    expect(evaluated({ duration: '10s', arrivals: 'poisson(950/s)' }, 'mean(users) < 1h').verdicts).toEqual([
      'pass',
    ]);
  });
});

describe('a run that is too short', () => {
  // The steady-state p99 is 46 ms, but a run of three seconds measures between 15 and 60 ms.
  const busy = { duration: '3s', arrivals: 'poisson(900/s)' };
  test('is inconclusive for a bound near its value, and reports the possible range', () => {
    const { verdicts, expectations, reasons } = evaluated(busy, 'p99(users) < 50ms', 'p99(users) > 40ms');
    expect(verdicts).toEqual(['inconclusive', 'inconclusive']);
    expect(expectations[0]!.reason).toEqual({
      kind: 'too short',
      low: expect.toSatisfy((low: number) => low < 50),
      high: expect.toSatisfy((high: number) => high > 50),
    });
    expect(reasons[0]).toEqual({ kind: 'expectation', expectation: expectations[0] });
  });

  test('control: a short run decides distant bounds, and a long run also decides close ones', () => {
    expect(evaluated(busy, 'p99(users) < 10s', 'p99(users) < 1ms').verdicts).toEqual(['pass', 'fail']);
    const long = { ...busy, duration: '300s' };
    expect(evaluated(long, 'p99(users) < 60ms', 'p99(users) > 35ms').verdicts).toEqual(['pass', 'pass']);
  });
});
