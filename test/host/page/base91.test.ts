/** The encoding of the page's compressed parts. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fromBase91, toBase91 } from '../../../src/host/page/base91.js';

test('bytes of any length come back unchanged, from a text that is safe in a script element', () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 40, size: 'max' }), (bytes) => {
      const text = toBase91(bytes);
      expect(fromBase91(text)).toEqual(bytes);
      expect(text).toMatch(/^[#-;=-~]*$/);
      expect(text.length).toBeLessThanOrEqual(Math.ceil((16 * bytes.length) / 13) + 1);
    }),
    { numRuns: 500 },
  );
});
