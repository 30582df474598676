/** Runs a command of Foretell in an empty folder, and measures it. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { greatest, sumOf } from '../../src/kernel/collect.js';

export interface Measured {
  /** The last content of `result.json`, if there is one. */
  readonly result: unknown;
  /** How the command ended, if it was not stopped and its exit code is not a verdict. */
  readonly error: string | undefined;
  readonly answerMs: number | undefined;
  readonly endMs: number;
  readonly isStopped: boolean;
  readonly operations: number;
  readonly peakBytes: number;
}

const POLL_EVERY_MS = 50;
/** Exit codes up to this one are verdicts. */
const VERDICT_MAX = 2;

/** @param build the folder `dist` of a checkout */
export async function measure(
  build: string,
  args: readonly string[],
  stopAtMs = Infinity,
): Promise<Measured> {
  const cwd = mkdtempSync(join(tmpdir(), 'foretell-bench-'));
  const preload = pathToFileURL(`${build}/bench/questions/preload.js`);
  const env = { ...process.env, FORETELL_NO_ADVICE: undefined };
  const began = performance.now();
  const child = spawn(process.execPath, ['--import', preload.href, `${build}/bundle/cli.js`, ...args], {
    cwd,
    env,
    stdio: 'ignore',
  });
  let answerMs: number | undefined;
  let peakKiB = 0;
  const polling = setInterval(() => {
    const nowMs = performance.now() - began;
    if (answerMs === undefined && resultIn(cwd) !== undefined) answerMs = nowMs;
    if (nowMs < stopAtMs || child.killed) return;
    // Memory may have grown since the last line of the log. Only Linux has this file.
    peakKiB = Number(/VmHWM:\s*(\d+)/.exec(textOf(`/proc/${child.pid}/status`))?.[1] ?? 0);
    // After Ctrl-C, the command could still write an answer that it had not given in time.
    child.kill('SIGKILL');
  }, POLL_EVERY_MS);
  const [code, signal] = await once(child, 'close');
  const endMs = performance.now() - began;
  clearInterval(polling);

  const result = parsed(resultIn(cwd));
  const usage = [...textOf(join(cwd, 'usage.log')).matchAll(/(\d+) (\d+)\n/g)];
  rmSync(cwd, { recursive: true });
  const hasFailed = !child.killed && (code === null || code > VERDICT_MAX);
  return {
    result,
    error: hasFailed ? `ended with ${signal ?? `exit code ${code}`}` : undefined,
    answerMs: result === undefined ? undefined : (answerMs ?? endMs),
    endMs,
    isStopped: child.killed,
    operations: sumOf(usage, (line) => Number(line[1])),
    peakBytes: 1024 * usage.reduce((peak, line) => Math.max(peak, Number(line[2])), peakKiB),
  };
}

const textOf = (path: string): string => (existsSync(path) ? readFileSync(path, 'utf8') : '');

/** The path of the newest result below the folder. */
function resultIn(folder: string): string | undefined {
  try {
    const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => basename(path) === 'result.json')
      .map((path) => join(folder, path));
    return greatest(paths, (path) => statSync(path).mtimeMs);
  } catch {
    return undefined; // the command has just renamed something
  }
}

function parsed(path: string | undefined): unknown {
  try {
    return path && JSON.parse(textOf(path));
  } catch {
    return undefined; // the command was killed while it wrote the file
  }
}
