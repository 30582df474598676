/** Keywords of the scenario language, with name, description and example. Each kind of expression has a list of them. */
import { invariant } from '../kernel/invariant.js';
import { type Call, type Expression, fail, ok, show } from './expression.js';
import type { Read } from './problem.js';
import { didYouMean } from './suggest.js';

export interface Keyword {
  readonly name: string;
  /** One or two sentences, for editors and the language reference. */
  readonly about: string;
  readonly example: string;
}

/** Parses a call of one of the keywords. `what` describes them in error messages, such as `keys` or `arrivals`. */
export function readCall<W extends Keyword>(
  expression: Expression,
  keywords: readonly W[],
  what: string,
): Read<{ readonly call: Call; readonly keyword: W }> {
  const name = expression.kind === 'call' ? expression.name : show(expression);
  const keyword = keywords.find((each) => each.name === name);
  if (keyword === undefined) {
    const expected = `${what} such as ${keywords.map(({ example }) => example).join(', ')}`;
    const hint = didYouMean(
      name,
      keywords.map((each) => each.name),
    );
    const unknown = { kind: 'keyword', name } as const;
    return { ok: false, problem: { offset: expression.offset, expected, received: name, hint, unknown } };
  }
  return expression.kind === 'call'
    ? ok({ call: expression, keyword })
    : fail(expression, `${name} with its arguments`, name, keyword.example);
}

/** The parsed data of a user-defined keyword, together with that keyword's definition. */
export interface CustomKeywordData<W extends Keyword> {
  readonly kind: 'own';
  readonly keyword: W;
  readonly of: { readonly kind: string };
}

/** Returns the keyword that parsed this data, and the data in the format that the keyword's functions take. */
export function keywordOf<W extends Keyword>(
  keywords: readonly W[],
  data: { readonly kind: string } | CustomKeywordData<W>,
): readonly [keyword: W, of: { readonly kind: string }] {
  if ('keyword' in data) return [data.keyword, data.of];
  const { kind } = data;
  for (let i = 0; i < keywords.length; i++) if (keywords[i]!.name === kind) return [keywords[i]!, data];
  invariant(false, `${kind} is a keyword`);
}

/** Attaches the keyword to the parsed data if the keyword is user-defined. */
export const withKeyword = <W extends Keyword, D extends { readonly kind: string }>(
  keywords: readonly W[],
  keyword: W,
  of: D,
): D | CustomKeywordData<W> => (keywords.includes(keyword) ? of : { kind: 'own', keyword, of });
