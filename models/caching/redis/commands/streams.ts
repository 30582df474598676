/** Commands for streams, without consumer groups. */
import { refuse, SYNTAX, unsupported, wrongArity } from '../errors.js';
import type { Database, StreamEntry, Values } from '../keyspace.js';
import { integer } from '../numbers.js';
import { NO_ARRAY, type Reply } from '../reply.js';
import { type Call, type Commands, reads, writes } from '../types.js';
import { awaitKeys, timeoutOfMs } from './blocking.js';

type Stream = Values['stream'];

/** The default of `stream-node-max-entries`. */
const NODE_ENTRIES_MAX = 100;
/** An identifier is a number of 128 bits: the milliseconds, and then a sequence number. */
const PART_MAX = (1n << 64n) - 1n;
const ID_MAX = (1n << 128n) - 1n;
const INVALID_ID = 'ERR Invalid stream ID specified as stream command argument';

/** Stored identifiers are JSON, and have a fixed width so that they can be compared as text. */
const stored = (id: bigint): string => `0x${id.toString(16).padStart(32, '0')}`;
const printed = (id: bigint): string => `${id >> 64n}-${id & PART_MAX}`;

const EMPTY: Stream = { nodes: [], lastId: stored(0n) };
const streamOf = (db: Database, key: string): Stream => db.get('stream', key) ?? EMPTY;
const lengthOf = ({ nodes }: Stream): number => nodes.reduce((sum, { entries }) => sum + entries.length, 0);
const replyOf = ([id, fields]: StreamEntry): Reply => [printed(BigInt(id)), fields];

const range = (isReversed: boolean) =>
  reads(-4, ({ db }, key, from, to, ...words) => {
    const first = boundOf(isReversed ? to : from, 'start');
    const last = boundOf(isReversed ? from : to, 'end');
    let count = Infinity;
    for (let i = 0; i < words.length; i += 2)
      count = /^count$/i.test(words[i]!) ? integer(words[i + 1] ?? refuse(SYNTAX)) : refuse(SYNTAX);
    if (db.get('stream', key) !== undefined && count <= 0) return NO_ARRAY;
    const found = streamOf(db, key).nodes.flatMap(({ entries }) =>
      entries.filter(([id]) => id >= first && id <= last),
    );
    return (isReversed ? found.reverse() : found).slice(0, count).map(replyOf);
  });

export const streams: Commands = {
  xadd: writes(-5, add),
  xlen: reads(2, ({ db }, key) => lengthOf(streamOf(db, key))),
  xrange: range(false),
  xrevrange: range(true),
  xread: reads(-4, read),
  xdel: writes(-3, ({ db }, key, ...words) => {
    if (db.get('stream', key) === undefined) return 0;
    const ids = new Set(words.map((word) => stored(idOf(word))));
    return shorten(db, key, (stream) => without(stream, ([id]) => ids.has(id)));
  }),
  xtrim: writes(-4, ({ db }, key, ...words) => {
    const trim = takeTrim(words);
    return trim === undefined || words.length > 0 ? refuse(SYNTAX) : shorten(db, key, trim);
  }),
};

function idOf(text: string, defaultSequence = 0n): bigint {
  const [, ms, sequence = defaultSequence] = /^(\d+)(?:-(\d+))?$/.exec(text) ?? refuse(INVALID_ID);
  const high = BigInt(ms!);
  const low = BigInt(sequence);
  return high > PART_MAX || low > PART_MAX ? refuse(INVALID_ID) : (high << 64n) + low;
}

function boundOf(text: string, side: 'start' | 'end'): string {
  if (text === '-' || text === '+') return stored(text === '-' ? 0n : ID_MAX);
  const [defaultSequence, inwards] = side === 'start' ? [0n, 1n] : [PART_MAX, -1n];
  const id = idOf(text.replace(/^\(/, ''), defaultSequence) + (text[0] === '(' ? inwards : 0n);
  return id < 0n || id > ID_MAX ? refuse(`ERR invalid ${side} ID for the interval`) : stored(id);
}

function add({ db }: Call, key: string, ...words: string[]): Reply {
  const takeFlag = () => /^nomkstream$/i.test(words[0] ?? '') && words.shift() !== undefined;
  const isFlagFirst = takeFlag();
  const trim = takeTrim(words);
  const isFlagLast = takeFlag();
  const [text = '*', ...fields] = words;
  const lowest = text === '*' ? BigInt(db.nowMs) << 64n : idOf(text.replace(/-\*$/, '-0'));
  const highest = text === '*' ? ID_MAX : text.endsWith('*') ? lowest + PART_MAX : lowest;
  if (fields.length === 0 || fields.length % 2 === 1) refuse(wrongArity('xadd'));
  if (highest === 0n) refuse('ERR The ID specified in XADD must be greater than 0-0');
  if ((isFlagFirst || isFlagLast) && db.get('stream', key) === undefined) return null;
  const old = streamOf(db, key);
  const next = BigInt(old.lastId) + 1n;
  if (next > ID_MAX) refuse('ERR The stream has exhausted the last possible ID, unable to add more items');
  if (next > highest)
    refuse('ERR The ID specified in XADD is equal or smaller than the target stream top item');
  const id = next > lowest ? next : lowest;
  const nodes = [...old.nodes];
  const hasRoom = (nodes.at(-1)?.added ?? Infinity) < NODE_ENTRIES_MAX;
  const { entries, added } = hasRoom ? nodes.pop()! : { entries: [], added: 0 };
  nodes.push({ entries: [...entries, [stored(id), fields]], added: added + 1 });
  const stream = { nodes, lastId: stored(id) };
  db.update('stream', key, trim?.(stream) ?? stream);
  return printed(id);
}

/** Removes the option MAXLEN or MINID from the start of `words`, and returns the function that applies it. */
function takeTrim(words: string[]): ((stream: Stream) => Stream) | undefined {
  if (words.length < 2 || !/^(maxlen|minid)$/i.test(words[0]!)) return undefined;
  const isByLength = /^maxlen$/i.test(words.shift()!);
  const isApproximate = words.length > 1 && /^[~=]$/.test(words[0]!) && words.shift() === '~';
  const lengthMax = isByLength ? integer(words.shift()!) : Infinity;
  const idMin = stored(isByLength ? 0n : idOf(words.shift()!));
  if (lengthMax < 0) refuse('ERR The MAXLEN argument must be >= 0.');
  if (/^limit$/i.test(words[0] ?? '')) unsupported('the option LIMIT of XADD or XTRIM');
  return (stream) => {
    let excess = lengthOf(stream) - lengthMax;
    if (!isApproximate) return without(stream, ([id]) => excess-- > 0 || id < idMin);
    const nodes = stream.nodes.filter(({ entries }) => {
      excess -= entries.length;
      return excess < 0 && entries.at(-1)![0] >= idMin;
    });
    return { ...stream, nodes };
  };
}

function without(stream: Stream, matches: (entry: StreamEntry) => boolean): Stream {
  const nodes = stream.nodes.flatMap((node) => {
    const entries = node.entries.filter((entry) => !matches(entry));
    return entries.length === 0 ? [] : entries.length < node.entries.length ? { ...node, entries } : node;
  });
  return { ...stream, nodes };
}

/** Returns the number of removed entries. */
function shorten(db: Database, key: string, change: (stream: Stream) => Stream): number {
  const old = streamOf(db, key);
  const stream = change(old);
  const removed = lengthOf(old) - lengthOf(stream);
  if (removed > 0) db.update('stream', key, stream);
  return removed;
}

function read(call: Call, ...words: string[]): Reply {
  const { db, session } = call;
  const isScript = call.within.endsWith('script');
  let count = 0;
  let timeoutMs: number | undefined;
  for (;;) {
    const option = words.length < 2 ? refuse(SYNTAX) : words.shift()!.toUpperCase();
    if (option === 'STREAMS') break;
    if (option === 'COUNT') count = integer(words.shift()!);
    else if (option !== 'BLOCK') refuse(SYNTAX);
    else if (isScript) refuse('ERR xread command is not allowed with BLOCK option from scripts');
    else timeoutMs = timeoutOfMs(words.shift()!);
  }
  if (words.length % 2 === 1)
    refuse("ERR Unbalanced XREAD list of streams: for each stream key an ID or '$' must be specified.");
  const keys = words.splice(0, words.length / 2);
  const cursors = keys.map((key, i) => {
    const { lastId } = streamOf(db, key);
    return { key, after: words[i] === '$' ? lastId : stored(idOf(words[i]!)) };
  });
  const replyFor = (wanted: typeof cursors): Reply | undefined => {
    const items = wanted.flatMap(({ key, after }) => {
      const found = streamOf(db, key).nodes.flatMap(({ entries }) => entries.filter(([id]) => id > after));
      return found.length === 0
        ? []
        : [[key, (count > 0 ? found.slice(0, count) : found).map(replyOf)] as const];
    });
    if (items.length === 0) return undefined;
    return session.protocol === 3 && !isScript ? { type: 'map', items } : items;
  };
  const reply = replyFor(cursors);
  if (reply === undefined && timeoutMs !== undefined)
    awaitKeys(call, timeoutMs, 'stream', keys, (key) => replyFor([cursors[keys.indexOf(key)]!]));
  return reply ?? NO_ARRAY;
}
