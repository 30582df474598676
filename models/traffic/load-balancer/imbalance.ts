/** Measures how unevenly requests are spread over the servers. The mean utilisation of a group does not show this. */
import { count } from '../../../src/model/index.js';
import type { Ctx, Server, State } from './types.js';

/** A sample is recorded after this many attempts per server. */
const WINDOW = 100;

export const measures = { imbalance: count('requests to the busiest server, relative to the mean') };

export function noteAttempt(state: State, server: Server, ctx: Ctx): void {
  // The balancer does not know the nodes behind a name, so it cannot compare them.
  if (server.isName) return;
  server.attempts++;
  if (++state.attempts < WINDOW * state.servers.size) return;
  let most = 0;
  let inUse = 0;
  for (const each of state.servers.values()) {
    if (each.attempts > 0 || (each.weight > 0 && state.levels[each.level]!.share > 0)) inUse++;
    most = Math.max(most, each.attempts);
    each.attempts = 0;
  }
  ctx.measure('imbalance', (most * inUse) / state.attempts);
  state.attempts = 0;
}
