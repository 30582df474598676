/** Passive health checks, which eject a server from the rotation after too many failed requests. */

import { isHaproxy, isNginx } from '../../kit/proxy-versions.js';
import { declaredFor, episodeOf } from './ejections.js';
import { noteFailure, noteSuccess } from './nginx-failures.js';
import { update } from './rotation.js';
import type { Ctx, Failure, Server, State } from './types.js';

/** An ejection lasts at most this many times `failTimeout`. */
const EJECTIONS_MAX = 10;

/** Records the outcome of an attempt. */
export function observe(
  state: State,
  server: Server,
  failure: Failure | undefined,
  isRetried: boolean,
  ctx: Ctx,
): void {
  const { like, maxFails } = ctx.params;
  if (maxFails === 0) return;
  const episode = declaredFor(server) ?? episodeOf(server, ctx, forcing(state, server, ctx));
  const before = server.fails;
  if (isNginx(like)) {
    // nginx counts an error that it forwards to the client as a success. It never disables its only server.
    if (failure === undefined || (failure === 'error' && !isRetried)) noteSuccess(server);
    else if (state.servers.size > 1) noteFailure(state, server, ctx);
  } else if (failure === undefined) server.fails = 0;
  else if (server.up) server.fails++;
  episode.attempted(server.fails <= before);
  if (server.fails < before && before < maxFails) episode.peaked(maxFails - before);
  if (server.fails === before || server.fails < maxFails) return;
  if (!isNginx(like) && !eject(state, server, ctx)) return;
  if (before + 1 === maxFails) episode.peaked(0);
  episode.occurred();
}

/** Lets the last requests of a server have failed. */
const forcing = (state: State, server: Server, ctx: Ctx) => (): boolean => {
  const { like, maxFails } = ctx.params;
  if (!server.up || server.fails >= maxFails) return false;
  if (isNginx(like)) while (server.fails < maxFails) noteFailure(state, server, ctx);
  else if (!eject(state, server, ctx)) return false;
  declaredFor(server)!.occurred();
  return true;
};

/**
 * Ejects a server. HAProxy marks the server down until its health checks pass. In other modes, the ejection lasts
 * longer each time that the server fails again soon after returning. Returns false if too many are ejected already.
 */
function eject(state: State, server: Server, ctx: Ctx): boolean {
  const { like, failTimeout, maxEjected } = ctx.params;
  if (isHaproxy(like)) {
    server.passing = false;
    server.streak = 0;
  } else {
    const ejected = [...state.servers.values()].filter((each) => each.ejected).length;
    if ((ejected + 1) / state.servers.size > maxEjected) return false;
    const hasRecovered = ctx.monotonicClock() - server.returnedAt > server.ejections * failTimeout;
    server.ejections = hasRecovered ? 1 : Math.min(EJECTIONS_MAX, server.ejections + 1);
    server.ejected = true;
    ctx.after(server.ejections * failTimeout, { kind: 'ejection-over', server: server.id });
  }
  server.fails = 0;
  ctx.count('ejections');
  update(state, server, ctx);
  return true;
}

export function endEjection(state: State, server: Server, ctx: Ctx): void {
  server.ejected = false;
  server.returnedAt = ctx.monotonicClock();
  update(state, server, ctx);
}
