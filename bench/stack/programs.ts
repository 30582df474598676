/** Finds and starts the real programs. Each ends when this process ends, even after SIGKILL, because its pipe then closes. */
import { type ChildProcess, fork, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { findPostgres } from '../../src/host/postgres/find.js';
import { UsageError } from '../../src/kernel/thrown.js';
import { FOLDER } from './settings.js';

export const SERVICES = join(FOLDER, 'services');
const START_MS_MAX = 20_000;

/** Throws {@link UsageError} with all missing packages. */
export function findPrograms(path = `${process.env.PATH}${delimiter}/usr/sbin`, postgresOf = findPostgres) {
  if (process.platform !== 'linux')
    throw new UsageError('This benchmark needs Linux, because it reads /proc.');
  const find = (name: string) =>
    path
      .split(delimiter)
      .map((folder) => join(folder, name))
      .find(existsSync);
  const nginx = find('nginx');
  const redis = find('redis-server');
  const postgres = orUndefined(postgresOf);
  if (nginx && redis && postgres) return { nginx, redis, postgres };
  const missing = [!nginx && 'nginx', !redis && 'redis-server', !postgres && 'postgresql'].filter(Boolean);
  throw new UsageError(`Programs are missing. Install them with: sudo apt-get install ${missing.join(' ')}`);
}

function orUndefined<T>(find: () => T): T | undefined {
  try {
    return find();
  } catch {
    return undefined;
  }
}

export function versionsOf({ nginx, redis, postgres }: ReturnType<typeof findPrograms>) {
  const versionOf = (program: string, option: string) =>
    /\d+(\.\d+)+/.exec(spawnSync(program, [option], { encoding: 'utf8' }).output.join(''))?.[0];
  return {
    nginx: versionOf(nginx, '-v'),
    Redis: versionOf(redis, '--version'),
    PostgreSQL: versionOf(join(postgres.folder, 'postgres'), '--version'),
    'Node.js': process.versions.node,
  };
}

/** Installs the packages of the services, unless they are present in their pinned versions. */
export function installPackages(): void {
  const manifestIn = (folder: string) =>
    JSON.parse(readFileSync(join(SERVICES, folder, 'package.json'), 'utf8'));
  const isInstalled = ([name, version]: [string, unknown]) =>
    orUndefined(() => manifestIn(`node_modules/${name}`).version) === version;
  if (Object.entries(manifestIn('.').dependencies).every(isInstalled)) return;
  const args = ['ci', '--ignore-scripts', '--no-audit', '--no-fund'];
  if (spawnSync('npm', args, { cwd: SERVICES, stdio: 'inherit' }).status !== 0)
    throw new UsageError(`npm ci failed in ${SERVICES}.`);
}

/** Restricts all threads of a process, and its later children, to one core. */
export function pin(pid: number, core: number): void {
  if (spawnSync('taskset', ['--all-tasks', '--cpu-list', '--pid', String(core), String(pid)]).status !== 0)
    throw new UsageError('This benchmark needs taskset, and the cores 0 and 1.');
}

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

export interface Running {
  /** Kills the program, and waits until it has ended. */
  kill(): Promise<void>;
}

const hasEnded = ({ exitCode, signalCode }: ChildProcess) => exitCode !== null || signalCode !== null;

/** Starts a server under a shell, which kills it when its standard input closes. Waits until it listens. */
export async function startServer(port: number, command: readonly string[]): Promise<Running> {
  const script = '"$@" & server=$!; read -r _; kill -KILL $server; wait $server 2>/dev/null';
  const shell = spawn('/bin/sh', ['-c', script, 'sh', ...command], {
    stdio: ['pipe', 'ignore', 'inherit'],
    detached: true,
  });
  for (const deadline = performance.now() + START_MS_MAX; !(await isListening(port)); await sleep(5))
    if (performance.now() > deadline) throw new Error(`${command[0]} did not start`);
  return {
    async kill() {
      shell.stdin.end();
      if (!hasEnded(shell)) await once(shell, 'exit');
    },
  };
}

const isListening = (port: number) =>
  new Promise<boolean>((resolve) => {
    const socket = connect(port, '127.0.0.1', () => resolve(Boolean(socket.destroy())));
    socket.on('error', () => resolve(false));
  });

export interface Service extends Running {
  /** Runs a command of the service. The previous one must have ended. */ ask<T = number>(
    command: 'configure' | 'listen' | 'backlog' | 'pauseMs' | 'exportTo' | 'slow' | 'use',
    argument?: unknown,
  ): Promise<T>;
  readonly pid: number;
}

/** Loads a Node.js service. It accepts requests only after the command `listen`. */
export async function loadService(name: string, env: Readonly<Record<string, string>>): Promise<Service> {
  const child = fork(join(SERVICES, `${name}.cjs`), { env: { SERVICE: name, ...env }, execArgv: [] });
  const answer = async () =>
    (await once(child, 'message', { signal: AbortSignal.timeout(START_MS_MAX) }))[0].value;
  await answer();
  return {
    pid: child.pid!,
    ask(command, argument) {
      child.send({ command, argument });
      return answer();
    },
    async kill() {
      child.kill('SIGKILL');
      if (!hasEnded(child)) await once(child, 'exit');
    },
  };
}
