/** Algorithms on a hash ring: consistent hashing with bounded loads, and HAProxy's `random`. */
import {
  type Candidate,
  type Duration,
  isBusier,
  type Request,
  SECOND,
} from '../../../../src/model/index.js';
import { createRing, type Ring } from '../../../kit/partitioners/algorithms/ring/points.js';
import { pointsOf } from '../../../kit/partitioners/algorithms/ring.js';
import { type Key, layoutOf, type Member, member } from '../../../kit/partitioners/index.js';
import { type RequestPicker, type RingCandidate, totalWeight } from './picker.js';

export interface RingRule {
  /** Points on the ring for each unit of weight. */
  readonly points: number;
  /** Whether a key goes to the nearer of its two neighbouring points, instead of the next one. */
  readonly takesNearer: boolean;
  /** If above 0, it replaces `points`: the servers in rotation share about this many points. */
  readonly ringSize?: number;
}

/** Picks the server of the key's position on the ring, skipping servers above `boundPercent` of their fair share. */
export function consistentHash<S extends RingCandidate>(
  servers: readonly S[],
  rule: RingRule,
  boundPercent: number,
  keyOf: (request: Request) => Key,
): RequestPicker<S> {
  const { next, weightChanged } = ringOf(servers, rule);
  return {
    pick(allowed, request) {
      const key = keyOf(request);
      if (boundPercent === Infinity) return next(key, allowed);
      const slots = slotsOf(servers, boundPercent);
      return (
        next(key, (server) => allowed(server) && server.load < slots[server.index]!) ?? next(key, allowed)
      );
    },
    weightChanged,
  };
}

/**
 * Implements HAProxy's `random`, which draws random positions on the ring and picks the least busy of their servers. The
 * same server can be drawn twice. In a tie, the later draw wins.
 */
export function haproxyRandom<S extends RingCandidate>(
  servers: readonly S[],
  rule: RingRule,
  draws: number,
  random: () => number,
): RequestPicker<S> {
  const { next, weightChanged } = ringOf(servers, rule);
  return {
    pick(allowed) {
      let best: S | undefined;
      for (let i = 0; i < draws; i++) {
        const drawn = next({ text: '', high: Math.floor(random() * 2 ** 32), low: 0 }, allowed);
        if (best === undefined || !isBusier(drawn!, best)) best = drawn;
      }
      return best;
    },
    weightChanged,
  };
}

/**
 * The `random` of HAProxy 3.5. A draw avoids the best server so far. If loads are equal, the server with fewer requests
 * in the last second wins, which evens out the ring.
 */
export function haproxyRandomByRate<S extends RingCandidate>(
  servers: readonly S[],
  rule: RingRule,
  draws: number,
  random: () => number,
  now: () => Duration,
): RequestPicker<S> {
  const { next, weightChanged } = ringOf(servers, rule);
  const rates = servers.map(() => ({ second: 0, current: 0, previous: 0 }));
  // A sliding window over the counts of this second and the one before.
  const rateOf = ({ index, weight }: S): number => {
    const seconds = now() / SECOND;
    const rate = rates[index]!;
    const second = Math.floor(seconds);
    if (second !== rate.second)
      Object.assign(rate, { second, current: 0, previous: second === rate.second + 1 ? rate.current : 0 });
    return (rate.current + rate.previous * (second + 1 - seconds)) / weight;
  };
  const beats = (a: S, b: S): boolean => isBusier(b, a) || (!isBusier(a, b) && rateOf(a) < rateOf(b));
  return {
    pick(allowed) {
      let best: S | undefined;
      const isOther = (server: S): boolean => server !== best && allowed(server);
      for (let left = draws; left > 0; left--) {
        const drawn = next({ text: '', high: Math.floor(random() * 2 ** 32), low: 0 }, isOther);
        if (drawn !== undefined && (best === undefined || beats(drawn, best))) best = drawn;
      }
      if (best === undefined) return undefined;
      rateOf(best);
      rates[best.index]!.current++;
      return best;
    },
    weightChanged,
  };
}

/**
 * Returns the load limit of each server. The total load, including the new request, is scaled by `boundPercent` and
 * divided among the servers by weight. Each limit is a whole number and at least 1.
 */
function slotsOf(servers: readonly Candidate[], boundPercent: number): readonly number[] {
  const slots = Math.ceil((servers.reduce((sum, { load }) => sum + load, 1) * boundPercent) / 100);
  const total = totalWeight(servers);
  const upTo = (weight: number) => Math.floor((slots * weight) / total);
  let sum = 0;
  return servers.map(({ weight }) => {
    sum += weight;
    return Math.max(1, upTo(sum) - upTo(sum - weight));
  });
}

/**
 * Maintains the hash ring. A server that is out of rotation keeps its points and is skipped, so only a weight change
 * rebuilds the ring. A ring of a fixed size is rebuilt from the servers in rotation, as in Envoy.
 */
function ringOf<S extends RingCandidate>(
  servers: readonly S[],
  { points, takesNearer, ringSize = 0 }: RingRule,
) {
  let ring: Ring | undefined;
  let members: readonly Member[] = [];
  return {
    next({ high, low }: Key, allowed: (server: S) => boolean): S | undefined {
      if (ring === undefined) {
        members = servers.map(({ address, weight }) => member(address, weight));
        ring = createRing(pointsOf(layoutOf('ring', members, { points, ringSize })), members.length);
      }
      for (const index of takesNearer ? ring.nearest(high, low) : ring.walk(ring.next(high, low)))
        if (allowed(servers[index]!)) return servers[index];
      return undefined;
    },
    weightChanged({ index, weight }: S): void {
      if ((weight > 0 || ringSize > 0) && weight !== members[index]?.weight) ring = undefined;
    },
  };
}
