/** The set of the keys that a cache has met. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { KeySet } from '../../../models/caching/key-set.js';

test('a key is new exactly if it is new to a Set', async () => {
  const key = fc.oneof(
    fc.nat(100),
    fc.integer(),
    fc.constantFrom(2 ** 31 - 1, 2 ** 31, 2 ** 32, 0.5, '1', null),
  );
  await fc.assert(
    fc.property(fc.array(key, { minLength: 200, maxLength: 300 }), (keys) => {
      const [tested, known] = [new KeySet(), new Set()];
      expect(keys.map((each) => tested.add(each))).toEqual(
        keys.map((each) => known.size < known.add(each).size),
      );
    }),
    { seed: 1, numRuns: 20 },
  );
});
