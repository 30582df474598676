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
export const CLI = join(ROOT, 'dist/bundle/cli.js');
export const hasRedis = spawnSync('redis-server', ['--version']).status === 0;

/** A scenario whose four runs take a few milliseconds each. */
export const SMALL = {
  'small.yaml': `
duration: 1s
runs: 4
nodes: { server: { model: queueing/station, params: { service: exponential(1ms) } } }
clients: { app: { target: server, arrivals: poisson(100/s), operations: { request: 100% } } }`,
};

/** A temporary folder, and a function that starts processes in it. `files` maps the paths of its files to their contents. */
export function localProcesses(files: Readonly<Record<string, string>>, { onTestFinished }: TestContext) {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-fleet-'));
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(ROOT, join(folder, 'node_modules/foretell'));
  for (const [name, text] of Object.entries(files)) writeFile(join(folder, name), text);
  const children: ChildProcess[] = [];
  /** The environment of the processes that start from now on. */
  const env: NodeJS.ProcessEnv = { ...process.env, TMPDIR: folder };
  const start = (command: string, args: readonly string[]) => {
    const child = spawn(command, args, { cwd: folder, env });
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
    return { child, output, ended, kill };
  };
  onTestFinished(() => {
    for (const child of children) child.kill('SIGKILL');
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  });
  return { folder, env, start };
}

/** Starts Redis in the folder of {@link localProcesses}. */
export async function localFleet(files: Readonly<Record<string, string>>, context: TestContext) {
  const processes = localProcesses(files, context);
  const { start } = processes;
  /** Starts a server, and waits until it answers. `options` are separated by spaces. */
  const addServer = async (options: string) => {
    const port = await freePort();
    const url = `redis://:secret@127.0.0.1:${port}`;
    const common = `--bind 127.0.0.1 --port ${port} --requirepass secret --masterauth secret --dbfilename ${port}.rdb`;
    const startWith = (more: string) =>
      start('redis-server', ['--save', '', ...`${common} ${more}`.split(' ')]);
    const redis = startWith(options);
    const client = new Redis(url, { maxRetriesPerRequest: null }).on('error', () => {});
    context.onTestFinished(() => client.disconnect());
    await client.ping();
    return { port, url, redis, client, startWith };
  };
  const server = await addServer('--appendonly yes');
  const queue = `bull:{foretell-${buildDigest()}}`;
  const workerOn = (url: string, cli = CLI) =>
    start(process.execPath, [cli, 'worker', '--on', url, '--jobs', '1', '--lock', '1s']);
  return {
    ...processes,
    ...server,
    /** The prefix of the queue's keys. */
    queue,
    addServer,
    startRedis: (persistence = true) => server.startWith(`--appendonly ${persistence ? 'yes' : 'no'}`),
    /** Number of chunks that workers have taken and not completed. */
    active: () => server.client.llen(`${queue}:active`),
    workerOn,
    worker: (cli = CLI) => workerOn(server.url, cli),
    foretell: (...args: readonly string[]) =>
      start(process.execPath, [CLI, ...args, '--json', '--no-report']),
  };
}

export async function until(holds: () => unknown): Promise<void> {
  while (!(await holds())) await setTimeout(10);
}

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
