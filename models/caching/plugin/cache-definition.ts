/** The definition of a cache's figures over time. */

import type { TypeOf } from '../../../src/analysis/toolkit.js';
import { list, number, numberOrNull, record, text } from '../../../src/analysis/toolkit.js';

export const cacheOverTime = record(
  'The first cache of the scenario over time, with its store and its clients.',
  {
    cache: text('Node group of the cache.'),
    clients: text('The busiest client group.'),
    store: text('The node group that is called after a miss, if it has a queue.').exactOptional(),
    storeServers: numberOrNull('Requests that the store can serve at once; null without a limit.'),
    storePeak: numberOrNull('Requests at the store in the fullest window of a run, as a mean over the runs.'),
    warmUp_s: number('End of the warm-up.'),
    faults: list(
      'The faults of the scenario.',
      record('A fault.', {
        text: text('As printed.'),
        at_s: number('Its start.'),
        for_s: number('Its duration; 0 if it has none.'),
      }),
    ),
    windows: list(
      'Time windows. Numbers are means over the runs.',
      record('A window.', {
        time_s: number('Its start.'),
        reads: number('Reads of the cache.'),
        hits: number('Those answered without waiting for a fetch.'),
        fetches: number('Those that caused a fetch.'),
        waited_ms: number('Sum of the waits that ended.'),
        atStore: numberOrNull('Requests at the store, queued or in service.'),
        answered: numberOrNull('Share of the operations of the clients that were answered.'),
        max_ms: numberOrNull('The highest latency of an answer; null if over 1 % had none.'),
        p99_ms: numberOrNull('Their p99 latency; null if over 1 % had no answer, or they were too few.'),
      }),
    ),
  },
);

export type CacheOverTime = TypeOf<typeof cacheOverTime>;
