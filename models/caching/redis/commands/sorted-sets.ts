/** Commands for sorted sets. */
import { refuse, SYNTAX } from '../errors.js';
import type { Database, Values } from '../keyspace.js';
import { float, integer, natural } from '../numbers.js';
import { double, type Reply } from '../reply.js';
import { type Call, type Commands, reads, writes } from '../types.js';
import { indexRange } from './collections.js';
import { pairsOf } from './keys.js';

type Members = Values['zset'];

const membersOf = (db: Database, key: string): Members => db.get('zset', key) ?? [];
const withScores = (members: Members) => members.map(([member, score]) => [member, double(score)] as const);

/** The older range commands are ZRANGE with fixed options. */
const range = (...fixed: string[]) =>
  reads(-4, ({ db }, key, from, to, ...words) => {
    const given = new Set(fixed);
    const isByValue = () => given.has('BYSCORE') || given.has('BYLEX');
    let offset = 0;
    let count = -1;
    for (let i = 0; i < words.length; i++) {
      const option = words[i]!.toUpperCase();
      if (option === 'LIMIT' && i + 2 < words.length)
        [offset, count] = [integer(words[++i]!), integer(words[++i]!)];
      else if (option === 'WITHSCORES') given.add(option);
      else if (fixed.length > 0 || given.has(option)) refuse(SYNTAX);
      else if (option === 'REV' || (['BYSCORE', 'BYLEX'].includes(option) && !isByValue())) given.add(option);
      else refuse(SYNTAX);
    }
    const ordered = () => (given.has('REV') ? membersOf(db, key).toReversed() : membersOf(db, key));
    let found: Members;
    if (given.has('BYLEX') && given.has('WITHSCORES'))
      refuse(`${SYNTAX}, WITHSCORES not supported in combination with BYLEX`);
    if (isByValue()) {
      const rangeOf = given.has('BYLEX') ? textRange : scoreRange;
      const has = given.has('REV') ? rangeOf(to, from) : rangeOf(from, to);
      found = ordered().filter(has);
      found = offset < 0 ? [] : found.slice(offset, count < 0 ? undefined : offset + count);
    } else {
      if (count !== -1)
        refuse(`${SYNTAX}, LIMIT is only supported in combination with either BYSCORE or BYLEX`);
      const has = indexRange(from, to);
      found = ordered().filter((_, i, { length }) => has(i, length));
    }
    return given.has('WITHSCORES')
      ? { type: 'pairs', items: withScores(found) }
      : found.map(([member]) => member);
  });

const countIn = (rangeOf: typeof scoreRange) =>
  reads(4, ({ db }, key, min, max) => {
    const has = rangeOf(min, max);
    return membersOf(db, key).filter(has).length;
  });

const rank = (isReversed: boolean) =>
  reads(3, ({ db }, key, member) => {
    const members = membersOf(db, key);
    const index = members.findIndex(([each]) => each === member);
    return index < 0 ? null : isReversed ? members.length - 1 - index : index;
  });

const pop = (isReversed: boolean) =>
  writes(-2, ({ db }, key, ...args) => {
    const count = args.length > 1 ? refuse(SYNTAX) : natural(args[0] ?? '1');
    const popped = (isReversed ? membersOf(db, key).toReversed() : membersOf(db, key)).slice(0, count);
    db.removeFrom('zset', key, (each) => popped.includes(each));
    return args.length === 0 ? withScores(popped).flat() : { type: 'pairs', items: withScores(popped) };
  });

export const sortedSets: Commands = {
  zadd: writes(-4, add),
  zincrby: writes(4, (call, key, by, member) => add(call, key, 'INCR', by, member)),
  zrem: writes(-3, ({ db }, key, ...members) =>
    db.removeFrom('zset', key, ([each]) => members.includes(each)),
  ),
  zcard: reads(2, ({ db }, key) => membersOf(db, key).length),
  zscore: reads(3, ({ db }, key, member) => {
    const score = new Map(membersOf(db, key)).get(member);
    return score === undefined ? null : double(score);
  }),
  zrank: rank(false),
  zrevrank: rank(true),
  zcount: countIn(scoreRange),
  zlexcount: countIn(textRange),
  zrange: range(),
  zrevrange: range('REV'),
  zrangebyscore: range('BYSCORE'),
  zrangebylex: range('BYLEX'),
  zrevrangebyscore: range('BYSCORE', 'REV'),
  zremrangebyscore: writes(4, ({ db }, key, min, max) => db.removeFrom('zset', key, scoreRange(min, max))),
  zremrangebyrank: writes(4, ({ db }, key, start, stop) => {
    const has = indexRange(start, stop);
    const { length } = membersOf(db, key);
    return db.removeFrom('zset', key, (_, i) => has(i, length));
  }),
  zpopmin: pop(false),
  zpopmax: pop(true),
};

function scoreRange(min: string, max: string): (member: Members[number]) => boolean {
  const bound = (text: string) => float(text.replace(/^\(/, '') || '0', 'ERR min or max is not a float');
  const low = bound(min);
  const high = bound(max);
  return ([, score]) =>
    (min[0] === '(' ? score > low : score >= low) && (max[0] === '(' ? score < high : score <= high);
}

/** Redis defines the result only if all members have the same score. */
function textRange(min: string, max: string): (member: Members[number]) => boolean {
  if (![min, max].every((bound) => /^([[(]|[+-]$)/.test(bound)))
    refuse('ERR min or max not valid string range item');
  const isAbove = (member: string, bound: string) =>
    bound === '-' || (bound !== '+' && member > bound.slice(1));
  return ([member]) =>
    (isAbove(member, min) || min === `[${member}`) && !isAbove(member, max) && max !== `(${member}`;
}

function add({ db }: Call, key: string, ...words: string[]): Reply {
  const given = new Set<string>();
  while (/^(nx|xx|gt|lt|ch|incr)$/i.test(words[0] ?? '')) given.add(words.shift()!.toUpperCase());
  const pairs = words.length === 0 ? refuse(SYNTAX) : pairsOf(words, SYNTAX);
  if (given.has('NX') && given.has('XX')) refuse('ERR XX and NX options at the same time are not compatible');
  if (['NX', 'GT', 'LT'].filter((each) => given.has(each)).length > 1)
    refuse('ERR GT, LT, and/or NX options at the same time are not compatible');
  if (given.has('INCR') && pairs.length > 1)
    refuse('ERR INCR option supports a single increment-element pair');
  const wanted = pairs.map(([score, member]) => [member, float(score)] as const);
  const scores = new Map(membersOf(db, key));
  const { size } = scores;
  let changed = 0;
  let last: Reply = null;
  for (const [member, value] of wanted) {
    const old = scores.get(member);
    if (given.has(old === undefined ? 'XX' : 'NX')) continue;
    const score = given.has('INCR') && old !== undefined ? old + value : value;
    if (Number.isNaN(score)) refuse('ERR resulting score is not a number (NaN)');
    if (old !== undefined && ((given.has('GT') && score <= old) || (given.has('LT') && score >= old)))
      continue;
    if (score !== old) changed++;
    // Redis stores -0 as 0.
    scores.set(member, score + 0);
    last = double(score);
  }
  if (changed > 0)
    db.update(
      'zset',
      key,
      [...scores].sort(([a, x], [b, y]) => x - y || (a < b ? -1 : 1)),
    );
  return given.has('INCR') ? last : given.has('CH') ? changed : scores.size - size;
}
