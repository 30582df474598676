/**
 * Runs an instance of a module as a coroutine of the simulator, with JavaScript Promise Integration.
 *
 * A blocking call waits for a promise. The promises belong to a context that runs its jobs whenever a script ends, so
 * resuming is synchronous.
 */
import vm from 'node:vm';
import type { Instance, Module } from './webassembly.js';

// biome-ignore lint/suspicious/noExplicitAny: each call of WASI has its own integer arguments
export type Call = (...args: any[]) => number;
/** Returns the result, or `undefined` to wait for {@link Thread.resume}. */
export type BlockingCall = (...args: Parameters<Call>) => number | undefined;

export interface Thread {
  readonly instance: Instance;
  /** Runs `_start` until it waits or ends. */
  start(): void;
  /** Returns `result` from the blocking call, and runs on. */
  resume(result: number): void;
  /** Unwinds the stack of a waiting thread. V8 never collects a suspended one, nor the memory that it refers to. */
  unwind(): void;
}

const LAUNCH = `(module, calls, blocking, ended) => {
  let waiting;
  const suspending = (call) => new WebAssembly.Suspending((...args) => call(...args) ?? (waiting = Promise.withResolvers()).promise);
  const imports = { ...calls, ...Object.fromEntries(Object.entries(blocking).map(([name, call]) => [name, suspending(call)])) };
  const instance = new WebAssembly.Instance(module, { wasi_snapshot_preview1: imports });
  return {
    instance,
    start: () => void WebAssembly.promising(instance.exports._start)().then(() => ended(), (error) => ended(error)),
    resume: (result) => waiting.resolve(result),
    unwind: () => waiting?.reject(new Error('the process has ended')),
  };
}`;

const DRAIN = new vm.Script('');
const QUIET = { displayErrors: false };
let realm: { readonly context: vm.Context; launch(...args: unknown[]): Thread } | undefined;

/** @param ended receives what `_start` has thrown, if anything */
export function createThread(
  module: Module,
  calls: Readonly<Record<string, Call>>,
  blocking: Readonly<Record<string, BlockingCall>>,
  ended: (thrown?: unknown) => void,
): Thread {
  if (realm === undefined) {
    const context = vm.createContext(vm.constants.DONT_CONTEXTIFY, { microtaskMode: 'afterEvaluate' });
    realm = { context, launch: vm.runInContext(LAUNCH, context) };
  }
  const { context } = realm;
  const { instance, start, resume, unwind } = realm.launch(module, calls, blocking, ended);
  const drained = (step: (result: number) => void) => (result?: number) => {
    step(result!);
    DRAIN.runInContext(context, QUIET);
  };
  return { instance, start: drained(start), resume: drained(resume), unwind: drained(unwind) };
}
