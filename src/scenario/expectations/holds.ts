/** Comparison of values with a bound. */
export interface Compared {
  readonly comparison: '<' | '<=' | '>' | '>=';
  /** In the value's unit: ns, ratio, count or per second. */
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
