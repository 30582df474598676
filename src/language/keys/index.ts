/** Key distributions, which determine the key of each operation. Each has its own file. */

import type { Stream } from '../../kernel/random.js';
import { andThen } from '../arguments.js';
import { ok, parseExpression } from '../expression.js';
import { type CustomKeywordData, keywordOf, readCall, withKeyword } from '../keyword.js';
import type { Outside } from '../outside.js';
import type { Read } from '../problem.js';
import { keysOfClass, type OneClass } from './classes.js';
import { type HotKeys, hot } from './hot.js';
import type { KeyBand, KeyChoice } from './key-choice.js';
import { type OwnKeys, own } from './own.js';
import { type ScanKeys, scan } from './scan.js';
import { type ShiftingKeys, shifting } from './shifting.js';
import { type TraceKeys, trace } from './trace.js';
import { type UniformKeys, uniform } from './uniform.js';
import { type ZipfKeys, zipf } from './zipf.js';

/** With `only`, the distribution is applied to the keys below `count` that belong to that class. */
export type Keys = Distributed & { readonly only?: OneClass };

type Distributed =
  | UniformKeys
  | ZipfKeys
  | HotKeys
  | ShiftingKeys
  | ScanKeys
  | TraceKeys
  | OwnKeys
  | (CustomKeywordData<AnyKeyChoice> & { readonly count: number });

// biome-ignore lint/suspicious/noExplicitAny: each keyword has a different data type.
export type AnyKeyChoice = KeyChoice<any>;

export const KEY_CHOICES: readonly AnyKeyChoice[] = [uniform, zipf, hot, shifting, scan, trace, own];

export const parseKeys = (text: string, outside: Outside): Read<Keys> =>
  andThen(parseExpression(text), (expression) =>
    andThen(
      readCall(
        // The keyword `own` is written without parentheses.
        expression.kind === 'word' && expression.text === own.name
          ? { ...expression, kind: 'call', name: own.name, args: [] }
          : expression,
        [...KEY_CHOICES, ...((outside.keywords.keys ?? []) as readonly AnyKeyChoice[])],
        'keys',
      ),
      ({ call, keyword }) =>
        andThen(keyword.read(call, outside), (of: UniformKeys) =>
          ok({ ...withKeyword(KEY_CHOICES, keyword, of), count: of.count }),
        ),
    ),
  );

export function printKeys(keys: Keys): string {
  const [keyword, of] = keywordOf(KEY_CHOICES, keys);
  return keyword.print(of);
}

/** Trims the keys to those that the first `operations` operations use. */
export const firstKeys = (keys: Keys, operations: number): Keys =>
  KEY_CHOICES.find(({ name }) => name === keys.kind)?.first?.(keys, operations) ?? keys;

/** Returns a function that picks a key from 0 to count - 1, using at most one random number per key. */
export function keyPicker(keys: Keys, draw: Stream): () => number {
  if (keys.only !== undefined) {
    const { only, ...all } = keys;
    const members = keysOfClass(only, keys.count);
    const pick = keyPicker({ ...all, count: members.length } as Keys, draw);
    return () => members.at(pick());
  }
  if (keys.count === 1) return () => 0;
  const [keyword, of] = keywordOf(KEY_CHOICES, keys);
  return keyword.picker(of, draw);
}

/** The popularity of the keys, or `undefined` if it changes over time or is unknown. */
export function keyBands(keys: Keys): readonly KeyBand[] | undefined {
  if (keys.only !== undefined) return undefined;
  if (keys.count === 1) return [{ end: 1, each: 1 }];
  const [keyword, of] = keywordOf(KEY_CHOICES, keys);
  return keyword.bands?.(of);
}
