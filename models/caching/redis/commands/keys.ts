/** Commands for keys of any type, and for their expiry. */
import { refuse, SYNTAX, unsupported } from '../errors.js';
import type { Database } from '../keyspace.js';
import { int64, isInt64 } from '../numbers.js';
import { OK, status } from '../reply.js';
import { type Commands, reads, writes } from '../types.js';

/** The ways to give an expiry, by their names in SET. */
export type Unit = 'EX' | 'PX' | 'EXAT' | 'PXAT';

export const invalidExpiry = (command: string) => `ERR invalid expire time in '${command}' command`;

/** Converts an argument to milliseconds of the wall clock. */
export function expiryOf(db: Database, unit: Unit, text: string, command: string): number {
  const ms = int64(text) * (unit[0] === 'E' ? 1000n : 1n);
  const at = unit.endsWith('AT') ? ms : ms + BigInt(db.nowMs);
  return isInt64(ms) && isInt64(at) ? Number(at) : refuse(invalidExpiry(command));
}

export function setExpiry(db: Database, key: string, expiresAt: number | undefined): void {
  if (expiresAt !== undefined && expiresAt <= db.nowMs) db.remove(key);
  else db.put(key, { ...db.entry(key)!, expiresAt });
}

const CONDITIONS = new Map<string, (old: number, next: number) => boolean>([
  ['NX', (old) => old === Infinity],
  ['XX', (old) => old < Infinity],
  ['GT', (old, next) => next > old],
  ['LT', (old, next) => next < old],
]);

const expire = (command: string, unit: Unit) =>
  writes(-3, ({ db }, key, time, ...options) => {
    const holds = options.map(
      (each) => CONDITIONS.get(each.toUpperCase()) ?? refuse(`ERR Unsupported option ${each}`),
    );
    const given = new Set(options.map((each) => each.toUpperCase()));
    if (given.has('NX') && given.size > 1)
      refuse('ERR NX and XX, GT or LT options at the same time are not compatible');
    if (given.has('GT') && given.has('LT'))
      refuse('ERR GT and LT options at the same time are not compatible');
    const at = expiryOf(db, unit, time, command);
    const entry = db.entry(key);
    if (entry === undefined || !holds.every((each) => each(entry.expiresAt ?? Infinity, at))) return 0;
    setExpiry(db, key, at);
    return 1;
  });

const timeToLive = (unit: Unit) =>
  reads(2, ({ db }, key) => {
    const entry = db.entry(key);
    if (entry?.expiresAt === undefined) return entry === undefined ? -2 : -1;
    const ms = entry.expiresAt - (unit.endsWith('AT') ? 0 : db.nowMs);
    return unit[0] === 'E' ? Math.round(ms / 1000) : ms;
  });

const del = writes(-2, ({ db }, ...names) => names.filter((key) => db.remove(key)).length);

export const keys: Commands = {
  del,
  unlink: del,
  exists: reads(-2, ({ db }, ...names) => names.filter((key) => db.entry(key) !== undefined).length),
  type: reads(2, ({ db }, key) => status(db.entry(key)?.type ?? 'none')),
  rename: writes(3, ({ db }, from, to) => {
    const entry = db.entry(from) ?? refuse('ERR no such key');
    if (from !== to && db.remove(from)) db.put(to, entry);
    return OK;
  }),
  expire: expire('expire', 'EX'),
  pexpire: expire('pexpire', 'PX'),
  expireat: expire('expireat', 'EXAT'),
  pexpireat: expire('pexpireat', 'PXAT'),
  ttl: timeToLive('EX'),
  pttl: timeToLive('PX'),
  expiretime: timeToLive('EXAT'),
  pexpiretime: timeToLive('PXAT'),
  persist: writes(2, ({ db }, key) => {
    if (db.entry(key)?.expiresAt === undefined) return 0;
    setExpiry(db, key, undefined);
    return 1;
  }),
  keys: reads(2, ({ db }, pattern) => matching(db.keys(), pattern)),
  scan: reads(-2, ({ db }, _cursor, ...options) => [
    '0',
    scanned(db.keys(), options, (key) => db.entry(key)!.type),
  ]),
  dbsize: reads(1, ({ db }) => db.keys().length),
  flushdb: writes(-1, ({ db }) => {
    for (const key of db.keys()) db.remove(key);
    return OK;
  }),
  flushall: writes(-1, ({ state: { keyspace } }) => {
    for (const name of [...keyspace.entries.keys()]) keyspace.set(name, undefined);
    return OK;
  }),
};

export const pairsOf = (words: readonly string[], problem: string): (readonly [string, string])[] =>
  words.length % 2 === 1
    ? refuse(problem)
    : words.flatMap((word, i) => (i % 2 ? [] : [[word, words[i + 1]!] as const]));

/** Applies the options of SCAN, HSCAN or SSCAN. Redis may return any number of names in one call, and the model returns all. */
export function scanned(
  names: readonly string[],
  options: readonly string[],
  typeOf?: (key: string) => string,
): readonly string[] {
  let found = names;
  for (const [option, value] of pairsOf(options, SYNTAX)) {
    const name = option.toUpperCase();
    if (name === 'MATCH') found = matching(found, value);
    else if (name === 'TYPE' && typeOf) found = found.filter((key) => typeOf(key) === value.toLowerCase());
    else if (name !== 'COUNT') refuse(SYNTAX);
  }
  return found;
}

function matching(names: readonly string[], glob: string): string[] {
  const source = glob.replace(/\*+|\\.|\[\^?[\w-]+\]|\W/gs, (part) => {
    if (part[0] === '*') return '.*';
    if (part === '[') unsupported(`the pattern ${glob}`);
    if (part === '?' || part[0] === '[') return part === '?' ? '.' : part;
    return `\\x${part.at(-1)!.charCodeAt(0).toString(16).padStart(2, '0')}`;
  });
  const pattern = new RegExp(`^${source}$`, 's');
  return names.filter((name) => pattern.test(name));
}
