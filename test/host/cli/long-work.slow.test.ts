/** Long commands stop on time with a result, and write histories only on request. Runs the built `foretell`. */
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';

const CLI = new URL('../../../dist/bundle/cli.js', import.meta.url).pathname;
const cwd = mkdtempSync(join(tmpdir(), 'foretell-long-'));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

writeFileSync(
  join(cwd, 'a.yaml'),
  `
duration: 5s
warmUp: 1s
nodes: { api: { model: service, params: { operations: [ wait exponential(5ms) ] } } }
clients: { app: { target: api, arrivals: constant(1000/s), operations: { get: 100% } } }
expect: [ p50(app) < 1s ]
`,
);

const QUIET = ['a.yaml', '--json', '--no-report'];
const ENDLESS = ['--set', 'duration=100h'];

function foretell(command: string, ...args: string[]) {
  const { status, stdout } = spawnSync(process.execPath, [CLI, command, ...QUIET, ...args], {
    cwd,
    encoding: 'utf8',
  });
  return { status, result: JSON.parse(stdout) };
}

test.each(['1', '2'])(
  '--for abandons a long first run, and gives a preliminary result (--jobs %s)',
  (jobs) => {
    const { status, result } = foretell('run', ...ENDLESS, '--for', '5s', '--jobs', jobs);
    expect([status, result.verdict]).toEqual([2, 'inconclusive']);
    expect(result.reasons[0]).toMatchObject({ kind: 'shortened', duration_s: 360_000 });
    expect(result.reasons[0].covered_s).toBeLessThan(360_000);
    expect(result.settings.filter((each: string) => each.startsWith('duration='))).toEqual(['duration=100h']);
    expect(result.expectations).toMatchObject([
      { verdict: 'inconclusive', observed: expect.stringMatching(/so far$/) },
    ]);
  },
);

test.each(['SIGINT', 'SIGTERM'] as const)('%s interrupts a long run in the main thread', async (signal) => {
  const child = spawn(process.execPath, [CLI, 'run', ...QUIET, ...ENDLESS], { cwd });
  setTimeout(() => child.kill(signal), 4000);
  const stdout = Buffer.concat(await child.stdout.toArray()).toString();
  expect(child.exitCode ?? (await new Promise((resolve) => child.on('exit', resolve)))).toBe(130);
  expect(JSON.parse(stdout).reasons[0].kind).toBe('shortened');
});

test('a long search announces its first remedy, and Ctrl-C keeps it', async () => {
  const slow = [
    'nodes.api.params.threads=6',
    'expect=[p99(app) < 30ms]',
    'duration=150s',
    'clients.app.arrivals=constant(1100/s)',
  ].flatMap((each) => ['--set', each]);
  const child = spawn(process.execPath, [CLI, 'run', 'a.yaml', '--no-report', ...slow], {
    cwd,
    env: { ...process.env, FORETELL_NO_ADVICE: undefined },
  });
  let stdout = '';
  for await (const text of child.stdout) {
    stdout += text;
    if (/Next: Raise the /.test(stdout) && !child.killed) child.kill('SIGINT');
  }
  const { advice, diagnosis } = JSON.parse(readFileSync(join(cwd, 'out/a/latest/result.json'), 'utf8'));
  expect([advice[0].label, diagnosis.complete]).toEqual([expect.stringMatching(/^raise the /), false]);
  expect(stdout.match(/Next: /g)).toHaveLength(1);
});

test('--for ends a sweep with the completed points, and a comparison with the completed pairs', () => {
  const sweep = foretell('sweep', '--set', 'duration=5s,100h', '--runs', '1', '--for', '2s');
  expect([sweep.status, sweep.result.points.length]).toEqual([2, 1]);
  const { status, result } = foretell(
    'compare',
    '--set',
    'nodes.api.count=2',
    '--runs',
    '9999',
    '--jobs',
    '1',
    '--for',
    '2s',
  );
  expect([status, result.interrupted]).toMatchObject([
    2,
    { text: expect.stringContaining('interrupted after') },
  ]);
});

test('a passing run writes its whole history only with --history, and an unused time limit changes nothing', () => {
  const plain = foretell('run', '--for', '1h');
  const asked = foretell('run', '--history');
  expect([plain.status, Object.keys(plain.result.files)]).toEqual([0, ['result']]);
  expect({ ...asked.result, files: plain.result.files }).toEqual(plain.result);
  expect(readFileSync(join(cwd, asked.result.files.history), 'utf8').split('\n').length).toBeGreaterThan(
    9900,
  );
});
