/** Comparison of values with a bound. */
export interface Compared {
  readonly comparison: '<' | '<=' | '>' | '>=';
  /** The bound, in the unit of the value: ns, a ratio, a count or a rate per second. */
  readonly bound: number;
}

export function holds({ comparison, bound }: Compared, value: number): boolean {
  switch (comparison) {
    case '<':
      return value < bound;
    case '<=':
      return value <= bound;
    case '>':
      return value > bound;
    case '>=':
      return value >= bound;
  }
}
