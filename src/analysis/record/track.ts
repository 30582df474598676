/**
 * The cells of one series while a run writes them.
 *
 * A run can be read and then go on. What a reading returns must not change afterwards, and what it adds about work in
 * progress must not stay. Cells are therefore shared with the reading, and copied when they are next written.
 */
import type { Instant } from '../../kernel/time.js';
import { ALL_TIME, cellAt, cellsIn, type Grid, type Period } from './grid.js';
import type { Cells } from './time-series.js';

/** Provides the current time. Passing the time as an argument of each call would allocate memory. */
export interface Clock {
  readonly now: Instant;
}

/** What the tracks of a run share. */
export interface Timeline {
  readonly clock: Clock;
  /** The start of each cell. The last cell has no end. */
  readonly borders: readonly Instant[];
  readonly tracks: Pick<Track<unknown>, 'save'>[];
}

/** How cells of one type are created and added up. `merge` must not share mutable data between the two cells. */
export interface CellKind<Cell> {
  create(period: Period): Cell;
  merge(into: Cell, from: Cell): void;
}

const NONE: readonly never[] = [];
const isDefined = <Cell>(cell: Cell | undefined) => cell !== undefined;

export class Track<Cell> {
  private cells: (Cell | undefined)[] = [];
  private shared: Cells<Cell> = NONE;
  /** The latest cell and its period. Most observations belong to it, and need no search. */
  protected cell = undefined as Cell;
  protected from: Instant = Number.NEGATIVE_INFINITY;
  protected to: Instant = Number.NEGATIVE_INFINITY;
  protected readonly clock: Clock;
  /**
   * The last cell that was searched for. Work often ends in the order in which it began. It is an object, because V8 is
   * slow to read the fields of a class with so many subclasses.
   */
  private readonly found = { cell: undefined as Cell, from: -0, to: -0 };

  constructor(
    protected readonly timeline: Timeline,
    private readonly kind: CellKind<Cell>,
  ) {
    this.clock = timeline.clock;
    timeline.tracks.push(this);
  }

  /** Returns the cell of an instant for writing. The instant must not be in the future. */
  at(instant: Instant): Cell {
    const { found } = this;
    return instant >= found.from && instant < found.to ? found.cell : this.find(instant);
  }

  private find(instant: Instant): Cell {
    if (instant >= this.from && instant < this.to) return this.cell;
    const { found, cells, shared, timeline, kind } = this;
    const index = cellAt(timeline, instant);
    const from = timeline.borders[index]!;
    const to = timeline.borders[index + 1] ?? Infinity;
    let cell = index < cells.length ? cells[index] : undefined;
    if (cell === undefined || (index < shared.length && cell === shared[index])) {
      const copy = kind.create({ from, to });
      if (cell !== undefined) kind.merge(copy, cell);
      cell = cells[index] = copy;
    }
    if (from >= this.to) {
      this.cell = cell;
      this.from = from;
      this.to = to;
    }
    found.cell = cell;
    found.from = from;
    found.to = to;
    return cell;
  }

  /** Calls `write` with each cell that a past interval touches, and with the part of the interval in it. */
  spread(from: Instant, to: Instant, write: (cell: Cell, from: Instant, to: Instant) => void): void {
    for (let at = Math.max(0, from); at < to;) {
      const cell = this.at(at);
      const end = cell === this.cell ? this.to : this.timeline.borders[cellAt(this.timeline, at) + 1]!;
      write(cell, at, Math.min(to, end));
      at = end;
    }
  }

  /** The cells that overlap a period. */
  in(period: Period): Cell[] {
    return cellsIn(this.timeline, this.cells, period);
  }

  total(period: Period = ALL_TIME): Cell {
    return merged(this.kind, this.in(period), period);
  }

  /** Folds the cells into those of a grid, whose borders must be among those of the timeline. */
  on({ borders }: Grid): Cells<Cell> {
    const own = this.timeline.borders;
    if (borders === own) return this.cells;
    const folded: (Cell | undefined)[] = [];
    for (let i = 0, next = 0; i < borders.length; i++) {
      const to = borders[i + 1] ?? Infinity;
      const first = next;
      while (next < this.cells.length && own[next]! < to) next++;
      folded.push(next === first + 1 ? this.cells[first] : this.fold(first, next, { from: borders[i]!, to }));
    }
    return folded;
  }

  private fold(first: number, end: number, period: Period): Cell | undefined {
    const cells = this.cells.slice(first, end).filter(isDefined);
    return cells.length > 1 ? merged(this.kind, cells, period) : cells[0];
  }

  /** Frees the cells that have ended before an instant. */
  forget(before: Instant): void {
    this.cells.fill(undefined, 0, cellAt(this.timeline, before));
    this.found.to = Number.NEGATIVE_INFINITY;
  }

  /** Begins a reading. Returns the function that takes back its writes, also those to the fields of a subclass. */
  save(): () => void {
    this.shared = this.cells.slice();
    this.from = this.to = this.found.to = Number.NEGATIVE_INFINITY;
    return this.restore.bind(this, { ...this, cells: this.cells.slice() });
  }

  private restore(saved: object): void {
    this.found.to = Number.NEGATIVE_INFINITY;
    // V8 recompiles the code that reads a field when that is first assigned.
    for (const key in saved)
      if (this[key as never] !== saved[key as never]) this[key as never] = saved[key as never];
  }
}

/**
 * Shows V8 which values the fields of such cells will get. It would otherwise discard all code that reads a cell when a field
 * first gets a fraction or an object.
 */
export function anticipate<Cell extends object>(kind: CellKind<Cell>, values: Partial<Cell>): void {
  Object.assign(kind.create(ALL_TIME), values);
}

/** Adds cells up in a new one. */
export function merged<Cell>(kind: CellKind<Cell>, cells: Cells<Cell>, period = ALL_TIME): Cell {
  const total = kind.create(period);
  for (const cell of cells) if (cell !== undefined) kind.merge(total, cell);
  return total;
}

/** The kind of cells that consist of numbers. They are added up, unless `others` says how to combine them. */
export function numbers<Cell extends Record<keyof Cell, number>>(
  create: () => Cell,
  others: { readonly [K in keyof Cell]?: (a: number, b: number) => number } = {},
): CellKind<Cell> {
  const keys = Object.keys(create()) as (keyof Cell)[];
  return {
    create,
    merge(into: Record<keyof Cell, number>, from) {
      for (const key of keys) into[key] = others[key]?.(into[key], from[key]) ?? into[key] + from[key];
    },
  };
}

export const COUNT = numbers(() => ({ sum: 0 }));

/** A list of sums, such as one for each node. */
export const SUMS: CellKind<number[]> = {
  create: () => [],
  merge(into, from) {
    from.forEach((value, i) => {
      into[i] = (into[i] ?? 0) + value;
    });
  },
};
