/**
 * Runs the installed `foretell` for tests that issue many commands. All commands share one process, because starting a
 * process takes longer than most commands.
 *
 * Users' model modules stay loaded. Tests of signals, pipes and process exit start their own process.
 */
import { spawn, spawnSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { readLine } from './read-line.mjs';

const HOST = new URL('foretell.mjs', import.meta.url).pathname;

/** A Node flag for short-lived processes. Disabling inlining saves them a quarter of their CPU time. */
export const SHORT_LIVED = '--no-turbo-inlining';

export interface Done {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Returns a function that executes commands in this folder. It throws if a command ends the shared process. */
export function foretellIn(folder: string): (...args: readonly string[]) => Done {
  let host: ReturnType<typeof start> | undefined;
  const stop = () => {
    if (host !== undefined) for (const pipe of [host.requests, host.responses]) closeSync(pipe);
    host = undefined;
  };
  afterAll(stop);
  return (...args) => {
    host ??= start(folder);
    writeFileSync(host.requests, `${JSON.stringify(args)}\n`);
    const line = readLine(host.responses);
    if (line !== undefined) return JSON.parse(line) as Done;
    stop();
    throw new Error(`foretell ${args.join(' ')} ended its process`);
  };
}

const SUMMARISING = ['run', 'replay', 'sweep', 'compare', 'size', 'limit', 'hunt', 'merge'];

/** Like {@link foretellIn}, but commands print their complete result instead of a summary. */
export function verboseForetellIn(folder: string): ReturnType<typeof foretellIn> {
  const foretell = foretellIn(folder);
  return (command = '', ...args) =>
    foretell(command, ...(SUMMARISING.includes(command) ? ['--verbose'] : []), ...args);
}

/** Starts the shared process. It exits when its pipes close, so it also exits if the test process is killed. */
function start(folder: string) {
  const pipes = mkdtempSync(join(tmpdir(), 'foretell-pipes-'));
  const [requests, responses] = [join(pipes, 'requests'), join(pipes, 'answers')];
  spawnSync('mkfifo', [requests, responses]);
  spawn('node', [SHORT_LIVED, HOST, requests, responses], { cwd: folder, stdio: 'ignore' }).unref();
  const opened = { requests: openSync(requests, 'w'), responses: openSync(responses, 'r') };
  rmSync(pipes, { recursive: true });
  return opened;
}
