/** Pauses and delays lose no messages and keep their order. Paused work takes longer by the length of the pause. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { AnyModel } from '../../../src/model/index.js';
import { crash, delay, endDelay, pause, resume, start } from '../../../src/sim/world/lifecycle.js';
import type { World } from '../../../src/sim/world/world.js';
import { type Ctx, constant, MS, modelOf, noting, numbered, pair } from '../../support/world.js';

const effect = (by: number) => ({ by: () => by, affected: 0 });

describe('a pause', () => {
  test('buffers messages, timers and syncs, and handles them in order before new events when it ends', () => {
    for (const shuffleTies of [false, true]) {
      const log: string[] = [];
      const set = (_s: unknown, _m: unknown, ctx: Ctx) => {
        ctx.setTimer({ kind: 'timer' }, 3 * MS); // due at 4
        ctx.after(5 * MS, { kind: 'later' }); // due at 6
      };
      const { world, db, when } = pair(noting(log, { set }), { shuffleTies });
      world.send(1, 0, { kind: 'set' });
      when(2 * MS, () => pause(world, db));
      // Messages 1 to 30 arrive during the pause, a millisecond apart. The last one arrives as the node resumes.
      for (let n = 1; n <= 30; n++) when((1 + n) * MS + 1000, () => world.send(1, 0, numbered(n)));
      when(32 * MS + 1000, () => resume(world, db));
      world.run(40 * MS, 1000);
      const kinds = log.map((line) => line.split(' ').slice(1).join(' '));
      const numbers = kinds.filter((kind) => kind.startsWith('numbered'));
      expect(numbers).toEqual(Array.from({ length: 30 }, (_, i) => `numbered ${i + 1}`));
      // The timer is due at 4 ms, just before message 2. The `later` message is due at 6 ms, just before message 4.
      expect(kinds.indexOf('timer')).toBe(kinds.indexOf('numbered 2') - 1);
      expect(kinds.indexOf('later')).toBe(kinds.indexOf('numbered 4') - 1);
      expect(log.every((line) => line.startsWith('32.001 '))).toBe(true);
    }
  });

  test('a timer that expired during the pause does not fire if it is first reset or cancelled', () => {
    const log: string[] = [];
    const model = noting(log, {
      set: (_s: unknown, _m: unknown, ctx: Ctx) => ctx.setTimer({ kind: 'timer' }, 6 * MS), // due at 7
      cancel: (_s: unknown, _m: unknown, ctx: Ctx) => ctx.cancelTimer('timer'),
      move: (_s: unknown, _m: unknown, ctx: Ctx) => ctx.setTimer({ kind: 'timer' }, 4 * MS),
    });
    const firings = (meanwhile: string | undefined) => {
      log.length = 0;
      const { world, db, when } = pair(model);
      world.send(1, 0, { kind: 'set' });
      when(2 * MS, () => pause(world, db));
      if (meanwhile !== undefined) when(3 * MS, () => world.send(1, 0, { kind: meanwhile }));
      when(20 * MS, () => resume(world, db));
      world.run(40 * MS, 1000);
      return log.slice();
    };
    expect(firings(undefined)).toEqual(['20 timer']);
    expect(firings('cancel')).toEqual([]);
    expect(firings('move')).toEqual(['24 timer']);
  });

  test('a crash while paused loses the buffered events, and the node restarts unpaused', () => {
    const log: string[] = [];
    const { world, db, when } = pair(noting(log));
    when(MS, () => pause(world, db));
    when(2 * MS, () => world.send(1, 0, numbered(1)));
    when(5 * MS, () => crash(world, db, 0));
    when(6 * MS, () => start(world, db));
    when(7 * MS, () => world.send(1, 0, numbered(2)));
    world.run(10 * MS, 100);
    expect(log).toEqual(['2 numbered 2']);
    expect(db.mode).toBe('up');
  });

  test('suspends work in service, for any number of pauses', async () => {
    const pauses = fc.array(fc.tuple(fc.integer({ min: 1, max: 20 }), fc.integer({ min: 1, max: 20 })), {
      maxLength: 6,
    });
    await fc.assert(
      fc.property(pauses, fc.integer({ min: 1, max: 60 }), (gaps, service) => {
        const log: string[] = [];
        const work = (_s: unknown, _m: unknown, ctx: Ctx) => {
          ctx.serve('cpu', service * MS, { kind: 'done' });
          ctx.serve('cpu', service * MS, { kind: 'done' });
        };
        const model = { ...noting(log, { work }), resources: () => ({ cpu: { servers: 1, queueLimit: 9 } }) };
        const { world, db, when } = pair(model as AnyModel);
        world.send(1, 0, { kind: 'work' }); // starts at 1 ms
        let t = MS;
        const intervals = gaps.map(([up, down]) => {
          const from = t + up * MS;
          t = from + down * MS;
          when(from, () => pause(world, db));
          when(t, () => resume(world, db));
          return [from, t] as const;
        });
        world.run(1000 * MS, 1000);
        // Work of `need` ns is done when that much time has passed outside the pauses.
        const doneAt = (need: number) => {
          let now = MS;
          for (const [from, to] of intervals) {
            if (now + need < from) break; // the work completes before this pause
            need -= from - now;
            now = to;
          }
          return now + need;
        };
        const instants = log.map((line) => Number(line.split(' ')[0]) * MS);
        expect(instants).toEqual([doneAt(service * MS), doneAt(2 * service * MS)]);
      }),
      { numRuns: 100, seed: 1 },
    );
  });

  test("freezes a process's work, but not its sleep", () => {
    const log: string[] = [];
    const model = {
      ...modelOf({
        *work(_s: unknown, _m: unknown, ctx: Ctx) {
          yield* ctx.work('cpu', 10 * MS);
          log.push(`worked ${ctx.monotonicClock() / MS}`);
        },
        *sleep(_s: unknown, _m: unknown, ctx: Ctx) {
          yield* ctx.sleep(10 * MS);
          log.push(`slept ${ctx.monotonicClock() / MS}`);
        },
      }),
      resources: () => ({ cpu: { servers: 1, queueLimit: 9 } }),
    } as AnyModel;
    const { world, db, when } = pair(model);
    for (const kind of ['work', 'sleep']) world.send(1, 0, { kind });
    when(6 * MS, () => pause(world, db));
    when(26 * MS, () => resume(world, db));
    world.run(100 * MS, 100);
    expect(log).toEqual(['slept 26', 'worked 31']);
  });
});

describe('a delay of each message', () => {
  const sends = (world: World, when: (t: number, run: () => void) => void, instants: readonly number[]) =>
    instants.forEach((t, i) => {
      when(t * MS, () => world.send(1, 0, numbered(i + 1)));
    });

  test('delays each message, one after the other, in order', () => {
    for (const shuffleTies of [false, true]) {
      const log: string[] = [];
      const { world, db, when } = pair(noting(log), { shuffleTies });
      const late = effect(10 * MS);
      when(MS / 2, () => delay(db, late));
      sends(world, when, [0, 1, 2, 50]);
      world.run(100 * MS, 100);
      expect(log).toEqual(['11 numbered 1', '21 numbered 2', '31 numbered 3', '61 numbered 4']);
      expect(late.affected).toBe(4);
    }
  });

  test('when it ends, waiting messages are handled immediately and before new ones', () => {
    const log: string[] = [];
    const { world, db, when } = pair(noting(log));
    when(MS / 2, () => delay(db, effect(10 * MS)));
    sends(world, when, [0, 1, 2, 12]);
    when(13 * MS, () => endDelay(world, db));
    world.run(100 * MS, 100);
    expect(log).toEqual(['11 numbered 1', '13 numbered 2', '13 numbered 3', '13 numbered 4']);
  });

  test('is suspended during a pause, and messages stay in order', () => {
    const log: string[] = [];
    const { world, db, when } = pair(noting(log));
    const late = effect(10 * MS);
    when(MS / 2, () => delay(db, late));
    sends(world, when, [0, 5, 7]); // arrive at 1, 6 and 8
    when(4 * MS, () => pause(world, db)); // 3 of the first 10 ms have passed
    when(20 * MS, () => resume(world, db));
    world.run(100 * MS, 100);
    expect(log).toEqual(['27 numbered 1', '37 numbered 2', '47 numbered 3']);
    expect(late.affected).toBe(3);
  });

  test('a crash drops the delayed messages, and the delay still applies after the restart', () => {
    const log: string[] = [];
    const { world, db, when } = pair(noting(log));
    when(MS / 2, () => delay(db, effect(10 * MS)));
    sends(world, when, [0, 0, 20]);
    when(5 * MS, () => crash(world, db, 0));
    when(10 * MS, () => start(world, db));
    world.run(100 * MS, 100);
    expect(log).toEqual(['21 numbered 3']); // it is handled at 31 ms, and the clock restarted at 10 ms
  });

  test('any mixture of pauses and delays keeps the order and loses nothing', async () => {
    const acts = fc.array(fc.tuple(fc.constantFrom('send', 'pause', 'delay'), fc.nat(6)), { maxLength: 60 });
    await fc.assert(
      fc.property(acts, fc.boolean(), (script, shuffleTies) => {
        const log: string[] = [];
        const { world, db, when } = pair(noting(log), {
          shuffleTies,
          link: { latency: constant(MS), order: 'fifo' },
        });
        let t = 0;
        let sent = 0;
        for (const [what, gap] of script) {
          t += gap * MS;
          if (what === 'send') {
            const n = ++sent;
            when(t, () => world.send(1, 0, numbered(n)));
          } else if (what === 'pause')
            when(t, () => (db.mode === 'up' ? pause(world, db) : resume(world, db)));
          else when(t, () => (db.delay === undefined ? delay(db, effect(3 * MS)) : endDelay(world, db)));
          t += 1; // distinct times keep shuffled ties from reordering the sends
        }
        when(t + MS, () => {
          if (db.mode === 'paused') resume(world, db);
          if (db.delay !== undefined) endDelay(world, db);
        });
        world.run(10_000 * MS, 1e5);
        expect(log.map((line) => Number(line.split(' ')[2]))).toEqual(
          Array.from({ length: sent }, (_, i) => i + 1),
        );
      }),
      { numRuns: 200, seed: 1 },
    );
  });
});
