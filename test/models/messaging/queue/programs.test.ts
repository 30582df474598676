/** Orders, counts and times as measured on NATS 2.9.10 and BullMQ 6.7.12. */
import { describe, expect, test } from 'vitest';
import { burst, type Experiment, experiment } from './rig.js';

const hold = { does: 'hold' } as const;

describe('nats-jetstream', () => {
  const on = (given: Experiment) => experiment({ like: 'nats-jetstream', consumers: { x: hold }, ...given });
  const fetch = (at: string, count: number) => ({
    at,
    request: 'q',
    f: 'fetch-messages',
    value: { 'x/1': count },
  });

  test('each message has its own timer, and redeliveries come before new messages', () => {
    expect(on({ publish: [...burst(1, 1), ...burst(1, 21)], lasts: 65 }).times()).toEqual([
      1, 21, 31, 51, 61,
    ]);
    expect(
      on({
        params: { pull: true },
        publish: burst(12),
        faults: [fetch('1s', 3), fetch('34s', 10)],
        lasts: 35,
      }).order(),
    ).toBe('1..3 1*..3* 4..10');
  });

  test('max_ack_pending stops a consumer, and 1 keeps the order through a loss', () => {
    expect(on({ publish: burst(1300) }).order()).toBe('1..1000');
    const { order, times } = on({
      params: { maxUnacked: 1, visibilityTimeout: '1s' },
      publish: burst(3, 1),
      consumers: { x: { ...hold, until: 1.5 }, y: {} },
    });
    expect([order(), times()]).toEqual(['1 1* 2 3', [1, 2, 2, 2]]);
  });

  test('the duplicate window runs from the stored message, even if that is purged', () => {
    const { times, order } = on({
      params: { deduplicate: '2s', deduplicateBy: 'key' },
      publish: [{ at: 1, count: 20, every: 0.3, keys: 'uniform(1)' }],
      consumers: { x: { from: 2 } },
      faults: [{ at: '1.1s', request: 'q', f: 'purge-queue' }],
      lasts: 7,
    });
    expect([order('confirmed'), times()]).toEqual(['1..20', [3.1, 5.2]]);
  });

  test('backoff keeps its order, and may repeat a value', () => {
    const params = { visibilityTimeouts: ['5s', '5s', '1s'], maxDeliveries: 5 };
    expect(on({ params, publish: burst(1, 0.01), lasts: 20 }).times()).toEqual([0, 5, 10, 11, 12]);
  });

  test('backoff applies to timeouts, not to nak', () => {
    const given = {
      params: { visibilityTimeouts: ['1s', '3s', '5s'], maxDeliveries: 6 },
      publish: burst(1, 0.01),
      lasts: 40,
    };
    expect(on(given).times()).toEqual([0, 1, 4, 9, 14, 19]);
    expect(on({ ...given, consumers: { x: { does: 'fail' } } }).times()).toEqual([0, 0, 0, 0, 0, 0]);
  });

  test('"in progress" starts the whole wait again', () => {
    const params = { visibilityTimeout: '2s', renewEvery: '1.5s', onFailure: 'ignore' };
    expect(
      on({ params, publish: burst(1, 0.01), consumers: { x: { takes: 1.6, does: 'fail' } } }).times(),
    ).toEqual([0, 3.5]);
  });

  test('a late ack of the first delivery ends the second', () => {
    const order = (more = {}) =>
      on({
        params: { visibilityTimeout: '1s', ...more },
        publish: burst(1),
        consumers: { x: { takes: 1.5 }, y: hold },
      }).order();
    expect([order(), order({ lateAck: 'ignore' })]).toEqual(['1 1*', '1 1* 1* 1*']);
  });
});

describe('bullmq', () => {
  const on = (given: Omit<Experiment, 'publish'>, at = 1) =>
    experiment({ like: 'bullmq', publish: burst(1, at), lasts: 140, ...given });

  test('the backoff doubles', () => {
    expect(
      on({
        params: { maxDeliveries: 5, backoff: '1s', backoffFactor: 2 },
        consumers: { x: { does: 'fail' } },
      }).times(),
    ).toEqual([1, 2, 4, 8, 16]);
  });

  test.each([1, 6, 12, 24])('the job of a worker that dies at %d s restarts at the second check', (at) => {
    expect(on({ consumers: { x: { ...hold, until: at + 0.1 }, y: {} } }, at).times('y')).toEqual([60]);
  });

  test('a worker that starts at the death takes 60 s, and the second stall fails the job', () => {
    const { times, events } = on({ params: { maxDeliveries: 3 }, consumers: { x: { does: 'crash' } } });
    expect(times()).toEqual([1, 61.1]);
    expect(events('dropped')).toMatchObject([{ outcome: 'it stalled too often' }]);
  });

  test('a long job keeps its lock; one that blocks its worker runs twice and fails', () => {
    const worker = { prefetch: 1, takes: 4 };
    const orders = (renewEvery: string) =>
      ['x', 'y', 'dropped'].map(
        on({
          params: { visibilityTimeout: '1s', checkEvery: '1s', renewEvery },
          consumers: { x: worker, y: worker },
          lasts: 10,
        }).order,
      );
    expect(orders('500ms')).toEqual(['1', '', '']);
    expect(orders('none')).toEqual(['1', '1*', '1']);
  });
});
