/** The conformance campaign must not pass without having checked every folder that it is given. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';

const HERE = new URL('.', import.meta.url).pathname;
const known = mkdtempSync(join(tmpdir(), 'foretell-conformance-'));
writeFileSync(join(known, 'aws-inter-region-rtt-ms.csv'), '');
afterAll(() => rmSync(known, { recursive: true }));

test.each([
  ['a call without a folder', [], 'expected at least one folder'],
  ['a missing folder', [join(known, 'missing')], 'does not exist'],
  ['an unknown folder after a known one', [known, HERE], 'conformance holds no known cases'],
  ['a source that is given twice', [known, known], 'name only one'],
])('%s is refused', (_, folders, message) => {
  const done = spawnSync(process.execPath, [join(HERE, 'run.mjs'), ...folders], { encoding: 'utf8' });
  expect(done.stderr).toContain(message);
  expect(done.status).toBe(64);
});
