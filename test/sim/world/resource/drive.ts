/** Drives one resource directly with a list of jobs, and records the outcome and time of each, to the nanosecond. */

import { stationsIn } from '../../../../src/analysis/metrics/of-record.js';
import type { StationMetrics } from '../../../../src/analysis/metrics/station.js';
import { createGrid, measuredPeriod } from '../../../../src/analysis/record/grid.js';
import type { EventWatch } from '../../../../src/kernel/watched.js';
import type { AnyModel, Resource } from '../../../../src/model/index.js';
import { problemsIn, recordOf } from '../../../support/record.js';
import { type Ctx, modelOf, pair } from '../../../support/world.js';

export interface Job {
  readonly at: number;
  readonly work: number;
  readonly priority?: number;
  /** Relative to the arrival of the job. */
  readonly queueTimeout?: number;
  /** Relative to the arrival of the job. */
  readonly cancel?: number;
  readonly class?: string;
}

/** The outcome and its time. The outcome is `never` if the job did not end within the run. */
export type Fate = readonly [how: 'done' | 'reneged' | 'cancelled' | 'full' | 'never', at: number];

export interface Drive {
  readonly fates: readonly Fate[];
  readonly metrics: StationMetrics;
  readonly world: ReturnType<typeof pair>['world'];
}

export type Event = readonly [at: number, run: (of: ReturnType<typeof pair>) => void];

export interface DriveOptions {
  readonly until?: number;
  readonly warmUp?: number;
  readonly seed?: string;
  readonly heap?: boolean;
  readonly onEvent?: EventWatch;
  readonly shuffleTies?: boolean;
  /** Further events, which come before those of the jobs at the same instant. */
  readonly events?: readonly Event[];
}

/** Runs the jobs. All arrivals are scheduled first, so they precede departures at the same instant. */
export function drive(spec: Resource, jobs: readonly Job[], options: DriveOptions = {}): Drive {
  const until = options.until ?? 1_000_000;
  const fates: Fate[] = jobs.map(() => ['never', Number.NaN]);
  const ended =
    (how: Fate[0]) =>
    (_s: unknown, { n }: { n: number }) => {
      fates[n] = [how, world.kernel.now];
    };
  const model = modelOf(
    {
      done: ended('done'),
      dropped: ended('reneged'),
      act: (_s: unknown, { run }: { run: (ctx: Ctx) => void }, ctx: Ctx) => run(ctx),
    },
    { resources: () => ({ cpu: spec }) },
  );
  const grid = createGrid({ warmUp: options.warmUp ?? 0, duration: until });
  const { seed = '1', heap = false, shuffleTies = false } = options;
  const whole = pair(model as AnyModel, {
    borders: grid.borders,
    seed,
    heap,
    onEvent: options.onEvent,
    shuffleTies,
  });
  const { world, db, when } = whole;
  for (const [at, run] of options.events ?? []) when(at, () => run(whole));
  const station = () => world.stations.of(db, 'cpu');
  const tickets: (number | undefined)[] = [];
  jobs.forEach(({ at, work, priority, queueTimeout, cancel, class: of }, n) => {
    when(at, () => {
      if (db.mode === 'down') return;
      tickets[n] = station().serve(work, { kind: 'done', n } as never, {
        dropped: { kind: 'dropped', n } as never,
        ...(priority === undefined ? {} : { priority }),
        ...(queueTimeout === undefined ? {} : { queueTimeout }),
        ...(of === undefined ? {} : { class: of }),
      });
      if (tickets[n] === undefined) fates[n] = ['full', at];
    });
    if (cancel !== undefined)
      when(at + cancel, () => {
        const ticket = tickets[n];
        if (ticket === undefined || db.mode === 'down' || !station().release(ticket, 'cancelled')) return;
        fates[n] = ['cancelled', at + cancel];
      });
  });
  world.run(until, 1_000_000_000);
  if (world.violations.length > 0) throw new Error(JSON.stringify(world.violations));
  const record = recordOf(world, grid);
  const problems = problemsIn(record);
  if (problems.length > 0) throw new Error(problems.join('\n'));
  return { fates, metrics: stationsIn(record, measuredPeriod(grid))[0]!, world };
}
