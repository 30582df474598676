/**
 * `foretell check` with several expectations, and with options that do not apply to them.
 *
 * Runs the built `foretell`, so build first (`npm test` does).
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { foretellIn } from '../../support/foretell.js';

const DIR = mkdtempSync(join(tmpdir(), 'foretell-questions-'));
afterAll(() => rmSync(DIR, { recursive: true, force: true }));

const foretell = foretellIn(DIR);
const check = (...args: readonly string[]) => foretell('check', ...args);

const line = (process: number, type: string, f: string, value: unknown, time: number) =>
  `${JSON.stringify({ process, type, f, value, time })}\n`;
const operation = (process: number, f: string, value: unknown, time: number) =>
  line(process, 'invoke', f, f === 'read' ? null : value, time) + line(process, 'ok', f, value, time + 1);

// A reader that lags but never goes backwards.
writeFileSync(
  join(DIR, 'behind.jsonl'),
  operation(0, 'write', 1, 10) +
    operation(0, 'write', 2, 20) +
    operation(1, 'read', 1, 9000) +
    operation(1, 'read', 1, 9002),
);
writeFileSync(
  join(DIR, 'txn.jsonl'),
  operation(0, 'txn', [['append', 'x', 1]], 10) + operation(1, 'txn', [['r', 'x', [1]]], 20),
);
writeFileSync(join(DIR, 'set.jsonl'), operation(0, 'add', 1, 10) + operation(1, 'read', [1], 20));

test('each expectation has a verdict, and the worst determines the exit code', () => {
  const both = ['--expect', 'monotonic-reads', '--expect', 'linearizable'];
  const { status, stdout } = check('behind.jsonl', '--object', 'register', ...both);
  expect(status).toBe(1);
  expect(stdout).toMatch(/^PASS .*: monotonic-reads$[\s\S]*^FAIL .* register$/m);
  const { verdict, results } = JSON.parse(
    check('behind.jsonl', '--object', 'register', ...both, '--json').stdout,
  );
  expect([verdict, results.map((result: { verdict: string }) => result.verdict)]).toEqual([
    'fail',
    ['pass', 'fail'],
  ]);
});

test('an option applies to the one check that supports it, and the other check has a note', () => {
  const { status, stdout } = check(
    'set.jsonl',
    '--object',
    'set',
    '--expect',
    'linearizable',
    '--expect',
    'set-full',
    '--linearizable',
    '--json',
  );
  const [model, checker] = JSON.parse(stdout).results;
  expect([status, model.verdict, checker.verdict]).toEqual([0, 'pass', 'pass']);
  expect(model.summary.notes).toContain('--linearizable does not apply to this check');
  expect(checker.summary.notes.join()).not.toContain('--linearizable');
});

test('the expected isolation level decides the verdict', () => {
  writeFileSync(
    join(DIR, 'stale-txn.jsonl'),
    operation(0, 'txn', [['append', 'x', 1]], 10) +
      operation(1, 'txn', [['r', 'x', []]], 20) +
      operation(1, 'txn', [['r', 'x', [1]]], 30),
  );
  const statusOf = (level: string) =>
    check('stale-txn.jsonl', '--object', 'list-append', '--expect', level).status;
  expect(['serializable', 'strict-serializable'].map(statusOf)).toEqual([0, 1]);
});

test('the time unit must be given if it is unknown and a check needs it', () => {
  const bounded = ['--object', 'register', '--expect', 'staleness <= 5s'];
  const withoutUnit = check('behind.jsonl', ...bounded);
  expect([withoutUnit.status, withoutUnit.stderr]).toEqual([64, expect.stringContaining('--time-unit')]);
  expect(check('behind.jsonl', ...bounded, '--time-unit', 'ms').status).toBe(1);
  expect(check('behind.jsonl', ...bounded, '--time-unit', 'us').status).toBe(0);
});

test.each([
  [
    ['txn.jsonl', '--object', 'list-append', '--expect', 'read-your-writes'],
    'this history contains transactions',
  ],
  [['txn.jsonl', '--object', 'list-append', '--keyed'], '--keyed is for single operations'],
  [['txn.jsonl', '--object', 'list-append', '--no-keyed'], '--keyed is for single operations'],
  [['txn.jsonl', '--object', 'list-append', '--failed', 'observed'], '--failed is for linearizability'],
  [
    ['txn.jsonl', '--object', 'list-append', '--null-reads', 'value'],
    '--null-reads is for single operations',
  ],
  [
    ['txn.jsonl', '--object', 'list-append', '--assume', 'wfr-keys'],
    '--assume is for transactions over registers',
  ],
  [['txn.jsonl', '--object', 'register'], 'the history looks like --object list-append'],
  [['behind.jsonl', '--expect', 'linearizable'], 'specify the data type'],
  [
    ['behind.jsonl', '--object', 'register', '--expect', 'serializable'],
    'serializable applies to transactions',
  ],
  [['behind.jsonl', '--object', 'register', '--expect', 'causal<5s'], 'causal takes no bound'],
  [['behind.jsonl', '--object', 'register', '--expect', 'p99(app)<5s'], 'p99 is about performance'],
  [
    ['set.jsonl', '--object', 'set', '--initial', 'unknown'],
    '--initial unknown applies to --object register',
  ],
  [['set.jsonl', '--object', 'set', '--initial', '3'], 'to be a list, such as [1, 2], found 3'],
  [['behind.jsonl', '--object', 'register', '--time-unit', 'h'], 'Allowed choices are s, ms, us, ns'],
])('%s is a usage error', (args, message) => {
  const { status, stderr } = check(...args);
  expect([status, stderr]).toEqual([64, expect.stringContaining(message)]);
});

test('a search that exceeds --budget is inconclusive', () => {
  const overlapping = (type: string, time: number) =>
    [1, 2, 1, 2, 1, 2].map((value, process) => line(process, type, 'write', value, time + process)).join('');
  writeFileSync(
    join(DIR, 'busy.jsonl'),
    overlapping('invoke', 0) +
      overlapping('ok', 10) +
      operation(6, 'read', 1, 20) +
      operation(6, 'read', 2, 30),
  );
  expect(check('busy.jsonl', '--object', 'register').status).toBe(1);
  expect(check('busy.jsonl', '--object', 'register', '--budget', '1').status).toBe(2);
});
