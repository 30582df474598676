/** The entry point of the runtime. It is evaluated once in each context, before the program. */
import { system } from './border.js';
import { socketEvent } from './connections.js';
import { fetchData, fetchError, fetchResponse } from './fetch.js';
import { installGlobals } from './globals.js';
import type { Guest, Main } from './host.js';
import { fire, guarded, hasTicks, runTicks, uncaught, unhandled } from './loop.js';
import { builtin } from './modules/index.js';
import { createRequire, required } from './modules/require.js';
import { stdinOf } from './modules/stdin.js';
import { drive, listen, request, requestAborted } from './serve.js';

type Exports = Record<string, unknown>;

installGlobals();

let program: Exports | undefined;
let started: Promise<void>;

/** The value of `import.meta`. */
function metaOf(filename: string): object {
  const resolve = (name: string) => createRequire(builtin, filename).resolve(name).replace(/^\//, 'file:///');
  return {
    url: `file://${filename}`,
    filename,
    dirname: filename.slice(0, filename.lastIndexOf('/')),
    resolve,
  };
}

async function run(main: Main, isDriver: boolean): Promise<void> {
  // Node evaluates an ES module in a microtask, so its promise callbacks run before those of `nextTick`.
  await undefined;
  const exported = (exports: Exports) => {
    program = exports;
    if (!isDriver && !system.isOnStdio) listen(exports);
  };
  try {
    await main(exported, builtin, system.located.map(metaOf), createRequire(builtin), required);
  } catch (error) {
    uncaught(error);
  }
}

export const guest: Guest = {
  runTicks,
  hasTicks,
  unhandled,
  fire,
  request,
  requestAborted,
  fetchResponse,
  fetchData,
  fetchError,
  socketEvent,
  input: (text) => guarded(() => stdinOf(builtin).push(text)),
  start(main, isDriver) {
    started = run(main, isDriver);
  },
  drive(id, f, call) {
    if (program !== undefined) drive(program, id, f, call);
    else started.then(() => drive(program ?? {}, id, f, call));
  },
};
