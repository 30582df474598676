/**
 * Models `max_fails` and `fail_timeout` in nginx, which measures time in whole seconds of the wall clock.
 *
 * nginx does not count failures in a sliding window. It resets a server's count only when a trial request succeeds. A
 * trial request is the first request sent to the server more than `failTimeout` after the last failure or trial.
 */
import { SECOND } from '../../../src/model/index.js';
import { isNginx } from '../../kit/proxy-versions.js';
import { restrict } from './slots.js';
import type { Ctx, Server, State } from './types.js';

/** How long requests can still fail after the servers have recovered. Only nginx disables all servers at once. */
export const outageOf = ({
  like,
  maxFails,
  failTimeout,
}: Pick<Ctx['params'], 'like' | 'maxFails' | 'failTimeout'>): number =>
  isNginx(like) && maxFails > 0 ? failTimeout + SECOND : 0;

const secondOf = (ctx: Ctx): number => Math.floor(ctx.wallClock() / SECOND);

const isTrialDue = ({ checkedAt }: Server, ctx: Ctx): boolean =>
  (secondOf(ctx) - checkedAt) * SECOND > ctx.params.failTimeout;

const hasFailed = ({ fails }: Server, { params }: Ctx): boolean => fails > 0 && isNginx(params.like);

export const isDisabled = (server: Server, ctx: Ctx): boolean =>
  hasFailed(server, ctx) && server.fails >= ctx.params.maxFails && !isTrialDue(server, ctx);

/**
 * Called when a server is picked. If a trial request is due, this request becomes the trial, and the server stays
 * disabled for other requests.
 */
export function notePick(server: Server, ctx: Ctx): void {
  if (hasFailed(server, ctx) && isTrialDue(server, ctx)) server.checkedAt = secondOf(ctx);
}

export function noteSuccess(server: Server): void {
  if (server.failedAt < server.checkedAt) server.fails = 0;
}

export function noteFailure(state: State, server: Server, ctx: Ctx): void {
  restrict(state, server);
  const { maxFails } = ctx.params;
  if (++server.fails === maxFails) ctx.count('ejections');
  server.failedAt = secondOf(ctx);
  server.checkedAt = server.failedAt;
  server.penalty = Math.min(server.nominal, server.penalty + Math.floor(server.nominal / maxFails));
}
