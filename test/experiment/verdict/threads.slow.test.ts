/** The runs of a verdict start while other runs occupy the threads. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { foretellIn } from '../../support/foretell.js';

test('a sweep whose points are continued has the same result with any number of threads', () => {
  const out = mkdtempSync(join(tmpdir(), 'foretell-threads-'));
  onTestFinished(() => rmSync(out, { recursive: true }));
  const foretell = foretellIn(new URL('cases', import.meta.url).pathname);
  const pointsWith = (jobs: string): { verdict: string }[] =>
    JSON.parse(
      foretell(
        'sweep',
        'expiry-after-the-end.yaml',
        '--set',
        'nodes.db.params.service=10ms,20ms,30ms,200ms',
        '--jobs',
        jobs,
        '--out',
        out,
        '--no-report',
        '--json',
      ).stdout,
    ).points;
  const points = pointsWith('2');
  expect(points.map(({ verdict }) => verdict)).toEqual(['pass', 'pass', 'pass', 'fail']);
  expect(points).toEqual(pointsWith('1'));
});
