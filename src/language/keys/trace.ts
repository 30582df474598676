/**
 * The keys of a cache trace, in its order.
 *
 * A trace can be binary, compressed and huge. The parser therefore asks `readFile` for an excerpt, by a name such as
 * `day.csv.zst?requests=1000&column=0`. That text travels to workers, hunts and the page like any other data file.
 */
import { all, andThen, bind, wholeOf } from '../arguments.js';
import type { ReadFile } from '../data-file.js';
import { type Expression, fail, ok, show } from '../expression.js';
import type { Read } from '../problem.js';
import type { KeyChoice } from './key-choice.js';

export interface TraceKeys {
  readonly kind: 'trace';
  readonly count: number;
  /** Keys, numbered by their first use, with commas. A string is cheap to copy and to compare. */
  readonly sequence: string;
}

export interface Excerpt {
  readonly path: string;
  /** How many requests to read at most. */
  readonly requests: number;
  /** The column of the keys, from 1; 0 to detect it. */
  readonly column: number;
}

const REQUESTS_MAX = 5_000_000;
const EXAMPLE = 'trace("requests.csv")';

export const trace: KeyChoice<TraceKeys> = {
  name: 'trace',
  about:
    'The keys of a trace in its order, and then from its start again: a file in any format of foretell cache, or a list such as [a, b, a]. first=100000 takes only so many requests; column=2 says where the keys are.',
  example: EXAMPLE,
  read: (call, { readFile }) =>
    andThen(bind(call, ['file', 'first', 'column'], 1, EXAMPLE), (given) => {
      const whole = (name: string) =>
        given.has(name) ? wholeOf(given.get(name)!, name, 1, REQUESTS_MAX) : ok(0);
      return andThen(all(['first', 'column'], whole), ([first, column]) =>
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
  first: ({ sequence }, operations) => unpack(packKeys(sequence.split(',', operations))).keys,
};

function keysOf(file: Expression, most: number, column: number, readFile: ReadFile): Read<TraceKeys> {
  if (file.kind === 'call') return fail(file, `a file, as in ${EXAMPLE}`, show(file));
  const packed =
    file.kind === 'list'
      ? packKeys(file.items.slice(0, most).map(show))
      : readFile(`${file.text}?requests=${most}&column=${column}`);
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
  return requests > 0 ? ok(keys) : fail(file, 'at least one request', 'none');
}

/** The excerpt that a name asks for; `undefined` for an ordinary path. */
export function excerptOf(name: string): Excerpt | undefined {
  const [, path, requests, column] = /^(.*)\?requests=(\d+)&column=(\d+)$/.exec(name) ?? [];
  return path === undefined ? undefined : { path, requests: Number(requests), column: Number(column) };
}

/** The text of an excerpt: the number of requests, the number of keys and the sequence, as in `3 2 0,1,0`. */
export function packKeys(keys: readonly unknown[]): string {
  const numbers = new Map<unknown, number>();
  const sequence = keys.map((key) => numbers.get(key) ?? numbers.set(key, numbers.size).size - 1);
  return `${keys.length} ${numbers.size} ${sequence.join()}`;
}

function unpack(packed: string): { readonly requests: number; readonly keys: TraceKeys } {
  const [requests, count, sequence = ''] = packed.split(' ');
  return { requests: Number(requests), keys: { kind: 'trace', count: Number(count), sequence } };
}
