/** Commands for strings and counters. */
import { refuse, SYNTAX, wrongArity } from '../errors.js';
import type { Database } from '../keyspace.js';
import { addFloats, addIntegers, int64, isInt64 } from '../numbers.js';
import { OK, type Reply } from '../reply.js';
import { type Call, type Commands, reads, writes } from '../types.js';
import { expiryOf, invalidExpiry, pairsOf, setExpiry, type Unit } from './keys.js';

const UNITS = ['EX', 'PX', 'EXAT', 'PXAT'];

const setWith = (command: string, unit: Unit) =>
  writes(4, ({ db }, key, time, value) => {
    db.put(key, { type: 'string', value, expiresAt: positiveExpiry(db, unit, time, command) });
    return OK;
  });

export const strings: Commands = {
  get: reads(2, ({ db }, key) => db.get('string', key) ?? null),
  mget: reads(-2, ({ db }, ...keys) =>
    keys.map((key) => (db.entry(key)?.type === 'string' ? db.get('string', key)! : null)),
  ),
  strlen: reads(2, ({ db }, key) => db.get('string', key)?.length ?? 0),
  set: writes(-3, set),
  setnx: writes(3, (call, key, value) => Number(set(call, key, value, 'NX') !== null)),
  setex: setWith('setex', 'EX'),
  psetex: setWith('psetex', 'PX'),
  getset: writes(3, (call, key, value) => set(call, key, value, 'GET')),
  getdel: writes(2, ({ db }, key) => {
    const value = db.get('string', key) ?? null;
    db.remove(key);
    return value;
  }),
  getex: writes(-2, ({ db }, key, ...words) => {
    const { given, unit, time } = optionsOf(words, [[...UNITS, 'PERSIST']]);
    const value = db.get('string', key);
    if (value === undefined) return null;
    if (unit !== undefined) setExpiry(db, key, positiveExpiry(db, unit, time, 'getex'));
    else if (given.has('PERSIST') && db.entry(key)!.expiresAt !== undefined) setExpiry(db, key, undefined);
    return value;
  }),
  mset: writes(-3, ({ db }, ...words) => {
    for (const [key, value] of pairsOf(words, wrongArity('mset'))) db.put(key, { type: 'string', value });
    return OK;
  }),
  msetnx: writes(-3, ({ db }, ...words) => {
    const pairs = pairsOf(words, wrongArity('msetnx'));
    if (pairs.some(([key]) => db.entry(key) !== undefined)) return 0;
    for (const [key, value] of pairs) db.put(key, { type: 'string', value });
    return 1;
  }),
  append: writes(3, ({ db }, key, more) => change(db, key, (old = '') => old + more).length),
  incr: writes(2, ({ db }, key) => increment(db, key, 1n)),
  decr: writes(2, ({ db }, key) => increment(db, key, -1n)),
  incrby: writes(3, ({ db }, key, by) => increment(db, key, int64(by))),
  decrby: writes(3, ({ db }, key, by) =>
    isInt64(-int64(by)) ? increment(db, key, -int64(by)) : refuse('ERR decrement would overflow'),
  ),
  incrbyfloat: writes(3, ({ db }, key, by) => change(db, key, (old = '0') => addFloats(old, by))),
};

function set({ db }: Call, key: string, value: string, ...words: string[]): Reply {
  const { given, unit, time } = optionsOf(words, [['NX', 'XX'], ['GET'], [...UNITS, 'KEEPTTL']]);
  const expiry = unit && positiveExpiry(db, unit, time, 'set');
  const old = given.has('GET') ? (db.get('string', key) ?? null) : undefined;
  const entry = db.entry(key);
  if (given.has(entry === undefined ? 'XX' : 'NX')) return old ?? null;
  db.put(key, { type: 'string', value, expiresAt: given.has('KEEPTTL') ? entry?.expiresAt : expiry });
  return old === undefined ? OK : old;
}

/** Parses the options of SET or GETEX. The options within each group exclude each other. */
function optionsOf(words: readonly string[], groups: readonly (readonly string[])[]) {
  const given = new Set<string>();
  let unit: Unit | undefined;
  let time: string = '';
  for (let i = 0; i < words.length; i++) {
    const option = words[i]!.toUpperCase();
    const group = groups.find((each) => each.includes(option)) ?? refuse(SYNTAX);
    if (group.some((other) => other !== option && given.has(other))) refuse(SYNTAX);
    given.add(option);
    if (UNITS.includes(option)) [unit, time] = [option as Unit, words[++i] ?? refuse(SYNTAX)];
  }
  return { given, unit, time };
}

const positiveExpiry = (db: Database, unit: Unit, time: string, command: string): number =>
  int64(time) > 0n ? expiryOf(db, unit, time, command) : refuse(invalidExpiry(command));

function change(db: Database, key: string, next: (old: string | undefined) => string): string {
  const value = next(db.get('string', key));
  db.update('string', key, value);
  return value;
}

const increment = (db: Database, key: string, by: bigint): bigint =>
  BigInt(change(db, key, (old = '0') => String(addIntegers(int64(old), by))));
