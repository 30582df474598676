/** Sessions run one operation at a time and have unique numbers. Dropped sessions leave no state. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Session, Sessions } from '../../../src/sim/workload/sessions.js';

test('a session has one operation at a time, and is not used again unless it is released', async () => {
  const step = fc.record({
    client: fc.nat(2),
    act: fc.constantFrom('take', 'release', 'drop'),
    which: fc.nat(9),
  });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 80 }), (script) => {
      let allocated = 0;
      const sessions = new Sessions(3, () => allocated++);
      const busy: { client: number; session: Session }[] = [];
      const owner = new Map<number, number>();
      const dropped = new Set<number>();
      for (const { client, act, which } of script) {
        if (act === 'take') {
          const session = sessions.take(client);
          const { number } = session;
          expect(busy.some((each) => each.session.number === number)).toBe(false);
          expect(dropped.has(number)).toBe(false);
          expect(owner.get(number) ?? client).toBe(client);
          owner.set(number, client);
          busy.push({ client, session });
        } else if (busy.length > 0) {
          const [over] = busy.splice(which % busy.length, 1);
          if (act === 'release') sessions.release(over!.client, over!.session);
          else dropped.add(over!.session.number);
        }
      }
      expect(allocated).toBe(owner.size);
    }),
    { numRuns: 300, seed: 1 },
  );
});
