/** The outbox relay and the traffic of a log, in `estimate` and in `run`, against values that are derived here. */
import { describe, expect, test } from 'vitest';
import { estimated } from '../../../generator/estimated.js';
import { evaluated } from '../../../support/evaluated.js';
import { metered } from '../../../support/metered.js';

describe('the outbox relay', () => {
  const CDC = `duration: 22s
warmUp: 2s
network: { latency: 0.25ms }
nodes:
  postgres: { model: database, params: { cores: 8, service: 0.6ms, outbox: cdc, upstream: cdc } }
  cdc: { model: streaming/log, count: 3, params: { partitions: 12, linger: 50ms } }
  indexer: { model: streaming/consumer, count: 3, params: { log: cdc, handlers: 4, operations: [ wait 8ms ] } }
clients:
  users: { target: postgres, arrivals: poisson(600/s), operations: { write: 100% }, keys: "zipf(50k, 0.8)", history: false }
`;
  /** A wave takes the linger time, and one round trip each to the leader and to its followers. */
  const WAVE_S = 0.05 + 4 * 0.000_25;

  /** The mean number of waves of distinct keys in a batch of 100 keys, drawn from the exact law of Zipf. */
  function wavesPerBatch(): number {
    let total = 0;
    const upTo = Array.from({ length: 50_000 }, (_, i) => (total += (i + 1) ** -0.8));
    let state = 1;
    const drawKey = () => {
      state = (state * 48_271) % 2_147_483_647;
      let low = 0;
      let high = upTo.length;
      while (low < high) {
        const middle = (low + high) >> 1;
        if (upTo[middle]! < (total * state) / 2_147_483_647) low = middle + 1;
        else high = middle;
      }
      return low;
    };
    let waves = 0;
    for (let batch = 0; batch < 2000; batch++, waves++) {
      let wave: number[] = [];
      for (const key of Array.from({ length: 100 }, drawKey)) {
        if (wave.includes(key)) [wave, waves] = [[], waves + 1];
        wave.push(key);
      }
    }
    return waves / 2000;
  }
  const capacity = 100 / (wavesPerBatch() * WAVE_S);

  const firstOf = (keys: string) => {
    const { resources, load } = estimated(CDC, { 'clients.users.keys': keys });
    const { group, resource, saturatesAt } = resources[0]!;
    return { name: `${group} ${resource}`, capacity: load * saturatesAt! };
  };

  test('with skewed keys it saturates first, at one wave of distinct keys per round trip', () => {
    const first = firstOf('zipf(50k, 0.8)');
    expect(first.name).toBe('postgres outbox');
    expect(Math.abs(first.capacity / capacity - 1)).toBeLessThan(0.03);
  });

  test('with one key it publishes one message at a time, and without repeated keys it is not the bottleneck', () => {
    expect(firstOf('uniform(1)').capacity * WAVE_S).toBeCloseTo(1, 1);
    expect(firstOf('scan(50k)').name).toMatch(/^indexer /);
  });

  // The runs have about 90 and 45 full batches, so their standard errors are about 2 % and 3 %.
  test('an overloaded relay publishes at that rate', () => {
    const { completed, utilisation } = metered(CDC)['postgres outbox']!;
    expect(Math.abs(completed / capacity - 1)).toBeLessThan(0.1);
    expect(utilisation).toBeGreaterThan(0.95);
  });

  test('at half of that rate a run reports it as half busy, although its batches are small', () => {
    const half = metered(CDC, { 'clients.users.arrivals': `poisson(${Math.round(capacity / 2)}/s)` });
    expect(Math.abs(half['postgres outbox']!.utilisation! / 0.5 - 1)).toBeLessThan(0.1);
  });
});

describe('the traffic of a log', () => {
  const LOG = `duration: 5s
warmUp: 1s
regions: { us: {} }
network: { price: { betweenZones: $0.02/GB } }
nodes:
  api: { model: service, params: { operations: [ publish kafka ] }, price: { transfer: $0.02/GB } }
  kafka: { model: streaming/log, count: 3, params: { partitions: 48, linger: 0ms }, price: { transfer: $0.02/GB } }
  reader: { model: streaming/consumer, params: { log: kafka, operations: [ wait 0.1ms ] } }
clients:
  users: { target: api, arrivals: constant(200/s), operations: { write: 100% }, keys: scan(4800) }
`;
  /** The monthly cost of these bytes for each record. */
  const costOf = (bytes: number) => (200 * bytes * 730 * 3600 * 0.02) / 1e9;
  /** Each of two followers gets the record of 1 kB with a header of 64 bytes, and asks for more with another header. */
  const REPLICATION = 2 * (1000 + 64 + 64);
  /** The responses to the publish, to the fetch and to the commit have 256 bytes each, and the fetch returns the record. */
  const RESPONSES = 3 * 256 + 1000;

  test('every copy of a record is billed with the size of the record, by both commands', () => {
    const billed = evaluated(LOG).record.costs!;
    const { groups } = estimated(LOG);
    for (const [group, item, bytes] of [
      ['kafka', 'transfer', REPLICATION + RESPONSES],
      // The followers are in other zones, and so are api and reader for two of three leaders.
      ['kafka', 'transfer between zones', REPLICATION + (2 / 3) * RESPONSES],
      ['api', 'transfer', 256 + 1000 + 256],
    ] as const) {
      const inRun = billed.find((each) => each.group === group && each.item === item)!;
      const inEstimate = groups.find(({ name }) => name === group)!.costs.find((each) => each.item === item)!;
      // Heartbeats and fetches that find no record add a little.
      for (const { perMonth } of [inRun, inEstimate])
        expect(Math.abs(perMonth / costOf(bytes) - 1), `${group} ${item}`).toBeLessThan(0.03);
    }
  });
});
