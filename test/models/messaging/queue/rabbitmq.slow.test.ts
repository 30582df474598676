/** Orders, counts and times as measured on one node of RabbitMQ 3.10.8. */

import { describe, expect, test } from 'vitest';
import { burst, type Experiment, experiment, flowsOf } from './rig.js';

const CLASSIC = 'rabbitmq@3.10';
const QUORUM = 'rabbitmq-quorum@3.10';
const hold = { does: 'hold' } as const;

describe.each([CLASSIC, QUORUM])('%s', (like) => {
  const on = (given: Experiment) => experiment({ like, ...given });

  test('the messages of a dead consumer return to the front of what is still ready', () => {
    const takenBy = (y: object) =>
      on({ publish: burst(100), consumers: { x: { ...hold, prefetch: 10, until: 1 }, y } }).order('y');
    expect(takenBy({ from: 2 })).toBe('1*..10* 11..100');
    expect(takenBy({ from: 0.5 })).toBe('11..100 1*..10*');
    expect(takenBy({ from: 0.59, prefetch: 10, takes: 0.02 })).toBe('11..40 1*..10* 41..100');
  });

  test('the first consumer gets all stored messages, and new messages are dispatched round-robin', () => {
    const late = { ...hold, from: 1 };
    expect(on({ publish: burst(100), consumers: { x: late, y: late } }).order('x')).toBe('1..100');
    expect(
      ['x', 'y', 'z'].map(on({ publish: burst(9), consumers: { x: hold, y: hold, z: hold } }).order),
    ).toEqual(['1 4 7', '2 5 8', '3 6 9']);
  });

  test('no prefetch means 2,000 in a quorum queue', () => {
    expect(on({ publish: burst(2100), consumers: { x: hold } }).order()).toBe(
      like === QUORUM ? '1..2000' : '1..2100',
    );
  });

  test('queueLimit counts ready messages; drop-head is exact', () => {
    const { order } = on({
      params: { queueLimit: 10 },
      publish: burst(30),
      consumers: { x: { ...hold, prefetch: 5 } },
    });
    expect(order('left')).toBe('1..5 21..30');
  });

  test('a consumer timeout of 5 s closes the channel 60 s after the delivery, with all that it holds', () => {
    const { order, times } = on({
      params: { visibilityTimeout: '5s' },
      publish: [...burst(1, 7), ...burst(1, 66)],
      consumers: { x: hold },
      lasts: 70,
    });
    expect([order(), times()]).toEqual(['1 2 1* 2*', [7, 66, 67, 67]]);
  });

  test('a TTL acts only at the head', () => {
    const params = { messageTtl: { a: '4s', b: '500ms', c: '1s', other: '0s' }, deadLetters: 'dead' };
    const publish = (names: string) => [...names].map((f) => ({ at: 1, count: 1, f }));
    const { order, times } = on({ params, publish: publish('abc'), lasts: 6 });
    expect([order('dead'), times('dead')]).toEqual(['1..3', [5, 5, 5]]);
    expect(on({ params, publish: publish('obo') }).order('left')).toBe('1..3');
    expect(on({ params, publish: publish('obo'), consumers: { x: { from: 2 } } }).order()).toBe('1 3');
  });

  test('a cycle of dead letters ends, unless a consumer rejects', () => {
    const nodes = { dead: { model: 'messaging/queue', params: { like, ttl: '200ms', deadLetters: 'q' } } };
    const publish = burst(1, 1);
    expect(on({ publish, params: { ttl: '200ms', deadLetters: 'q' } }).times('dropped')).toEqual([1.2]);
    const ring = flowsOf(on({ publish, nodes, params: { ttl: '200ms', deadLetters: 'dead' } }).record)[1]!
      .messages[0]!.dropped!;
    expect(ring.why).toContain('cycle');
    expect(ring.at / 1e9).toBeCloseTo(1.4, 1);
    expect(
      on({ publish, nodes, params: { deadLetters: 'dead' }, consumers: { x: { does: 'reject' } } }).events(
        'x',
      ),
    ).toHaveLength(15);
  });
});

test('a message is requeued at its original position (classic), at the back (quorum), or at the front (delivery limit)', () => {
  const order = (like: string, params = {}) =>
    experiment({
      like,
      params,
      publish: burst(3),
      consumers: { x: { from: 1, prefetch: 1, does: 'fail-once' } },
    }).order();
  expect(order(CLASSIC)).toBe('1 1* 2 2* 3 3*');
  expect(order(QUORUM)).toBe('1..3 1*..3*');
  expect(order(QUORUM, { maxDeliveries: 21 })).toBe('1 1* 2 2* 3 3*');
});

test('only a delivery limit ends the redeliveries', () => {
  const failing = (maxDeliveries: unknown) =>
    experiment({
      like: QUORUM,
      params: { maxDeliveries, deadLetters: 'dead' },
      publish: burst(1),
      consumers: { x: { does: 'fail' } },
      lasts: 1,
    });
  expect(['x', 'dead'].map(failing(4).order)).toEqual(['1 1* 1* 1*', '1']);
  expect(failing('unlimited').events('x').length).toBeGreaterThan(200);
});

test('a poison message causes the messages prefetched with it to be dropped too (RabbitMQ 4.2)', () => {
  const { order } = experiment({
    like: QUORUM,
    params: { maxDeliveries: 21 },
    publish: burst(30),
    consumers: { x: { from: 1, prefetch: 10, does: 'crash' } },
  });
  expect(order('dropped')).toBe('1..10');
});

test('reject-publish is exact in a classic queue, and lets bursts pass in a quorum queue', () => {
  const kept = (like: string, count: number, every = 0) =>
    experiment({
      like,
      params: { queueLimit: 10, overflow: 'reject-publish' },
      publish: [{ at: 1, count, every }],
    }).events('left').length;
  expect([kept(CLASSIC, 1000), kept(QUORUM, 30), kept(QUORUM, 30, 0.01)]).toEqual([10, 30, 11]);
  expect(kept(QUORUM, 1000)).toSatisfy((count: number) => count >= 182 && count <= 400);
});

test('a slow consumer keeps what it has prefetched', () => {
  const slow = (prefetch: number) =>
    experiment({
      like: CLASSIC,
      publish: burst(100),
      consumers: { x: { prefetch, takes: 0.05 }, y: { prefetch } },
    }).events('x').length;
  expect([1, 10, 50].map(slow)).toEqual([4, 10, 50]);
});
