/** Removes duplicate keys with the Bloom filter of the kit, and compares its answers with an exact set. */
import {
  change,
  count,
  type Model,
  type Request,
  ratio,
  share,
  withChanges,
  worksAlone,
} from '../../src/model/index.js';
import { bloom, hashOf } from '../kit/index.js';

const definitions = {
  expectedKeys: count(10_000, 'Number of distinct keys for which the filter is sized', {
    min: 1,
    max: 10_000_000,
  }),
  falsePositives: ratio('1%', 'Rate of false positives when the filter holds `expectedKeys` keys'),
};

const params = withChanges(definitions, {
  expectedKeys: change.more('errors'),
  falsePositives: change.less('errors'),
});

interface BloomFilter {
  params: typeof params;
  state: { readonly filter: bloom.Bloom; readonly hashSeed: number; readonly exact: Set<string> };
  messages: Request;
  measures: 'false-positive';
}

export const bloomFilter: Model<BloomFilter> = {
  name: 'examples/bloom-filter',
  about:
    'A Bloom filter that accepts each new key, and gives a negative response if it appears to have seen the key.',
  source: 'Bloom, Space/Time Trade-offs in Hash Coding with Allowable Errors, CACM 13(7), 1970',
  leavesOut: 'The time of a lookup, and persistence. Each node has its own filter, which a crash empties.',
  params,
  traits: [worksAlone(true)],
  callees: [],
  checkParams: ({ falsePositives }) => [
    (falsePositives === 0 || falsePositives >= 1) && {
      param: 'falsePositives',
      problem: 'above 0% and below 100%',
    },
  ],
  measures: { 'false-positive': share('new keys that the filter reports as seen') },
  init: (_durable, ctx) => ({
    filter: bloom.createFor(ctx.params.expectedKeys, ctx.params.falsePositives),
    hashSeed: Math.floor(ctx.random() * 2 ** 32),
    exact: new Set(),
  }),
  on: {
    request({ filter, hashSeed, exact }, request, ctx) {
      const key = JSON.stringify(request.key ?? null);
      const hash = hashOf(key, hashSeed);
      const appearsSeen = bloom.has(filter, hash);
      if (!exact.has(key)) ctx.measure('false-positive', appearsSeen);
      exact.add(key);
      bloom.add(filter, hash);
      if (appearsSeen) ctx.no(request, 'seen before');
      else ctx.ok(request, null);
    },
  },
};
