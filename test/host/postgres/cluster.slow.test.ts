/** The temporary cluster: how it is found, who can reach it, and that nothing is left of it. */
import { spawn, spawnSync } from 'node:child_process';
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { findPostgres } from '../../../src/host/postgres/find.js';
import { ROOT } from '../../support/repository.js';
import { scripts } from './script.js';

const { folder, run, scenarioOf, write } = scripts();
const CLI = join(ROOT, 'dist/bundle/cli.js');
const PATIENT = { timeout: 60_000, interval: 50 };

/** The server's account must be able to write to it. */
function temporaryFolder(): string {
  const own = mkdtempSync(join(tmpdir(), 'ft-'));
  chmodSync(own, 0o1777);
  onTestFinished(() => rmSync(own, { recursive: true }));
  return own;
}

function installed(parent: string, version: number): string {
  const bin = join(parent, String(version), 'bin');
  mkdirSync(bin, { recursive: true });
  for (const name of ['initdb', 'postgres', 'psql'])
    writeFileSync(join(bin, name), `#!/bin/sh\necho "postgres (PostgreSQL) ${version}.1"`, { mode: 0o755 });
  return bin;
}

test('the setting comes first, then PATH, then pg_config, then the newest version of Debian', () => {
  const debian = temporaryFolder();
  const [old, v15, v16, v19] = [14, 15, 16, 19, 25].map((version) => installed(debian, version));
  const other = temporaryFolder();
  writeFileSync(join(other, 'pg_config'), `#!/bin/sh\necho ${v16}`, { mode: 0o755 });
  const versionWith = (env: NodeJS.ProcessEnv) => findPostgres(env, debian).version;
  expect(versionWith({ PATH: v15, FORETELL_POSTGRES: v19 })).toBe(19);
  expect(versionWith({ PATH: `${other}:${v15}` })).toBe(15);
  expect(versionWith({ PATH: `${old}:${other}` })).toBe(16);
  expect(versionWith({ PATH: debian })).toBe(25);
  expect(() => versionWith({ FORETELL_POSTGRES: old })).toThrow(`15 or later, but ${old} has version 14`);
});

test.each(['1', '2'])('without PostgreSQL, a run with %s jobs fails with the install command', (jobs) => {
  write({ 'missing.yaml': scenarioOf('') });
  const env = { ...process.env, FORETELL_POSTGRES: temporaryFolder() };
  const args = [CLI, 'run', 'missing.yaml', '--runs', '2', '--jobs', jobs];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd: folder, env, encoding: 'utf8' });
  expect(stderr).toContain('sudo apt-get install postgresql');
  expect(status).toBe(64);
});

test('an error in the schema has its file, and its line within a statement', () => {
  write({ 'wrong.sql': 'SELECT 1;\nCREATE TABLE t (\n  id intger,\n  name text\n);\n' });
  expect(() => run('', '', './wrong.sql')).toThrow(
    'the schema of db has an error in ./wrong.sql:3: type "intger" does not exist',
  );
});

test('the schema may be the output of pg_dump, which names roles without creating them', () => {
  write({
    'dump.sql': `--\n-- PostgreSQL database dump\n--
SET transaction_timeout = 0;
SELECT pg_catalog.set_config('search_path', '', false);
CREATE TABLE public.notes (id integer, day date DEFAULT CURRENT_DATE);
ALTER TABLE public.notes OWNER TO anyone;
COPY public.notes (id) FROM stdin;\n1\n\\.
GRANT SELECT ON TABLE public.notes TO "Reader";`,
  });
  const { printed } = run("await say('row', a.query('SELECT id, day::text FROM notes'));", '', './dump.sql');
  expect(printed).toEqual(['row 1,2025-01-01 at 0.0']);
});

test.each(['SIGINT', 'SIGKILL'] as const)(
  'the cluster is private, and is removed after %s',
  async (signal) => {
    const temporary = temporaryFolder();
    write({ 'waits.yaml': scenarioOf("await a.query('BEGIN'); await bump(a); bump(b);") });
    // These variables name another server, and must have no effect.
    const env = { ...process.env, TMPDIR: temporary, PGHOST: 'db.invalid', PGPORT: '1', PGUSER: 'nobody' };
    const args = [CLI, 'run', 'waits.yaml', '--runs', '100000', '--jobs', '1'];
    const child = spawn(process.execPath, args, { cwd: folder, env, detached: true, stdio: 'ignore' });
    const clusters = () => readdirSync(temporary).filter((name) => name.startsWith('foretell-pg-'));
    const inCluster = (path = '') => join(temporary, clusters()[0]!, path);
    await vi.waitFor(() => expect(readdirSync(inCluster('data/clocks'))).toHaveLength(2), PATIENT);
    const [pid, , , , , addresses] = readFileSync(inCluster('data/postmaster.pid'), 'utf8').split('\n');
    expect([statSync(inCluster()).mode & 0o777, addresses]).toEqual([0o700, '']);
    // A terminal sends Ctrl-C to the whole process group.
    process.kill(-child.pid!, signal);
    await vi.waitFor(() => expect(clusters()).toEqual([]), PATIENT);
    expect(() => process.kill(Number(pid), 0)).toThrow('ESRCH');
  },
);
