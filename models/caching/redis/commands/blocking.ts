/** Blocks a connection, and the commands that wait for an item of a list or a sorted set. */
import { MILLISECOND } from '../../../../src/model/index.js';
import { refuse } from '../errors.js';
import type { Values } from '../keyspace.js';
import { float, integer } from '../numbers.js';
import { NO_ARRAY, type Reply } from '../reply.js';
import { blocks, type Call, type Commands, type Wait } from '../types.js';
import { isLeft } from './collections.js';

const NEGATIVE = 'ERR timeout is negative';

/** A timeout of 0 never ends. Commands in transactions do not block. */
export function block({ session, state, ctx, within }: Call, timeoutMs: number, wait: Wait): void {
  if (within !== 'connection') return;
  state.blocked.set(session, wait);
  session.waits++;
  const timeout = timeoutMs * MILLISECOND;
  if (timeout > 0 && Number.isSafeInteger(timeout))
    ctx.after(timeout, { kind: 'wait-timeout', session: session.id, wait: session.waits });
}

/** Blocks until one of the keys changes, has the type, and gives a reply. */
export function awaitKeys(
  call: Call,
  timeoutMs: number,
  type: keyof Values,
  keys: readonly string[],
  replyFor: (key: string) => Reply | undefined,
): void {
  block(call, timeoutMs, {
    onTimeout: () => NO_ARRAY,
    onChange(name) {
      const key = keys.find((each) => call.db.nameOf(each) === name);
      return key !== undefined && call.db.entry(key)?.type === type ? replyFor(key) : undefined;
    },
  });
}

export function timeoutOfMs(text: string): number {
  const ms = integer(text, 'ERR timeout is not an integer or out of range');
  return ms < 0 ? refuse(NEGATIVE) : ms;
}

function timeoutOfSeconds(text: string): number {
  const ms = Math.ceil(float(text, 'ERR timeout is not a float or out of range') * 1000);
  return ms < 0 ? refuse(NEGATIVE) : ms;
}

const pop = (type: 'list' | 'zset', command: string) =>
  blocks(-3, (call, ...keys) => {
    const timeoutMs = timeoutOfSeconds(keys.pop()!);
    const replyFor = (key: string) => [key, call.run(call, [command, key])].flat();
    const ready = keys.find((key) => call.db.get(type, key) !== undefined);
    if (ready !== undefined) return replyFor(ready);
    awaitKeys(call, timeoutMs, type, keys, replyFor);
    return NO_ARRAY;
  });

function move(call: Call, from: string, to: string, out: string, into: string, timeout: string): Reply {
  for (const side of [out, into]) isLeft(side);
  const timeoutMs = timeoutOfSeconds(timeout);
  const attempt = () => call.run(call, ['lmove', from, to, out, into]);
  const reply = attempt();
  if (reply === null) awaitKeys(call, timeoutMs, 'list', [from], attempt);
  return reply;
}

export const blocking: Commands = {
  blpop: pop('list', 'lpop'),
  brpop: pop('list', 'rpop'),
  bzpopmin: pop('zset', 'zpopmin'),
  bzpopmax: pop('zset', 'zpopmax'),
  blmove: blocks(6, move),
  brpoplpush: blocks(4, (call, from, to, timeout) => move(call, from, to, 'right', 'left', timeout)),
};
