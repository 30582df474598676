/** Finds the first difference between the records of two runs: histories, counters, series, measures. */
import type { RecordDifference } from '../../../analysis/results/determinism.js';
import type { RunRecord } from '../../../analysis/run-record.js';

const DEPTH_MAX = 100;
const SHOWN_MAX = 60;

/** These fields are compared last, because they show that the runs differ but not where. */
const LAST: readonly string[] = ['events', 'digest'];

export function recordDifference(first: RunRecord, second: RunRecord): RecordDifference | null {
  const parts = [...Object.keys(first).filter((part) => !LAST.includes(part)), ...LAST];
  for (const part of parts as (keyof RunRecord)[]) {
    const found = firstDifference(first[part], second[part], '', DEPTH_MAX);
    if (found !== undefined) return { kind: 'record', part, ...found };
  }
  return null;
}

interface Found {
  readonly path: string;
  readonly first: string;
  readonly second: string;
}

function firstDifference(a: unknown, b: unknown, path: string, depth: number): Found | undefined {
  // Each run creates its own functions, such as the one that compares a value with a bound.
  if (Object.is(a, b) || (typeof a === 'function' && typeof b === 'function')) return undefined;
  if (!isObject(a) || !isObject(b)) return { path, first: show(a), second: show(b) };
  if (depth === 0) return undefined;
  if (isList(a) && isList(b)) {
    for (let i = 0; i < Math.max(a.length, b.length); i++) {
      const found = firstDifference(a[i], b[i], `${path}[${labelOf(a[i] ?? b[i], i)}]`, depth - 1);
      if (found !== undefined) return found;
    }
    return undefined;
  }
  if (a instanceof Map && b instanceof Map) return firstDifference([...a], [...b], path, depth - 1);
  for (const key of new Set([...Object.keys(a), ...Object.keys(b)])) {
    const at = path === '' ? key : `${path}.${key}`;
    const found = firstDifference(Reflect.get(a, key), Reflect.get(b, key), at, depth - 1);
    if (found !== undefined) return found;
  }
  return undefined;
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** Whether it is an array or a typed array. */
const isList = (value: object): value is ArrayLike<unknown> & object =>
  Array.isArray(value) || ArrayBuffer.isView(value);

/** A readable name of the element, or its index. */
function labelOf(element: unknown, index: number): string {
  if (!isObject(element) || typeof Reflect.get(element, 'id') === 'number') return String(index);
  const names = ['group', 'node', 'name', 'series', 'rule', 'condition', 'text']
    .map((key): unknown => Reflect.get(element, key))
    .filter((name) => typeof name === 'string');
  return names.length === 0 ? String(index) : names.join(' ');
}

function show(value: unknown): string {
  if (value === undefined) return 'nothing';
  const text = isObject(value) || typeof value === 'string' ? JSON.stringify(value) : String(value);
  return text.length <= SHOWN_MAX ? text : `${text.slice(0, SHOWN_MAX - 1)}…`;
}
