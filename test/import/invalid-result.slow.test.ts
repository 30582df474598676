/** `foretell import` writes only scenarios that it can read. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { foretellIn } from '../support/foretell.js';
import { asOtlp } from './imported.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-invalid-'));
const foretell = foretellIn(folder);
afterAll(() => rmSync(folder, { recursive: true }));

test('an invalid scenario is not written, and replaces no file', () => {
  const below = [{ service: 'db', kind: 'server', at: 1, ms: 5 }] as const;
  writeFileSync(
    join(folder, 'traces.json'),
    asOtlp([{ service: 'api', kind: 'server', at: 0, ms: 13, below }]),
  );
  writeFileSync(join(folder, 'old.yaml'), 'old');
  for (const out of ['new.yaml', 'old.yaml']) {
    const { status, stderr } = foretell(
      'import',
      'traces.json',
      '--out',
      out,
      '--force',
      '--timeout',
      'api.db=soon',
    );
    expect(status).toBe(64);
    expect(stderr).toMatch(/was not written.*soon/s);
  }
  expect(existsSync(join(folder, 'new.yaml'))).toBe(false);
  expect(readFileSync(join(folder, 'old.yaml'), 'utf8')).toBe('old');
});
