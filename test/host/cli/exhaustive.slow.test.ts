/** `foretell hunt` with an exhaustive search, end to end. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { assertHolds, loadScenario } from '../../../src/host/testing/index.js';
import { foretellIn } from '../../support/foretell.js';

const DIR = mkdtempSync(join(tmpdir(), 'foretell-exhaustive-'));
afterAll(() => rmSync(DIR, { recursive: true, force: true }));

writeFileSync(
  join(DIR, 'memory.mjs'),
  `export const memory = {
  name: 'memory', about: '', source: '', leavesOut: '', params: {},
  init: () => ({}),
  on: { request: (state, { f, key, value, ...rest }, ctx) => ctx.ok(rest, f === 'write' ? (state[key] = value) : (state[key] ?? null)) },
};`,
);
writeFileSync(
  join(DIR, 'memory.yaml'),
  `duration: 1s
nodes: { db: { model: ./memory.mjs } }
clients: { app: { target: db, arrivals: poisson(20/s), operations: { read: 50%, write: 50% } } }
expect: [ linearizable(app) ]
hunt: { exhaustive: { operations: 2 } }`,
);

const foretell = foretellIn(DIR);
const hunt = (...args: string[]) => foretell('hunt', 'memory.yaml', '--no-report', ...args);
const CRASH = ['--set', 'hunt.exhaustive.crashes=1'];
const words = (text: string) => text.replace(/\s+/g, ' ');

test('a pass names its bounds', () => {
  const { status, stdout } = hunt('--exhaustive');
  expect(status).toBe(0);
  expect(words(stdout)).toMatch(
    /holds in all \d+ states with 2 operations, no crash, any timeouts and any overtakes/,
  );
});

test('a failure is shrunk to a file that replays, whatever the number of threads', () => {
  const [one, two] = ['1', '2'].map((jobs) =>
    JSON.parse(hunt('--exhaustive', ...CRASH, '--json', '--jobs', jobs).stdout),
  );
  expect(one).toEqual(two);
  expect(one).toMatchObject({
    verdict: 'fail',
    failures: [{ minimal: { after: { faults: 1, operations: 2 } } }],
  });
  expect(foretell('replay', one.failures[0].minimal.files.scenario, '--no-report').status).toBe(1);
});

test('stated bounds are searched after the seeds, also by the first of several shards', () => {
  const few = [
    '--runs',
    '2',
    '--faults',
    '0..1',
    '--set',
    'clients.app.until=1ms',
    '--set',
    'hunt.workload=as-is',
    ...CRASH,
    '--json',
  ];
  const [whole, ...shards] = [[], ['--shard', '1/2'], ['--shard', '2/2']].map((more) =>
    JSON.parse(hunt(...few, ...more).stdout),
  );
  expect(whole.failures).toMatchObject([{ seeds: [whole.exhaustive.seed] }]);
  expect(shards.map(({ failures }) => failures.length)).toEqual([1, 0]);
});

test.each([
  [
    'an expectation that it cannot check',
    ['--set', 'expect=[linearizable(app), progress(app) within 200ms]'],
    'nothing was checked',
  ],
  ['a system that does not qualify', ['--set', 'nodes.db.count=10'], 'more than 9 nodes'],
  ['bounds that the assumptions exclude', [...CRASH, '--set', 'nodes.db.never=[crash]'], 'asks for crashes'],
])('%s is inconclusive', (_, args, why) => {
  const { status, stdout } = hunt('--exhaustive', ...args);
  expect([status, words(stdout)]).toEqual([2, expect.stringContaining(why)]);
});

test('a property test makes the same search', () => {
  const options = { runs: 1, out: join(DIR, 'out') };
  const load = (crashes: number) =>
    loadScenario(join(DIR, 'memory.yaml'), {
      set: { 'hunt.exhaustive.crashes': crashes, 'hunt.kinds': '[crash]', 'hunt.faults': '0..1' },
    });
  expect(words(assertHolds(load(0), options).summary)).toContain('holds in all');
  expect(() => assertHolds(load(1), options)).toThrow('the exhaustive search found');
});
