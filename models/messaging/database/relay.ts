/**
 * The outbox relay. It publishes the messages of the outbox and then saves its position. If the node crashes between
 * these two steps, the messages are published again.
 */

import type { Json, Process } from '../../../src/model/index.js';
import { keyInData } from '../../kit/key-value.js';
import { delivering } from '../api.js';
import { commit } from './storage.js';
import type { Ctx, Row, State } from './types.js';

/** The metered resource `outbox`. It is fully utilised when the relay continuously publishes full batches. */
const OUTBOX = { name: 'outbox', capacity: 1 };

/** Reports the length of the outbox to its meter. `added` is the number of new messages. */
export function reportOutbox({ outbox }: State, added: number, ctx: Ctx): void {
  if (ctx.params.outbox === 'none') return;
  const meter = ctx.meter(OUTBOX);
  meter.offered(added);
  meter.queued(outbox.length);
}

export function* poll(state: State, ctx: Ctx): Process {
  yield* publishBatch(state, ctx);
  savePosition(state, ctx);
  ctx.setTimer({ kind: 'poll' }, ctx.params.pollEvery);
}

export function wakeCapture(state: State, ctx: Ctx): void {
  if (ctx.params.outbox !== 'cdc' || state.capturing || state.outbox.length === 0) return;
  state.capturing = true;
  ctx.setTimer({ kind: 'capture' }, ctx.params.captureDelay);
}

export function* capture(state: State, ctx: Ctx): Process {
  while (state.outbox.length > 0) yield* publishBatch(state, ctx);
  state.capturing = false;
}

export function savePosition(state: State, ctx: Ctx): void {
  const published = state.version - state.outbox.length;
  if (published === (ctx.disk.read('published') ?? 0)) return;
  ctx.disk.write('published', published);
  commit(state, ctx);
}

function* publishBatch(state: State, ctx: Ctx): Process {
  const { upstream, maxBatch, backoff, outbox, pollEvery } = ctx.params;
  const began = ctx.monotonicClock() - (outbox === 'poll' ? pollEvery : 0);
  let rows = state.outbox.slice(0, maxBatch);
  const { length } = rows;
  while (rows.length > 0) {
    const wave = withDistinctKeys(rows);
    const calls = wave.map(({ id, key, change }) => {
      const meta = delivering({ id, redelivered: change.version <= state.attempted });
      return { to: upstream, request: { f: 'publish', key, value: change, meta } };
    });
    state.attempted = Math.max(state.attempted, wave.at(-1)!.change.version);
    const results = yield* ctx.callAll(calls);
    const unconfirmed = wave.filter((_, i) => !results[i]!.ok);
    rows = [...unconfirmed, ...rows.slice(wave.length)];
    if (unconfirmed.length > 0) yield* ctx.sleep(backoff);
  }
  state.outbox.splice(0, length);
  const meter = ctx.meter(OUTBOX);
  meter.completed(length);
  meter.queued(state.outbox.length);
  meter.held(((ctx.monotonicClock() - began) * length) / maxBatch, 0);
}

/**
 * Returns the leading rows that have distinct keys. Two messages with the same key must not be sent concurrently,
 * because they could be reordered.
 */
function withDistinctKeys(rows: readonly Row[]): readonly Row[] {
  const keys = new Set<Json>();
  const repeat = rows.findIndex(({ key }, i) => keys.add(keyInData(key)).size === i);
  return repeat < 0 ? rows : rows.slice(0, repeat);
}
