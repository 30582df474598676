/**
 * Finds the columns, among those that are not understood, that could change what a row means. Their content decides, because a title such as
 * `value` says nothing: numbers may be counts, and differing words may name different quantities.
 */
import { type DecimalMark, numberOf, splitUnit } from './numbers.js';
import type { Fields } from './table.js';
import { calendarUnitOf } from './times.js';

/** What the fields of one column have been so far. */
interface Content {
  readonly index: number;
  /** The fields that are not empty, and the numbers among them. */
  fields: number;
  numbers: number;
  firstWord: string | undefined;
  hasSeveralWords: boolean;
  /** Whether every number is 1 or a Unix time. */
  isUnweighted: boolean;
  /** The number of the next row, or NaN unless the column numbers the rows from 0 or 1. */
  next: number | undefined;
}

export class OtherColumns {
  private readonly contents: readonly Content[];

  constructor(
    indices: readonly number[],
    private readonly mark: DecimalMark,
  ) {
    this.contents = indices.map((index) => ({
      index,
      fields: 0,
      numbers: 0,
      firstWord: undefined,
      hasSeveralWords: false,
      isUnweighted: true,
      next: undefined,
    }));
  }

  add(fields: Fields): void {
    for (const content of this.contents) {
      const field = fields[content.index]!;
      if (field === '') continue;
      content.fields++;
      // `p99` and `12 req/s` are numbers too.
      const number = numberOf(splitUnit(field.replace(/^p/, '')).digits, this.mark ?? '.');
      if (!Number.isNaN(number)) {
        content.numbers++;
        content.isUnweighted &&= number === 1 || calendarUnitOf(number) !== undefined;
        content.next = (content.next ?? (number === 0 ? 0 : 1)) === number ? number + 1 : Number.NaN;
      } else if (/^\p{L}/u.test(field)) {
        content.firstWord ??= field;
        content.hasSeveralWords ||= field !== content.firstWord;
      }
    }
  }

  /** The columns whose numbers could say how many values a row stands for. */
  get possibleCounts(): readonly number[] {
    return this.contents
      .filter(({ fields, numbers, isUnweighted, next }) => 2 * numbers > fields && !isUnweighted && !next)
      .map(({ index }) => index);
  }

  /** The columns whose words could say what a row measures. */
  get possibleNames(): readonly number[] {
    return this.contents.filter(({ hasSeveralWords }) => hasSeveralWords).map(({ index }) => index);
  }
}
