/**
 * Replays the keys of a cache trace in their recorded order.
 *
 * A trace can be binary, compressed and very large. The parser therefore requests an excerpt from `readFile`, with a name
 * such as `day.csv.zst?requests=1000&column=0`. Workers, hunts and the browser page receive it like any other data file.
 */
import { andThen, bind, readEach, wholeOf } from '../arguments.js';
import { type Expression, fail, ok, show } from '../expression.js';
import type { ReadFile } from '../outside.js';
import type { Read } from '../problem.js';
import type { KeyChoice } from './key-choice.js';

export interface TraceKeys {
  readonly kind: 'trace';
  readonly count: number;
  /** The key numbers, separated by commas. A string is cheap to copy and to compare. */
  readonly sequence: string;
  /**
   * A JSON list with the key name for each number. It is absent once the numbers are final. See {@link
   * numberedTogether}.
   */
  readonly names?: string;
}

export interface Excerpt {
  readonly path: string;
  /** How many requests to read at most. */
  readonly requests: number;
  /** The column that contains the keys, counted from 1. With 0, the column is detected automatically. */
  readonly column: number;
}

export const REQUESTS_MAX = 5_000_000;
/** In an inline list, whole numbers are used as key numbers without renumbering. Printed scenarios rely on this. */
const NUMBER = /^(0|[1-9]\d{0,6})$/;
const EXAMPLE = 'trace("requests.csv")';

export const trace: KeyChoice<TraceKeys> = {
  name: 'trace',
  about:
    'Replays the keys of a trace in order, and starts again at its end. The trace is a list such as [a, b, a], or a file in any format that the command foretell cache reads. Client groups whose traces contain the same name access the same key. The argument first limits the number of requests that are read, and column selects the column that contains the keys.',
  example: EXAMPLE,
  read: (call, { readFile }) =>
    andThen(bind(call, ['file', 'first', 'column'], 1, EXAMPLE), (given) => {
      const whole = (name: string) =>
        given.has(name) ? wholeOf(given.get(name)!, name, 1, REQUESTS_MAX) : ok(0);
      return andThen(readEach(['first', 'column'], whole), ([first, column]) =>
        keysOf(given.get('file')!, first || REQUESTS_MAX + 1, column!, readFile),
      );
    }),
  print: ({ sequence }) => `trace([${sequence}])`,
  picker({ sequence }) {
    let at = 0;
    return () => {
      const comma = sequence.indexOf(',', at);
      const key = Number(sequence.slice(at, comma < 0 ? undefined : comma));
      at = comma + 1;
      return key;
    };
  },
  first: ({ sequence }, operations) => numbered(sequence.split(',', operations).map(Number)),
};

function keysOf(file: Expression, most: number, column: number, readFile: ReadFile): Read<TraceKeys> {
  if (file.kind === 'call') return fail(file, `a file, as in ${EXAMPLE}`, show(file));
  const listed = file.kind === 'list' ? file.items.slice(0, most).map(nameOf) : [];
  const packed =
    file.kind === 'list' ? packKeys(listed) : readFile(`${file.text}?requests=${most}&column=${column}`);
  if (packed === undefined)
    return fail(file, 'a file that can be read', show(file), 'the path is relative to the scenario file');
  const { requests, keys } = unpack(packed);
  if (requests > REQUESTS_MAX)
    return fail(
      file,
      `at most ${REQUESTS_MAX} requests`,
      'more',
      `write trace(${show(file)}, first=${REQUESTS_MAX})`,
    );
  if (requests === 0) return fail(file, 'at least one request', 'none');
  const isNumbered = file.kind === 'list' && listed.every((name) => NUMBER.test(name));
  return ok(isNumbered ? numbered(listed.map(Number)) : keys);
}

const nameOf = (item: Expression): string => (item.kind === 'quoted' ? item.text : show(item));

const numbered = (keys: readonly number[]): TraceKeys => ({
  kind: 'trace',
  count: keys.reduce((a, b) => Math.max(a, b)) + 1,
  sequence: keys.join(),
});

/** Numbers the keys of all traces in a scenario, so that two keys have the same number only if their names are equal. */
export function numberedTogether(traces: readonly TraceKeys[]): readonly TraceKeys[] {
  if (traces.length === 1) return traces.map(({ kind, count, sequence }) => ({ kind, count, sequence }));
  const taken = new Set(
    traces.flatMap(({ names, sequence }) => (names === undefined ? sequence.split(',') : [])),
  );
  const numbers = new Map([...taken].map((name) => [name, Number(name)]));
  let next = 0;
  const numberOf = (name: string): number => {
    while (taken.has(String(next))) next++;
    if (!numbers.has(name)) numbers.set(name, next++);
    return numbers.get(name)!;
  };
  return traces.map((each) => {
    if (each.names === undefined) return each;
    const own = (JSON.parse(each.names) as string[]).map(numberOf);
    return numbered(each.sequence.split(',').map((key) => own[Number(key)]!));
  });
}

/** The excerpt that a file name describes, or `undefined` for an ordinary path. */
export function excerptOf(name: string): Excerpt | undefined {
  const [, path, requests, column] = /^(.*)\?requests=(\d+)&column=(\d+)$/.exec(name) ?? [];
  return path === undefined ? undefined : { path, requests: Number(requests), column: Number(column) };
}

/**
 * Encodes a trace as text, such as `3 2 0,1,0 ["a","b"]`. The fields are the number of requests, the number of distinct
 * keys, the sequence of key numbers, and the key names.
 */
export function packKeys<K>(keys: readonly K[], name: (key: K) => string = String): string {
  const numbers = new Map<K, number>();
  const sequence = keys.map((key) => numbers.get(key) ?? numbers.set(key, numbers.size).size - 1);
  return `${keys.length} ${numbers.size} ${sequence.join()} ${JSON.stringify([...numbers.keys()].map(name))}`;
}

function unpack(packed: string): { readonly requests: number; readonly keys: TraceKeys } {
  const [requests, count, sequence = ''] = packed.split(' ', 3);
  const names = packed.slice(packed.indexOf('['));
  return { requests: Number(requests), keys: { kind: 'trace', count: Number(count), sequence, names } };
}
