/**
 * A V8 context with its own microtask queue, in which one process of a program runs.
 *
 * The context is not a security boundary. It separates module state, globals and promises, so that the simulator can
 * run all the promise callbacks of an event synchronously.
 */
import { readFileSync } from 'node:fs';
import vm from 'node:vm';
import type { Program } from '../../model/program.js';
import { inPackage } from '../files/version.js';
import { stopWatchingPromises } from './creations.js';
import type { Guest, Host } from './runtime/host.js';
import { stores } from './stores.js';

let runtime: vm.Script | undefined;
/** Running any script drains the context's microtasks. */
const DRAIN = new vm.Script('');
const QUIET = { displayErrors: false };

export class Realm {
  readonly guest: Guest;
  private readonly context: vm.Context;

  constructor(host: Host) {
    runtime ??= new vm.Script(readFileSync(inPackage('dist/bundle/program-runtime.js'), 'utf8'), {
      filename: 'foretell:runtime',
    });
    // Without this constant, every access to a global goes through an interceptor, which is 35 times slower.
    this.context = vm.createContext(vm.constants.DONT_CONTEXTIFY, { microtaskMode: 'afterEvaluate' });
    this.guest = this.evaluate(runtime)(host);
  }

  evaluate(script: vm.Script) {
    return script.runInContext(this.context, QUIET);
  }

  /** Runs one callback of the event loop, then the `nextTick` queue and the microtasks until both are empty, as Node does. */
  turn(callback: (guest: Guest) => void): void {
    const { guest } = this;
    callback(guest);
    let rejected: readonly Rejection[];
    do {
      do {
        guest.runTicks();
        DRAIN.runInContext(this.context, QUIET);
      } while (guest.hasTicks());
      rejected = unhandledRejections();
      for (const [reason, promise] of rejected) guest.unhandled(reason, promise);
    } while (rejected.length > 0);
    stores.current = undefined;
  }
}

type Rejection = readonly [reason: unknown, promise: unknown];

const { _tickCallback: processRejections } = process as unknown as { _tickCallback(): void };
let rejections: Rejection[] = [];
let emit = process.emit;

/** Intercepts process events about promises from other contexts, and forwards all other events. */
function intercept(this: unknown, name: string, ...args: unknown[]): boolean {
  const isRejection = name === 'unhandledRejection';
  if ((!isRejection && name !== 'rejectionHandled') || args.at(-1) instanceof Promise)
    return Reflect.apply(emit, this, [name, ...args]);
  if (isRejection) rejections.push([args[0], args[1]]);
  return true;
}

/**
 * Returns the promises that were rejected without a handler. Node would report them only after the whole run.
 * `process._tickCallback` is undocumented, but it is the only way to make Node report them now.
 */
function unhandledRejections(): readonly Rejection[] {
  if (rejections.length > 0) rejections = [];
  emit = process.emit;
  process.emit = intercept as typeof emit;
  try {
    processRejections();
  } finally {
    process.emit = emit;
  }
  return rejections;
}

/** The wall-clock limit for a few hundred events. They normally need a thousandth of this time. */
const TIME_LIMIT_MS = { usual: 10_000, afterAbort: 1000 };

const WORK = new vm.Script('work()');
let watching: vm.Context | undefined;

/**
 * Returns a function that calls `work`, and aborts it after the time limit. Each call starts a thread, so it is too slow
 * for single events. A program that has been aborted once gets less time, because a command may run it several times.
 */
export function createWatch(timeout = TIME_LIMIT_MS.usual): Program['watch'] {
  return (work) => {
    watching ??= vm.createContext();
    watching.work = work;
    try {
      return WORK.runInContext(watching, { ...QUIET, timeout });
    } catch (error) {
      if ((error as NodeJS.ErrnoException | undefined)?.code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
      if (process.emit === intercept) process.emit = emit;
      stopWatchingPromises();
      stores.current = undefined;
      timeout = TIME_LIMIT_MS.afterAbort;
      return undefined;
    } finally {
      watching.work = undefined;
    }
  };
}
