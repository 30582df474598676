/** The result schema for a cache's metrics over time. */

import {
  list,
  numberDefinition as number,
  numberOrNull,
  record,
  type TypeOf,
  text,
} from '../../../src/plugin-private.js';

export const cacheOverTime = record(
  'Time series for the first cache in the scenario, its backing store and its clients.',
  {
    cache: text('Node group of the cache.'),
    clients: text('The busiest client group.'),
    store: text(
      'The node group that serves cache misses. Absent if that group reports no queue metrics.',
    ).exactOptional(),
    storeServers: numberOrNull(
      'Number of requests that the store can serve concurrently; null if unlimited.',
    ),
    storePeak: numberOrNull(
      'Number of requests at the store in the busiest window of a run, averaged over the runs.',
    ),
    warmUp_s: number('End of the warm-up.'),
    faults: list(
      'The faults of the scenario.',
      record('A fault.', {
        text: text('The fault in scenario notation.'),
        at_s: number('Start time of the fault.'),
        for_s: number('Duration of the fault; 0 if it has none.'),
      }),
    ),
    windows: list(
      'The metrics of each time window, averaged over the runs.',
      record('A window.', {
        time_s: number('Start time of the window.'),
        reads: number('Number of reads from the cache.'),
        hits: number('Number of reads served without waiting for a fetch.'),
        fetches: number('Number of reads that caused a fetch.'),
        waited_ms: number('Total waiting time of the reads that finished waiting in this window.'),
        atStore: numberOrNull('Mean number of requests at the store, queued or in service.'),
        succeeded: numberOrNull('Share of the client operations that succeeded.'),
        max_ms: numberOrNull('Highest latency of a successful operation; null if over 1 % did not succeed.'),
        p99_ms: numberOrNull(
          'p99 latency of the client operations; null if over 1 % did not succeed or there were too few.',
        ),
      }),
    ),
  },
);

export type CacheOverTime = TypeOf<typeof cacheOverTime>;
