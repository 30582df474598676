/**
 * `foretell` as it is installed, for tests that ask it many things: one process for all, as a new one takes longer to load than
 * most commands to run.
 *
 * Modules of users' models stay loaded. Tests of signals, of pipes and of what ends the process start one of their own.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';

const HOST = new URL('foretell.mjs', import.meta.url).pathname;

/** A flag of Node for short work: inlining costs the compiler more than it saves, a quarter of the CPU time. */
export const SHORT_LIVED = '--no-turbo-inlining';

export interface Done {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Carries out commands in this folder, until the tests of the file are over. Throws if one ends the process. */
export function foretellIn(folder: string): (...args: readonly string[]) => Done {
  const pipes = mkdtempSync(join(tmpdir(), 'foretell-pipes-'));
  const [requests, answers] = [join(pipes, 'requests'), join(pipes, 'answers')];
  spawnSync('mkfifo', [requests, answers]);
  const start = () => spawn('node', [SHORT_LIVED, HOST, requests, answers], { cwd: folder, stdio: 'ignore' });
  let host = start();
  afterAll(async () => {
    if (host.kill('SIGKILL')) await once(host, 'exit');
    rmSync(pipes, { recursive: true });
  });
  return (...args) => {
    writeFileSync(requests, JSON.stringify(args));
    const done = JSON.parse(readFileSync(answers, 'utf8')) as Done | { readonly ended: true };
    if (!('ended' in done)) return done;
    host = start();
    throw new Error(`foretell ${args.join(' ')} ended its process`);
  };
}
