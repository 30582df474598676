/** Pilot runs determine one warm-up for all runs, which removes the initial transient and no more. */
import { describe, expect, test } from 'vitest';
import { needsPilots, PILOTS, pilot, settleWarmUp, withWarmUp } from '../../../src/experiment/run/warm-up.js';
import { runJob, runOne } from '../../../src/experiment/run-one.js';
import { models, parsed, queueText, results, rowIn } from '../../support/queues.js';

const SEEDS = ['1', '2', '3', '4', '5'];
const settled = (text: string) => withWarmUp(parsed(text), models, SEEDS);

describe('MSER-5', () => {
  test('chooses a short warm-up for a lightly loaded queue', () => {
    const scenario = settled(queueText({ arrivals: 'poisson(300/s)', warmUp: 'mser-5' }));
    expect(scenario.warmUpBy).toEqual({ kind: 'mser-5', found: 'found' });
    expect(scenario.warmUp).toBeLessThan(0.1 * scenario.duration);
  });

  test('removes the initial transient of a closed system whose clients start simultaneously', () => {
    // 200 clients send in the first instant. It takes seconds until their requests are spread over time.
    const text = (warmUp: string) =>
      queueText({
        station: 'servers: 4, service: exponential(20ms)',
        arrivals: 'closed(think=exponential(2s))',
        clients: ', count: 200',
        warmUp,
        duration: '60s',
      }).replace('think=exponential(2s)', 'think=uniform(1900ms, 2100ms)');
    const scenario = settled(text('mser-5'));
    expect(scenario.warmUpBy).toEqual({ kind: 'mser-5', found: 'found' });
    expect(scenario.warmUp).toBeGreaterThan(1e9);
    const found = rowIn(results(scenario, 3).result.rows, 'wait', 'server')!;
    const cold = rowIn(results(parsed(text('0s')), 3).result.rows, 'wait', 'server')!;
    expect(found.value!).toBeLessThan(0.9 * cold.value!);
  });

  test('reports that the run ends before the queue reaches a steady state', () => {
    const scenario = settled(queueText({ arrivals: 'poisson(1300/s)', warmUp: 'mser-5' }));
    expect(scenario.warmUpBy).toEqual({ kind: 'mser-5', found: 'late' });
    const { verdict, reasons } = results(scenario, 2).result;
    expect(verdict).toBe('fail');
    expect(reasons).toMatchObject([{ kind: 'growing backlog' }, { kind: 'warm-up', isLate: true }]);
    expect(reasons[0]).not.toHaveProperty('backlog.queueLimit');
  });

  test('uses the response times of stations if there are no clients', () => {
    const text = queueText({ warmUp: 'mser-5' }).replace(
      /clients:[\s\S]*/,
      '  source: { model: queueing/source, params: { interarrival: exponential(2ms), upstream: server } }\n',
    );
    const scenario = settled(text);
    expect(scenario.warmUpBy).toEqual({ kind: 'mser-5', found: 'found' });
    expect([...pilot(parsed(text), models, '1').series.keys()]).toEqual(['server.servers']);
  });
});

describe('a warm-up given as a number of operations', () => {
  test('ends when the slowest pilot run has completed that many', () => {
    const text = queueText({ arrivals: 'poisson(500/s)', warmUp: '2000 operations' });
    const pilots = SEEDS.map((seed) => pilot(parsed(text), models, seed));
    const scenario = settleWarmUp(parsed(text), pilots);
    expect(scenario.warmUp).toBe(Math.max(...pilots.map(({ reachedAt }) => reachedAt!)) + 1);
    // At 500/s, 2,000 arrivals take 4 s. The 99.9 % tolerance is 3.29 * 4 / sqrt(2000) = 0.3 s.
    for (const { reachedAt } of pilots) expect(Math.abs(reachedAt! / 1e9 - 4)).toBeLessThan(0.3);
    const { ok } = { ok: rowIn(results(scenario, 2).result.rows, 'ok', 'users')!.value! };
    expect(ok).toBeLessThan(500 * 20 - 1500);
  });

  test('that is never reached makes the result inconclusive', () => {
    const scenario = settled(queueText({ warmUp: '1000000 operations' }));
    expect(scenario.warmUpBy).toMatchObject({ found: 'too few' });
    expect(results(scenario, 1).result.verdict).toBe('inconclusive');
  });
});

test('a scenario that needs pilot runs cannot be measured before they have run', () => {
  const scenario = parsed(queueText({ warmUp: 'mser-5' }));
  expect(needsPilots(scenario)).toBe(true);
  expect(runJob({ scenario, models }, '1').kind).toBe('pilot');
  expect(() => runOne(scenario, models, '1')).toThrow('the warm-up is known');
  expect(runJob({ scenario: withWarmUp(scenario, models, SEEDS), models }, '1').kind).toBe('finished');
});

test('an explicit warm-up needs no pilot runs, and only a computed warm-up has a row', () => {
  const scenario = parsed(queueText({}));
  expect(withWarmUp(scenario, models, SEEDS)).toBe(scenario);
  expect(rowIn(results(scenario, 1).result.rows, 'warm-up', 'run')).toBeUndefined();
  const found = settled(queueText({ warmUp: '100 operations' }));
  expect(rowIn(results(found, 1).result.rows, 'warm-up', 'run')!.value).toBe(found.warmUp / 1e6);
});

test('only the first five seeds determine the warm-up', () => {
  const scenario = parsed(queueText({ warmUp: 'mser-5' }));
  const many = withWarmUp(scenario, models, [...SEEDS, '6', '7', '8']);
  expect(many.warmUp).toBe(withWarmUp(scenario, models, SEEDS).warmUp);
  expect(SEEDS).toHaveLength(PILOTS);
});
