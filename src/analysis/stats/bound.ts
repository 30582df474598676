/** Compares a value with a limit. */

export type Comparison = '<' | '<=' | '>' | '>=';

export function satisfies(value: number, comparison: Comparison, limit: number): boolean {
  switch (comparison) {
    case '<':
      return value < limit;
    case '<=':
      return value <= limit;
    case '>':
      return value > limit;
    case '>=':
      return value >= limit;
  }
}
