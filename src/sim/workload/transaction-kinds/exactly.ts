/** The `exactly` transaction, whose operations are listed in the scenario file. */
import { andThen, type Call, readEach, wholeOf } from '../../../language/arguments.js';
import { type Expression, fail, ok, show } from '../../../language/expression.js';
import type { Read } from '../../../language/problem.js';
import type { Access } from '../../../model/transaction.js';
import type { Data, TransactionKeyword } from './keyword.js';

const DATA = {
  r: undefined,
  'r-for-update': undefined,
  w: 'registers',
  append: 'lists',
  add: 'numbers',
} as const;
const KEY_MAX = 1_000_000_000;

type Written = readonly [f: keyof typeof DATA, key: number | string];

export interface Exactly {
  readonly kind: 'exactly';
  readonly ops: readonly Written[];
}

const dataOf = ({ ops }: Exactly): readonly Data[] => [...new Set(ops.flatMap(([f]) => DATA[f] ?? []))];

export const exactly: TransactionKeyword<Exactly> = {
  name: 'exactly',
  about:
    'Runs exactly the listed operations: r, r-for-update, w, append, or add (which adds one). A numeric argument is a fixed key. A name stands for a random key, chosen once per transaction.',
  example: 'exactly(r(0), r(x), append(x))',
  arguments: {},
  data: (kind) => dataOf(kind)[0],
  misfit: (kind) =>
    dataOf(kind).length > 1 ? 'a transaction with only one kind of write (w, append or add)' : undefined,
  draw({ ops }, source) {
    const drawn = new Map<string, number>();
    return ops.map(([f, key]): Access => {
      if (typeof key === 'string' && !drawn.has(key)) drawn.set(key, source.key());
      return [f, typeof key === 'string' ? drawn.get(key)! : key, f === 'add' ? 1 : null];
    });
  },
};

export function readExactly(call: Expression): Read<Exactly> {
  if (call.kind !== 'call' || call.args.length === 0) return fail(call, exactly.example, show(call));
  return andThen(readEach(call.args, readOp), (ops) => ok({ kind: 'exactly', ops }));
}

export const printExactly = ({ ops }: Exactly): string =>
  `exactly(${ops.map(([f, key]) => `${f}(${key})`).join(', ')})`;

function readOp({ value, label }: Call['args'][number]): Read<Written> {
  if (label !== undefined) return fail(value, 'a comma', show(value));
  if (value.kind !== 'call' || !Object.hasOwn(DATA, value.name) || value.args.length !== 1)
    return fail(value, 'r, r-for-update, w, append or add with a key, as in r(1) or r(x)', show(value));
  const f = value.name as Written[0];
  const key = value.args[0]!.value;
  if (/^[a-z]\w*$/i.test(show(key))) return ok([f, show(key)]);
  return andThen(wholeOf(key, 'a name or a key', 0, KEY_MAX), (number) => ok([f, number]));
}
