/**
 * Rebalancing at the end of a window: splits hot tablets at the median of their requests, and merges cold neighbours.
 *
 * The split-off half moves to the least loaded server.
 */
import { MILLISECOND, type NodeId } from '../../../src/model/index.js';
import { type Ctx, newTablet, type State, type Tablet } from './types.js';

/** Minimum number of requests in a window for rebalancing. */
const REQUESTS_MIN = 50;
/** The time for which a tablet is unavailable while it moves to another server. */
const HAND_OFF = 20 * MILLISECOND;

export function balance(state: State, ctx: Ctx): void {
  const loads = loadsOf(state.tablets, ctx.params.upstream);
  const all = [...loads.values()];
  const total = all.reduce((sum, load) => sum + load, 0);
  if (total >= REQUESTS_MIN) {
    const unevenness = (Math.max(...all) * all.length) / total;
    ctx.measure('busiest', unevenness);
    ctx.track('busiest server / mean', Math.round(unevenness * 10) / 10);
  }
  const cut = state.tablets.flatMap((tablet) => split(tablet, loads, ctx));
  state.tablets = merge(cut, ctx);
  for (const tablet of state.tablets) {
    tablet.requests = 0;
    tablet.sample = [];
  }
  ctx.measure('tablets', state.tablets.length);
  ctx.track('tablets', state.tablets.length);
}

function loadsOf(tablets: readonly Tablet[], servers: readonly NodeId[]): Map<NodeId, number> {
  const loads = new Map(servers.map((server) => [server, 0]));
  for (const { server, requests } of tablets) loads.set(server, loads.get(server)! + requests);
  return loads;
}

function split(tablet: Tablet, loads: Map<NodeId, number>, ctx: Ctx): readonly Tablet[] {
  const { splitAbove } = ctx.params;
  const { from, server, requests, sample } = tablet;
  const middle = sample.toSorted()[sample.length >> 1];
  // A single key cannot be split.
  if (requests <= splitAbove || middle === undefined || middle <= from) return [tablet];
  const [idlest] = [...loads].reduce((least, each) => (each[1] < least[1] ? each : least));
  loads.set(server, loads.get(server)! - requests / 2);
  loads.set(idlest, loads.get(idlest)! + requests / 2);
  ctx.count('tablets split');
  ctx.sometimes('a tablet is split');
  const right = newTablet(middle, idlest, idlest === server ? 0 : ctx.monotonicClock() + HAND_OFF);
  return [
    { ...tablet, requests: requests / 2 },
    { ...right, requests: requests / 2 },
  ];
}

function merge(tablets: readonly Tablet[], ctx: Ctx): Tablet[] {
  const { mergeBelow } = ctx.params;
  const merged: Tablet[] = [];
  for (const tablet of tablets) {
    const left = merged.at(-1);
    if (left === undefined || left.requests + tablet.requests >= mergeBelow) merged.push(tablet);
    else {
      const servedFrom = left.server === tablet.server ? left.servedFrom : ctx.monotonicClock() + HAND_OFF;
      merged[merged.length - 1] = { ...left, servedFrom, requests: left.requests + tablet.requests };
      ctx.count('tablets merged');
      ctx.sometimes('tablets are merged');
    }
  }
  return merged;
}
