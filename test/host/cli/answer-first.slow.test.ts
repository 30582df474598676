/** A command that is killed as soon as its answer appears in a pipe has written that answer, but not yet what follows it. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';

const CLI = new URL('../../../dist/bundle/cli.js', import.meta.url).pathname;
const cwd = mkdtempSync(join(tmpdir(), 'foretell-first-'));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

writeFileSync(
  join(cwd, 'api.yaml'),
  `
duration: 20s
nodes: { api: { model: service, params: { cores: 2, operations: [ compute exponential(10ms) ] } } }
clients: { app: { target: api, arrivals: poisson(150/s) } }
expect: [ mean(app) < 16ms ]`,
);
writeFileSync(
  join(cwd, 'db.yaml'),
  `
duration: 10s
nodes: { db: { model: database, count: 3, params: { replication: async, failoverAfter: 1s } } }
clients: { app: { target: db, arrivals: poisson(50/s), operations: { read: 50%, write: 50% } } }
expect: [ linearizable(app) ]`,
);

/** Returns the only result that the command has written. */
async function killedAt(printed: RegExp, command: string) {
  const out = mkdtempSync(join(cwd, 'out-'));
  const child = spawn(process.execPath, [CLI, ...command.split(' '), '--jobs', '1', '--out', out], {
    cwd,
    env: { ...process.env, FORETELL_NO_ADVICE: undefined },
  });
  let stdout = '';
  child.stdout.on('data', (text) => {
    stdout += text;
    if (printed.test(stdout)) child.kill('SIGKILL');
  });
  expect((await once(child, 'close'))[1], stdout).toBe('SIGKILL');
  const paths = readdirSync(out, { recursive: true, encoding: 'utf8' }).filter((path) =>
    /^(?!.*latest).*result\.json$/.test(path),
  );
  expect(paths).toHaveLength(1);
  return JSON.parse(readFileSync(join(out, paths[0]!), 'utf8'));
}

test.each([
  ['run api.yaml', /✗ mean\(app\) < 16ms +\d.*Seed \d.*Report: /s, 'files.report', 'diagnosis.causes.0'],
  ['size api.yaml --vary nodes.api.params.cores=2..4', /PASS \(answer\)/, 'answer.number', 'curve'],
  ['limit api.yaml --precision 20%', /PASS \(answer\)/, 'answer.number', 'stability'],
  ['compare api.yaml --set nodes.api.params.cores=3 --sensitivity', /Report: /, 'b.verdict', 'sensitivity'],
  ['report api.yaml', /^FAIL/, 'run.verdict', 'limit'],
  ['hunt db.yaml', /Found: .*Repeat: /s, 'failures.0.explanation', 'failures.0.minimal.faults'],
  ['hunt db.yaml', /Replay: /, 'failures.0.minimal.faults', 'advice'],
])('%s prints %s and writes %s before it has %s', async (command, printed, known, later) => {
  const result = await killedAt(printed, command);
  expect(result).toHaveProperty(known);
  expect(result).not.toHaveProperty(later);
});
