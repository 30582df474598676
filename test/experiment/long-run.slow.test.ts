/** Bounds on times and queues are judged as of the long run: runs that grow or are too short prove little. */
import { describe, expect, test } from 'vitest';
import { parsed, type QueueText, queueText, resultOf } from './queues.js';

/** A verdict and what is told of it, by the text of each expectation. */
function evaluated(of: QueueText, ...expected: readonly string[]) {
  const more = `expect: [ ${expected.map((text) => `"${text}"`).join(', ')} ]`;
  const { expectations, reasons } = resultOf(parsed(queueText({ warmUp: '0s', more, ...of })), 1);
  return { verdicts: expectations.map(({ verdict }) => verdict), expectations, reasons };
}

describe('a backlog that grows', () => {
  const grows = { duration: '10s', arrivals: 'poisson(1300/s)' };
  test('keeps no bound from above, however far it is', () => {
    const { verdicts, expectations, reasons } = evaluated(
      grows,
      'mean(users) < 1h',
      'queue(server) < 1000000',
    );
    expect(verdicts).toEqual(['fail', 'fail']);
    expect(expectations[0]!.observed).toMatch(/, and growing$/);
    expect(reasons[0]).toMatch(/ so far, but the backlog of server grows without bound$/);
  });

  test('control: it keeps others, and a busy queue that does not grow keeps such a bound', () => {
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
  // 46 ms in the long run, and anything from 15 to 60 ms in three seconds.
  const busy = { duration: '3s', arrivals: 'poisson(900/s)' };
  test('leaves a bound near its figure open, with what it may be', () => {
    const { verdicts, expectations, reasons } = evaluated(busy, 'p99(users) < 50ms', 'p99(users) > 40ms');
    expect(verdicts).toEqual(['inconclusive', 'inconclusive']);
    expect(expectations[0]!.observed).toMatch(/ms, runs too short$/);
    expect(reasons[0]).toMatch(/, but the runs are too short; the steady-state value may be .* to .*$/);
  });

  test('control: it decides those far from it, and a long one decides all', () => {
    expect(evaluated(busy, 'p99(users) < 10s', 'p99(users) < 1ms').verdicts).toEqual(['pass', 'fail']);
    const long = { ...busy, duration: '300s' };
    expect(evaluated(long, 'p99(users) < 60ms', 'p99(users) > 35ms').verdicts).toEqual(['pass', 'pass']);
  });
});
