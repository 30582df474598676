/** Work on a slow node takes longer by a factor, whenever it began. Timers and clocks are not affected. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { meanOf } from '../../../src/analysis/metrics/histogram.js';
import { stationsIn } from '../../../src/analysis/metrics/of-record.js';
import { measuredPeriod } from '../../../src/analysis/record/grid.js';
import type { Discipline } from '../../../src/kernel/discipline.js';
import type { AnyModel } from '../../../src/model/index.js';
import { pause, resume, slowDown, speedUp } from '../../../src/sim/world/lifecycle.js';
import { problemsIn, recordOf } from '../../support/record.js';
import { type Ctx, MS, modelOf, pair } from '../../support/world.js';

const effect = (factor: number) => ({ factor, affected: 0 });

/** Starts jobs of the given sizes in ms at 1 ms, and records the completion time of each in ns. */
function startJobs(discipline: Discipline, services: readonly number[]) {
  const done: number[] = [];
  const model = {
    ...modelOf({
      work(_s: unknown, _m: unknown, ctx: Ctx) {
        for (const [i, service] of services.entries()) ctx.serve('cpu', service * MS, { kind: 'done', i });
      },
      done(_s: unknown, { i }: { i: number }, ctx: Ctx) {
        done[i] = ctx.monotonicClock();
      },
    }),
    resources: () => ({ cpu: { servers: 1, queueLimit: 99, discipline } }),
  } as AnyModel;
  const made = pair(model);
  made.world.send(1, 0, { kind: 'work' });
  return { ...made, done };
}

describe('a slow node', () => {
  test.each(['fifo', 'processor-sharing'] as const)(
    'runs %s jobs at its reduced speed, including jobs already in progress',
    (discipline) => {
      const { world, db, when, done } = startJobs(discipline, [10]);
      const by = effect(4);
      when(6 * MS, () => slowDown(world, db, by)); // 5 ms of work are left; 2 ms of it are done by 14 ms
      when(14 * MS, () => speedUp(world, db, by));
      world.run(100 * MS, 1000);
      expect(done).toEqual([17 * MS]);
      expect(by.affected).toBe(1);
    },
  );

  test('multiplies the factors of two faults, which end independently', () => {
    const { world, db, when, done } = startJobs('fifo', [10]);
    const two = effect(2);
    const three = effect(3);
    when(MS + 1, () => slowDown(world, db, two));
    when(3 * MS + 1, () => slowDown(world, db, three)); // 1 ms is done
    when(15 * MS + 1, () => speedUp(world, db, two)); // 3 ms are done
    when(18 * MS + 1, () => speedUp(world, db, three)); // 4 ms are done
    world.run(100 * MS, 1000);
    expect(done).toEqual([24 * MS + 1 - 1]);
  });

  test('syncs its disk slower by the same factor, but its timers are not affected', () => {
    const log: string[] = [];
    const note = (what: string) => (_s: unknown, _m: unknown, ctx: Ctx) => {
      log.push(`${what} ${ctx.monotonicClock() / MS}`);
    };
    const model = modelOf({
      begin(_s: unknown, _m: unknown, ctx: Ctx) {
        ctx.disk.write('x', 1);
        ctx.disk.sync({ kind: 'synced' });
        ctx.after(5 * MS, { kind: 'later' });
      },
      synced: note('synced'),
      later: note('later'),
    });
    const syncsAfter = (factor: number) => {
      log.length = 0;
      const { world, db, when } = pair(model);
      when(0, () => slowDown(world, db, effect(factor)));
      world.send(1, 0, { kind: 'begin' });
      world.run(100 * MS, 1000);
      const [later, synced] = log.toSorted();
      expect(later).toBe('later 6');
      return Number(synced!.split(' ')[1]) - 1;
    };
    expect(syncsAfter(7)).toBe(7 * syncsAfter(1));
  });

  const phases = fc.array(
    fc.tuple(
      fc.constantFrom('pause', 'slow', 'go on'),
      fc.integer({ min: 1, max: 20 }),
      fc.constantFrom(1.5, 2, 7),
    ),
    { maxLength: 8 },
  );
  const services = fc.array(fc.integer({ min: 1, max: 30 }), { minLength: 1, maxLength: 5 });

  test.each(['fifo', 'preemptive', 'srpt', 'processor-sharing'] as const)(
    'completes as much %s work as the integral of its speed, under any faults',
    async (discipline) => {
      await fc.assert(
        fc.property(phases, services, (script, jobs) => {
          const { world, db, when, done } = startJobs(discipline, jobs);
          const speeds: { readonly from: number; readonly speed: number }[] = [{ from: MS, speed: 1 }];
          let t = MS + MS / 2;
          for (const [what, length, factor] of script) {
            const by = effect(factor);
            if (what === 'pause') when(t, () => pause(world, db));
            if (what === 'slow') when(t, () => slowDown(world, db, by));
            speeds.push({ from: t, speed: what === 'pause' ? 0 : what === 'slow' ? 1 / factor : 1 });
            t += length * MS;
            if (what === 'pause') when(t, () => resume(world, db));
            if (what === 'slow') when(t, () => speedUp(world, db, by));
            speeds.push({ from: t, speed: 1 });
            t += 1;
          }
          world.run(10_000 * MS, 1e5);
          // The server is never idle, so the last job completes when the total work is done.
          let left = jobs.reduce((sum, job) => sum + job * MS, 0);
          let at = MS;
          for (const [i, { from, speed }] of speeds.entries()) {
            at = from;
            const work = ((speeds[i + 1]?.from ?? Infinity) - from) * speed;
            if (work >= left && speed > 0) {
              at += left / speed;
              break;
            }
            left -= work;
          }
          expect(done.filter((instant) => instant !== undefined).length).toBe(jobs.length);
          // Each change of speed and each departure may round by a ns of virtual time.
          expect(Math.abs(Math.max(...done) - at)).toBeLessThanOrEqual(8 * (script.length + jobs.length));
          const record = recordOf(world);
          expect(problemsIn(record)).toEqual([]);
          for (const { areas, time, completed, all } of stationsIn(record, measuredPeriod(record.grid)))
            expect(areas.present / time).toBeCloseTo((completed / time) * meanOf(all.sojourn)!, 12);
        }),
        { numRuns: 100, seed: 1 },
      );
    },
  );
});
