/** Lua values as JavaScript values, and their conversion to and from Redis replies and JSON. */
import { refuse } from '../errors.js';
import { formatDouble } from '../numbers.js';
import { error, inResp2, isList, type Reply, status } from '../reply.js';

/** `undefined` is `nil`, and `null` is `cjson.null`. Strings have one character per byte. */
export type Value = undefined | null | boolean | number | string | Table | Builtin;
export type Table = Map<Value, Value>;
export type Builtin = (...args: Value[]) => Value;

export const listOf = (items: readonly Value[]): Table => new Map(items.map((item, i) => [i + 1, item]));
export const tableOf = (fields: Readonly<Record<string, Value>>): Table => new Map(Object.entries(fields));
export const formatNumber = (value: number): string => formatDouble(value, 14);

export function bytesOf(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  return bytes;
}

export function fromReply(given: Reply): Value {
  const reply = inResp2(given);
  if (typeof reply !== 'object') return typeof reply === 'string' ? reply : Number(reply);
  if (isList(reply)) return listOf(reply.map(fromReply));
  if (reply === null || reply.type === 'no array') return false;
  return tableOf({ [reply.type === 'status' ? 'ok' : 'err']: reply.text });
}

const INT64_MIN = -(1n << 63n);

/** Numbers are truncated, and a list ends at its first `nil`. */
export function toReply(value: Value): Reply {
  if (typeof value === 'number') return Math.abs(value) < 2 ** 63 ? Math.trunc(value) : INT64_MIN;
  if (!(value instanceof Map)) return typeof value === 'string' ? value : value === true ? 1 : null;
  const err = value.get('err');
  const ok = value.get('ok');
  if (typeof err === 'string') return error(err);
  if (typeof ok === 'string') return status(ok);
  const items: Reply[] = [];
  while (value.has(items.length + 1)) items.push(toReply(value.get(items.length + 1)));
  return items;
}

const SPARSE = { ratio: 2, safe: 10 };

export function toJson(value: Value): string {
  if (typeof value === 'string')
    return JSON.stringify(value).replaceAll('/', '\\/').replaceAll('\x7f', '\\u007f');
  if (typeof value === 'number')
    return Number.isFinite(value)
      ? formatNumber(value)
      : refuse('Cannot serialise number: must not be NaN or Inf');
  if (typeof value === 'function') refuse('Cannot serialise function: type not supported');
  if (!(value instanceof Map)) return String(value ?? null);
  const keys = [...value.keys()];
  if (keys.length === 0 || !keys.every((key) => Number.isInteger(key) && (key as number) > 0)) {
    const name = (key: Value) => toJson(typeof key === 'number' ? formatNumber(key) : key);
    return `{${keys.map((key) => `${name(key)}:${toJson(value.get(key))}`).join(',')}}`;
  }
  const length = Math.max(...(keys as number[]));
  if (length > SPARSE.safe && length > keys.length * SPARSE.ratio)
    refuse('Cannot serialise table: excessively sparse array');
  return `[${Array.from({ length }, (_, i) => toJson(value.get(i + 1))).join(',')}]`;
}

export function fromJson(text: Value): Value {
  const convert = (_: string, value: unknown) =>
    Array.isArray(value)
      ? listOf(value)
      : value instanceof Object
        ? tableOf(value as Record<string, Value>)
        : value;
  try {
    // Escaped characters outside ASCII become their bytes in UTF-8.
    const bytes = String(text).replace(/\\\\|(\\u(?!00[0-7])[0-9a-f]{4})+/gi, (part) =>
      part === '\\\\' ? part : unescape(encodeURIComponent(JSON.parse(`"${part}"`) as string)),
    );
    return JSON.parse(bytes, convert) as Value;
  } catch {
    return refuse('Expected value but found invalid token at character 1');
  }
}
