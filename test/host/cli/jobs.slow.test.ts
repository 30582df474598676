/**
 * `--jobs`: one thread and many give the same bytes, and runs that kill their thread are handled.
 *
 * Runs the built `foretell`, so build first (`npm test` does).
 */
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { SHORT_LIVED } from '../../support/foretell.js';

const CLI = new URL('../../../dist/bundle/cli.js', import.meta.url).pathname;
const DIR = mkdtempSync(join(tmpdir(), 'foretell-jobs-'));
afterAll(() => rmSync(DIR, { recursive: true, force: true }));

/** Writes a model that runs the code `below` if its first random number is below 0.25, and a scenario that uses it. */
function writeScenario(name: string, below: string): string {
  writeFileSync(
    join(DIR, `${name}.mjs`),
    `
import { writeFileSync } from 'node:fs';
export const ${name} = {
  name: '${name}', about: '', source: '', leavesOut: '', params: {},
  init: () => ({ drawn: false, value: null }),
  on: {
    request(state, request, ctx) {
      if (!state.drawn && ctx.random() < 0.25) { ${below} }
      state.drawn = true;
      if (request.f === 'write') state.value = request.value;
      ctx.ok(request, state.value);
    },
  },
};
`,
  );
  writeFileSync(
    join(DIR, `${name}.yaml`),
    `
name: ${name}
question: Who survives?
duration: 1s
warmUp: 0s
nodes:
  db: { model: ./${name}.mjs }
  raft: { model: consensus/raft, count: 3 }
network: { latency: exponential(2ms) }
clients:
  app: { target: db, arrivals: poisson(50/s), operations: { read: 50%, write: 50% }, keys: uniform(1) }
  too: { target: raft, arrivals: poisson(50/s), operations: { read: 50%, write: 50% }, keys: uniform(3) }
faults: [ { at: 500ms, for: 200ms, partition: isolate(leader(raft)) } ]
expect: [ linearizable(app), availability(too) > 1% ]
`,
  );
  return `${name}.yaml`;
}

function run(file: string, ...more: readonly string[]) {
  const args = [SHORT_LIVED, CLI, 'run', file, '--runs', '8', '--json', '--no-report', ...more];
  const { status, stdout, stderr } = spawnSync('node', args, { cwd: DIR, encoding: 'utf8', maxBuffer: 1e9 });
  return { status, stdout, stderr };
}

const ALL = ['1', '2', '3', '4', '5', '6', '7', '8'];
const healthy = writeScenario('peaceful', '');

test('one thread and many give the same bytes', () => {
  const one = run(healthy, '--jobs', '1');
  expect(one).toMatchObject({ status: 0, stderr: '' });
  expect(JSON.parse(one.stdout).seeds).toEqual(ALL);
  expect(run(healthy, '--jobs', '2')).toEqual(one);
  expect(run(healthy, '--jobs', '4')).toEqual(one);
  expect(run(healthy, '--jobs', '1', '--seed', '2').stdout).not.toBe(one.stdout); // control: another seed gives other output
});

test('a seed that ends its thread is named, and the others complete', () => {
  const file = writeScenario('deadly', 'process.exit(3);');
  const { status, stdout, stderr } = run(file, '--jobs', '2');
  const [, lost] = stderr.match(
    /^deadly\.yaml: the run with seed (\d) was lost: its thread ended with exit code 3, twice$/m,
  )!;
  const result = JSON.parse(stdout);
  expect(result.seeds).toEqual(ALL.filter((seed) => seed !== lost));
  expect(result.verdict).toBe('inconclusive');
  expect(result.reasons).toMatchObject([
    { kind: 'lost', why: expect.stringContaining('exit code 3, twice'), seeds: [lost] },
  ]);
  expect(status).toBe(2);
  const alone = run(file, '--jobs', '1');
  expect(alone.stderr).toMatch(new RegExp(`deadly.yaml: seed ${lost}: .*exit code 3`));
  expect(alone).toMatchObject({ status: 2, stdout: '' });
});

test('no run is lost if a late callback from an earlier seed kills a thread', () => {
  const file = writeScenario(
    'late',
    "setImmediate(() => { writeFileSync('died', 'x'); throw new Error('late'); });",
  );
  const { status, stdout, stderr } = run(file, '--jobs', '2');
  expect(readFileSync(join(DIR, 'died'), 'utf8')).toBe('x');
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  expect(JSON.parse(stdout)).toMatchObject({ verdict: 'pass', seeds: ALL });
  // With one job, the model runs in the main thread, and the exception is attributed to the model.
  expect(run(file, '--jobs', '1')).toMatchObject({
    status: 64,
    stderr: expect.stringContaining('your code threw Error: late'),
  });
});

test('a model that exits the process in every run does not pass, even with exit code 0', () => {
  const file = writeScenario('fatal', '} process.exit(0); {');
  const { status, stdout, stderr } = run(file, '--runs', '3', '--jobs', '2');
  expect(
    stderr.match(/fatal\.yaml: the run with seed \d was lost: its thread ended with exit code 0, twice/g),
  ).toHaveLength(3);
  expect(stderr).toContain('fatal.yaml: there is no result, because every run crashed its worker');
  expect({ status, stdout }).toEqual({ status: 64, stdout: '' });
  expect(run(file, '--jobs', '1').status).toBe(2);
});

test('Ctrl-C finishes the runs in progress and keeps the completed results', async () => {
  const file = writeScenario('chatty', "} process.stderr.write('.'); {");
  const child = spawn(
    'node',
    [CLI, 'run', file, '--runs', '100000', '--jobs', '2', '--json', '--no-report'],
    {
      cwd: DIR,
    },
  );
  let stdout = '';
  let stderr = '';
  let sent = false;
  child.stdout.on('data', (data) => {
    stdout += data;
  });
  child.stderr.on('data', (data) => {
    stderr += data;
    if (!sent) child.kill('SIGINT');
    sent = true;
  });
  const code = await new Promise((resolve) => child.on('close', resolve));
  const { seeds, reasons } = JSON.parse(stdout);
  expect(code).toBe(130);
  expect(reasons).toContainEqual(
    expect.objectContaining({ kind: 'interrupted', done: seeds.length, requested: 100_000 }),
  );
  expect(stderr).toContain(`${seeds.length} of 100000 runs`);
  expect(seeds).toEqual(Array.from(seeds, (_, i) => String(i + 1)));
});

test('an invalid number of jobs is a usage error', () => {
  for (const jobs of ['0', '257', 'all']) {
    const { status, stderr } = run(healthy, '--jobs', jobs);
    expect(stderr).toMatch(/--jobs takes a whole number from 1 to 256/);
    expect(status).toBe(64);
  }
});
