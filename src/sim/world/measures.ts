/** Records the custom metrics (measures) that nodes and monitors report with `ctx.measure`. */

import { sizeOf } from '../../analysis/metrics/sample.js';
import {
  ALL_TIME,
  cellsIn,
  type Grid,
  measuredPeriod,
  type Period,
  windowsIn,
} from '../../analysis/record/grid.js';
import { MEASURE, MeasureRecorder, sampleIn } from '../../analysis/record/measure.js';
import { overdueIn } from '../../analysis/record/overdue.js';
import { totalIn } from '../../analysis/record/query.js';
import type { SeriesRecorder } from '../../analysis/record/recorder.js';
import type { Cells, MeasureCell } from '../../analysis/record/time-series.js';
import { type Clock, numbers } from '../../analysis/record/track.js';
import type { MeasureRecord } from '../../analysis/run-record.js';
import { put } from '../../kernel/collect.js';
import { hashOfNumber } from '../../kernel/digest.js';
import type { Json } from '../../kernel/json.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { compileKeyClasses } from '../../language/keys/classes.js';
import type { MeasureOptions } from '../../model/context.js';
import { END_TO_END } from '../../model/end-to-end.js';
import type { MeasureSpec, MeasuresSpec } from '../../model/params.js';
import { withKeyClasses } from './part-measures.js';

interface Measure {
  readonly spec: MeasureSpec;
  readonly series: MeasureRecorder;
  /** Whether it also exists for each class of keys. */
  readonly isByKey: boolean;
  /** Whether the start of lost work is known. Otherwise it counts when it is lost. */
  hasStarts: boolean;
  /** The first value after time 0 replaces those that describe the initial state. */
  changedAt: Instant;
  theory: number | undefined;
  /** The measure at each time after a reference event; see `MeasureOptions.after`. */
  points: ReadonlyMap<number, Measure> | undefined;
}

/** Records `count` equal values that belong to the instant `at`. With `isUndecided`, a duration is the time so far. */
export type NoteMany = (at: Instant, value: number, count: number, isUndecided?: boolean) => void;

/** Records the values of one measure without looking it up. */
export class Reporter {
  constructor(
    private readonly registry: MeasureRegistry,
    private readonly measure: Measure,
    private readonly clock: Clock,
  ) {}

  /**
   * Like `MeasureRegistry.report`, for a measure that is not `elapsed`. Returns whether further equal values in this cell are only
   * counted, so that they may be reported together.
   */
  report(value: number, count = 1): boolean {
    const { registry, measure } = this;
    const { series } = measure;
    const { now } = this.clock;
    if (registry.taps !== undefined || now < measure.changedAt) {
      registry.report(series.identity.group, series.identity.name, value);
      return false;
    }
    registry.checksum = (registry.checksum + Math.imul(hashOfNumber(value), count)) | 0;
    const { countsOutcomes } = series;
    series.add(now, value, count);
    return countsOutcomes;
  }

  /** Like `MeasureRegistry.report`, for an `elapsed` measure with these options. */
  reportElapsed(value: Duration, key: Json, message?: number): void {
    const { registry, measure } = this;
    const { series } = measure;
    const { now } = this.clock;
    if (!registry.isPlain || now < measure.changedAt || !(value <= now)) {
      registry.report(
        series.identity.group,
        series.identity.name,
        value,
        message === undefined ? { key } : { key, message },
      );
      return;
    }
    registry.checksum = (registry.checksum + hashOfNumber(value)) | 0;
    series.add(now - value, value, 1, key);
  }

  /** Records the value of work that began at `since`. It does not count in the run's digest. */
  noteSince(since: Instant, value: number): void {
    this.measure.hasStarts = true;
    this.registry.add(this.measure, since, value, undefined);
  }
}

export class MeasureRegistry {
  /** Listeners for every value, by `group.key`. */
  taps: Map<string, ((value: number) => void)[]> | undefined = undefined;
  /** Receives the time of each message in a stage; see `stageMeasures`. */
  onMessage: ((stage: string, id: number, time: Duration) => void) | undefined = undefined;
  /** The sum of the hashes of the values that models and sessions have reported, for the run's digest. */
  checksum = 0;
  /** The period that is being read. Monitors then report work in progress, and values for the whole run. */
  private reading: Period | undefined = undefined;
  /** The measures, keyed by group and then by name. */
  private readonly groups = new Map<string, Map<string, Measure>>();

  constructor(
    private readonly recorder: SeriesRecorder,
    private readonly keyClasses = compileKeyClasses(),
  ) {}

  /** Registers measures, so that measures that are never recorded can be reported. */
  declare(group: string, declared: MeasuresSpec): void {
    const all = this.groups.get(group) ?? put(this.groups, group, new Map<string, Measure>());
    for (const [name, spec] of Object.entries(withKeyClasses(declared, this.keyClasses.names))) {
      const series = this.recorder.measure({ group, name, description: spec.doc, unit: spec.kind });
      const isByKey = declared[name]?.byKey === true;
      all.set(name, {
        spec,
        series,
        isByKey,
        hasStarts: false,
        changedAt: Infinity,
        theory: undefined,
        points: undefined,
      });
    }
  }

  has(group: string, key: string): boolean {
    return this.groups.get(group)!.has(key);
  }

  seriesOf(group: string, key: string): MeasureRecorder | undefined {
    return this.groups.get(group)!.get(key)?.series;
  }

  get isReading(): boolean {
    return this.reading !== undefined;
  }

  /** Whether a value goes nowhere but into the series of its measure. */
  get isPlain(): boolean {
    return this.taps === undefined && this.onMessage === undefined && this.keyClasses.names.length === 0;
  }

  /** Like {@link note}, for a value that is reported whatever the expectations are. It counts in the run's digest. */
  report(group: string, key: string, value: number | boolean, options?: MeasureOptions): void {
    this.addToChecksum(Number(value), 1);
    this.note(group, key, value, options);
  }

  note(group: string, key: string, value: number | boolean, options?: MeasureOptions): void {
    if (options?.message !== undefined) {
      this.onMessage?.(group, options.message, Number(value));
      if (key === END_TO_END) return;
    }
    this.record(group, key, Number(value), options);
  }

  reporter(group: string, key: string): Reporter {
    return new Reporter(this, this.groups.get(group)!.get(key)!, this.recorder.clock);
  }

  /** Returns the function that records values of a measure in bulk. */
  inBulk(group: string, key: string): NoteMany {
    const measure = this.groups.get(group)!.get(key)!;
    measure.hasStarts = true;
    return (at, value, count, isUndecided) => {
      this.addToChecksum(value, count);
      if (isUndecided) measure.series.addUndecided(at, value, count);
      else if (count > 0) measure.series.add(at, value, count);
    };
  }

  private addToChecksum(value: number, count: number): void {
    if (!this.isReading) this.checksum = (this.checksum + Math.imul(hashOfNumber(value), count)) | 0;
  }

  private record(group: string, key: string, value: number, options?: MeasureOptions): void {
    const declared = this.groups.get(group)?.get(key);
    if (declared === undefined)
      throw new Error(`"${key}" is not among the measures of the model of ${group}`);
    const keyClass =
      declared.isByKey && options?.key !== undefined ? this.keyClasses.of(options.key) : undefined;
    if (keyClass !== undefined) this.record(group, `${key}.${keyClass}`, value, options);
    const measure = options?.after === undefined ? declared : this.pointOf(declared, options.after);
    if (options?.theory !== undefined) measure.theory = options.theory;
    const { now } = this.recorder.clock;
    const hasStart = measure.spec.elapsed === true && value !== Infinity;
    let at = hasStart && value > 0 ? Math.max(0, now - value) : now;
    const { reading } = this;
    // Work that is still stuck counts in every later period, and so does a value for the whole run.
    if (reading !== undefined) at = Math.min(now, hasStart ? Math.max(at, reading.from) : reading.to - 1);
    else if (now > 0 && now < measure.changedAt) measure.changedAt = now;
    if (options?.isUndecided) measure.series.addUndecided(at, value, 1);
    else this.add(measure, at, value, options?.key);
  }

  add({ series, spec }: Measure, at: Instant, value: number, key: MeasureOptions['key']): void {
    if (this.reading !== undefined && spec.elapsed && value !== Infinity) series.addAge(at, value, key);
    else series.add(at, value, 1, key);
    if (this.taps !== undefined && this.reading === undefined)
      for (const tap of this.taps.get(`${series.identity.group}.${series.identity.name}`) ?? []) tap(value);
  }

  private pointOf(measure: Measure, after: number): Measure {
    const known = measure.points?.get(after);
    if (known !== undefined) return known;
    const series = new MeasureRecorder(this.recorder, measure.series.identity);
    series.listeners.push((...value) => measure.series.tell(...value));
    const point = { ...measure, series, points: undefined };
    measure.points = new Map(measure.points).set(after, point);
    return point;
  }

  /**
   * Returns all measures in the measured period of a grid, in the order in which the models declare them.
   *
   * @param report lets monitors and observers report what is in progress
   */
  read(grid: Grid, query: MeasureQuery = {}, report?: () => void): readonly MeasureRecord[] {
    const all = [...this.groups.values()].flatMap((own) => [...own.values()]);
    const points = all.map((each) => each.points);
    this.reading = measuredPeriod(grid);
    report?.();
    this.reading = undefined;
    const recordOf = (measure: Measure) => recordIn(grid, measure, query, this.recorder.clock.now);
    const records: MeasureRecord[] = [];
    all.forEach((measure, i) => {
      const own =
        measure.points &&
        Array.from(measure.points, ([after, point]) => ({ ...recordOf(point), after })).filter(
          (each) => sizeOf(each) > 0,
        );
      records.push(...(own?.length ? own.sort((a, b) => a.after - b.after) : [recordOf(measure)]));
      measure.points = points[i];
    });
    return records;
  }
}

interface MeasureQuery {
  /** Set if the run has gone on after the period, and not merely waited for its work. */
  readonly isPast?: boolean;
  /** The start of the last fault that outlasts the period. */
  readonly lastingFaultAt?: Instant;
}

function recordIn(
  grid: Grid,
  measure: Measure,
  { isPast, lastingFaultAt = 0 }: MeasureQuery,
  now: Instant,
): MeasureRecord {
  const { spec, series, hasStarts, changedAt, theory } = measure;
  const { group, name: key, description: name, unit } = series.identity;
  const cells = series.on(grid);
  const isInitial = changedAt >= grid.duration && !spec.overTime && !spec.elapsed && !hasStarts;
  const own = cellsIn(grid, cells, { from: isInitial ? 0 : grid.warmUp, to: grid.duration });
  // What is reported without a start while the run waits for the work of the period may belong to that work.
  const late = isPast || hasStarts ? undefined : cells[grid.borders.length - 1];
  if (late && (spec.elapsed || !spec.overTime)) {
    own.push(spec.elapsed ? { ...MEASURE.create(ALL_TIME), lost: late.lost } : late);
    for (const value of own.at(-1)!.values) series.tell(grid.duration - 1, value, 1, undefined);
    for (const { max, count } of own.at(-1)!.bins?.values() ?? [])
      series.tell(grid.duration - 1, max, count, undefined);
    series.tell(grid.duration - 1, Infinity, late.lost, undefined);
  }
  const ages = spec.isOfStage || key === END_TO_END ? overdueIn(grid, cells, lastingFaultAt) : [];
  return {
    group,
    key,
    name,
    unit,
    ...sampleIn(own, unit),
    ...(spec.isAmount && { isAmount: true }),
    ...(spec.overTime && { windows: totalsByWindow(grid, cells) }),
    ...(ages.length > 0 && { overdue: { ages, at: now } }),
    ...(theory !== undefined && { theory }),
  };
}

const COUNT_AND_SUM = numbers(() => ({ count: 0, sum: 0 }));

function totalsByWindow(grid: Grid, cells: Cells<MeasureCell>) {
  const totals = [];
  for (const window of windowsIn(grid)) totals.push(totalIn(COUNT_AND_SUM, grid, [{ cells }], window));
  return totals;
}
