/** Former option names give the same output as the current ones, and `check --expect` parses expectations. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { foretellIn } from '../../support/foretell.js';

const DIR = mkdtempSync(join(tmpdir(), 'foretell-former-'));
afterAll(() => rmSync(DIR, { recursive: true, force: true }));
const foretell = (line: string) => foretellIn(DIR)(...line.split(' '));

const history = (name: string, operations: readonly (readonly [number, string, unknown])[]) =>
  writeFileSync(
    join(DIR, name),
    operations
      .flatMap(([process, f, value], i) =>
        ['invoke', 'ok'].map(
          (type, j) => `${JSON.stringify({ process, type, f, value, time: 2 * i + j })}\n`,
        ),
      )
      .join(''),
  );
history('stale', [
  [0, 'write', 1],
  [0, 'write', 2],
  [1, 'read', 1],
]);
history('ids', [
  [0, 'generate', 1],
  [1, 'generate', 1],
]);
history('txn', [
  [0, 'txn', [['append', 'x', 1]]],
  [1, 'txn', [['r', 'x', []]]],
  [1, 'txn', [['r', 'x', [1]]]],
]);

test.each([
  ['partition ring --nodes 3 --keys 1k', '--points=1000', '--virtual-nodes 1k', 0],
  ['theory M/M/2+M --arrivals 1/s --service 1s', '--patience 2s', '--queue-timeout 2s', 0],
  ['open', '--to page.html', '--out page.html', 0],
  ['check stale', '--model register', '--object register --expect linearizable', 1],
  ['check stale --object register', '--guarantee read-your-writes', '--expect read-your-writes(app)', 0],
  ['check ids', '--checker unique-ids', '--expect unique-ids', 1],
  ['check txn --object list-append', '--consistency-models serializable', '--expect serializable', 0],
  [
    'check stale --object register --time-unit s',
    '--guarantee bounded-staleness --bound 1ms',
    '--expect staleness<=1ms',
    1,
  ],
])('%s: %s is deprecated in favour of %s', (command, former, current, status) => {
  const now = foretell(`${command} ${current}`);
  expect(now).toMatchObject({ status, stderr: '' });
  const before = foretell(`${command} ${former}`);
  expect(before).toMatchObject({ status, stdout: now.stdout });
  expect(before.stderr).toContain(`${former.split(/[ =]/)[0]} is deprecated; use ${current.split(' ')[0]}\n`);
});

test('the help does not list former options', () => {
  expect(foretell('check --help').stdout).not.toMatch(
    /--(model|checker|guarantee|consistency-models|bound)\b/,
  );
});

test.each([
  'check stale --expect linearizable',
  'check stale --object register --expect serializable',
  'check stale --object register --expect causal<5s',
  'check stale --object register --expect p99(app)<5s',
])('%s is a usage error', (line) => {
  expect(foretell(line)).toMatchObject({ status: 64, stdout: '' });
});
