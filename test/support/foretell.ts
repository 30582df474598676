/**
 * Runs the built `foretell` for tests. The commands of all files in a worker share one process, because starting a
 * process and compiling the simulator take longer than most commands.
 *
 * Users' model modules stay loaded. Commands use threads only if `--jobs` asks for them. Tests of signals, pipes and
 * process exit start their own process.
 */
import { spawn, spawnSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LONG_LIVED } from './node-flags.js';
import { readLine } from './read-line.mjs';

const HOST = new URL('foretell.mjs', import.meta.url).pathname;

/** A Node flag for short-lived processes. Disabling inlining saves them a quarter of their CPU time. */
export const SHORT_LIVED = '--no-turbo-inlining';

export interface Done {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

let host: ReturnType<typeof start> | undefined;

/** Returns a function that executes commands in this folder. It throws if a command ends the shared process. */
export function foretellIn(folder: string, env = process.env): (...args: readonly string[]) => Done {
  return (...args) => {
    host ??= start();
    writeFileSync(host.requests, `${JSON.stringify({ folder, env, args })}\n`);
    const line = readLine(host.responses);
    const done = line === undefined ? undefined : (JSON.parse(line) as Done);
    // A process prints each warning only once, so a later test would miss it.
    if (done === undefined || done.stderr.includes('warning:')) {
      for (const pipe of [host.requests, host.responses]) closeSync(pipe);
      host = undefined;
    }
    if (done === undefined) throw new Error(`foretell ${args.join(' ')} ended its process`);
    return done;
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
function start() {
  const pipes = mkdtempSync(join(tmpdir(), 'foretell-pipes-'));
  const requests = join(pipes, 'requests');
  const responses = join(pipes, 'answers');
  spawnSync('mkfifo', [requests, responses]);
  spawn('node', [...LONG_LIVED, HOST, requests, responses], { stdio: 'ignore' }).unref();
  const opened = { requests: openSync(requests, 'w'), responses: openSync(responses, 'r') };
  rmSync(pipes, { recursive: true });
  return opened;
}
