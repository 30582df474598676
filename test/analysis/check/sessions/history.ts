/** Small histories as text, with one operation per line and no overlap. */
import type { Json, Operation, Outcome } from '../../../../src/analysis/history/history.js';

const NAMES: Readonly<Record<string, string>> = { w: 'write', r: 'read', c: 'cas', a: 'append' };

/**
 * Parses one operation per line:
 *
 *     A w x 1        session A writes 1 to key x
 *     A r x 1        it reads 1; `-` is the initial value, and `[1,2]` a list
 *     A c x 1 2      it replaces 1 with 2 by compare-and-set
 *     A a x 1        it appends 1
 *
 * A line may end with `?` (no response), `!` (failed) or `@n1` (the responding node).
 */
export function history(...lines: readonly string[]): readonly Operation[] {
  return lines.map((line, id) => {
    const [process, f, key, ...rest] = line.split(' ');
    const node = rest.find((token) => token.startsWith('@'))?.slice(1);
    const outcome: Outcome = rest.includes('?') ? 'info' : rest.includes('!') ? 'fail' : 'ok';
    const values = rest
      .filter((token) => !/^[@?!]/.test(token))
      .map((token) => (token === '-' ? null : (JSON.parse(token) as Json)));
    const value = f === 'c' ? values : (values[0] ?? null);
    return {
      id,
      process: process!,
      f: NAMES[f!]!,
      key: key!,
      input: f === 'r' ? null : value,
      output: outcome === 'ok' ? value : null,
      outcome,
      start: 2 * id,
      end: outcome === 'info' ? Infinity : 2 * id + 1,
      invokedAt: 0,
      completedAt: outcome === 'info' ? undefined : 0,
      ...(node === undefined ? {} : { node }),
    };
  });
}
