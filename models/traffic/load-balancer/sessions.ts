/**
 * The sessions that pass through the balancer. Each holds a slot at its server, and adds to the server's load.
 *
 * A session is reported only when its client has received the response that opens it. The balancer keeps the slot in
 * the meantime, because a waiting request would otherwise take it.
 */
import { type Request, SECOND } from '../../../src/model/index.js';
import { isNginx } from '../../kit/proxy-versions.js';
import { noteSuccess } from './nginx-failures.js';
import { fillSlots } from './queue.js';
import { addLoad, addTaken } from './slots.js';
import type { Ctx, Server, State } from './types.js';

/** After this time, the client is assumed to have given up before the response arrived. */
const REPORT_TIMEOUT = SECOND;

export const opensSession = ({ meta }: Request): boolean => meta?.opens !== undefined;

/** The server has accepted a session. nginx counts that as a success only when the session ends. */
export function awaitSession(state: State, server: Server, ctx: Ctx): void {
  if (!isNginx(ctx.params.like)) server.fails = 0;
  hold(state, server, 1, ctx);
  ctx.after(REPORT_TIMEOUT, { kind: 'session-due', server: server.id, number: ++server.accepted });
}

export function releaseIfUnreported(state: State, server: Server, number: number, ctx: Ctx): void {
  if (server.reported >= number) return;
  server.reported++;
  hold(state, server, -1, ctx);
}

/** `server` is missing if the balancer knows it only through a name. */
export function countSessions(state: State, server: Server | undefined, change: number, ctx: Ctx): void {
  if (server === undefined) return;
  const awaited = Math.max(0, Math.min(change, server.accepted - server.reported));
  server.reported += awaited;
  if (change < 0 && isNginx(ctx.params.like)) noteSuccess(server);
  if (change !== awaited) hold(state, server, change - awaited, ctx);
}

function hold(state: State, server: Server, by: number, ctx: Ctx): void {
  server.active += by;
  addLoad(state, server, by);
  if (state.slots?.isByServer === false) addTaken(state.slots, by);
  if (by < 0 && state.places.size > 0) fillSlots(state, server, ctx);
}
