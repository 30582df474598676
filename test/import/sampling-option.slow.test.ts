/** The option `--sampling` of `foretell import`. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { foretellIn } from '../support/foretell.js';
import { asOtlp, times } from './imported.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-sampling-'));
const foretell = foretellIn(folder);
afterAll(() => rmSync(folder, { recursive: true }));

test('--sampling 100% confirms that all requests were traced, and a larger share is refused', () => {
  writeFileSync(
    join(folder, 'traces.json'),
    asOtlp(times(30, () => ({ service: 'api', kind: 'server', at: 0, ms: 13 }))),
  );
  const imported = (...options: string[]) => foretell('import', 'traces.json', '--force', ...options);
  expect(imported().stdout).toContain('no sampling rate');
  const confirmed = imported('--sampling', '100%');
  expect(confirmed.status).toBe(0);
  expect(confirmed.stdout).not.toContain('no sampling rate');
  expect(imported('--sampling', '101%').status).toBe(64);
});
