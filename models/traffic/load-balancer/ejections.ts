/** Declares that chance may eject a healthy server, so that a verdict can test it. */

import { type Episode, SECOND, type Threshold } from '../../../src/model/index.js';
import { isHaproxy, isNginx } from '../../kit/proxy-versions.js';
import type { Ctx, Server } from './types.js';

/** An episode holds functions, so it is kept outside the state. */
const episodes = new WeakMap<Server, Episode>();

export function episodeOf(server: Server, ctx: Ctx, force: () => boolean): Episode {
  const name = `ejection of a node of ${ctx.groupName(server.id)}`;
  const episode = ctx.episode({ name, force, threshold: thresholdOf(ctx) });
  episodes.set(server, episode);
  return episode;
}

export const declaredFor = (server: Server): Episode | undefined => episodes.get(server);

function thresholdOf({ params }: Ctx): Threshold {
  const { like, maxFails: count, failTimeout, rise, checkInterval } = params;
  // nginx measures whole seconds, and waits for more than its timeout.
  const rounded = failTimeout + SECOND / 2;
  if (isNginx(like)) return { trip: { kind: 'chain', count, within: rounded }, lasts: rounded };
  return { trip: { kind: 'in a row', count }, lasts: isHaproxy(like) ? rise * checkInterval : failTimeout };
}
