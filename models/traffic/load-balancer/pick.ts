/** Creates the balancing algorithm that the parameters `balance` and `like` select. */
import {
  leastConnections,
  type NodeId,
  peakEwma,
  powerOfChoices,
  type Request,
  smoothWeighted,
} from '../../../src/model/index.js';
import { type Key, keyOf } from '../../kit/partitioners/index.js';
import { HAPROXY, NGINX } from './params.js';
import { haproxyRoundRobin } from './pick/haproxy-round-robin.js';

import type { RequestPicker } from './pick/picker.js';
import { consistentHash, haproxyRandom } from './pick/ring.js';
import { roundRobin } from './pick/round-robin.js';
import { nginxHash, staticRoundRobin, tableHash } from './pick/table.js';
import type { Ctx, Server } from './types.js';

const RING = { points: 160, takesNearer: false };
export const RINGS = { none: RING, [NGINX]: RING, [HAPROXY]: { points: 16, takesNearer: true } };

export function createPicker(servers: readonly Server[], ctx: Ctx): RequestPicker<Server> {
  const { like, balance, choices, decay, loadBound } = ctx.params;
  const random = () => ctx.random();
  const key = (request: Request): Key => keyOf(hashedText(request, ctx), 'murmur3-128');
  switch (balance) {
    case 'round-robin':
      if (like === HAPROXY) return haproxyRoundRobin(servers);
      return like === NGINX ? smoothWeighted(servers) : roundRobin(servers);
    case 'smooth-weighted':
      return smoothWeighted(servers);
    case 'static-round-robin':
      return staticRoundRobin(servers);
    case 'first':
      return { pick: (allowed) => servers.find(allowed) };
    case 'least-connections':
      return like === NGINX
        ? smoothWeighted(servers, ({ load, weight }) => load / weight)
        : leastConnections(servers);
    case 'peak-ewma':
      return peakEwma(servers, decay, () => ctx.monotonicClock());
    case 'random':
    case 'power-of-d':
      if (like === HAPROXY) return haproxyRandom(servers, RINGS[like], choices, random);
      return powerOfChoices(
        servers,
        balance === 'random' ? 1 : choices,
        like === NGINX ? 'last' : 'first',
        random,
      );
    case 'hash':
    case 'ip-hash':
      return like === NGINX ? nginxHash(servers, key) : tableHash(servers, key, like !== HAPROXY);
    case 'consistent-hash':
      return consistentHash(servers, RINGS[like], loadBound, key);
  }
}

export const groupOf = (node: NodeId, ctx: Ctx): string => ctx.groupName(node);

/**
 * Returns the text to hash for a request. nginx's `ip_hash` reads only the /24 network of an address, and each client
 * group is modelled as one such network.
 */
function hashedText({ from, key }: Request, ctx: Ctx): string {
  const { like, balance, hashBy } = ctx.params;
  if (balance === 'ip-hash' && like === NGINX) return ctx.address(from).split('.')[0]!;
  return balance === 'ip-hash' || hashBy === 'client' ? ctx.address(from) : JSON.stringify(key ?? null);
}
