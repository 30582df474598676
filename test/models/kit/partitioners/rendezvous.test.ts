/** Rendezvous hashing finds an owner without computing whole scores. */

import { expect, test } from 'vitest';
import { rendezvous } from '../../../../models/kit/partitioners/algorithms/rendezvous.js';
import { HASHES } from '../../../../models/kit/partitioners/hash.js';

test.each(['a', 'abcdefg', 'abab'])('among the members %s, the owner has the highest score', (ids) => {
  const members = [...ids].map((id) => ({ id, weight: 1 }));
  const { owner, order } = rendezvous.build({ members, settings: { hash: 'xxh64' } } as never);
  const keys = Array.from({ length: 200 }, (_, i) => HASHES.xxh64.hash(`key ${i}`) as never);
  expect(keys.map((key) => owner(key))).toEqual(keys.map((key) => [...order!(key)][0]));
});
