/** Chooses the server for a request. Unless the client is bound to a server, it picks a priority level and then a server. */

import { isHaproxy } from '../../kit/proxy-versions.js';
import { boundServer } from './affinity.js';
import { isDisabled, notePick } from './nginx-failures.js';
import { isHash, type Params } from './params.js';
import { isFull, restrict } from './slots.js';
import type { Ctx, Job, Level, Server, State } from './types.js';

/**
 * The chosen server, which may be full. `any` means waiting for the next free server, and `undefined` means that no
 * server is available.
 */
type Choice = Server | 'any' | undefined;

/** @param drawn the result of {@link drawLevel}, if the caller has already asked it for this attempt */
export function choose(state: State, job: Job, ctx: Ctx, drawn?: number): Choice {
  const bound = job.tried.length === 0 ? boundServer(state, job, ctx) : undefined;
  if (bound !== undefined) return bound;
  for (const server of job.tried) restrict(state, server);
  const { levels } = state;
  const first = drawn ?? drawLevel(levels, ctx);
  for (let i = 0; i < levels.length; i++) {
    const level = levels[(first + i) % levels.length]!;
    if (level.usable === 0) continue;
    if (isHaproxy(ctx.params.like)) return likeHaproxy(state, level, job, ctx);
    const choice = untried(level, job, ctx);
    if (choice !== undefined) return choice;
  }
  return undefined;
}

/** Returns the index of the priority level that is tried first. */
export function drawLevel(levels: readonly Level[], ctx: Ctx): number {
  if (levels.length === 1) return 0;
  let draw = ctx.random();
  for (let index = 0; index < levels.length; index++) {
    const { share } = levels[index]!;
    if (draw < share) return index;
    draw -= share;
  }
  return 0;
}

/** Whether a request waits for the server that was picked for it, even if another server is free. */
export const waitsForOne = (params: Params): boolean =>
  params.queueScope === 'per-server' || (params.queueScope === 'common' && isHash(params));

function untried({ servers, picker }: Level, { request, tried }: Job, ctx: Ctx): Choice {
  const eligible = (server: Server) =>
    server.weight > 0 && !tried.includes(server) && !isDisabled(server, ctx);
  const server = picker.pick(
    waitsForOne(ctx.params) ? eligible : (each) => !isFull(each) && eligible(each),
    request,
  );
  if (server === undefined)
    return ctx.params.queueScope === 'common' && servers.some(eligible) ? 'any' : undefined;
  notePick(server, ctx);
  return server;
}

/**
 * Picks a server as HAProxy does. A retry avoids only the server that failed last, and only if another server is
 * available.
 */
function likeHaproxy({ queue }: State, { picker }: Level, { request, tried }: Job, { params }: Ctx): Choice {
  const { balance } = params;
  // With these algorithms, HAProxy assumes that all servers are full if the queue is not empty, even if a backup is idle.
  if (
    queue.length > 0 &&
    (balance === 'round-robin' || balance === 'static-round-robin' || balance === 'first')
  )
    return 'any';
  const waits = waitsForOne(params);
  const ignoresLimits = waits || balance === 'random' || balance === 'power-of-d';
  const allowed = (server: Server) => server.weight > 0 && (ignoresLimits || !isFull(server));
  const last = tried.at(-1);
  const server =
    picker.pick((each) => each !== last && allowed(each), request) ?? (last && picker.pick(allowed, request));
  return server === undefined || (isFull(server) && !waits) ? 'any' : server;
}
