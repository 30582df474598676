/** The brokers of a log: durability, duplicates, batching, retention and memory. */
import { expect, test } from 'vitest';
import type { Cluster } from '../../../models/streaming/log/cluster.js';
import type { Partition } from '../../../models/streaming/log/partition.js';
import { log } from '../../../models/streaming/log.js';
import { linearizableIn } from '../../../src/analysis/check/linearizable-object.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { summarise } from '../../../src/experiment/run/summary.js';
import { evaluated, parsed } from '../../support/evaluated.js';
import { hunted } from '../../support/hunted.js';
import { models, textOf } from '../../support/small-scenario.js';

const text = (params: string, more = '', client = '') => `duration: 4s
nodes:
  kafka: { model: streaming/log, count: 3, params: { heartbeat: 100ms, nodeTimeout: 300ms, ${params} } }
network: { latency: 2ms }
clients:
  app: { target: kafka, arrivals: constant(250/s), operations: { publish: 100% }, ${client} }
${more}`;

const batchesOf = ({ log }: Partition) => log.read(log.start, log.end, Infinity);

/** Runs a scenario, and returns its verdicts and the first partition. `started` runs when a broker starts. */
function run(scenario: string, started?: (cluster: Cluster) => void) {
  let cluster!: Cluster;
  const init: typeof log.init = (durable, ctx) => {
    const state = log.init(durable, ctx);
    ({ cluster } = state);
    started?.(cluster);
    return state;
  };
  const { verdicts } = evaluated(scenario, {}, new Map([...models, [log.name, { ...log, init }]]));
  const partition = cluster.firstTopic[0]!;
  return { verdicts, cluster, partition, records: batchesOf(partition).flatMap(({ records }) => records) };
}

const NO_LOSS = 'expect: [max(kafka.lost-writes) <= 0]';

test.each([
  ["requiredAcks: '1'", 'fail'],
  ['requiredAcks: all', 'pass'],
])('with %s, the check for records lost in a crash of the leader is a %s', (acks, verdict) => {
  const faults = 'faults: [{ at: 1s, for: 1s, crash: leader(kafka) }]';
  const scenario = text(`${acks}, linger: 0ms, minInsyncReplicas: 2`, `${faults}\n${NO_LOSS}`);
  expect(verdictsOf(scenario)).toEqual([verdict]);
});

test('an unclean election loses committed records, and a clean one waits for the leader', () => {
  const faults = `faults: [{ at: 0.5s, for: 1.5s, crash: kafka/2 }, { at: 0.5s, for: 1.5s, crash: kafka/3 }, { at: 1.9s, for: 1s, crash: kafka/1 }]`;
  const verdicts = (isUnclean: boolean) =>
    verdictsOf(text(`flushInterval: 0s, uncleanElection: ${isUnclean}`, `${faults}\n${NO_LOSS}`));
  expect([verdicts(true), verdicts(false)]).toEqual([['fail'], ['pass']]);
});

test('a retried publish is appended once only with idempotence', () => {
  const duplicates = (idempotence: boolean) => {
    const { records } = run(text(`idempotence: ${idempotence}`, '', 'count: 3, timeout: 8ms, attempts: 2'));
    expect(new Set(records.map(({ id }) => id)).size).toBeGreaterThan(990);
    return records.length - new Set(records.map(({ id }) => id)).size;
  };
  expect(duplicates(true)).toBe(0);
  expect(duplicates(false)).toBeGreaterThan(100);
});

test('a batch closes when it is full, or after linger', () => {
  const size = (params: string) => batchesOf(run(text(params)).partition)[5]!.records.length;
  expect([size('linger: 1s, batchSize: 10KB'), size('linger: 18ms')]).toEqual([10, 5]);
});

test.each(['retention: 1s', 'retentionSize: 250KB'])('%s keeps the records of the last second', (params) => {
  const { partition, records } = run(text(params));
  // Retention is applied at each heartbeat, and 25 records arrive between two of them.
  expect(partition.highWatermark - partition.start).toBeGreaterThan(240);
  expect(records.length).toBeLessThan(285);
});

test('records are freed once every reader has passed them', () => {
  const { partition, records } = run(text('flushInterval: 100ms'), ({ firstTopic: [first] }) => {
    first!.retain('fast', 900);
    first!.retain('slow', 800);
  });
  expect(partition.start).toBe(800);
  expect(records.length).toBeLessThan(205);
});

test('a restarted broker catches up and leads its partitions again', () => {
  const faults = 'faults: [{ at: 1s, for: 1s, crash: kafka/1 }]';
  const { partition } = run(text('minInsyncReplicas: 2, leaderRebalance: 1s', faults));
  expect(partition).toMatchObject({ leader: partition.replicas[0], inSync: { length: 3 }, epoch: 3 });
});

test.each([
  ['400ms', 'pass'],
  ['30s', 'fail'],
])('with replicaLagTime %s, progress soon after a long loss of packets is a %s', (time, verdict) => {
  // The retransmissions of a connection that is not reopened are at 3 s and 6.2 s.
  const scenario = `
duration: 6s
nodes:
  kafka: { model: streaming/log, count: 3, params: { minInsyncReplicas: 2, heartbeat: 100ms, replicaLagTime: ${time} } }
clients:
  shop: { target: kafka, from: 4.5s, arrivals: constant(20/s), operations: { publish: 100% }, timeout: 200ms }
faults: [{ at: 0s, for: 3.5s, degrade: kafka, to: kafka, loss: 100% }]
expect: [ progress(shop) within 500ms ]`;
  expect(verdictsOf(scenario)[0]).toBe(verdict);
});

test.each([
  ['minInsyncReplicas: 4', 'at most replicas (3)'],
  ['replicas: 5, minInsyncReplicas: 4', 'at most the number of brokers (3)'],
  ['retentionSize: 1B', 'at least recordSize'],
])('%s is an error with a position', (params, expected) => {
  expect(parsed(text(params))).toMatchObject({
    problems: [{ line: 3, expected: expect.stringContaining(expected) }],
  });
});

test('a rolling restart fails no publish if the brokers shut down, and at least 30 % if they are killed', () => {
  const clean = textOf('streaming/broker-restart.yaml');
  const failed = (scenario: string) => {
    const { operations } = evaluated(scenario).record.clients[0]!;
    const ended = operations.filter(({ invokedAt }) => invokedAt < 29e9);
    return ended.filter(({ outcome }) => outcome !== 'ok').length / operations.length;
  };
  expect(failed(clean)).toBe(0);
  // Each broker is down for 4 s. The publishes of the first 3 s cannot succeed, give or take one arrival.
  const killed = failed(clean.replaceAll(/.*f: shut-down.*\n/g, ''));
  expect(killed).toBeGreaterThan((3 * 2.95) / 30);
  expect(killed).toBeLessThan((3 * 4) / 30);
});

test('brokers that all shut down keep their unflushed records, and brokers that all crash do not', () => {
  const stop = [1, 2, 3].map((i) => `{ at: 1.${i}s, request: kafka/${i}, f: shut-down }, `).join('');
  const verdicts = (first: string) =>
    verdictsOf(
      text('minInsyncReplicas: 2', `faults: [${first}{ at: 1.5s, for: 1s, crash: kafka }]\n${NO_LOSS}`),
    );
  expect([verdicts(stop), verdicts('')]).toEqual([['pass'], ['fail']]);
});

test('late messages stop a log whose nodeTimeout is shorter than their delay, until the network recovers', () => {
  const late = 'mixture(90% 1ms, 10% uniform(100ms, 1500ms))';
  const { record } = evaluated(textOf('streaming/log-hunt.yaml'), {
    duration: '6s',
    faults: `[{ at: 0s, for: 3s, degrade: kafka, to: kafka, latency: "${late}" }]`,
  });
  const succeeded = (from: number, to: number) => {
    const sent = record.clients[0]!.operations.filter(({ invokedAt }) => invokedAt >= from && invokedAt < to);
    return sent.filter(({ outcome }) => outcome === 'ok').length / sent.length;
  };
  // The last late message arrives at 4.5 s.
  expect([succeeded(1e9, 3e9), succeeded(5e9, 5.5e9)]).toEqual([0, 1]);
});

test('a hunt finds no violation with safe settings', () => {
  expect(hunted('streaming/log-hunt.yaml', {}, 40)).toMatchObject({ failures: {}, missed: [] });
});

function verdictsOf(scenario: string) {
  const read = parsed(scenario);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { record } = simulate(read.scenario, models, { seed: '1', freeze: true });
  return summarise(read.scenario, record, linearizableIn(new Map())).evaluations.map(
    ({ verdict }) => verdict,
  );
}
