/** Records the custom metrics (measures) that nodes and monitors report with `ctx.measure`. */

import { addToBins, type Bin, EXACT_MAX } from '../../analysis/metrics/sample.js';
import { windowCount } from '../../analysis/metrics/windows.js';
import type { MeasureRecorder, SeriesRecorder } from '../../analysis/record/recorder.js';
import type { MeasureRecord } from '../../analysis/run-record.js';
import { pushTo, put } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { compileKeyClasses } from '../../language/keys/classes.js';
import type { MeasureOptions } from '../../model/context.js';
import { END_TO_END } from '../../model/end-to-end.js';
import type { MeasureSpec, MeasuresSpec } from '../../model/params.js';
import type { Timing } from './meters.js';
import { OverdueWork } from './overdue.js';
import { withKeyClasses } from './part-measures.js';

interface Measure extends MeasureRecord {
  readonly values: number[];
  bins?: readonly Bin[];
  unfinished?: number;
  undecided?: number[];
  overdue?: NonNullable<MeasureRecord['overdue']>;
  theory?: number;
}

type Listener = (at: Instant, value: number, key: MeasureOptions['key']) => void;

/** Records `count` equal values that belong to the instant `at`. With `isUndecided`, a duration is the time so far. */
export type NoteMany = (at: Instant, value: number, count: number, isUndecided?: boolean) => void;

export class MeasureRegistry {
  /** Must be set before measures are declared; otherwise they get no time windows. */
  timing: Timing | undefined = undefined;
  recorder: SeriesRecorder | undefined = undefined;
  /** Must be set before measures are declared. */
  keyClasses = compileKeyClasses();
  /** The start of the last fault that outlasts the run. Must be set before measures are declared. */
  lastingFaultAt: Instant = 0;
  /** Set when the run has ended. The stages then report the ages of the messages that remain. */
  isOver = false;
  /** Listeners for every value, also during the warm-up, by `group.key`. */
  taps: Map<string, ((value: number) => void)[]> | undefined = undefined;
  /** Receives the time of each message in a stage; see `stageMeasures`. */
  onMessage: ((stage: string, id: number, time: Duration) => void) | undefined = undefined;
  /** The start of the value that is being recorded, if it is infinite. */
  private since: Instant | undefined = undefined;
  /** The measures, keyed by group and then by name. */
  private readonly groups = new Map<string, Map<string, Measure>>();
  private readonly series = new Map<Measure, MeasureRecorder | undefined>();
  private readonly points = new Map<Measure, Map<number, Measure>>();
  private readonly bins = new Map<Measure, Map<number, Bin>>();
  private listeners: Map<Measure, Listener[]> | undefined = undefined;
  /** The measures that also exist for each class of keys. */
  private readonly byKey = new Set<Measure>();
  /** For the times of messages. */
  private readonly progress = new Map<Measure, OverdueWork>();
  private readonly warmUp = new MeasureWarmUp<Measure>();

  /** Registers measures, so that measures that are never recorded can be reported. */
  declare(group: string, declared: MeasuresSpec): void {
    const measures = withKeyClasses(declared, this.keyClasses.names);
    const measure = (key: string, { kind, doc, overTime, isAmount }: MeasureSpec): Measure => ({
      group,
      key,
      name: doc,
      unit: kind,
      values: [],
      ...(isAmount && { isAmount }),
      ...(overTime &&
        this.timing && {
          windows: Array.from({ length: windowCount(this.timing) }, () => ({ count: 0, sum: 0 })),
        }),
    });
    const all = this.groups.get(group) ?? put(this.groups, group, new Map<string, Measure>());
    for (const [key, spec] of Object.entries(measures)) {
      const each = put(all, key, measure(key, spec));
      if (spec.elapsed) this.warmUp.elapsed.add(each);
      if (spec.isOfStage || key === END_TO_END) this.progress.set(each, new OverdueWork(this.lastingFaultAt));
      if (declared[key]?.byKey) this.byKey.add(each);
    }
  }

  has(group: string, key: string): boolean {
    return this.groups.get(group)!.has(key);
  }

  /**
   * Calls the listener with each value of a measure that is not discarded as warm-up. A duration is reported with the
   * instant at which it began.
   */
  listen(group: string, key: string, listener: Listener): void {
    this.listeners ??= new Map();
    pushTo(this.listeners, this.groups.get(group)!.get(key)!, listener);
  }

  note(group: string, key: string, value: number | boolean, options?: MeasureOptions): void {
    if (options?.message !== undefined) {
      this.onMessage?.(group, options.message, Number(value));
      if (key === END_TO_END) return;
    }
    this.record(group, key, value, options);
  }

  /** Records an elapsed time with its start, which the value does not show if it is infinite. */
  noteSince(group: string, key: string, since: Instant, value: Duration): void {
    if (since < this.timing!.warmUp || since >= this.timing!.duration) return;
    this.since = since;
    this.record(group, key, value);
    this.since = undefined;
  }

  /** Returns the function that records values of a measure in bulk. The measure must be declared `overTime`. */
  inBulk(group: string, key: string): NoteMany {
    return this.noteMany.bind(this, this.groups.get(group)!.get(key)!);
  }

  private noteMany(measure: Measure, at: Instant, value: number, count: number, isUndecided = false): void {
    const { warmUp, duration, step } = this.timing!;
    if (count === 0 || at >= duration) return;
    if (!isUndecided || measure.unit === 'duration')
      this.seriesOf(measure)?.add(at, value, count, isUndecided);
    const metric = isUndecided ? Infinity : value;
    if (metric !== Infinity) {
      const window = measure.windows![Math.floor(at / step)]!;
      window.count += count;
      window.sum += count * metric;
    }
    if (at < warmUp) return;
    if (isUndecided) measure.undecided ??= [];
    for (let i = 0; isUndecided && i < count; i++) measure.undecided!.push(value);
    if (isUndecided && measure.unit !== 'duration') return;
    if (this.listeners !== undefined)
      for (const listener of this.listeners.get(measure) ?? [])
        for (let i = 0; i < count; i++) listener(at, metric, undefined);
    if (metric === Infinity) {
      measure.unfinished = (measure.unfinished ?? 0) + count;
      return;
    }
    const exact = Math.min(count, EXACT_MAX - measure.values.length);
    for (let i = 0; i < exact; i++) this.add(measure, metric);
    if (count > exact) addToBins(this.bins.get(measure)!, metric, count - exact);
  }

  private record(group: string, key: string, value: number | boolean, options?: MeasureOptions): void {
    const declared = this.groups.get(group)?.get(key);
    if (declared === undefined)
      throw new Error(`"${key}" is not among the measures of the model of ${group}`);
    const keyClass = options?.key === undefined ? undefined : this.keyClasses.of(options.key);
    if (keyClass !== undefined && this.byKey.has(declared))
      this.record(group, `${key}.${keyClass}`, value, options);
    if (options?.after === undefined)
      this.addToSeries(declared, Number(value), options?.isUndecided === true);
    if (options?.isUndecided) {
      declared.undecided ??= [];
      declared.undecided.push(Number(value));
      if (declared.unit === 'duration') this.accumulate(declared, Infinity);
    } else this.accumulate(declared, Number(value), options);
  }

  private accumulate(declared: Measure, metric: number, options?: MeasureOptions): void {
    const { group, key } = declared;
    if (this.taps !== undefined) for (const tap of this.taps.get(`${group}.${key}`) ?? []) tap(metric);
    if (declared.windows !== undefined) {
      const { clock, step, warmUp, duration } = this.timing!;
      // An elapsed time that ends after the run still counts, although it belongs to no time window.
      if (clock.now >= duration) {
        if (!this.warmUp.elapsed.has(declared)) return;
      } else if (metric !== Infinity) {
        const window = declared.windows[Math.floor(clock.now / step)]!;
        window.count++;
        window.sum += metric;
      }
      if (clock.now < warmUp) return;
    }
    if (this.timing && !this.warmUp.admits(declared, metric, this.timing)) return;
    if (this.listeners !== undefined) this.tell(declared, metric, options?.key);
    const progress = metric === Infinity ? undefined : this.progress.get(declared);
    if (this.isOver) progress?.addPending(metric);
    else progress?.addFinished(this.timing?.clock.now ?? 0, metric);
    if (options === undefined) {
      this.add(declared, metric);
      return;
    }
    const { after, theory } = options;
    const measure = after === undefined ? declared : this.pointOf(declared, after);
    this.add(measure, metric);
    if (theory !== undefined) measure.theory = theory;
  }

  private addToSeries(measure: Measure, value: number, isUndecided: boolean): void {
    if (this.timing === undefined || (isUndecided && measure.unit !== 'duration')) return;
    const { clock, duration } = this.timing;
    const isElapsed = measure.unit === 'duration' && value !== Infinity && this.warmUp.elapsed.has(measure);
    // What a monitor reports about the whole run belongs to its last cell.
    const at =
      this.since ??
      (isElapsed ? clock.now - value : this.isOver ? Math.min(clock.now, duration - 1) : clock.now);
    this.seriesOf(measure)?.add(at, value, 1, isUndecided || (this.isOver && isElapsed));
  }

  private seriesOf(measure: Measure): MeasureRecorder | undefined {
    const { group, key: name, name: description, unit } = measure;
    return (
      this.series.get(measure) ??
      put(this.series, measure, this.recorder?.measure({ group, name, description, unit }))
    );
  }

  private tell(measure: Measure, value: number, key: MeasureOptions['key']): void {
    const { clock, duration } = this.timing!;
    const began = this.warmUp.elapsed.has(measure) && value !== Infinity ? clock.now - value : clock.now;
    for (const listener of this.listeners!.get(measure) ?? [])
      listener(Math.min(this.since ?? began, duration - 1), value, key);
  }

  private add(measure: Measure, value: number): void {
    if (value === Infinity) measure.unfinished = (measure.unfinished ?? 0) + 1;
    else if (measure.values.length === EXACT_MAX) addToBins(this.bins.get(measure)!, value);
    else if (measure.values.push(value) === EXACT_MAX) this.bins.set(measure, new Map());
  }

  private pointOf(measure: Measure, after: number): Measure {
    const points = this.points.get(measure) ?? new Map<number, Measure>();
    this.points.set(measure, points);
    const point = points.get(after) ?? { ...measure, values: [], unfinished: 0, after };
    points.set(after, point);
    return point;
  }

  /** Returns the records of all measures, in the order in which the models declare them. */
  records(): readonly MeasureRecord[] {
    for (const [measure, bins] of this.bins) measure.bins = [...bins.values()];
    for (const [measure, progress] of this.progress) {
      const ages = progress.overdue();
      if (ages.length > 0) measure.overdue = { ages, at: this.timing!.clock.now };
    }
    const records: MeasureRecord[] = [];
    for (const measures of this.groups.values()) {
      for (const measure of measures.values()) {
        const points = this.points.get(measure);
        if (points === undefined) records.push(measure);
        else
          for (const point of [...points.values()].sort((a, b) => a.after! - b.after!)) records.push(point);
      }
    }
    return records;
  }
}

/** Decides which values of models' measures belong to the warm-up. */
class MeasureWarmUp<M extends { readonly values: number[] }> {
  /**
   * The measures that are durations. As with latencies, a value counts only if its interval began after the warm-up.
   */
  readonly elapsed = new Set<M>();
  /** Measures that have so far been recorded only at time 0. Their values describe the initial state and are kept. */
  private readonly initial = new Set<M>();

  /**
   * Whether a value that is recorded now counts. Values recorded at time 0 are discarded once a later value arrives.
   */
  admits(measure: M, value: number, { clock: { now }, warmUp, duration }: Timing): boolean {
    if (now >= duration) return now - value < duration || !this.elapsed.has(measure);
    if (warmUp === 0) return true;
    if (now === 0) {
      this.initial.add(measure);
      return true;
    }
    if (this.initial.size > 0 && this.initial.delete(measure)) measure.values.length = 0;
    if (now < warmUp) return false;
    // An infinite value stands for lost or unfinished work, and counts regardless of when the work began.
    return now - value >= warmUp || value === Infinity || !this.elapsed.has(measure);
  }
}
