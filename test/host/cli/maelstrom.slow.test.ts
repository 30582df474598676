/** `foretell maelstrom test`: its scenario, its verdicts and its exit codes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cluster } from '../../sim/workload/maelstrom/cluster.js';
import { effort } from '../../support/effort.js';
import { foretellIn } from '../../support/foretell.js';

const { folder, write } = cluster();
const foretell = foretellIn(folder);
const maelstrom = (line: string) => foretell('maelstrom', 'test', '--no-report', ...line.split(' '));

/** Writes a program that has the flaw without a variable, and returns its name. */
function flawed(program: string, flaw: string): string {
  write({
    [`env-${flaw}.js`]: `process.env.FLAW = '${flaw}';`,
    [`${flaw}.js`]: `import './env-${flaw}.js';\nimport './${program}';`,
  });
  return `${flaw}.js`;
}

test('a correct broadcast passes under partitions, and prints its statistics', () => {
  const { status, stdout } = maelstrom(
    '-w broadcast --bin set.js --time-limit 10 --nemesis partition --test-count 2',
  );
  expect(stdout).toMatch(/^PASS[\s\S]*2 seeds[\s\S]*stable-latency\(app.max\) +[1-9][\d.]* s/);
  expect(status).toBe(0);
});

test.each(effort([1], [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]))(
  'a broadcast without retries fails under partitions with seed %d, shrinks to one message, and replays',
  (seed) => {
    const bin = flawed('set.js', 'no-retries');
    const { status, stdout } = maelstrom(
      `-w broadcast --bin ${bin} --time-limit 20 --nemesis partition --seed ${seed} --test-count 1 --json`,
    );
    expect(status).toBe(1);
    expect(JSON.parse(stdout).failures[0].minimal.after).toMatchObject({ faults: 1, operations: 1 });
    const replay = foretell('replay', 'out/maelstrom-broadcast/latest', '--no-report');
    expect([replay.status, replay.stdout + replay.stderr]).toEqual([
      1,
      expect.stringContaining('reproduced'),
    ]);
  },
);

test('ids from a counter in memory pass only until a node is killed', () => {
  const line = `-w unique-ids --bin ${flawed('local.js', 'forgets')} --node-count 1 --time-limit 3`;
  expect([maelstrom(line).status, maelstrom(`${line} --nemesis kill`).status]).toEqual([0, 1]);
});

test('a program that answers nothing has the exit code for an unknown result', () => {
  const { status, stdout } = maelstrom(`--bin ${flawed('kv.js', 'silent')} --time-limit 3 --node-count 1`);
  expect([status, stdout]).toEqual([2, expect.stringContaining('never succeeded')]);
});

test('the options become the keys of a scenario', () => {
  const { status } = maelstrom(
    '-w txn-rw-register --bin txn.js --node-count 2 --concurrency 2n --time-limit 3 --rate 20 --latency 5 --latency-dist exponential --consistency-models read-committed,PL-3 --availability 0.5 --key-count 3 --max-txn-length 2 --max-writes-per-key 8 --nemesis pause,partition --test-count 1 --log-stderr',
  );
  expect(status).toBe(0);
  const text = readFileSync(join(folder, 'out/maelstrom-txn-rw-register.yaml'), 'utf8');
  for (const part of [
    'latency: exponential(5ms)',
    'count: 4\n    arrivals: closed(think=exponential(200ms))',
    'keys: zipf(3, 1.5)\n    writesPerKey: 8\n    transactions: { txn: registers(2) }',
    '- read-committed(app)\n  - serializable(app)\n  - ok-fraction(app) >= 50%',
    'pause: "random(n)"',
    'partition: "halves(n)"',
  ])
    expect(text).toContain(part);
});

test.each([
  ['-w echo', /--bin/],
  ['--bin missing.js', /missing.js does not exist/],
  ['--bin local.js -w ecko', /mean echo/],
  ['--bin local.js --rate 0', /--rate takes a number from/],
  ['--bin local.js --concurrency n2', /2n for two per node/],
  ['--bin local.js --nemesis partitions', /mean partition/],
  ['--bin local.js --nemesis partition --node-count 1', /tests nothing/],
  ['--bin local.js --consistency-models serialisible', /mean serializable/],
])('%s has Maelstrom’s exit code for wrong arguments', (line, message) => {
  const { status, stderr } = maelstrom(line);
  expect([status, stderr]).toEqual([254, expect.stringMatching(message)]);
});

test('a file that the command did not write is not replaced', () => {
  write({ 'maelstrom-echo.yaml': 'name: mine\n' });
  expect(maelstrom('-w echo --bin local.js --out .').status).toBe(254);
  expect(readFileSync(join(folder, 'maelstrom-echo.yaml'), 'utf8')).toBe('name: mine\n');
});
