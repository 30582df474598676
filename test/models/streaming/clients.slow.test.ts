/**
 * The presets against measurements of the client libraries: how many records are processed twice or never after a second
 * consumer has taken over. A count that depends on the commit timer may be anything up to 5 s of work.
 */
import { expect, test } from 'vitest';
import { consumed, P } from './consumer-runs.js';

const POLL = 'librdkafka@2.14';
const FLOWING = 'librdkafka-flowing@2.14';
const PROMISE = 'librdkafka-promise@2.14';
const KAFKAJS = 'kafkajs@2.2';

const publishes = (records: readonly (readonly [at: string, f: string, key?: number])[]) =>
  `{ target: kafka, count: 1000, schedule: ${JSON.stringify(records.map(([at, f, key = 0]) => ({ at, f, key })))} }`;

const base = (like: string) => ({
  [`${P}.like`]: like,
  [`${P}.autoOffsetReset`]: 'earliest',
  'nodes.kafka.params.topics': '{ orders: 1 }',
  expect: '[ at-least-once(billing) ]',
});

/** The consumers start at 1 s with a backlog. The first one gets the partition. */
const backlog = (like: string, records: number, fault: string, duration: string) => ({
  ...base(like),
  duration,
  'clients.shop.arrivals': 'constant(2000/s)',
  'clients.shop.until': '900ms',
  'clients.shop.maxOperations': `${records}`,
  faults: `[ { at: 0s, for: 1s, crash: billing }, ${fault} ]`,
});

/** With 25 ms for each record, the 20th is processed from 1.48 s to 1.51 s. */
const hang = (by: number) =>
  `{ at: 1495ms, for: ${Math.ceil(by * 0.01 * 1000)}ms, slow: billing/1, by: ${by} }`;

test.each([
  [POLL, 1, 50],
  [PROMISE, 1, 50],
  [KAFKAJS, 0, 0],
])('%s, killed at 10 records per second, repeats from %i to %i', (like, least, most) => {
  const { twice, never } = consumed({
    ...base(like),
    [`${P}.operations`]: '[ wait 1ms ]',
    'clients.shop.arrivals': 'constant(10/s)',
    faults: '[ { at: 12.77s, crash: billing/1 } ]',
  });
  expect(never).toBe(0);
  expect(twice).toBeGreaterThanOrEqual(least);
  expect(twice).toBeLessThanOrEqual(most);
});

test.each([
  [POLL, 1, 200, 0],
  [PROMISE, 1, 200, 0],
  [KAFKAJS, 300, 300, 0],
  [FLOWING, 0, 0, 700],
])('%s, killed after 300 of a backlog of 1000, repeats from %i to %i', (like, least, most, lost) => {
  const { twice, never, messages } = consumed(backlog(like, 1000, '{ at: 8525ms, crash: billing/1 }', '50s'));
  const first = messages.filter(({ deliveries: [each] }) => each?.to === 'billing/1' && each.status === 'ok');
  expect(first).toHaveLength(300);
  expect(never).toBe(lost);
  expect(twice).toBeGreaterThanOrEqual(least);
  expect(twice).toBeLessThanOrEqual(most);
});

test.each([
  [POLL, 0, 1],
  [PROMISE, 0, 0],
  [KAFKAJS, 19, 0],
])('%s, killed while the 20th record hangs, repeats %i and loses %i', (like, twice, never) => {
  const result = consumed(backlog(like, 100, `${hang(3500)}, { at: 9.5s, crash: billing/1 }`, '30s'));
  expect(result).toMatchObject({ twice, never, verdicts: [never > 0 ? 'fail' : 'pass'] });
});

test.each([
  [POLL, 0, 13.4],
  [PROMISE, 1, 20.4],
  [KAFKAJS, 20, 11],
])('%s, whose 20th record takes 35 s, repeats %i', (like, twice, measured) => {
  const result = consumed({
    ...backlog(like, 400, hang(3500), '50s'),
    [`${P}.maxPollInterval`]: '8s',
    // The other consumer learns of the rebalance from a heartbeat. In the measurements, this delay fell into the 5 s for
    // which the mock broker held each rebalance.
    [`${P}.heartbeat`]: '500ms',
  });
  expect(result).toMatchObject({ twice, never: 0 });
  const second = result.messages.flatMap(({ deliveries }) =>
    deliveries.filter(({ to }) => to === 'billing/2'),
  );
  const takeover = Math.min(...second.map(({ sent }) => sent.at)) / 1e9 - 1.49;
  expect(Math.abs(takeover - (measured - 5))).toBeLessThan(1);
});

test.each([
  [POLL, 10],
  [PROMISE, 10],
  [KAFKAJS, 0],
])(
  '%s, starting at the latest offset, loses what a quiet partition gets between two owners',
  (like, most) => {
    const busy = Array.from({ length: 28 }, (_, i) => [`${200 + 500 * i}ms`, 'orders'] as const);
    const between = ['orders', 'quiet'].flatMap((f) => Array.from({ length: 10 }, () => ['15s', f] as const));
    const settings = {
      ...base(like),
      [`${P}.autoOffsetReset`]: 'latest',
      [`${P}.subscribe`]: '[ orders, quiet ]',
      'nodes.billing.count': '1',
      'nodes.kafka.params.topics': '{ orders: 1, quiet: 1 }',
      'clients.shop': publishes([...busy, ...between]),
      faults: '[ { at: 14s, for: 2s, crash: billing } ]',
    };
    const { twice, never } = consumed(settings);
    expect(never).toBe(10);
    expect(twice).toBeLessThanOrEqual(most);
    expect(consumed({ ...settings, [`${P}.autoOffsetReset`]: 'earliest' }).never).toBe(0);
  },
);

test.each([
  ['every broker leads one of its partitions', 1, 8, 0],
  ['a broker leads none of them', 2, 1, 1],
])('KafkaJS with a record that outlasts the session, if %s', (_, brokers, rounds, last) => {
  const { messages } = consumed({
    ...base(KAFKAJS),
    duration: '65s',
    keyClasses: '{ slow: top(1), quick: rest }',
    'nodes.billing.count': '1',
    'nodes.kafka.count': `${brokers}`,
    [`${P}.operations`]: '[ by class: { slow: [ wait 9s ] } ]',
    'clients.shop': publishes([1, 0, 2].map((key, i) => [`${100 + 10 * i}ms`, 'orders', key] as const)),
    faults: '[ { at: 0s, for: 1s, crash: billing } ]',
  });
  // A round takes 9 s. There were 6 rounds in the measurements, because the mock broker also held each rebalance.
  expect(messages.map(({ deliveries }) => deliveries.length)).toEqual([rounds, rounds, last]);
});

/** The time in s for which a record of a quiet partition waits, if it arrives when 100 of a backlog are processed. */
function quietWait(like: string, records: number, each: number, more = {}): number {
  const at = 1000 + 100 * each;
  const { messages } = consumed({
    ...backlog(like, records, '', `${at + (records + 200) * each}ms`),
    'nodes.billing.count': '1',
    'nodes.kafka.params.topics': '{ orders: 1, quiet: 1 }',
    'nodes.kafka.params.batchSize': '10KB',
    [`${P}.subscribe`]: '[ orders, quiet ]',
    [`${P}.operations`]: `[ wait ${each}ms ]`,
    [`${P}.maxPollRecords`]: '1000',
    'clients.shop.arrivals': 'constant(5000/s)',
    'clients.shop.count': '100',
    'clients.late': publishes([[`${at}ms`, 'quiet']]),
    ...more,
  });
  const {
    publishes: [sent],
    deliveries: [delivered],
  } = messages.at(-1)!;
  return (delivered!.sent.at - sent!.sent.at) / 1e9;
}

test.each([1, 2])(
  'with KafkaJS and %i handlers, a quiet partition waits for the rest of a hot batch',
  (handlers) => {
    const wait = quietWait(KAFKAJS, 2500, 10, { [`${P}.handlers`]: `${handlers}` });
    // 900 records of 10 ms remain. The measured time is 10 s, within 20 %.
    expect(wait).toBeCloseTo(9, 0);
    expect(quietWait('none', 2500, 10, { [`${P}.handlers`]: '2' })).toBeLessThan(0.1);
  },
);

test.each([POLL, PROMISE, FLOWING])('with %s, a quiet partition waits for the whole backlog', (like) => {
  expect(quietWait(like, 3000, 1)).toBeCloseTo(2.9, 1);
  expect(quietWait(like, 3000, 1, { [`${P}.fetchAhead`]: 'by-partition' })).toBeLessThan(1);
});

// In librdkafka 2.14.1, a record counts as consumed when it is handed out. This was measured for polls of one record and for
// the flowing mode. The counts for other polls follow from that rule.
test.each([
  [{ [`${P}.maxPollRecords`]: '1' }, 1],
  [{ [`${P}.maxPollRecords`]: '50' }, 50 - 19],
  [
    {
      [`${P}.maxPollRecords`]: '50',
      'nodes.kafka.params.topics': '{ orders: 4 }',
      'clients.shop.maxOperations': '300',
    },
    50 - 19,
  ],
  [{ [`${P}.pollAfter`]: 'batch' }, 100 - 19],
  [{ [`${P}.maxPollRecords`]: '50', [`${P}.commitOffsets`]: 'after-work' }, 0],
])('librdkafka with %j, killed while the 20th record hangs, loses %i', (settings, never) => {
  const killed = backlog(POLL, 100, `${hang(3500)}, { at: 9.5s, crash: billing/1 }`, '30s');
  expect(consumed({ ...killed, ...settings })).toMatchObject({
    never,
    verdicts: [never > 0 ? 'fail' : 'pass'],
  });
});

test('a poll of librdkafka spans many fetches, and is lost in a crash but not in a rebalance', () => {
  const lostWith = (fault: string) =>
    consumed({
      ...base(POLL),
      duration: '90s',
      'nodes.kafka.params.topics': '{ orders: 4 }',
      [`${P}.maxPollRecords`]: '100',
      [`${P}.operations`]: '[ wait 200ms ]',
      'clients.shop.until': '10s',
      faults: `[ { at: 0s, for: 12s, crash: billing/2 }, ${fault} ]`,
    }).never;
  expect(lostWith('{ at: 11s, crash: billing/1 }')).toBeGreaterThan(10);
  expect(lostWith('')).toBe(0);
});
