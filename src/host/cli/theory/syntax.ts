/** Parsers for the option values of `foretell theory`: times, distributions, and compound values such as `web:100/s`. */
import { SERVERS_MAX } from '../../../analysis/stats/theory/erlang.js';
import { andThen, readEach } from '../../../language/arguments.js';
import {
  type Distribution,
  inSeconds,
  mean,
  parseDistribution,
} from '../../../language/distributions/index.js';
import { fail, ok } from '../../../language/expression.js';
import type { Read } from '../../../language/problem.js';
import { parseQuantity } from '../../../language/quantity.js';
import { readValue } from '../../../language/read-value.js';
import type { Settings, ValuesOf } from '../../../language/setting.js';
import { BYTES_MAX, readText } from '../../files/read.js';

/** The upper limit for counts that have no limit of their own. */
export const COUNT_MAX = 10_000_000;

/** The error position that is used when a value is invalid as a whole. */
export const WHOLE = { offset: 0 };

export const RATE = { kind: 'rate', positive: true } as const;
export const SERVERS = { kind: 'count', min: 1, max: SERVERS_MAX, doc: 'number of servers' } as const;
export const MEAN_TIME = { kind: readMeanTime, placeholder: 'time' } as const;
export const DISTRIBUTION = { kind: readDistribution, placeholder: 'distribution' } as const;

/** A time in seconds, possibly 0. */
export const readSeconds = (text: string, positive = false): Read<number> =>
  andThen(readValue(text, { kind: 'time', positive }), (ns) => ok(ns / 1e9));

/** A mean time in seconds. Accepts `3/s` for 1/3 s, which has no exact decimal form. */
export function readMeanTime(text: string): Read<number> {
  if (parseQuantity('rate', text).ok) return andThen(readValue(text, RATE), (rate) => ok(1 / rate));
  if (!text.includes('(')) return readSeconds(text, true);
  return andThen(readDistribution(text), (read) =>
    read.kind === 'exponential'
      ? ok(read.mean)
      : fail(WHOLE, 'a mean time', text, `this theory assumes exponential times, not ${read.kind}`),
  );
}

function readDistribution(text: string): Read<Distribution> {
  const readFile = (path: string) => readText(path, BYTES_MAX.data);
  return andThen(parseDistribution(text, { of: 'time', readFile, keywords: {} }), (read) =>
    mean(read) > 0 ? ok(inSeconds(read)) : fail(WHOLE, 'a distribution with a mean above zero', text),
  );
}

/** Reads a value such as `web:100/s`. `pattern` has a group for each part, in the order of `parts`. */
export function readParts<const S extends Settings>(
  text: string,
  pattern: RegExp,
  expected: string,
  parts: S,
): Read<ValuesOf<S>> {
  const match = pattern.exec(text);
  if (match === null) return fail(WHOLE, expected, text);
  const entries = readEach([...Object.entries(parts).entries()], ([i, [name, spec]]) =>
    andThen(readValue(match[i + 1] ?? String(spec.default), spec, { name }), (value) =>
      ok([name, value] as const),
    ),
  );
  return andThen(entries, (values) => ok(Object.fromEntries(values) as ValuesOf<S>));
}
