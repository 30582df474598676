/**
 * The log on disk, with group commit, and the responses that wait for it.
 *
 * Operations, acknowledgements and responses are sent only when everything that they depend on is durable. This includes
 * reads, because a value that was read must not disappear in a crash.
 */

import type { Json, Request } from '../../../src/model/index.js';
import { noteWritten } from '../../kit/engine/store.js';
import { finishSync, startSync } from '../../kit/group-commit.js';
import { LOG } from './state.js';
import type { Ctx, Op, State } from './types.js';

/** Writes the operations that this handler applied. */
export function store(ops: readonly Op[], ctx: Ctx): void {
  for (const op of ops) {
    ctx.disk.append(LOG, op);
    noteWritten(ctx, op);
  }
}

/** Responds to a client when all operations applied so far are durable. */
export function respondDurably(state: State, request: Request, value: Json, ctx: Ctx): void {
  if (state.durableWrites === state.log.length) ctx.ok(request, value);
  else state.held.push({ length: state.log.length, request, value });
}

/** Starts a sync if one is due. Each operation in the log is one write. */
export function syncLog(state: State, ctx: Ctx): void {
  state.writes = state.log.length;
  startSync(state, ctx);
}

/** Handles a completed disk sync by sending the responses that waited for it. */
export function logSynced(state: State, length: number, ctx: Ctx): void {
  const before = state.durableWrites;
  if (!finishSync(state, length)) return;
  const seen = [...state.durableSeen];
  for (let at = before; at < length; at++) {
    const { origin, number } = state.log[at]!.stamp;
    seen[origin] = number;
  }
  state.durableSeen = seen;
  const due = state.held.findIndex((each) => each.length > length);
  const ready = state.held.splice(0, due === -1 ? state.held.length : due);
  for (const { request, value } of ready) ctx.ok(request, value);
}
