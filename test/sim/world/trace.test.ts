/** Traces record the outcome of each message in a window, without affecting the run. */

import { describe, expect, test } from 'vitest';
import { EventDigest } from '../../../src/experiment/run/determinism/event-digest.js';
import { crash, start } from '../../../src/sim/world/lifecycle.js';
import type { Rule } from '../../../src/sim/world/network.js';
import { createTrace } from '../../../src/sim/world/trace.js';
import {
  addListeners,
  at,
  type Ctx,
  constant,
  createWorld,
  MS,
  modelOf,
  numbered,
} from '../../support/world.js';

const noop = modelOf({ numbered: (_s: unknown, _m: unknown, ctx: Ctx) => ctx.track('heard', 'yes') });

function timeline(traced: boolean, link = {}) {
  const trace = traced ? createTrace(2 * MS, 20 * MS) : undefined;
  const events = new EventDigest();
  const world = createWorld({ trace, link, onEvent: events.note.bind(events) });
  world.addGroup({ name: 'db', count: 1, model: noop });
  addListeners(world, 1, 'app');
  const rule: Rule = { action: 'drop', blocks: () => true, affected: 0, held: [] };
  const send = (instant: number) => at(world, instant, () => world.send(1, 0, numbered(1)));
  send(MS / 2); // before the window
  send(5 * MS);
  at(world, 7 * MS, () => crash(world, world.nodes[0]!, 0));
  send(8 * MS); // to a node that is down
  at(world, 10 * MS, () => start(world, world.nodes[0]!));
  at(world, 11 * MS, () => world.network.rules.push(rule));
  send(12 * MS);
  at(world, 13 * MS, () => world.network.lift(rule));
  send(30 * MS); // after the window
  world.run(40 * MS, 1000);
  return { trace, digest: events.glance() };
}

describe('a trace', () => {
  test('records when each message in its window was received, or why it was not', () => {
    const { trace } = timeline(true);
    expect(trace!.messages).toEqual([
      { from: 1, to: 0, message: numbered(1), sentAt: 5 * MS, receivedAt: 6 * MS, fate: 'delivered' },
      {
        from: 1,
        to: 0,
        message: numbered(1),
        sentAt: 8 * MS,
        receivedAt: undefined,
        fate: 'down',
        missedAt: 9 * MS,
      },
      { from: 1, to: 0, message: numbered(1), sentAt: 12 * MS, receivedAt: undefined, fate: 'partition' },
    ]);
    expect(trace!.marks.map(({ at: t, text }) => [t / MS, text])).toEqual([
      [7, 'down'],
      [7, 'crash'],
      [10, 'restart'],
    ]);
  });

  test('includes messages that arrive in its window but were sent earlier, held or not', () => {
    const trace = createTrace(20 * MS, 30 * MS);
    const world = createWorld({ trace, link: { latency: constant(15 * MS) } });
    world.addGroup({ name: 'db', count: 1, model: noop });
    addListeners(world, 1, 'app');
    const rule: Rule = { action: 'hold', blocks: () => true, affected: 0, held: [] };
    const send = (instant: number, n: number) => at(world, instant, () => world.send(1, 0, numbered(n)));
    send(3 * MS, 1); // arrives before the window
    send(6 * MS, 2); // arrives in it
    at(world, 7 * MS, () => world.network.rules.push(rule));
    send(8 * MS, 3); // released in time to arrive in the window
    at(world, 12 * MS, () => world.network.lift(rule));
    at(world, 22 * MS, () => world.network.rules.push(rule));
    send(23 * MS, 4); // sent in the window, and still held at the end
    world.run(40 * MS, 1000);
    const seen = trace.messages.map(({ sentAt, receivedAt, fate }) => [
      sentAt / MS,
      receivedAt === undefined ? fate : receivedAt / MS,
    ]);
    expect(seen).toEqual([
      [6, 21],
      [8, 27],
      [23, 'held'],
    ]);
  });

  test('records losses and corruption', () => {
    for (const [link, fate] of [
      [{ loss: 1 }, 'loss'],
      [{ corrupt: 1 }, 'corrupt'],
    ] as const)
      expect(timeline(true, link).trace!.messages[0]).toMatchObject({ receivedAt: undefined, fate });
  });

  test('does not affect the run', () => {
    expect(timeline(true).digest).toBe(timeline(false).digest);
    expect(timeline(true).digest).not.toBe(timeline(true, { loss: 1 }).digest);
  });

  test('keeps messages up to its limit, and counts the rest', () => {
    const trace = createTrace(0, MS);
    for (let i = 0; i < 20_010; i++) trace.message(0, 1, numbered(i), 0, 1, 'delivered');
    for (let i = 0; i < 20_003; i++) trace.mark(0, 0, 'x');
    expect([trace.messages.length, trace.marks.length, trace.left]).toEqual([20_000, 20_000, 13]);
  });
});
