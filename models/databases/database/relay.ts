/**
 * The outbox relay, which runs on the primary. It publishes the messages of the outbox and then saves its position. If the primary
 * fails between these two steps, the messages are published again.
 */

import type { Json, Process } from '../../../src/model/index.js';
import { keyInData } from '../../kit/key-value.js';
import { delivering } from '../../messaging/api.js';
import type { Row } from './contents.js';
import type { Ctx, Relay, State } from './types.js';

/** The metered resource `outbox`. It is fully utilised when the relay continuously publishes full batches. */
const OUTBOX = { name: 'outbox', capacity: 1 };

export function startRelay(state: State, ctx: Ctx): void {
  const { outbox, pollEvery, checkpointEvery } = ctx.params;
  const { contents } = state;
  if (outbox === 'none') return;
  if (contents.outbox.length > 0) ctx.sometimes('a new primary finds messages in the outbox');
  state.relay = {
    attempted: contents.version,
    saved: contents.published,
    capturing: false,
    isFailing: false,
    full: { rows: 0, keys: new Set() },
  };
  if (outbox === 'poll') ctx.setTimer({ kind: 'poll' }, pollEvery);
  else ctx.setTimer({ kind: 'checkpoint' }, checkpointEvery);
  reportOutbox(state, 0, ctx);
  wakeCapture(state, ctx);
}

export function stopRelay(state: State, ctx: Ctx): void {
  if (state.relay === undefined) return;
  state.relay = undefined;
  for (const timer of ['poll', 'capture', 'checkpoint'] as const) ctx.cancelTimer(timer);
  ctx.meter(OUTBOX).queued(0);
}

/** Reports the length of the outbox to its meter. `added` is the number of new messages. */
export function reportOutbox({ contents, relay }: State, added: number, ctx: Ctx): void {
  if (relay === undefined) return;
  const meter = ctx.meter(OUTBOX);
  meter.offered(added);
  meter.queued(contents.outbox.length);
}

export function* poll(state: State, ctx: Ctx): Process {
  if (!(yield* publishBatch(state, ctx))) return;
  savePosition(state);
  ctx.setTimer({ kind: 'poll' }, ctx.params.pollEvery);
}

export function wakeCapture({ relay, contents }: State, ctx: Ctx): void {
  if (relay === undefined || ctx.params.outbox !== 'cdc' || relay.capturing || contents.outbox.length === 0)
    return;
  relay.capturing = true;
  ctx.setTimer({ kind: 'capture' }, ctx.params.captureDelay);
}

export function* capture(state: State, ctx: Ctx): Process {
  while (state.contents.outbox.length > 0) if (!(yield* publishBatch(state, ctx))) return;
  state.relay!.capturing = false;
}

/** Writes the position to the log, so that the next primary continues from there. */
export function savePosition({ contents, relay, log }: State): void {
  const version = contents.version - contents.outbox.length;
  if (version === relay!.saved) return;
  relay!.saved = version;
  log.propose({ kind: 'published', version }, false);
}

/** Returns false if the node has stopped being the primary meanwhile. */
function* publishBatch(state: State, ctx: Ctx): Process<boolean> {
  const { contents } = state;
  const relay = state.relay!;
  const { upstream, maxBatch, backoff, outbox, pollEvery } = ctx.params;
  const began = ctx.monotonicClock();
  let rows = contents.outbox.slice(0, maxBatch);
  const { length } = rows;
  const repeats = repeatsIn(rows, { rows: 0, keys: new Set() }, maxBatch);
  const repeatsIfFull = length === maxBatch ? repeats : repeatsIn(rows, relay.full, maxBatch);
  while (rows.length > 0) {
    const wave = withDistinctKeys(rows);
    const calls = wave.map(({ id, key, change }) => {
      const meta = delivering({ id, redelivered: change.version <= relay.attempted });
      return { to: upstream, request: { f: 'publish', key, value: change, meta } };
    });
    relay.attempted = Math.max(relay.attempted, wave.at(-1)!.change.version);
    const results = yield* ctx.callAll(calls);
    for (const [i, { id }] of wave.entries())
      if (results[i]!.ok) ctx.measure('end-to-end', 0, { message: id });
    const unconfirmed = wave.filter((_, i) => !results[i]!.ok);
    rows = [...unconfirmed, ...rows.slice(wave.length)];
    relay.isFailing = unconfirmed.length > 0;
    if (relay.isFailing) yield* ctx.sleep(backoff);
    if (state.relay !== relay) return false;
  }
  contents.outbox.splice(0, length);
  const meter = ctx.meter(OUTBOX);
  meter.completed(length);
  meter.queued(contents.outbox.length);
  // A small batch has fewer waves per row than a full one. Charge what its rows would take of a full batch.
  const wave = (ctx.monotonicClock() - began) / (1 + repeats);
  meter.held(((wave + (outbox === 'poll' ? pollEvery : 0)) * length) / maxBatch + repeatsIfFull * wave, 0);
  return true;
}

/** Adds rows to a batch, and counts the waves that begin because a key repeats. A full batch is followed by an empty one. */
function repeatsIn(rows: readonly Row[], batch: Relay['full'], maxBatch: number): number {
  let repeats = 0;
  for (const row of rows) {
    const key = keyInData(row.key);
    if (batch.rows++ % maxBatch === 0) batch.keys.clear();
    if (batch.keys.has(key)) {
      repeats++;
      batch.keys.clear();
    }
    batch.keys.add(key);
  }
  return repeats;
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
