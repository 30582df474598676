/** Commands for hashes, lists and sets. */
import { refuse, SYNTAX, unsupported, wrongArity } from '../errors.js';
import type { Database } from '../keyspace.js';
import { addFloats, addIntegers, float, int64, integer, isInteger, natural } from '../numbers.js';
import { NO_ARRAY, OK } from '../reply.js';
import { type Call, type Commands, reads, writes } from '../types.js';
import { pairsOf, scanned } from './keys.js';

const hashOf = (db: Database, key: string) => new Map(db.get('hash', key));

/** Returns the number of new fields. */
function setFields(db: Database, key: string, fields: readonly (readonly [string, string])[]): number {
  const old = db.get('hash', key) ?? [];
  const hash = [...new Map([...old, ...fields])];
  db.update('hash', key, hash);
  return hash.length - old.length;
}

export const hashes: Commands = {
  hget: reads(3, ({ db }, key, field) => hashOf(db, key).get(field) ?? null),
  hmget: reads(-3, ({ db }, key, ...fields) => fields.map((field) => hashOf(db, key).get(field) ?? null)),
  hgetall: reads(2, ({ db }, key) => ({ type: 'map', items: db.get('hash', key) ?? [] })),
  hkeys: reads(2, ({ db }, key) => [...hashOf(db, key).keys()]),
  hvals: reads(2, ({ db }, key) => [...hashOf(db, key).values()]),
  hlen: reads(2, ({ db }, key) => hashOf(db, key).size),
  hexists: reads(3, ({ db }, key, field) => Number(hashOf(db, key).has(field))),
  hscan: reads(-3, ({ db }, key, _cursor, ...options) => {
    const hash = hashOf(db, key);
    return ['0', scanned([...hash.keys()], options).flatMap((field) => [field, hash.get(field)!])];
  }),
  hset: writes(-4, ({ db }, key, ...words) => setFields(db, key, pairsOf(words, wrongArity('hset')))),
  hmset: writes(-4, ({ db }, key, ...words) => {
    setFields(db, key, pairsOf(words, wrongArity('hmset')));
    return OK;
  }),
  hsetnx: writes(4, ({ db }, key, field, value) =>
    hashOf(db, key).has(field) ? 0 : setFields(db, key, [[field, value]]),
  ),
  hdel: writes(-3, ({ db }, key, ...fields) =>
    db.removeFrom('hash', key, ([field]) => fields.includes(field)),
  ),
  hincrby: writes(4, ({ db }, key, field, by) => {
    const sum = addIntegers(
      int64(by),
      int64(hashOf(db, key).get(field) ?? '0', 'ERR hash value is not an integer'),
    );
    setFields(db, key, [[field, String(sum)]]);
    return sum;
  }),
  hincrbyfloat: writes(4, ({ db }, key, field, by) => {
    if (!Number.isFinite(float(by))) refuse('ERR value is NaN or Infinity');
    const old = hashOf(db, key).get(field) ?? '0';
    float(old, 'ERR hash value is not a float');
    const sum = addFloats(old, by);
    setFields(db, key, [[field, sum]]);
    return sum;
  }),
};

/** Returns a test for the indexes from `start` to `stop`, inclusive. Negative numbers count from the end. */
export function indexRange(start: string, stop: string): (index: number, length: number) => boolean {
  const first = integer(start);
  const last = integer(stop);
  return (index, length) =>
    index >= (first < 0 ? first + length : first) && index <= (last < 0 ? last + length : last);
}

const listOf = (db: Database, key: string) => db.get('list', key) ?? [];

const push = (isLeft: boolean) =>
  writes(-3, ({ db }, key, ...items) => {
    const list = isLeft ? [...items.reverse(), ...listOf(db, key)] : [...listOf(db, key), ...items];
    db.update('list', key, list);
    return list.length;
  });

const pop = (name: 'lpop' | 'rpop') =>
  writes(-2, ({ db }, key, ...args) => {
    if (args.length > 1) refuse(wrongArity(name));
    const count = natural(args[0] ?? '1');
    const list = listOf(db, key);
    if (list.length === 0) return args.length === 0 ? null : NO_ARRAY;
    db.removeFrom('list', key, (_, i) => (name === 'lpop' ? i : list.length - 1 - i) < count);
    const popped = (name === 'lpop' ? list : list.toReversed()).slice(0, count);
    return args.length === 0 ? popped[0]! : popped;
  });

export const isLeft = (side: string): boolean =>
  /^(left|right)$/i.test(side) ? side.toLowerCase() === 'left' : refuse(SYNTAX);

function move({ db }: Call, from: string, to: string, ...sides: string[]): string | null {
  const [isFromLeft, isToLeft] = sides.map(isLeft);
  const source = [...listOf(db, from)];
  const item = isFromLeft ? source.shift() : source.pop();
  if (item === undefined) return null;
  const target = from === to ? source : listOf(db, to);
  db.update('list', to, isToLeft ? [item, ...target] : [...target, item]);
  if (from !== to) db.update('list', from, source);
  return item;
}

export const lists: Commands = {
  lpush: push(true),
  rpush: push(false),
  lpop: pop('lpop'),
  rpop: pop('rpop'),
  lmove: writes(5, move),
  rpoplpush: writes(3, (call, from, to) => move(call, from, to, 'right', 'left')),
  lpos: reads(-3, ({ db }, key, item, ...options) => {
    if (options.length > 0) unsupported('the command LPOS with options');
    const index = listOf(db, key).indexOf(item);
    return index < 0 ? null : index;
  }),
  lset: writes(4, ({ db }, key, index, item) => {
    const list = db.get('list', key) ?? refuse('ERR no such key');
    if (list.at(integer(index)) === undefined) refuse('ERR index out of range');
    db.update('list', key, list.with(integer(index), item));
    return OK;
  }),
  llen: reads(2, ({ db }, key) => listOf(db, key).length),
  lindex: reads(3, ({ db }, key, index) => db.get('list', key)?.at(integer(index)) ?? null),
  lrange: reads(4, ({ db }, key, start, stop) => {
    const has = indexRange(start, stop);
    return listOf(db, key).filter((_, i, { length }) => has(i, length));
  }),
  ltrim: writes(4, ({ db }, key, start, stop) => {
    const has = indexRange(start, stop);
    db.update(
      'list',
      key,
      listOf(db, key).filter((_, i, { length }) => has(i, length)),
    );
    return OK;
  }),
  lrem: writes(4, ({ db }, key, limit, item) => {
    const count = integer(limit);
    const found = listOf(db, key).flatMap((each, i) => (each === item ? [i] : []));
    const chosen = count > 0 ? found.slice(0, count) : found.slice(count);
    return db.removeFrom('list', key, (_, i) => chosen.includes(i));
  }),
};

const setOf = (db: Database, key: string) => db.get('set', key) ?? [];

export const sets: Commands = {
  sadd: writes(-3, ({ db }, key, ...members) => {
    const old = setOf(db, key);
    const set = [...new Set([...old, ...members])];
    // Redis keeps a small set of integers in order.
    if (set.every(isInteger)) set.sort((a, b) => Number(BigInt(a) - BigInt(b)));
    if (set.length > old.length) db.update('set', key, set);
    return set.length - old.length;
  }),
  srem: writes(-3, ({ db }, key, ...members) => db.removeFrom('set', key, (each) => members.includes(each))),
  scard: reads(2, ({ db }, key) => setOf(db, key).length),
  sismember: reads(3, ({ db }, key, member) => Number(setOf(db, key).includes(member))),
  sscan: reads(-3, ({ db }, key, _cursor, ...options) => ['0', scanned(setOf(db, key), options)]),
  smembers: reads(2, ({ db }, key) => ({ type: 'set', items: setOf(db, key) })),
};
