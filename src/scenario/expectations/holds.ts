/** Comparison of figures with a bound. */
export interface Compared {
  readonly comparison: '<' | '<=' | '>' | '>=';
  /** In the figure's unit: ns, ratio, count or per second. */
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
