/** The index of publishes against a plain map. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { PublishIndex } from '../../../models/streaming/log/publish-index.js';

test('it finds each publish in any order of ids, also repeated ones, until its offset is forgotten', async () => {
  const steps = fc.array(fc.record({ id: fc.nat(40), forgets: fc.boolean(), kept: fc.nat(12) }), {
    minLength: 30,
  });
  await fc.assert(
    fc.property(steps, (all) => {
      const index = new PublishIndex();
      const known = new Map<number, number>();
      for (const [offset, { id, forgets, kept }] of all.entries()) {
        expect(index.offsetOf(id)).toBe(known.get(id));
        index.add(id, offset);
        known.set(id, offset);
        if (!forgets) continue;
        index.forgetBelow(offset - kept);
        for (const [each, at] of known) if (at < offset - kept) known.delete(each);
      }
    }),
    { seed: 1 },
  );
});
