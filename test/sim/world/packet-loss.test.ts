/** TCP repairs lost packets, which delays their messages. Datagrams are lost. */
import { expect, test } from 'vitest';
import { linearizableIn } from '../../../src/analysis/check/linearizable-object.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { summarise } from '../../../src/experiment/run/summary.js';
import { messageLossWarnings } from '../../../src/experiment/verdict/hazards/message-loss.js';
import { MILLISECOND, SECOND } from '../../../src/kernel/time.js';
import { evaluated } from '../../support/evaluated.js';
import { models, type Settings } from '../../support/small-scenario.js';

/** A call takes 10 ms unless a packet is lost. */
const CALLS = `duration: 5s
network: { latency: 5ms }
nodes:
  api: { model: service, params: { operations: [wait 0ms] } }
clients:
  users: { target: api, arrivals: constant(200/s), timeout: 2s, until: 2500ms, history: true }
`;

/** The latency of each call in ms, or Infinity if it has failed. */
const latenciesOf = (settings: Settings): number[] =>
  evaluated(CALLS, settings).record.clients[0]!.operations.map(({ outcome, invokedAt, completedAt }) =>
    outcome === 'ok' ? Math.round((completedAt! - invokedAt) / MILLISECOND) : Infinity,
  );

/** Expects that the share of the matching calls is within four standard errors of `share`. */
function expectShare(
  latencies: readonly number[],
  matches: (latency: number) => boolean,
  share: number,
): void {
  const { length } = latencies;
  const error = Math.abs(latencies.filter(matches).length / length - share);
  expect(error).toBeLessThan(4 * Math.sqrt((share * (1 - share)) / length));
}

test.each([
  ['the network', { 'network.packetLoss': '5%' }],
  ['a link', { 'network.links': '[{ from: users, to: api, packetLoss: 5% }]' }],
  ['a fault', { faults: '[{ at: 0s, degrade: api, packetLoss: 5% }]' }],
])('on %s, a lost packet delays a small message by 200 ms and a round trip', (_, settings) => {
  const latencies = latenciesOf(settings);
  expect(latencies).not.toContain(Infinity);
  expect(latencies.filter((each) => (each - 10) % 210 !== 0)).toEqual([]);
  expectShare(latencies, (each) => each > 10, 1 - 0.95 ** 2);
  expect(evaluated(CALLS, { ...settings, duration: '3s' }).record.engine.reason).toContain('packetLoss');
});

test('a lost message is not sent again', () => {
  expectShare(latenciesOf({ 'network.loss': '5%' }), (each) => each === Infinity, 1 - 0.95 ** 2);
});

test('a message of 100 packets is hit more often, but mostly repaired in one round trip', () => {
  const latencies = latenciesOf({ 'network.packetLoss': '1%', 'nodes.api.responseSize': '146000B' });
  expectShare(latencies, (each) => each === 20, (1 - 0.99 ** 99) * 0.99 ** 2);
  expectShare(latencies, (each) => each > 200, 1 - 0.99 ** 2);
});

test.each([
  ['data gets through at the first timeout after the fault', {}, 210 + 420 + 10],
  ['a handshake waits for 1 s', { 'clients.users.connection': 'tcp' }, 1010 + 20],
])('if all packets are lost for a while, %s', (_, settings, latency) => {
  const faults = '[{ at: 900ms, for: 400ms, degrade: api, packetLoss: 100% }]';
  expect(latenciesOf({ faults, 'clients.users.arrivals': 'trace([1s])', ...settings })).toEqual([latency]);
});

test('an ordered link stays in order, and its later messages reveal a loss before the timeout', () => {
  const { scenario } = evaluated(CALLS, { 'network.packetLoss': '2%', 'network.order': 'fifo' });
  const { trace } = simulate(scenario, models, { seed: '1', trace: { from: 0, to: 2 * SECOND } });
  const requests = trace!.messages.filter(({ message }) => message.kind === 'request');
  const arrivals = requests.map(({ receivedAt }) => receivedAt!);
  expect(arrivals).toEqual(arrivals.toSorted((a, b) => a - b));
  // The next request leaves after 5 ms, its acknowledgement takes 10 ms, and the retransmission 5 ms.
  const delays = new Set(
    requests.map(({ sentAt, receivedAt }) => Math.round((receivedAt! - sentAt) / MILLISECOND)),
  );
  expect(delays).toContain(20);
  expect(Math.max(...delays)).toBeLessThan(200);
});

test('an outage loses a message that waits for its retransmission', () => {
  const lossy = '{ at: 1001ms, for: 100ms, degrade: api, packetLoss: 100% }';
  const after = (fault: string) =>
    latenciesOf({
      faults: `[${lossy}, { at: 1100ms, for: 10ms, ${fault}: api }]`,
      'clients.users.arrivals': 'trace([1s])',
    });
  expect([after('crash'), after('outage')]).toEqual([[220], [Infinity]]);
});

test('a heartbeat is a datagram, and is lost for good', () => {
  const text =
    'duration: 20s\nnetwork: { packetLoss: 30% }\nnodes:\n  cluster: { model: coordination/heartbeats, count: 3 }';
  const { trace } = simulate(evaluated(text).scenario, models, {
    seed: '1',
    trace: { from: 0, to: 20 * SECOND },
  });
  const delays = trace!.messages
    .filter(({ from, to }) => from !== to)
    .map(({ sentAt, receivedAt = Infinity }) => (receivedAt - sentAt) / MILLISECOND);
  expect(new Set(delays)).toEqual(new Set([1, Infinity]));
  expectShare(delays, (each) => each === Infinity, 0.3);
});

test.each([
  ['calls time out under loss', { 'network.loss': '5%' }, [0.05]],
  ['calls time out under a fault with loss', { faults: '[{ at: 0s, degrade: api, loss: 10% }]' }, [0.1]],
  ['no call times out', { 'network.loss': '0.0001%' }, []],
  ['calls time out for another reason', { faults: '[{ at: 0s, pause: api }]' }, []],
])('whether a warning names packetLoss if %s', (_, settings, shares) => {
  const { scenario, record } = evaluated(CALLS, settings);
  const warnings = messageLossWarnings(scenario, [summarise(scenario, record, linearizableIn(new Map()))]);
  expect(warnings).toEqual(shares.map((share) => ({ kind: 'lost messages', share })));
});
