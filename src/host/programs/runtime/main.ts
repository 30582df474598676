/** The entry point of the runtime. It is evaluated once in each context, before the program. */
import { system, unsupported, withCode } from './border.js';
import { socketEvent } from './connections.js';
import { fetchData, fetchError, fetchResponse } from './fetch.js';
import { installGlobals } from './globals.js';
import type { Guest, Main } from './host.js';
import { fire, hasTicks, runTicks, uncaught, unhandled } from './loop.js';
import { builtin } from './modules/index.js';
import { FOLDER } from './modules/process.js';
import { drive, listen, request, requestAborted } from './serve.js';

type Exports = Record<string, unknown>;

installGlobals();

let program: Exports | undefined;
let started: Promise<void>;

/** The bundler has resolved every module that it could. */
function load(name: string): never {
  if (system.missing.includes(name))
    throw withCode(new Error(`Cannot find module '${name}'`), 'MODULE_NOT_FOUND');
  return unsupported(name.endsWith('.node') ? `the native addon ${name}` : `a computed name to load ${name}`);
}

async function run(main: Main, isDriver: boolean): Promise<void> {
  // Node evaluates an ES module in a microtask, so its promise callbacks run before those of `nextTick`.
  await undefined;
  const filename = `${FOLDER}/${system.entry}`;
  const dirname = filename.slice(0, filename.lastIndexOf('/'));
  const exported = (exports: Exports) => {
    program = exports;
    if (!isDriver) listen(exports);
  };
  try {
    await main(exported, builtin, { url: `file://${filename}`, filename, dirname }, load, filename, dirname);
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
  start(main, isDriver) {
    started = run(main, isDriver);
  },
  drive(id, f, call) {
    if (program !== undefined) drive(program, id, f, call);
    else started.then(() => drive(program ?? {}, id, f, call));
  },
};
