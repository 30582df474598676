/** The verdict, cause, bottleneck and time windows that the overview reports for backlogs. */

import { describe, expect, test } from 'vitest';
import { recorded, resourceAt, service, station } from '../../sim/spans/followed.js';
import { diagnose } from './diagnose.js';

describe('one consumer of six partitions, which get 60 records a second', () => {
  const run = (work: string, rest: object = {}) =>
    diagnose(
      ['1'],
      {
        a: service(['publish log']),
        log: { model: 'streaming/log', params: { partitions: 6 } },
        w: { model: 'streaming/consumer', params: { log: 'log', operations: [`compute ${work}`] } },
        spare: service(['wait 1ms']),
      },
      { arrivals: 'poisson(60/s)', keys: 'zipf(100, 1)' },
      { duration: '60s', ...rest },
    );
  const PAUSE = { faults: [{ at: '5s', for: '25s', pause: 'w' }] };

  test('fails if it is overloaded, although the backlog of each partition rises and falls', async () => {
    expect((await run('29ms')).report.result).toMatchObject({
      verdict: 'fail',
      steadiness: { kind: 'growing' },
    });
    expect((await run('10ms')).report.result.verdict).toBe('pass');
  });

  test('shows the backlog of its busiest partition', async () => {
    const { system } = (await run('2ms', PAUSE)).report.result;
    // The pause leaves 1,500 records in six partitions.
    expect(resourceAt(system!, 'w', 'partitions').queueMax).toBeGreaterThan(1500 / 6);
  });

  test('misses a bound on lag because of a fault only if it keeps up without the fault', async () => {
    const resultOf = async (work: string) =>
      (await run(work, { ...PAUSE, expect: ['lag(w) < 20s'] })).report.result;
    const overloaded = await resultOf('22ms');
    const healthy = await resultOf('2ms');
    expect(overloaded.cause).toMatchObject({ symptom: 'lag(w) < 20s', faults: [] });
    expect(overloaded.steadiness.kind).toBe('growing');
    expect(healthy.cause!.faults).toEqual(['pause w at 5s for 25s']);
  });
});

describe('a queue whose consumer completes ten messages a second', () => {
  const run = (arrivals: string, rest: object = {}, params: object = {}) =>
    diagnose(
      ['1'],
      {
        a: service(['publish q']),
        q: { model: 'messaging/queue', params: { consumers: 'w', prefetch: 2, ...params } },
        w: service(['wait 100ms'], {}, { threads: 1 }),
      },
      { arrivals },
      { duration: '40s', ...rest },
    );

  test('is overloaded by a fault only if it keeps up without the fault', async () => {
    const causeOf = async (arrivals: string, fault: object) =>
      (await run(arrivals, { faults: [fault] })).report.result.cause;
    const symptom = 'a backlog keeps growing';
    expect(await causeOf('constant(15/s)', { at: '5s', for: '3s', crash: 'a' })).toMatchObject({
      symptom,
      faults: [],
    });
    expect(await causeOf('constant(5/s)', { at: '5s', pause: 'w' })).toMatchObject({
      symptom,
      faults: ['pause w at 5s'],
    });
  });

  test('is overloaded for as long as it rejects messages, and not only until it is full', async () => {
    const limited = (arrivals: string) =>
      run(arrivals, { expect: ['availability(users) > 99%'] }, { queueLimit: 30 });
    const always = await limited('constant(20/s)');
    const once = await limited('profile(0s 2/s, 5s 2/s, 5s 20/s, 20s 20/s, 20s 2/s)');
    const isRejecting = (from: number) =>
      [always, once].map((each) => recorded(each, 'users operations errors', from, from + 4)! > 0);
    expect([isRejecting(15), isRejecting(24)]).toEqual([
      [true, true],
      [true, false],
    ]);
  });
});

test('a bound that holds by far has a tick without a caveat, also if the statistics omit its value', async () => {
  const textsOf = async (arrivals: string) => {
    const rest = { duration: '60s', expect: ['p99(users) < 10s'] };
    const { result, screen } = await diagnose(
      ['1'],
      { a: station({ service: 'exponential(10ms)' }) },
      { arrivals },
      rest,
    );
    const { missing } = result.rows.find(({ of, quantile }) => of === 'users' && quantile === 0.99)!;
    return [/✓ p99(?!.*(rough|too short))/.test(screen), missing === 'too short'];
  };
  expect(await textsOf('poisson(85/s)')).toEqual([true, true]);
  expect(await textsOf('poisson(20/s)')).toEqual([true, false]);
});
