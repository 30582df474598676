/**
 * The output of `--json` matches `foretell schema`, including results with failed operations.
 *
 * Runs the built `foretell`, so build first (`npm test` does). The schema is generated with zod, so the output is
 * checked with an independent validator.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { Json } from '../../../src/kernel/json.js';
import { validate } from '../../scenario/json-schema-validator.js';
import { foretellIn } from '../../support/foretell.js';

type Schema = { readonly [key: string]: Json };

const SCENARIOS = new URL('../../../scenarios/', import.meta.url).pathname;
const DIR = mkdtempSync(join(tmpdir(), 'foretell-json-'));
afterAll(() => rmSync(DIR, { recursive: true, force: true }));

/** Writes a scenario with a small queue. It serves nearly all requests at 20/s, and rejects most at 900/s. */
const shop = (name: string, rate: number, more = '') =>
  writeFileSync(
    join(DIR, name),
    `
name: shop
duration: 3s
runs: 3
nodes: { shop: { model: queueing/station, params: { servers: 2, service: exponential(10ms), queueLimit: 3 } } }
network: { latency: 0ms }
clients: { users: { target: shop, arrivals: poisson(${rate}/s), operations: { buy: 100% }, timeout: 200ms } }
${more}`,
  );
shop('calm.yaml', 20);
shop('crowded.yaml', 900);
// No request is refused, and the queue grows with fewer than three servers.
writeFileSync(
  join(DIR, 'patient.yaml'),
  readFileSync(join(DIR, 'calm.yaml'), 'utf8')
    .replace(', queueLimit: 3', '')
    .replace('poisson(20/s)', 'poisson(290/s)')
    .replace('timeout: 200ms', 'timeout: 100s'),
);
shop('stops.yaml', 50, 'faults: [ { at: 1s, for: 1s, pause: random(shop) } ]');

writeFileSync(
  join(DIR, 'behind.yaml'),
  `
name: behind
duration: 1s
nodes: { db: { model: replication/leader-follower, count: 3, params: { reads: any } } }
clients: { app: { target: db, count: 3, arrivals: poisson(100/s), keys: uniform(2) } }
expect: [ linearizable(app) ]
`,
);

const foretell = foretellIn(DIR);
function printed(...args: readonly string[]) {
  const { stdout, stderr } = foretell(...args);
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout) as Readonly<Record<string, Json>>;
}

const schema = printed('schema') as { readonly $defs: Readonly<Record<string, Schema>> };
const problems = (part: string, output: unknown) => validate(schema, output, schema.$defs[part]!, part);

const event = (type: string, process: number, f: string, value: Json) =>
  `${JSON.stringify({ type, process, f, value })}\n`;
const done = (process: number, f: string, value: Json, response: Json = value) =>
  event('invoke', process, f, value) + event('ok', process, f, response);
writeFileSync(join(DIR, 'behind.jsonl'), done(0, 'write', 1) + done(1, 'read', null, 2));
writeFileSync(join(DIR, 'ids.jsonl'), done(0, 'generate', null, 'a') + done(1, 'generate', null, 'a'));
writeFileSync(
  join(DIR, 'txn.jsonl'),
  event('invoke', 0, 'txn', [['append', 'x', 1]]) +
    event('info', 0, 'txn', [['append', 'x', 1]]) +
    done(1, 'txn', [['r', 'x', null]], [['r', 'x', [1, 2]]]),
);

const run = ['--json', '--no-report', '--jobs', '1'];
const short = ['--runs', '1', '--set', 'duration=2s', ...run];
const check = (file: string, ...how: readonly string[]) => ['check', `${file}.jsonl`, '--json', ...how];

test.each<[string, string, readonly string[], readonly string[]]>([
  [
    'result',
    'a run with rejected requests',
    ['run', 'crowded.yaml', ...run],
    ['"missing":"failed"', 'at_least_ms', '"succeeded":0.'],
  ],
  ['result', 'a run with timeouts', ['run', 'stops.yaml', ...run], ['"timeout"', '"at_least_ms":200']],
  [
    'result',
    'a run with points of a curve over time',
    ['run', join(SCENARIOS, 'replication/quorum-price.yaml'), ...short],
    ['after_ms'],
  ],
  [
    'sweep',
    'a sweep into overload',
    ['sweep', 'calm.yaml', '--set', 'clients.users.arrivals=poisson(20/s),poisson(900/s)', ...run],
    ['"failed"', 'at_least_ms'],
  ],
  [
    'comparison',
    'a comparison in which one design rejects requests',
    ['compare', 'calm.yaml', 'crowded.yaml', ...run],
    ['"b_missing":"failed"', 'b_at_least_ms', '"b_succeeded":0.'],
  ],
  [
    'sizing',
    'a sizing that tries too few servers',
    [
      'size',
      'crowded.yaml',
      '--vary',
      'nodes.shop.params.servers=1..40',
      '--slo',
      'p90(users) < 100ms',
      '--runs',
      '5',
      ...run,
    ],
    ['"missing":"failed"', 'at_least_ms'],
  ],
  ['hunt', 'a hunt that finds a failure', ['hunt', 'behind.yaml', '--runs', '3', ...run], ['"minimal":{']],
  [
    'sizing',
    'a sizing with a growing backlog',
    [
      'size',
      'patient.yaml',
      '--vary',
      'nodes.shop.params.servers=2..4',
      '--slo',
      'mean(users) < 10s',
      ...run,
    ],
    ['"missing":"growing"', '"answer":{"text":"3"'],
  ],
  [
    'theory',
    'an asymptotic theory',
    ['theory', 'power-of-d', '--arrivals', '50/s', '--service', '10ms', '--choices', '2', '--json'],
    ['"runs":0', '"limit"'],
  ],
  ['determinism', 'a check of determinism', ['determinism', 'calm.yaml', '--json'], ['"same":true']],
  ['models', 'a model', ['models', 'consensus/raft', '--json'], ['"roles":["leader"']],
  ['models', 'all models', ['models', '--json'], ['consensus/raft', 'opossum@10']],
  ['models', 'a library', ['models', 'got', '--json'], ['"version":"16"', '"attempts":"3"']],
  [
    'ownership',
    'a ring that loses a node',
    [
      'partition',
      'ring',
      '--nodes',
      'a@eu,b,c',
      '--keys',
      '10',
      '--replicas',
      '2',
      '--remove',
      'c',
      '--json',
    ],
    ['"points":[["', '"strays"'],
  ],
  ['check', 'a register', check('behind', '--object', 'register'), ['"longestPrefixes"']],
  [
    'check',
    'a guarantee',
    check('behind', '--object', 'register', '--expect', 'monotonic-reads'),
    ['"guarantee"'],
  ],
  ['check', 'a counting checker', check('ids', '--expect', 'unique-ids'), ['"duplicated"']],
  ['check', 'transactions', check('txn', '--object', 'list-append'), ['"also-not"']],
  [
    'check',
    'two expectations',
    check('behind', '--object', 'register', '--expect', 'linearizable', '--expect', 'monotonic-reads'),
    ['"results":[{'],
  ],
])('%s: %s', (part, _, args, shown) => {
  const output = printed(...args);
  expect(problems(part, output)).toEqual([]);
  // The output has the keys that this case is meant to cover.
  for (const text of shown) expect(JSON.stringify(output)).toContain(text);
  // Control: a missing key and an unknown key in a row are rejected.
  const [first] = Object.keys(output);
  const { [first!]: __, ...rest } = output;
  expect(problems(part, Array.isArray(output) ? [rest] : rest)).not.toEqual([]);
  const { rows } = output;
  if (Array.isArray(rows))
    expect(problems(part, { ...output, rows: [{ ...(rows[0] as object), extra: 1 }] })).not.toEqual([]);
});
