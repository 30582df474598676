/** The state machine under random parameters and commands. */
import { expect, test } from 'vitest';
import type { Command, Deliver } from '../../../../models/messaging/queue/machine/commands.js';
import { restore, save } from '../../../../models/messaging/queue/machine/snapshot.js';
import { emptyQueue, type Setup } from '../../../../models/messaging/queue/machine/state.js';
import { apply } from '../../../../models/messaging/queue/machine.js';
import { type Params, params } from '../../../../models/messaging/queue/params.js';
import { createStreams } from '../../../../src/kernel/random.js';
import { effort } from '../../../support/effort.js';

type Pick = <T>(...options: T[]) => T;

function drawSetup(pick: Pick): Setup {
  const drawn = Object.entries(params).map(([name, spec]) => {
    if (spec.kind === 'choice') return [name, pick<string>(...spec.options)];
    if (spec.kind === 'count') return [name, pick(1, 3, 1000)];
    if (spec.kind === 'duration') return [name, pick(3, 10, 40)];
    return [name, spec.kind === 'flag' ? pick(true, false) : []];
  });
  const all: Params = Object.fromEntries(drawn);
  const seats = new Map(
    [0, 1, 2].map((number) => [number, { number, subscription: number % 2, prefetch: pick(1, 4) }]),
  );
  const onDisconnect = all.onTimeout === 'disconnect' ? 'requeue' : all.onDisconnect;
  return {
    params: {
      ...all,
      ack: 'manual',
      backoff: pick(0, 5),
      onDisconnect,
      maxUnackedPerKey: all.ordering === 'key' ? Infinity : pick(1, 2, Infinity),
      retryFor: pick(20, Infinity),
    },
    classes: ['gold'],
    classOf: (key) => Number(key === 1),
    weights: [1, 2.5],
    id: 9,
    subscriptions: 2,
    seats,
  };
}

const join = (consumer: number, epoch: number): Command => ({
  kind: 'join',
  consumer,
  channel: { home: 9, epoch, incarnation: 0 },
});

function drawCommand(pick: Pick, now: number, sent: readonly Deliver[]): Command {
  const consumer = pick(0, 1, 2);
  const message = {
    id: now,
    f: 'publish',
    key: pick(1, 2, 3),
    value: now,
    priority: pick(0, 1),
    delay: pick(0, 0, 7),
    ttl: pick(9, Infinity),
    publishedAt: now,
    diedIn: undefined,
  };
  const receipt = pick(...sent.slice(-6));
  return pick<Command>(
    { kind: 'publish', message },
    receipt
      ? { kind: 'settle', receipt, verdict: pick('ack', 'requeue', 'reject', 'ignore') }
      : join(consumer, now),
    pick<Command>(
      join(consumer, now),
      { kind: 'leave', consumers: [consumer] },
      { kind: 'credit', consumer, credit: pick(0, 5) },
      receipt ? { kind: 'renew', receipt } : { kind: 'purge' },
    ),
  );
}

test('a restored snapshot behaves like the original, and each stored message is acknowledged or dropped exactly once', () => {
  for (let seed = 0; seed < effort(150, 10_000); seed++) {
    const random = createStreams(`${seed}`).named('machine');
    const pick: Pick = (...options) => options[Math.floor(random() * options.length)]!;
    const setup = drawSetup(pick);
    const queue = emptyQueue(setup);
    let copy = emptyQueue(setup);
    const sent: Deliver[] = [];
    let now = 0;
    let open = 0;
    const run = (command: Command) => {
      const effects = apply(queue, command, now);
      if (now % 7 === 0) copy = restore(setup, save(copy));
      if (JSON.stringify(apply(copy, command, now)) !== JSON.stringify(effects))
        expect.fail(`seed ${seed} at ${now}`);
      for (const { items } of queue.subscriptions) {
        const held = [...items.values()].filter(({ status }) => status === 'held');
        for (const key of [1, 2, 3])
          if (held.filter(({ message }) => message.key === key).length > setup.params.maxUnackedPerKey)
            expect.fail(`seed ${seed} at ${now}: key ${key} is over its limit`);
      }
      for (const effect of effects) {
        if (effect.kind === 'deliver') sent.push(effect);
        else if (effect.kind === 'published') open += 2;
        else if (effect.kind === 'refused' && setup.params.overflow === 'reject-publish-dlx') open++;
        else if (effect.kind === 'acked' || effect.kind === 'dropped') open--;
      }
    };
    for (; now < 100; now++) run(drawCommand(pick, now, sent));
    sent.length = 0;
    // Fresh consumers acknowledge everything.
    for (; now < 1000; now += 100) {
      for (const consumer of [0, 1, 2]) {
        run(join(consumer, now));
        run({ kind: 'credit', consumer, credit: Infinity });
      }
      while (sent.length > 0) run({ kind: 'settle', receipt: sent.pop()!, verdict: 'ack' });
    }
    const kept = queue.subscriptions.flatMap(({ items, groups, blocked, unacked, returned, waiting }) => [
      ...waiting,
      items.size,
      groups.size,
      blocked,
      unacked,
      returned,
    ]);
    expect(
      [open, ...kept].filter((count) => count !== 0),
      `seed ${seed}`,
    ).toEqual([]);
  }
});
