/** Passive health checks, which eject a server from the rotation after too many failed requests. */

import { isHaproxy, isNginx } from '../../kit/proxy-versions.js';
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
  if (isNginx(like)) {
    // nginx counts an error that it forwards to the client as a success. It never disables its only server.
    if (failure === undefined || (failure === 'error' && !isRetried)) noteSuccess(server);
    else if (state.servers.size > 1) noteFailure(state, server, ctx);
  } else if (failure === undefined) server.fails = 0;
  else if (server.up && ++server.fails >= maxFails) eject(state, server, ctx);
}

/**
 * Ejects a server. HAProxy marks the server down until its health checks pass. In other modes, the ejection lasts
 * longer each time that the server fails again soon after returning.
 */
function eject(state: State, server: Server, ctx: Ctx): void {
  const { like, failTimeout, maxEjected } = ctx.params;
  if (isHaproxy(like)) {
    server.passing = false;
    server.streak = 0;
  } else {
    const ejected = [...state.servers.values()].filter((each) => each.ejected).length;
    if ((ejected + 1) / state.servers.size > maxEjected) return;
    const hasRecovered = ctx.monotonicClock() - server.returnedAt > server.ejections * failTimeout;
    server.ejections = hasRecovered ? 1 : Math.min(EJECTIONS_MAX, server.ejections + 1);
    server.ejected = true;
    ctx.after(server.ejections * failTimeout, { kind: 'ejection-over', server: server.id });
  }
  server.fails = 0;
  ctx.count('ejections');
  update(state, server, ctx);
}

export function endEjection(state: State, server: Server, ctx: Ctx): void {
  server.ejected = false;
  server.returnedAt = ctx.monotonicClock();
  update(state, server, ctx);
}
