/**
 * `foretell check` on histories of transactions: exit codes, JSON in Elle's format, and usage errors.
 *
 * Runs the built `foretell`, so build first (`npm test` does).
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { foretellIn } from '../../support/foretell.js';

const DIR = mkdtempSync(join(tmpdir(), 'foretell-transactions-'));
afterAll(() => rmSync(DIR, { recursive: true, force: true }));

const foretell = foretellIn(DIR);
const check = (...args: readonly string[]) => foretell('check', ...args);

const line = (process: number, ...value: readonly unknown[]) =>
  `${JSON.stringify({ process, type: 'ok', f: 'txn', value })}\n`;

writeFileSync(
  join(DIR, 'skew.jsonl'),
  line(0, ['r', 'x', null], ['append', 'y', 1]) + line(1, ['r', 'y', null], ['append', 'x', 1]),
);
writeFileSync(join(DIR, 'alone.jsonl'), line(0, ['r', 'x', null]));
writeFileSync(join(DIR, 'registers.edn'), '{:type :ok, :f :txn, :process 0, :value [[:w :x 1] [:r :x 1]]}');
writeFileSync(
  join(DIR, 'single.edn'),
  '{:type :ok, :f :append, :process 0, :value 1} {:type :ok, :f :read, :process 0, :value [1]}',
);

test('write skew violates serializability but not snapshot isolation', () => {
  const bad = check('skew.jsonl', '--object', 'list-append', '--expect', 'serializable');
  expect(bad.status).toBe(1);
  expect(bad.stdout).toMatch(/FAIL.*serializable[\s\S]*G2-item[\s\S]*levels: repeatable-read[\s\S]*T1 < T2/);
  expect(bad.stdout).toContain('(write skew)');
  const good = check('skew.jsonl', '--object', 'list-append', '--expect', ':snapshot-isolation');
  expect(good.status).toBe(0);
});

test('the JSON has the format of Elle', () => {
  const { status, stdout } = check('skew.jsonl', '--object', 'list-append', '--anomalies', 'g2', '--json');
  const result = JSON.parse(stdout);
  expect(status).toBe(1);
  expect(result).toMatchObject({ 'valid?': false, 'anomaly-types': ['G2-item'], not: ['repeatable-read'] });
  expect(result.anomalies['G2-item']).toHaveLength(1);
  expect(result['also-not']).toContain('serializable');
});

test('a history with nothing to check is inconclusive', () => {
  const { status, stdout } = check('alone.jsonl', '--object', 'list-append');
  expect([status, stdout]).toEqual([2, expect.stringMatching(/^INCONCLUSIVE[\s\S]*contains no writes/)]);
});

test('appends outside transactions are checked for linearizability', () => {
  expect(check('single.edn', '--object', 'list-append').stdout).toMatch(/linearizable/);
});

test('usage errors are reported with exit code 64', () => {
  for (const [args, message] of [
    [['registers.edn', '--object', 'list-append'], /try --object rw-register/],
    [['skew.jsonl', '--object', 'list-append', '--expect', 'serialisable'], /did you mean serializable/],
    [['skew.jsonl', '--object', 'list-append', '--anomalies', 'G7'], /no anomaly "G7"; did you mean G0/],
    [['registers.edn', '--object', 'rw-register', '--assume', 'wfr'], /wfr-keys/],
    [['skew.jsonl', '--object', 'register', '--anomalies', 'G0'], /list-append or rw-register/],
    [['skew.jsonl', '--object', 'rw-registr'], /did you mean rw-register/],
  ] as const) {
    const { status, stdout, stderr } = check(...args);
    expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(/\n\s+at /);
    expect([status, stdout]).toEqual([64, '']);
  }
});
