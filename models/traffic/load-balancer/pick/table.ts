/** Algorithms with a table in which each server has as many slots as its weight: static round robin and modulo hashes. */
import { type Candidate, type Request, smoothWeighted } from '../../../../src/model/index.js';
import { type Key, mix32 } from '../../../kit/partitioners/index.js';
import { type RequestPicker, totalWeight } from './picker.js';

/** Number of times that nginx rehashes before it falls back to round robin. */
const REHASHES_MAX = 20;

/** Implements HAProxy's `static-rr`. It cycles through the table, and keeps its position when the table is rebuilt. */
export function staticRoundRobin<S extends Candidate>(servers: readonly S[]): RequestPicker<S> {
  const { slots, weightChanged } = tableOf(servers);
  let next = 0;
  return {
    pick(allowed) {
      const table = slots();
      const slot = firstAllowed(table, next < table.length ? next : 0, allowed);
      if (slot === undefined) return undefined;
      next = slot + 1;
      return table[slot];
    },
    weightChanged,
  };
}

/**
 * Implements HAProxy's map-based hash, in which most keys move when a server leaves. If the key's server is not allowed
 * and `probes` is true, the next slots are tried. With `like: haproxy`, `probes` is false.
 */
export function tableHash<S extends Candidate>(
  servers: readonly S[],
  keyOf: (request: Request) => Key,
  probes: boolean,
): RequestPicker<S> {
  const { slots, weightChanged } = tableOf(servers);
  return {
    pick(allowed, request) {
      const table = slots();
      const own = keyOf(request).low % table.length;
      const slot = firstAllowed(table, own, allowed);
      return slot !== undefined && (probes || slot === own) ? table[slot] : undefined;
    },
    weightChanged,
  };
}

/**
 * nginx's `hash` and `ip_hash`. A server keeps its slots while it is out of rotation, so only that server's keys move.
 */
export function nginxHash<S extends Candidate>(
  servers: readonly S[],
  keyOf: (request: Request) => Key,
): RequestPicker<S> {
  const table = servers.flatMap((server) => new Array<S>(server.weight).fill(server));
  const fallback = smoothWeighted(servers);
  return {
    ...fallback,
    pick(allowed, request) {
      const { low } = keyOf(request);
      for (let i = 0; i <= REHASHES_MAX; i++) {
        const server = table[(mix32(low + i) >>> 0) % table.length];
        if (server !== undefined && allowed(server)) return server;
      }
      return fallback.pick(allowed);
    },
  };
}

function firstAllowed<S>(
  table: readonly S[],
  from: number,
  allowed: (server: S) => boolean,
): number | undefined {
  for (let i = 0; i < table.length; i++) {
    const slot = (from + i) % table.length;
    if (allowed(table[slot]!)) return slot;
  }
  return undefined;
}

/** Maintains the table of the servers in rotation. After a weight change, the table is rebuilt on its next use. */
function tableOf<S extends Candidate>(servers: readonly S[]) {
  let unit = servers.reduce((divisor, { weight }) => gcd(divisor, weight), 0);
  let table: readonly S[] | undefined;
  return {
    slots(): readonly S[] {
      table ??= fill(
        servers.filter(({ weight }) => weight > 0),
        unit,
      );
      return table;
    },
    weightChanged({ weight }: S): void {
      unit = gcd(unit, weight);
      table = undefined;
    },
  };
}

/**
 * Fills the table as smooth weighted round robin would, except that scores are compared in whole multiples of the total
 * weight.
 */
function fill<S extends Candidate>(servers: readonly S[], unit: number): readonly S[] {
  const total = totalWeight(servers);
  const scores = servers.map(() => 0);
  const rounded = (i: number) => Math.trunc((scores[i]! + total) / total);
  return Array.from({ length: total / unit }, () => {
    let best = 0;
    servers.forEach(({ weight }, i) => {
      scores[i]! += weight;
      if (rounded(i) > rounded(best)) best = i;
    });
    scores[best]! -= total;
    return servers[best]!;
  });
}

const gcd = (a: number, b: number): number => (b === 0 ? a : gcd(b, a % b));
