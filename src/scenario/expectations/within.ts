/** Parses `within 5s`. */
import { andThen, quantityOf } from '../../language/arguments.js';
import { type Cursor, describe, fail, readExpression } from '../../language/expression.js';
import type { Read } from '../../language/problem.js';
import { didYouMean } from '../../language/suggest.js';

export function readWithin(rest: Cursor, example: string): Read<number> {
  const keyword = rest.next();
  if (keyword.text !== 'within' || keyword.kind !== 'word')
    return fail(
      keyword,
      `within and a duration, as in ${example}`,
      describe(keyword),
      didYouMean(keyword.text, ['within']),
    );
  return andThen(readExpression(rest, 0), (limit) => quantityOf(limit, 'duration', { positive: true }));
}
