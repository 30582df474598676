/** A cache that is cold from 1 s to 2 s. */
import type { CacheOverTime } from '../../../models/caching/plugin/cache-definition.js';

export const coldCache = (): CacheOverTime => ({
  cache: 'cache',
  clients: 'app',
  store: 'db',
  storeServers: 8,
  storePeak: 40,
  warmUp_s: 0,
  faults: [{ text: 'crash cache/1 at 1s for 1ms', at_s: 1, for_s: 0.001 }],
  windows: [
    {
      time_s: 0,
      reads: 1000,
      hits: 950,
      fetches: 50,
      waited_ms: 500,
      atStore: 2,
      succeeded: 1,
      max_ms: 20,
      p99_ms: 12,
    },
    {
      time_s: 1,
      reads: 1000,
      hits: 100,
      fetches: 700,
      waited_ms: 90_000,
      atStore: 40,
      succeeded: 0.6,
      max_ms: null,
      p99_ms: null,
    },
  ],
});
