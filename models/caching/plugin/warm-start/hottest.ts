/** Finds the hottest keys of a node, if its entries expire. */

import { greatest, sumOf } from '../../../../src/plugin-private.js';
import type { Hottest } from '../../hot-entries.js';
import { lookupRate, missRatio } from './key.js';
import type { Steady } from './steady.js';

/** @param keyShare the share of all keys that the node holds */
export function hottestOf(steady: Steady, ends: readonly number[], keyShare: number): Hottest | undefined {
  const bands = [...steady.loads].flatMap(([space, loads]) =>
    loads.map((load, i) => ({
      space,
      load,
      first: ends[i - 1] ?? 0,
      end: ends[i]!,
      lookups: lookupRate(load),
    })),
  );
  const top = greatest(bands, ({ lookups }) => lookups);
  if (top === undefined || top.lookups === 0) return undefined;
  const lifetime = steady.lifetime(top.space);
  const following = bands.filter(({ space, first }) => space === top.space && first >= top.first);
  const cooler = following.findIndex(({ lookups }) => 2 * lookups < top.lookups);
  const hot = cooler < 0 ? following : following.slice(0, cooler);
  const expiries =
    keyShare *
    sumOf(
      hot,
      ({ load, first, end, lookups }) =>
        (end - first) * lookups * missRatio({ ...load, holdOff: 0 }, lifetime),
    );
  if (lifetime.ttl === Infinity) return undefined;
  return {
    space: top.space,
    first: top.first,
    end: hot.at(-1)!.end,
    lookups: top.lookups,
    expiries,
    ttl: lifetime.ttl,
  };
}
