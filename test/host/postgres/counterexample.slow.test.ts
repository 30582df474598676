/** What the commands print about a failure with a real server, and whether it replays. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { foretellIn } from '../../support/foretell.js';
import { programFolder } from '../../support/programs.js';
import { ROOT } from '../../support/repository.js';

const { folder } = programFolder();
const foretell = foretellIn(folder);
const FILE = join(ROOT, 'test/host/postgres/ledger/ledger.yaml');
const QUICK = ['--jobs', '1', '--no-advice', '--no-report'];
const flat = (text: string) => text.replace(/\s+/g, ' ');
const withTxid = (query: string) => [
  ...['--set', 'nodes.web.env.MODE=txid'],
  ...['--set', `expect=[no-rows(db, "${query}")]`],
];

test('a hunt names the connections, and a verbose replay of its minimal file shows them side by side', () => {
  const { status, stdout } = foretell('hunt', FILE, '--runs', '5', ...QUICK);
  expect(status).toBe(1);
  expect(stdout).toContain(`✗ no-rows(db, "SELECT id, balance AS … (c' <> '[x] > y';")\n`);
  expect(stdout).toMatch(
    /#2: UPDATE .* waits for connection 1\n.* #1: COMMIT\n\*.* #2: UPDATE .* → 1 row\n(.*\n)*\*.* #2: COMMIT\n/,
  );
  expect(stdout).not.toContain('Warning');
  const path = join(folder, /foretell replay (\S+)/.exec(stdout)![1]!);
  expect(readFileSync(path, 'utf8')).toContain('CREATE TABLE accounts');
  const replayed = foretell('replay', path, '--jobs', '1', '--no-report', '--verbose');
  expect(replayed.stderr).toContain('reproduced the recorded run');
  expect(replayed.stdout).toMatch(/^ +│ web\/1, connection 1 +│ web\/1, connection 2$/m);
  expect(replayed.stdout).toMatch(
    /waits for connection 1\n.*│ COMMIT +│\n.*│ \(continues\) → 1 row\n.*\*\d+\. [\d.]+ s │ +│ COMMIT/s,
  );
  expect(replayed.stdout).toMatch(/{"id":0,"Left":-1}[\s\S]+\*\d+\. [\d.]+ s │ +│ COMMIT/);
});

test('shrinking narrows random resets down to the one that loses the reply to a commit', () => {
  const settings = [
    'nodes.web.env.MODE=retry',
    'clients.app.maxOperations=1',
    'faults=[{ at: 0s, reset: web, share: 10% }]',
    'expect=[no-rows(db, "SELECT 1 FROM charges HAVING count(*) > 1")]',
  ].flatMap((each) => ['--set', each]);
  const { stdout } = foretell('hunt', FILE, '--as-is', '--seed', '29', ...QUICK, ...settings);
  expect(stdout).toMatch(/Cause: reset web\/1 \(only: \d+\)/);
  expect(flat(stdout.replaceAll('│', ''))).toContain('→ committed, but the reply is lost');
});

test.each(['run', 'hunt'])('%s keeps a failure that does not repeat, and offers no replay', (command) => {
  const args = [FILE, '--runs', '1', ...QUICK, ...withTxid('SELECT token FROM charges')];
  const { status, stdout } = foretell(command, ...args);
  expect(status).toBe(1);
  expect(flat(stdout)).toMatch(/returned {"token":"\d+"}/);
  expect(flat(stdout)).toMatch(/Warning: The run cannot be replayed: .* uses txid_current/);
  expect(stdout).not.toMatch(/Replay:|minimal/);
});

test('a failure that repeats has its replay, and a warning in JSON', () => {
  const args = [FILE, '--runs', '1', ...QUICK, ...withTxid('SELECT id FROM charges')];
  expect(flat(foretell('run', ...args).stdout)).toMatch(/uses txid_current.* Replay: foretell run/);
  const { uncontrolled, failures } = JSON.parse(foretell('hunt', ...args, '--no-shrink', '--json').stdout);
  expect(uncontrolled).toEqual(['txid_current']);
  expect(failures[0].minimal.replay).toContain('minimal.yaml');
});

test('determinism names what is uncontrolled', () => {
  const args = [FILE, '--against', 'again', ...withTxid('SELECT token FROM charges')];
  const { status, stdout } = foretell('determinism', ...args);
  expect(status).toBe(1);
  expect(stdout).toContain('Warning: The SQL uses txid_current');
});

test('an error in the query ends a hunt without a verdict', () => {
  const done = foretell('hunt', FILE, ...QUICK, ...withTxid('SELECT tokn FROM charges'));
  expect(done).toMatchObject({ status: 64, stdout: '' });
  expect(done.stderr).toContain('has an error: column "tokn" does not exist');
});
