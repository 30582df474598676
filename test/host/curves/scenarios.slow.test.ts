/** The example scenarios on eviction policies and cache sizes give the results that their comments describe. */
import { expect, test } from 'vitest';
import { pointOf, type Settings } from '../../support/small-scenario.js';

const POLICY = 'nodes.cache.params.eviction';

test.each([
  ['steady popularity', 'lfu', 'lru'],
  ['shifting popularity', 'lru', 'lfu'],
  ['a loop', 'lirs', 'lru'],
])(
  'with %s, the hit ratio of %s is at least three percentage points above that of %s',
  (traffic, ...policies) => {
    const [better, worse] = policies.map(
      (policy) =>
        pointOf('caching/policies.yaml', { traffic, [POLICY]: policy }, { runs: 1 }).rows.find(
          ({ measured }) => measured === 'hit',
        )!.value!,
    );
    expect(better! - worse!).toBeGreaterThan(0.03);
  },
);

test.each<[string, string, Settings, Settings]>([
  ['scan', 'p90(users) < 5ms', { [POLICY]: 'sieve' }, {}],
  ['normal-day', 'availability(users) > 99%', {}, { 'nodes.cache.params.capacity': '500' }],
])('%s: %s holds for one cache and not for the other', (name, expectation, ...designs) => {
  const verdicts = designs.map(
    (design) => pointOf(`caching/${name}.yaml`, design, { runs: 1, expect: [expectation] }).verdict,
  );
  expect(verdicts).toEqual(['pass', 'fail']);
});
