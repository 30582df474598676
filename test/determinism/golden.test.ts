/** A few scenarios give the same digests, histories, results and reports as when `golden/digests.txt` was written. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { SHORT_LIVED } from '../support/foretell.js';

test('the golden digests are unchanged', () => {
  const script = fileURLToPath(new URL('golden-digests.mjs', import.meta.url));
  const golden = readFileSync(new URL('../golden/digests.txt', import.meta.url), 'utf8');
  expect(execFileSync(process.execPath, [SHORT_LIVED, script], { encoding: 'utf8' })).toBe(
    `${process.version}\n${golden}`,
  );
});
