/**
 * The command line end to end: exit codes, one JSON object, and errors without a stack trace.
 *
 * Runs the built `foretell`, so build first (`npm test` does).
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { STEPS } from '../../../src/sim/steps/index.js';
import { foretellIn } from '../../support/foretell.js';

const CLI = new URL('../../../dist/bundle/cli.js', import.meta.url).pathname;
const DIR = mkdtempSync(join(tmpdir(), 'foretell-cli-'));
afterAll(() => rmSync(DIR, { recursive: true, force: true }));

const foretell = foretellIn(DIR);

function file(name: string, text: string): string {
  writeFileSync(join(DIR, name), text);
  return name;
}

const TINY = `
name: tiny
question: Does it run?
duration: 2s
nodes: { db: { model: consensus/raft, count: 3 } }
clients: { app: { target: db, arrivals: poisson(50/s), operations: { read: 50%, write: 50% }, keys: uniform(3) } }
expect: [ linearizable(app) ]
`;

const STALE = `
name: stale
question: Are reads from any node linearizable?
duration: 5s
nodes: { db: { model: consensus/raft, count: 3, params: { reads: stale } } }
network: { latency: exponential(20ms) }
clients:
  app: { count: 5, target: db, balance: random, arrivals: poisson(200/s), operations: { read: 50%, write: 50% }, keys: uniform(1) }
expect: [ linearizable(app) ]
`;

test('a passing scenario exits with 0 and writes the files that it names', () => {
  const { status, stdout, stderr } = foretell('run', file('tiny.yaml', TINY), '--json');
  expect(stderr).toBe('');
  expect(status).toBe(0);
  const result = JSON.parse(stdout);
  expect(Object.keys(result)).toEqual([
    'scenario',
    'question',
    'version',
    'seeds',
    'verdict',
    'reasons',
    'engine',
    'digest',
    'expectations',
    'informational',
    'rows',
    'resources',
    'period',
    'steadiness',
    'faults',
    'files',
    'phases',
    'system',
  ]);
  expect(result.verdict).toBe('pass');
  expect(result.expectations[0].checked).toBeGreaterThan(50);
  for (const path of Object.values<string>(result.files))
    expect(readFileSync(join(DIR, path), 'utf8')).not.toBe('');
  const latest = realpathSync(join(DIR, 'out/tiny/latest'));
  expect(JSON.parse(readFileSync(join(latest, 'result.json'), 'utf8'))).toEqual(result);
});

test('the digest depends on the seed and on tie shuffling, but not on the event queue', () => {
  const run = (...more: string[]) =>
    JSON.parse(foretell('run', file('tiny.yaml', TINY), '--json', '--no-report', ...more).stdout).digest;
  expect(run('--seed', '7')).toBe(run('--seed', '7', '--queue', 'heap'));
  expect(run('--seed', '7')).not.toBe(run('--seed', '8'));
  // The order of simultaneous events counts only if it has an effect, as it has for clients in lockstep.
  const ties = [
    'network.latency=1ms',
    'clients.app.count=4',
    'clients.app.arrivals=closed(think=10ms)',
  ].flatMap((each) => ['--set', each]);
  expect(run(...ties)).not.toBe(run(...ties, '--shuffle-ties'));
});

test('a failing scenario exits with 1, and its history also fails the check command', () => {
  const { status, stdout } = foretell('run', file('stale.yaml', STALE), '--json', '--no-report');
  const result = JSON.parse(stdout);
  expect(status).toBe(1);
  expect(result.verdict).toBe('fail');
  const checked = foretell('check', result.files.history, '--object', 'cas-register', '--keyed');
  expect(checked.status).toBe(1);
  expect(checked.stdout).toMatch(/^FAIL/);
});

test('a session guarantee can also be checked on a history', () => {
  const line = (type: string, f: string, value: number | null, process = 0) =>
    JSON.stringify({ type, process, f, value });
  const history = file(
    'sessions.jsonl',
    [
      line('invoke', 'write', 1),
      line('ok', 'write', 1),
      line('invoke', 'read', null),
      line('ok', 'read', null),
      line('invoke', 'read', null, 1),
      line('ok', 'read', 1, 1),
    ].join('\n'),
  );
  const check = (guarantee: string, ...more: string[]) =>
    foretell('check', history, '--object', 'register', '--expect', guarantee, ...more);
  const broken = check('read-your-writes');
  expect(broken.status).toBe(1);
  expect(broken.stdout).toMatch(/^FAIL .* as register: read-your-writes\n\n"read null" of process 0/);
  expect(broken.stdout).toContain('#0 process 0: write 1 ok (events 0 to 1)');
  expect(JSON.parse(check('read-your-writes', '--json').stdout)).toMatchObject({
    guarantee: 'read-your-writes',
    verdict: 'fail',
    checked: 1,
    failure: { window: [{ id: 0 }, { id: 1 }] },
  });
  expect(check('monotonic-reads')).toMatchObject({
    status: 2,
    stdout: expect.stringContaining('no session performed operations to which monotonic-reads applies'),
  });
});

test('the worst verdict of several files determines the exit code', () => {
  const { status, stdout } = foretell(
    'run',
    file('tiny.yaml', TINY),
    file('stale.yaml', STALE),
    '--no-report',
  );
  expect(status).toBe(1);
  expect(stdout).toMatch(/PASS {2}tiny/);
  expect(stdout).toMatch(/FAIL {2}stale/);
});

const tenLevels = Array.from(
  { length: 10 },
  (_, i) =>
    `a${i}: &a${i} [${
      i === 0
        ? '1'
        : Array(9)
            .fill(`*a${i - 1}`)
            .join(', ')
    }]`,
);

/** Common user mistakes, and the expected messages. */
const MISTAKES: Readonly<Record<string, { text: string; message: RegExp }>> = {
  'YAML syntax': { text: 'name: [1, 2\nduration: 3s\n', message: /mistake\.yaml:\d+:\d+/ },
  'an unknown key': {
    text: TINY.replace('duration', 'duraton'),
    message: /mistake\.yaml:4:1[\s\S]*duration/,
  },
  'a missing unit': { text: TINY.replace('2s', '2'), message: /mistake\.yaml:4:11[\s\S]*unit/ },
  'a negative duration': { text: TINY.replace('2s', '-2s'), message: /mistake\.yaml:4:11/ },
  'a model that does not exist': {
    text: TINY.replace('consensus/raft', 'consensus/rafd'),
    message: /5:\d+[\s\S]*consensus\/raft/,
  },
  'a fault on a node that does not exist': {
    text: `${TINY}faults: [ { at: 1s, for: 100ms, crash: db/9 } ]\n`,
    message: /8:\d+[\s\S]*db/,
  },
  'a seed that is neither text nor a whole number': { text: `${TINY}seed: 1.5\n`, message: /8:7/ },
  'an alias bomb': { text: `${tenLevels.join('\n')}\nname: *a9\n`, message: /mistake\.yaml/ },
};

for (const [mistake, { text, message }] of Object.entries(MISTAKES)) {
  test(`${mistake} is reported with its position and exit code 64`, () => {
    const { status, stdout, stderr } = foretell('run', file('mistake.yaml', text));
    expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(/\n\s+at /);
    expect(stdout).toBe('');
    expect(status).toBe(64);
  });
}

test('files that cannot be parsed are reported with exit code 64', () => {
  mkdirSync(join(DIR, 'folder'), { recursive: true });
  const large = file('large.yaml', 'x'.repeat(50 * 2 ** 20));
  for (const [path, message] of [
    ['missing.yaml', /no such file/],
    ['tiny.yml', /did you mean tiny\.yaml/],
    ['folder', /folder/],
    [large, /50 MiB/],
  ] as const) {
    const { status, stderr } = foretell('run', path);
    expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(/\n\s+at /);
    expect(status).toBe(64);
  }
});

test('invalid arguments exit with 64 and suggest a correction', () => {
  file('h.edn', '{:type :invoke, :process 0, :f :read, :value nil}');
  for (const [args, message] of [
    [['run'], /missing required argument/],
    [['rnu', 'x.yaml'], /did you mean run/i],
    [['run', 'tiny.yaml', '--runs', '0'], /whole number/],
    [['run', 'tiny.yaml', '--queue', 'list'], /fast, heap/],
    [['check', 'h.edn'], /--object/],
    [['check', 'h.edn', '--object', 'registre'], /register/],
    [
      ['check', 'h.edn', '--object', 'register', '--expect', 'monotonic-read'],
      /did you mean monotonic-reads/,
    ],
    [['check', 'h.edn', '--object', 'kv', '--expect', 'monotonic-reads'], /not to kv/],
    [['models', 'consensus/rafd'], /consensus\/raft/],
    [['new', 'tiny.yaml'], /already/],
    [['new', 'shop', '--template', 'servce'], /did you mean service/],
  ] as const) {
    const { status, stdout, stderr } = foretell(...args);
    expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(/\n\s+at /);
    expect(stdout).toBe('');
    expect(status).toBe(64);
  }
});

test('`models service` lists the steps', () => {
  const listed = foretell('models', 'service').stdout.replace(/\s+/g, ' ');
  for (const { name, about } of STEPS) expect(listed).toContain(`${name} ${about}`);
  expect(foretell('models', 'queueing/station').stdout).not.toContain('Steps');
});

test('`models` finds a model by the name of a real program that it imitates', () => {
  for (const name of ['nginx', 'haproxy@2.6'])
    expect(foretell('models', name).stdout).toMatch(/^(nginx: use the model )?traffic\/load-balancer/);
});

test('a closed stdout is not an internal error, and the exit code still gives the verdict', () => {
  const { status, stderr } = spawnSync(
    'bash',
    ['-c', 'set -o pipefail; node "$0" run "$1" --no-report | head -0', CLI, file('stale.yaml', STALE)],
    { cwd: DIR, encoding: 'utf8' },
  );
  expect(stderr).toBe('');
  expect(status).toBe(1);
});

test('output that cannot be written is reported in one line', () => {
  file('a-file', '');
  const under = foretell('run', file('tiny.yaml', TINY), '--no-report', '--out', 'a-file/out');
  expect(under.status).toBe(64);
  expect(under.stderr).toMatch(
    /^a-file\/out\/.*: cannot be written: a component of the path is a file, not a folder\n$/,
  );
  const tty = spawnSync('bash', ['-c', 'node "$0" models > /dev/full', CLI], { encoding: 'utf8' });
  expect(tty.status).toBe(64);
  expect(tty.stderr).toBe('foretell: the output cannot be written: ENOSPC\n');
});

test('an empty seed is refused', () => {
  const { status, stderr } = foretell('run', file('tiny.yaml', TINY), '--seed', '');
  expect(status).toBe(64);
  expect(stderr).toBe('foretell: --seed needs a value that is not empty\n');
});

/** The cases are a protocol, a service, a model that needs other groups, and a model that receives no requests. */
test.each(['consensus/raft', 'queueing/station', 'queueing/dispatcher', 'queueing/source'])(
  'a new scenario for %s runs without edits',
  (model) => {
    const name = `fresh-${model.replace('/', '-')}.yaml`;
    expect(foretell('new', name, '--model', model).status).toBe(0);
    expect(foretell('run', name, '--runs', '1', '--no-report').status).toBe(0);
  },
);

test('the service template runs without edits, and recovers from its fault', () => {
  expect(foretell('new', 'shop', '--template', 'service').stdout).toContain('shop.yaml');
  const { status, stdout } = foretell('run', 'shop.yaml', '--runs', '1', '--no-report');
  expect(stdout).toContain('✓ recovers(users) within 10s');
  expect(stdout).not.toContain('wait mean');
  expect(foretell('run', 'shop.yaml', '--runs', '1', '--no-report', '--verbose').stdout).toContain(
    'wait mean',
  );
  expect(status).toBe(0);
});

test('a custom model that throws fails the run, and the node is named', () => {
  file(
    'bad.mjs',
    "export const bad = { name: 'bad', about: '', source: '', leavesOut: '', params: {}, init: () => ({}), on: { request() { throw new Error('oops'); } } };\n",
  );
  const text = TINY.replace('consensus/raft, count: 3', './bad.mjs');
  const { status, stdout } = foretell('run', file('own.yaml', text), '--no-report', '--json');
  expect(JSON.parse(stdout).reasons[0]).toMatchObject({
    kind: 'violation',
    rule: 'no-exception',
    node: 'db/1',
    explanation: expect.stringContaining('db/1 threw Error: oops'),
  });
  expect(status).toBe(1);
});
