/**
 * Active health checks.
 *
 * With `check: request`, a health check is an ordinary request. It waits in the server's queue, and the server runs all
 * steps of the operation, including calls to other services.
 */
import { CONNECT, type Duration, type Process } from '../../../src/model/index.js';
import { isRemovedBy, watchChecks } from '../../kit/failed-checks.js';
import { isHaproxy } from '../../kit/proxy-versions.js';
import { update } from './rotation.js';
import type { Ctx, Server, State } from './types.js';

/** The counter that shows that `check` acted. */
export const REMOVED = 'servers removed by the health check';

/** The operation of a health check without `checkOperation`. */
export const HEALTH = 'health';

/** How long a recovered server can stay out of rotation: one check times out, and `rise` checks pass. */
export const timeToRise = (
  p: Pick<Ctx['params'], 'check' | 'checkInterval' | 'checkTimeout' | 'rise'>,
): Duration =>
  p.check === 'none'
    ? 0
    : (p.checkTimeout < Infinity ? p.checkTimeout : p.checkInterval) + p.rise * p.checkInterval;

/** Schedules the first health check of each server, staggered over one check interval. */
export function startChecks({ servers }: State, ctx: Ctx): void {
  const { check, checkInterval } = ctx.params;
  if (check === 'none') return;
  for (const [i, server] of [...servers.values()].entries()) {
    presumeHealthy(server, ctx);
    startChecking(server, Math.floor((i * checkInterval) / servers.size), ctx);
  }
}

export function startChecking(server: Server, delay: Duration, ctx: Ctx): void {
  if (ctx.params.check === 'none' || server.isChecked) return;
  server.isChecked = true;
  watchChecks(server, server.id, ctx, () => server.listed && server.admin !== 'disabled');
  ctx.after(delay, { kind: 'check', server: server.id });
}

/**
 * Marks a new or enabled server as healthy, so that it gets requests before its first check. HAProxy takes the server
 * out of rotation if that first check fails.
 */
export function presumeHealthy(server: Server, { params }: Ctx): void {
  server.passing = true;
  server.streak = isHaproxy(params.like) ? params.fall - 1 : 0;
}

export function* checkWhileListed(state: State, server: Server, ctx: Ctx): Process {
  const { check, checkOperation, checkInterval, rise } = ctx.params;
  const request = check === 'connect' ? CONNECT : { f: checkOperation[0] ?? HEALTH, key: 'health' };
  for (; server.listed; yield* ctx.sleep(checkInterval)) {
    if (server.admin === 'disabled') continue;
    const result = yield* ctx.call(server.id, request, state.policies.check);
    server.streak = result.ok === server.passing ? 0 : server.streak + 1;
    if (server.passing ? !isRemovedBy(server, result.ok, server.streak) : server.streak < rise) continue;
    server.passing = !server.passing;
    server.streak = 0;
    if (!server.passing) {
      if (!result.ok) state.checkError = String(result.error);
      ctx.count(REMOVED);
    }
    update(state, server, ctx);
  }
  server.isChecked = false;
}
