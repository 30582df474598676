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
import { HAPROXY_3_5, isHaproxy, isNginx } from '../../kit/proxy-versions.js';
import { haproxyRoundRobin } from './pick/haproxy-round-robin.js';

import type { RequestPicker } from './pick/picker.js';
import { consistentHash, haproxyRandom, haproxyRandomByRate, type RingRule } from './pick/ring.js';
import { roundRobin } from './pick/round-robin.js';
import { nginxHash, staticRoundRobin, tableHash } from './pick/table.js';
import type { Ctx, Server } from './types.js';

const RING = { points: 160, takesNearer: false };
const HAPROXY_RING = { points: 16, takesNearer: true };

export const ringRuleOf = (like: string): RingRule => (isHaproxy(like) ? HAPROXY_RING : RING);

export function createPicker(servers: readonly Server[], ctx: Ctx): RequestPicker<Server> {
  const { like, balance, choices, decay, loadBound, ringSize } = ctx.params;
  const random = () => ctx.random();
  const key = (request: Request): Key => keyOf(hashedText(request, ctx), 'murmur3-128');
  switch (balance) {
    case 'round-robin':
      if (isHaproxy(like)) return haproxyRoundRobin(servers);
      return isNginx(like) ? smoothWeighted(servers) : roundRobin(servers);
    case 'smooth-weighted':
      return smoothWeighted(servers);
    case 'static-round-robin':
      return staticRoundRobin(servers);
    case 'first':
      return { pick: (allowed) => servers.find(allowed) };
    case 'least-connections':
      return isNginx(like)
        ? smoothWeighted(servers, ({ load, weight }) => load / weight)
        : leastConnections(servers);
    case 'peak-ewma':
      return peakEwma(servers, decay, () => ctx.monotonicClock());
    case 'random':
    case 'power-of-d':
      if (like === HAPROXY_3_5)
        return haproxyRandomByRate(servers, HAPROXY_RING, choices, random, () => ctx.monotonicClock());
      if (isHaproxy(like)) return haproxyRandom(servers, HAPROXY_RING, choices, random);
      return powerOfChoices(
        servers,
        balance === 'random' ? 1 : choices,
        isNginx(like) ? 'last' : 'first',
        random,
      );
    case 'hash':
    case 'ip-hash':
      return isNginx(like) ? nginxHash(servers, key) : tableHash(servers, key, !isHaproxy(like));
    case 'consistent-hash':
      return consistentHash(servers, { ...ringRuleOf(like), ringSize }, loadBound, key);
  }
}

export const groupOf = (node: NodeId, ctx: Ctx): string => ctx.groupName(node);

/**
 * Returns the text to hash for a request. nginx's `ip_hash` reads only the /24 network of an address, and each client
 * group is modelled as one such network.
 */
function hashedText({ from, key }: Request, ctx: Ctx): string {
  const { like, balance, hashBy } = ctx.params;
  if (balance === 'ip-hash' && isNginx(like)) return ctx.address(from).split('.')[0]!;
  return balance === 'ip-hash' || hashBy === 'client' ? ctx.address(from) : JSON.stringify(key ?? null);
}
