/** The parameters of the hot-key router. */
import { change, choice, count, flag, orNone, ratio, withChanges } from '../../../src/model/index.js';
import { IF_STATED, noChanges, shared } from '../../kit/params.js';

const definitions = {
  upstream: shared.upstream('The nodes must use the model partitioning/shard'),
  partitioner: shared.partitioner(['ring', 'rendezvous', 'jump', 'maglev', 'modulo'], 'ring'),
  virtualNodes: shared.virtualNodes(100),
  mitigation: choice(
    ['none', 'split', 'copy', 'coalesce', 'near-cache'],
    'none',
    'How hot keys are handled. `split` divides a key among several shards: a write goes to one and a read to all. ' +
      '`copy` replicates it: a write goes to all copies and a read to one. `coalesce` lets concurrent reads share one ' +
      'response. `near-cache` caches responses in each router process',
  ),
  copies: count(4, 'The number of shards over which a hot key is split or copied', { min: 1, max: 1000 }),
  waitForCopies: flag(true, 'Whether a write is acknowledged only after all copies have stored it'),
  cleanReads: flag(
    false,
    'Whether writes go to the key’s owner first, and reads go to the owner while a write is in progress. ' +
      'This prevents a read from missing a write that an earlier read returned',
  ),
  processes: count(4, 'Number of router processes. Each has its own cache and coalesces its own reads', {
    min: 1,
    max: 10_000,
  }),
  ttl: shared.ttl('100ms', 'It applies to responses in the near cache'),
  hotAbove: ratio('5%', 'Share of all requests above which a key is hot'),
  coldBelow: orNone(
    ratio(
      '50%',
      'A key stops being hot when its share of requests falls below this fraction of `hotAbove`. With `none`, it stays hot',
    ),
    0,
  ),
  window: shared.window('1s', 'All counts are halved after each window, so that old requests weigh less'),
  requestsMin: count(
    200,
    'The number of requests that the router must have counted before it considers any key hot. The router halves its count after each window',
    {
      min: 1,
    },
  ),
  sketchWidth: count(512, 'Number of columns of the Count-Min sketch', { min: 1, max: 1_000_000 }),
  sketchDepth: count(4, 'Number of rows of the Count-Min sketch', { min: 1, max: 32 }),
  topK: count(
    20,
    'Number of keys that the Space-Saving sketch tracks. Only these keys can be detected as hot',
    { min: 1, max: 100_000 },
  ),
};

export const params = withChanges(definitions, {
  mitigation: [
    change.to('coalesce', 'overload', { givesUp: 'freshness' }),
    change.to('copy', 'overload', { givesUp: 'the consistency of reads' }),
    change.to('split', 'overload', { givesUp: 'cheap reads of hot keys' }),
  ],
  copies: change.more('overload'),
  waitForCopies: change.to(true, 'safety'),
  cleanReads: change.to(true, 'safety'),
  ttl: change.more('overload', { givesUp: 'freshness' }),
  hotAbove: change.less('overload'),
  partitioner: change.to('rendezvous', 'imbalance', IF_STATED),
  virtualNodes: change.more('imbalance', IF_STATED),
  coldBelow: change.less('overload', IF_STATED),
  window: [change.less('overload', IF_STATED), change.more('overload', IF_STATED)],
  requestsMin: change.less('overload', IF_STATED),
  sketchWidth: change.more('overload', IF_STATED),
  sketchDepth: change.more('overload', IF_STATED),
  topK: change.more('overload', IF_STATED),
  ...noChanges('processes'),
});
