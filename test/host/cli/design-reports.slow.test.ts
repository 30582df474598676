/** Reports about small designs name the right reason, remedy and client. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { foretellIn } from '../../support/foretell.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-designs-'));
afterAll(() => rmSync(folder, { recursive: true }));
const foretell = foretellIn(folder);

function output(command: string, scenario: string, ...args: string[]): string {
  writeFileSync(join(folder, 'a.yaml'), scenario);
  return foretell(command, 'a.yaml', '--jobs', '1', ...args).stdout.replace(/\s+/g, ' ');
}

/** One worker serves 100 requests per second. */
const workers = (rate: number, rest: string) => `
duration: 10s
runs: 1
nodes:
  workers: { model: service, count: 3, params: { threads: 1, queueLimit: 8, operations: [ wait 10ms ] }, price: { node: $1/h } }
clients:
  users: { target: workers, balance: least-connections, attempts: 2, arrivals: constant(${rate}/s), operations: { read: 100% } }
${rest}`;

test('least-connections spreads the retries of a crashed node over the others', () => {
  const rest = 'faults: [ { at: 1s, crash: workers/1 } ]\nexpect: [ availability(users) > 95% ]';
  expect(output('run', workers(150, rest))).toMatch(/^PASS/);
});

test('size says that a value fails only on its cost', () => {
  const scenario = workers(230, 'expect: [ availability(users) > 95%, cost < $1500/month ]');
  expect(output('size', scenario, '--vary', 'nodes.workers.count=1..3', '--runs', '3')).toContain(
    '(over budget)',
  );
});

test('run does not advise a limit for a queue that has one', () => {
  expect(output('run', workers(600, 'expect: [ availability(users) > 95% ]'))).not.toContain(
    'limit the queue',
  );
});

test('a lost update is named as such, and its clients as in the charts', () => {
  const scenario = readFileSync('scenarios/designs/file-sync.yaml', 'utf8');
  const text = output('run', scenario, '--set', 'commit=last write wins', '--runs', '1');
  expect(text).toContain('a lost update');
  expect(text).toMatch(/of devices#\d+ .* both replaced/);
  expect(text).not.toMatch(/of process \d/);
});
