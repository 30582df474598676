/** The parameters of a router of hot keys. */
import { choice, count, duration, flag, nodes, ratio } from '../../../src/model/index.js';

export const params = {
  shards: nodes('the shards, of model partitioning/shard'),
  algorithm: choice(['ring', 'rendezvous', 'jump', 'maglev', 'modulo'], 'ring', 'how keys map to shards'),
  points: count(100, 'virtual nodes of each shard on a ring', { min: 1, max: 10_000 }),
  mitigation: choice(
    ['none', 'split', 'copy', 'coalesce', 'near-cache'],
    'none',
    'treatment of hot keys. none; split: parts on several shards, a write goes to one and a read to all; copy: ' +
      'copies, a write goes to all and a read to one; coalesce: concurrent reads share an answer; near-cache: each ' +
      'process of the tier caches answers',
  ),
  copies: count(4, 'number of parts or copies of a hot key (split, copy)', { min: 1, max: 1000 }),
  waitForCopies: flag(true, 'whether a write is answered only when all copies have it (copy)'),
  cleanReads: flag(
    false,
    'whether reads go to the owner during a write and writes go to the owner first, so that no client sees a ' +
      'write that another client may miss afterwards (copy)',
  ),
  processes: count(4, 'processes of the tier, each with its own cache and its own pending reads', {
    min: 1,
    max: 10_000,
  }),
  ttl: duration('100ms', 'lifetime of a cached answer (near-cache)'),
  hotAbove: ratio('5%', 'a key is hot from this share of the requests on'),
  coldBelow: ratio(
    '50%',
    'a hot key is treated like any other again when its share is below this part of hotAbove; never if 0%',
  ),
  window: duration('1s', 'interval at which counts are halved, so that old requests weigh less'),
  requestsMin: count(200, 'requests, after halving, below which no key is considered hot', { min: 1 }),
  sketchWidth: count(512, 'number of columns of the Count-Min sketch', { min: 1, max: 1_000_000 }),
  sketchDepth: count(4, 'number of rows of the Count-Min sketch', { min: 1, max: 32 }),
  watched: count(20, 'counters of Space-Saving; only keys with a counter can be found hot', {
    min: 1,
    max: 100_000,
  }),
};
