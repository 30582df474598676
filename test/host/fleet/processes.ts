/** Redis, workers and senders as processes, in a temporary folder. Each test gets an empty Redis with a password. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { Redis } from 'ioredis';
import type { TestContext } from 'vitest';
import { writeFile } from '../../../src/host/files/write/file.js';
import { buildDigest } from '../../../src/host/fleet/build.js';

export const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const CLI = join(ROOT, 'dist/bundle/cli.js');
export const hasRedis = spawnSync('redis-server', ['--version']).status === 0;

/** Starts Redis in a temporary folder. `files` maps the paths of files in that folder to their contents. */
export async function localFleet(files: Readonly<Record<string, string>>, { onTestFinished }: TestContext) {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-fleet-'));
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(ROOT, join(folder, 'node_modules/foretell'));
  for (const [name, text] of Object.entries(files)) writeFile(join(folder, name), text);
  const port = await freePort();
  const url = `redis://:secret@127.0.0.1:${port}`;
  const children: ChildProcess[] = [];
  const start = (command: string, args: readonly string[]) => {
    const child = spawn(command, args, { cwd: folder, env: { ...process.env, TMPDIR: folder } });
    children.push(child);
    const output = { stdout: '', stderr: '' };
    for (const name of ['stdout', 'stderr'] as const)
      child[name].setEncoding('utf8').on('data', (text) => {
        output[name] += text;
      });
    const ended = once(child, 'close').then(([code]) => ({ code, ...output }));
    const kill = (signal: NodeJS.Signals = 'SIGKILL') => {
      child.kill(signal);
      return ended;
    };
    return { output, ended, kill };
  };
  const startRedis = (persistence = true) =>
    start('redis-server', [
      '--bind',
      '127.0.0.1',
      '--port',
      String(port),
      '--requirepass',
      'secret',
      '--save',
      '',
      '--appendonly',
      persistence ? 'yes' : 'no',
    ]);
  const redis = startRedis();
  const client = new Redis(url, { maxRetriesPerRequest: null }).on('error', () => {});
  onTestFinished(() => {
    client.disconnect();
    for (const child of children) child.kill('SIGKILL');
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  });
  await client.ping();
  const queue = `bull:foretell-${buildDigest()}`;
  return {
    folder,
    url,
    redis,
    startRedis,
    /** Number of chunks that workers have taken and not completed. */
    active: () => client.llen(`${queue}:active`),
    worker: (cli = CLI) =>
      start(process.execPath, [cli, 'worker', '--on', url, '--jobs', '1', '--lock', '1s']),
    foretell: (...args: readonly string[]) =>
      start(process.execPath, [CLI, ...args, '--json', '--no-report']),
  };
}

export async function until(holds: () => unknown): Promise<void> {
  while (!(await holds())) await setTimeout(10);
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
