/**
 * User errors on the command line are never reported as bugs of Foretell, and never cause a verdict to be lost.
 *
 * Runs the built `foretell`.
 */
import { spawn, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { projectOutside, QUIET } from '../../support/outside.js';

const { folder, remove } = projectOutside({ type: 'module' });
afterAll(remove);
const CLI = join(folder, 'node_modules/foretell/dist/bundle/cli.js');

function foretell(...args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync('node', [CLI, ...args], {
    cwd: folder,
    env: QUIET,
    encoding: 'utf8',
  });
  return { status, stdout, stderr };
}

/** Writes a scenario with a custom model whose request handler begins on line 3, and returns its name. */
function design(name: string, handler: string, more = ''): string {
  const model = `import { defineModel } from 'foretell/model';
export const desk = defineModel({ name: 'desk', about: 'a desk', source: 'none', leavesOut: 'all', params: {}, ${more} init: () => ({}), on: {
  request(state, request, ctx) { ${handler} },
  later(state, { request }, ctx) { ctx.ok(request, 2); } } });\n`;
  writeFileSync(join(folder, `${name}.js`), model);
  writeFileSync(
    join(folder, `${name}.yaml`),
    `name: ${name}
duration: 5s
nodes: { desk: { model: ./${name}.js } }
clients: { app: { target: desk, arrivals: poisson(50/s), operations: { read: 100% } } }
faults: [{ at: 4s, for: 500ms, crash: desk/1 }]
expect: [linearizable(app)]\n`,
  );
  return `${name}.yaml`;
}

test('an exception is reported with file and line, before its consequences, and without faults that never started', () => {
  const file = design('careless', 'const open = undefined;\n    ctx.ok(request, open.until);');
  const { status, stdout } = foretell('run', file, '--no-report');
  expect(status).toBe(1);
  const text = stdout.replace(/\s+/g, ' ');
  expect(text).toMatch(/^FAIL .*? desk\.no-exception violated .* threw TypeError: .* at careless\.js:4/);
  expect(text).toContain('No fault had been injected yet.');
  expect(text).not.toMatch(/Active faults|affected nothing/);
  const hunted = foretell('hunt', file, '--runs', '3', '--no-report').stdout.replace(/\s+/g, ' ');
  expect(hunted).toContain('at careless.js:4');
  expect(`${stdout}${hunted}`).not.toContain(folder);
});

test('a nondeterministic model is named, with the event at which two runs diverge', () => {
  const body =
    "if (Math.random() < 0.5) ctx.ok(request, 1); else ctx.setTimer({ kind: 'later', request }, 1e6);";
  const { status, stderr } = foretell('run', design('random', body), '--no-report');
  expect(status).toBe(64);
  expect(stderr).toMatch(/random\.yaml: the model \.\/random\.js is not deterministic/);
  expect(stderr).toMatch(/They diverge at event \d+ at /);
  expect(stderr).toContain('foretell determinism random.yaml');
  expect(stderr).not.toContain('internal error');
});

test('an exception that a model throws outside a run is attributed to the model', () => {
  const file = design('vague', 'ctx.ok(request, null);', 'checkParams: () => missing,');
  const { status, stderr } = foretell('run', file);
  expect(status).toBe(64);
  expect(stderr).toBe('vague.yaml: your code threw ReferenceError: missing is not defined at vague.js:2\n');
});

test('a results folder that cannot be created is reported before anything runs', () => {
  const file = design('plain', "process.stderr.write('ran'); ctx.ok(request, null);");
  writeFileSync(join(folder, 'taken'), '');
  for (const args of [
    ['run', file],
    ['compare', file, '--set', 'nodes.desk.count=2'],
    ['hunt', file],
  ]) {
    const { status, stdout, stderr } = foretell(...args, '--out', 'taken');
    expect(stderr).toMatch(/taken.*cannot be written: a component of the path is a file, not a folder/);
    expect({ status, stdout }).toEqual({ status: 64, stdout: '' });
    expect(stderr).not.toContain('ran');
  }
});

test('the verdict is printed even if the result files cannot be written', () => {
  const file = design('kept', 'ctx.ok(request, null);');
  // Folders and empty files can still be created.
  const command = 'ulimit -f 0; exec node "$0" run "$1" --json --no-report';
  const { status, stdout, stderr } = spawnSync('sh', ['-c', command, CLI, file], {
    cwd: folder,
    encoding: 'utf8',
  });
  expect(JSON.parse(stdout).verdict).toBe('pass');
  expect(stderr).toMatch(/result\.json: cannot be written/);
  expect(status).toBe(64);
});

test('an interrupted run never passes, in the terminal or on the page', async () => {
  const file = design('long', "process.stderr.write('.'); ctx.ok(request, null);");
  const child = spawn('node', [CLI, 'run', file, '--runs', '5000', '--jobs', '1', '--json'], {
    cwd: folder,
    env: QUIET,
  });
  let stdout = '';
  let requests = 0;
  let sent = false;
  child.stdout.on('data', (data) => {
    stdout += data;
  });
  child.stderr.on('data', (dots) => {
    requests += dots.length;
    if (requests < 1000) return; // the first runs must have ended
    if (!sent) child.kill('SIGINT');
    sent = true;
  });
  const code = await new Promise((resolve) => child.on('close', resolve));
  expect(code).toBe(130);
  const { verdict, reasons, files } = JSON.parse(stdout);
  expect(verdict).toBe('inconclusive');
  expect(reasons).toMatchObject([
    { kind: 'interrupted', done: expect.any(Number), requested: 5000, passed: true },
  ]);
  expect(readFileSync(join(folder, files.markdown), 'utf8')).toMatch(
    /Answer \(INCONCLUSIVE\):\*\* Interrupted after/,
  );
});
