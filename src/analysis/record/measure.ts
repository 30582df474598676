/** Records the values of a measure, and reads them as a sample. */
import { cached } from '../../kernel/cached.js';
import type { Json } from '../../kernel/json.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { addToBins, type Bin, EXACT_MAX, type Sample } from '../metrics/sample.js';
import { addDuration, addDurations, DURATIONS, emptyBatch } from './durations.js';
import { ALL_TIME } from './grid.js';
import type { Cells, Durations, Measure, MeasureCell } from './time-series.js';
import { anticipate, type CellKind, merged, type Timeline, Track } from './track.js';

/** After the first {@link EXACT_MAX} values of a run, each cell keeps this many exactly. */
const EXACT_IN_CELL_MAX = 2000;

/** After this many values, zeros and ones are only counted. They are all the values of a share, and most of those of a wait. */
const OUTCOMES_MAX = 2000;

const binsOf = (cell: MeasureCell): Map<number, Bin> => (cell.bins ??= new Map());

export const MEASURE: CellKind<MeasureCell> = {
  create: () => ({
    values: emptyBatch().slice(1),
    bins: undefined,
    count: 0,
    sum: 0,
    lost: 0,
    ages: [],
    undecided: [],
  }),
  merge(into, from) {
    const exact = Math.min(from.values.length, EXACT_MAX - into.values.length);
    for (let i = 0; i < from.values.length; i++)
      if (i < exact) into.values[into.values.length] = from.values[i]!;
      else addToBins(binsOf(into), from.values[i]!);
    for (const { count, sum, max } of from.bins?.values() ?? []) addToBins(binsOf(into), max, count, sum);
    into.count += from.count;
    into.sum += from.sum;
    into.lost += from.lost;
    for (const age of from.ages) into.ages.push(age);
    for (const value of from.undecided) into.undecided.push(value);
  },
};

anticipate(MEASURE, { bins: new Map(), sum: 0.5 });

const NO_CELL = MEASURE.create(ALL_TIME);

/** Receives `count` equal values. `Infinity` stands for work that was lost or never finished. */
export type ValueListener = (at: Instant, value: number, count: number, key: Json | undefined) => void;

export class MeasureRecorder extends Track<MeasureCell> {
  readonly listeners: ValueListener[] = [];
  private exact = 0;
  /** For 0 and for 1, the cell in which that value was last counted, and its bin there. */
  private readonly outcomes = [0, 1].map(() => ({
    cell: NO_CELL,
    bin: undefined as Bin | undefined,
  }));

  constructor(
    timeline: Timeline,
    readonly identity: Omit<Measure, 'cells'>,
  ) {
    super(timeline, MEASURE);
  }

  /** Records `count` equal values. */
  add(at: Instant, value: number, count = 1, key?: Json): void {
    const cell = at >= this.from && at < this.to ? this.cell : this.at(at);
    if (this.listeners.length > 0) this.tell(at, value, count, key);
    if (value === Infinity) {
      cell.lost += count;
      return;
    }
    cell.count += count;
    cell.sum += count * value;
    if ((value === 0 || value === 1) && this.exact >= OUTCOMES_MAX) this.countOutcome(cell, value, count);
    else this.keep(cell, value, count);
  }

  /** Whether zeros and ones are counted, and nothing else is done with them. */
  get countsOutcomes(): boolean {
    return this.exact >= OUTCOMES_MAX && this.listeners.length === 0;
  }

  private countOutcome(cell: MeasureCell, value: 0 | 1, count: number): void {
    const last = this.outcomes[value]!;
    if (last.cell !== cell) {
      last.cell = cell;
      last.bin = addToBins(binsOf(cell), value, 0);
    }
    last.bin!.count += count;
    last.bin!.sum += value * count;
  }

  private keep(cell: MeasureCell, value: number, count: number): void {
    const room = Math.max(0, EXACT_MAX - this.exact, EXACT_IN_CELL_MAX - cell.values.length);
    for (let i = 0; i < count && i < room; i++) cell.values[cell.values.length] = value;
    this.exact += count;
    if (count > room) addToBins(binsOf(cell), value, count - room);
  }

  /** Records the age of work that is in progress when the run is read. */
  addAge(at: Instant, age: Duration, key?: Json): void {
    this.at(at).ages.push(age);
    this.tell(at, age, 1, key);
  }

  /** Records the latest value of `count` cases that are undecided when the run is read. */
  addUndecided(at: Instant, value: number, count: number): void {
    const { undecided } = this.at(at);
    for (let i = 0; i < count; i++) undecided.push(value);
    if (this.identity.unit === 'duration') this.tell(at, Infinity, count, undefined);
  }

  /** Records a value that holds for the interval from `start` until now. It counts once for each `unit` of that time. */
  addSince(start: Instant, value: number, unit: Duration): void {
    this.spread(start, this.clock.now, (_, from, to) =>
      this.add(from, value, Math.max(1, Math.round((to - from) / unit))),
    );
  }

  tell(...value: Parameters<ValueListener>): void {
    for (const listener of this.listeners) listener(...value);
  }
}

/** The values in some cells of a measure. */
export function sampleIn(cells: Cells<MeasureCell>, unit: Measure['unit']): Sample {
  if (cells.length === 0) return { values: [] };
  const total = merged(MEASURE, cells);
  if (total.ages.length > 0) MEASURE.merge(total, { ...MEASURE.create(ALL_TIME), values: total.ages });
  const { values, bins, lost, undecided } = total;
  const unfinished = lost + (unit === 'duration' ? undecided.length : 0);
  return {
    values,
    ...(bins && { bins: [...bins.values()] }),
    ...(bins &&
      unit === 'share' && {
        periods: cells.flatMap((cell) => (cell?.count ? { count: cell.count, sum: cell.sum } : [])),
      }),
    ...(unfinished > 0 && { unfinished }),
    ...(undecided.length > 0 && { undecided }),
  };
}

/** The values of a cell as durations. A model may report any number, such as a negative offset of a clock. */
export const durationsIn = cached(({ values, bins, ages, undecided }: MeasureCell): Durations => {
  const whole = (value: number) => (value > 0 ? Math.min(Math.round(value), Number.MAX_SAFE_INTEGER) : 0);
  const all = { ...DURATIONS.create(), unfinished: ages.length + undecided.length };
  for (const value of values.concat(ages, undecided)) addDuration(all, whole(value));
  for (const { count, sum, max } of bins?.values() ?? []) {
    addDuration(all, whole(max));
    addDurations(all, whole((sum - max) / (count - 1)), count - 1);
  }
  return all;
});
