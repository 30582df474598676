/** Parses the cache headers of an HTTP response from a list such as `[max-age=60, set-cookie]` or from a single string. */

import type { ListProblem } from '../../../src/model/index.js';
import { didYouMean, oneOf } from '../../../src/plugin.js';
import { HEADERS, takesSeconds } from '../http-head.js';

const EXPECTED = 'cache headers, such as [max-age=60, stale-if-error=600]';

/** Returns the headers in lower case, or the problem with the first malformed header. */
export function readHeaders(given: unknown): readonly string[] | ListProblem {
  const items = [given].flat();
  if (items.some((item) => typeof item !== 'string'))
    return { expected: EXPECTED, received: JSON.stringify(given), hint: undefined };
  const tokens =
    items
      .join()
      .toLowerCase()
      .match(/[^\s,]+/g) ?? [];
  const names = tokens.map((token) => token.split('=')[0]!);
  for (const [i, received] of tokens.entries()) {
    const name = names[i]!;
    const problem = (expected: string, hint?: string) => ({ expected, received, hint });
    if (!HEADERS.includes(name)) return problem(oneOf(HEADERS), didYouMean(name, HEADERS));
    if (names.indexOf(name) < i) return problem(`at most one ${name} header`);
    if (!takesSeconds(name) && received !== name) return problem(`${name} without a value`);
    if (takesSeconds(name) && !/^[^=]+=\d{1,10}$/.test(received))
      return problem(`whole seconds without a unit, as in HTTP: ${name}=60`);
  }
  return tokens;
}

export const headersField = (doc: string) =>
  ({
    kind: 'custom',
    parse(given: unknown) {
      const read = readHeaders(given);
      return 'expected' in read
        ? ({ ok: false, problem: { ...read, offset: 0 } } as const)
        : ({ ok: true, value: read } as const);
    },
    schema: { anyOf: [{ type: 'string' }, { type: 'array', items: { type: 'string' } }] },
    doc,
  }) as const;
