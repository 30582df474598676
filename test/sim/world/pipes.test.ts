/** Connections between nodes: ordering, retransmission, and crash notifications. */
import { expect, test } from 'vitest';
import { type Ctx, modelOf } from '../../support/world.js';
import { run } from '../calls/running.js';

/** Node a pings b every 100 ms for 2 s. Returns the replies and connection events, with their times in seconds. */
function pinged(more: string, connects = true) {
  const got: { what: string | number; at: number }[] = [];
  const note = (_: unknown, { kind, id }: { kind: string; id?: number }, ctx: Ctx) =>
    void got.push({ what: id ?? kind, at: ctx.monotonicClock() / 1e9 });
  const request = (_: unknown, { value }: { value: number }, ctx: Ctx) => {
    if (connects && value === 1) ctx.connect(1);
    ctx.send(1, { kind: 'ping', id: value });
  };
  run(
    `duration: 20s
nodes: { a: { model: pinger }, b: { model: service } }
clients: { app: { target: a, arrivals: constant(10/s), operations: { write: 100% }, maxOperations: 20 } }
${more}`,
    { pinger: modelOf({ request, pong: note, connected: note, disconnected: note }) },
  );
  return got;
}

const ALL = Array.from({ length: 20 }, (_, i) => i + 1);

test('messages arrive once and in order over a bad link', () => {
  const bad = `network: { links: [{ from: a, to: b, loss: 20%, duplicate: 20%, latency: 'uniform(0s, 1s)' }] }`;
  expect(pinged(bad).map(({ what }) => what)).toEqual(['connected', ...ALL]);
  expect(pinged(bad, false).map(({ what }) => what)).not.toEqual(ALL);
});

test('the pauses between retransmissions double (RFC 6298 §5.5)', () => {
  const got = pinged('faults: [{ at: 0.95s, for: 4s, partition: isolate(b) }]');
  expect(got.find(({ what }) => what === 10)!.at).toBeCloseTo(1 + 0.2 + 0.4 + 0.8 + 1.6 + 3.2, 1);
});

test('a crash and a restart are reported, and messages in between are lost', () => {
  const got = pinged('faults: [{ at: 0.25s, for: 1.7s, crash: b }]');
  expect(got.map(({ what }) => what)).toEqual(['connected', 1, 2, 'disconnected', 'connected', 20]);
});

test.each(['hold-next: b', 'hold: isolate(b)'])('%s blocks the connection until it ends', (fault) => {
  const got = pinged(`faults: [{ at: 0.95s, for: 4s, ${fault} }]`);
  expect(got.map(({ what }) => what)).toEqual(['connected', ...ALL]);
  expect(got.find(({ what }) => what === 10)!.at).toBeCloseTo(4.95, 2);
});
