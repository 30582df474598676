/** `process`, `console` and `performance`. Their values are the same on every machine and with every version of Node. */
import type { EventEmitter } from 'node:events';
import {
  countCall,
  defineLazy,
  EMITTER_METHODS,
  native,
  STREAM_METHODS,
  stub,
  stubs,
  system,
  unsupported,
} from '../border.js';
import { uptime } from '../clock.js';
import { FOLDER } from '../host.js';
import { hooks, nextTick } from '../loop.js';
import { stdinOf } from './stdin.js';

const VERSION = '26.15.1';
/** An ordinary user, and not root. */
export const USER = { uid: 1000, gid: 1000, username: 'node', homedir: FOLDER, shell: '/bin/sh' };

const STUBS = `abort chdir cpuUsage dlopen getActiveResourcesInfo kill loadEnvFile memoryUsage resourceUsage umask
  availableMemory getgroups initgroups openStdin reallyExit setegid seteuid setgid setgroups setuid
  setUncaughtExceptionCaptureCallback addUncaughtExceptionCaptureCallback execve threadCpuUsage`;
const OF_SOCKETS = `${STREAM_METHODS} address connect destroySoon getTypeOfService ref resetAndDestroy setKeepAlive
  setNoDelay setTimeout setTypeOfService unref`;
const MEASURING = `clearMarks clearMeasures eventLoopUtilization getEntries getEntriesByName getEntriesByType
  mark measure timerify toJSON addEventListener removeEventListener dispatchEvent`;

const nothing = () => {};
/** The id of the user and of the group. */
const userId = () => USER.uid;

function print(...args: unknown[]): void {
  countCall();
  system.print(args);
}

function log(...args: unknown[]): void {
  countCall();
  system.output(args);
}

function writeTo(fd: number, text: string): void {
  countCall();
  if (fd === 1) system.output(text);
  else system.print(['%s', text]);
}

export const createConsole = () => ({
  ...Object.fromEntries(['warn', 'error', 'trace'].map((name) => [name, print])),
  ...Object.fromEntries(
    ['log', 'info', 'debug', 'table', 'group', 'groupCollapsed', 'dirxml'].map((name) => [name, log]),
  ),
  ...Object.fromEntries(
    'clear count countReset groupEnd profile profileEnd time timeEnd timeLog timeStamp'
      .split(' ')
      .map((name) => [name, nothing]),
  ),
  dir: (value: unknown) => print(value),
  assert: (holds: unknown, ...args: unknown[]) => void (holds || print('Assertion failed', ...args)),
  Console: stub('console.Console'),
});

export const createPerformance = () => ({
  now: () => uptime() / 1e6,
  get timeOrigin() {
    return Math.round(system.now() - system.uptime() / 1e6);
  },
  markResourceTiming: nothing,
  clearResourceTimings: nothing,
  setResourceTimingBufferSize: nothing,
  ...stubs('performance', MEASURING),
});

/** The part of `node:fs` with which loggers such as pino write to the standard output. */
export function writeOutput(fd: number, chunks: readonly (string | Uint8Array)[]): number {
  const bytes = native.Buffer.concat(chunks.map((chunk) => native.Buffer.from(chunk)));
  writeTo(fd, String(bytes));
  return bytes.length;
}

function hrtime([seconds = 0, nanoseconds = 0]: readonly number[] = []): readonly number[] {
  const time = uptime() - seconds * 1e9 - nanoseconds;
  return [Math.floor(time / 1e9), time % 1e9];
}

const referencing = (name: 'ref' | 'unref') => (target?: Record<string | symbol, () => unknown>) =>
  void (target?.[Symbol.for(`nodejs.${name}`)] ?? target?.[name])?.call(target);

export function createProcess(builtin: (name: string) => unknown): object {
  const Emitter: typeof EventEmitter = require('events/');
  const process = new Emitter();
  hooks.emit = (name, ...args) => process.emit(name, ...args);
  const output = (fd: number) => () =>
    Object.assign(new Emitter(), stubs(fd === 1 ? 'process.stdout' : 'process.stderr', OF_SOCKETS), {
      fd,
      write(text: unknown, ...more: unknown[]) {
        writeTo(fd, String(text));
        const done = more.at(-1);
        if (typeof done === 'function') nextTick(() => done());
        return true;
      },
    });
  const withoutInput = () => stubs('process.stdin', `${OF_SOCKETS} ${EMITTER_METHODS}`);
  defineLazy(process, 'stdout', output(1), true);
  defineLazy(process, 'stderr', output(2), true);
  defineLazy(process, 'stdin', () => (system.isOnStdio ? stdinOf(builtin) : withoutInput()), true);
  return Object.assign(process, {
    ...stubs('process', STUBS),
    env: JSON.parse(system.env),
    argv: ['node', `${FOLDER}/${system.entry}`],
    argv0: 'node',
    execPath: '/usr/bin/node',
    execArgv: [],
    pid: 1,
    ppid: 0,
    getuid: userId,
    geteuid: userId,
    getgid: userId,
    getegid: userId,
    debugPort: 9229,
    domain: null,
    config: { variables: {} },
    features: { inspector: false, ipv6: true, tls: true },
    allowedNodeEnvironmentFlags: new Set(),
    // The loaders of addons look for the C library here.
    report: {
      ...stubs('process.report', 'writeReport'),
      getReport: () => ({ header: { glibcVersionRuntime: '2.36' }, sharedObjects: [] }),
    },
    finalization: stubs('process.finalization', 'register registerBeforeExit unregister'),
    ref: referencing('ref'),
    unref: referencing('unref'),
    sourceMapsEnabled: false,
    constrainedMemory: () => 0,
    hasUncaughtExceptionCaptureCallback: () => false,
    platform: 'linux',
    arch: 'x64',
    title: 'node',
    release: { name: 'node' },
    version: `v${VERSION}`,
    versions: { node: VERSION },
    [Symbol.toStringTag]: 'process',
    nextTick,
    setSourceMapsEnabled: nothing,
    cwd: () => FOLDER,
    uptime: () => uptime() / 1e9,
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(uptime()) }),
    emitWarning: (warning: unknown) => print('Warning:', warning),
    // A bundled lodash gets its type checks in this way, because a bundle has no `module.require`.
    binding: (name: string) => (name === 'util' ? builtin('util/types') : unsupported('process.binding')),
    getBuiltinModule: (name: string) => builtin(name.replace('node:', '')),
    exit(code = 0): never {
      process.emit('exit', code);
      system.exit(code);
      throw new Error('the process has exited');
    },
  });
}
