/** Lets Ctrl-C and SIGTERM abandon synchronous work. An ordinary signal handler would not be called until the work returns. */
import { constants } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import { type Context, createContext, runInContext } from 'node:vm';
import { quietBuiltin } from '../files/quiet-builtin.js';

/** Is thrown in place of the work's result. */
export const ABANDONED = Symbol('the run was abandoned');

/** POSIX's function of this name. Each buffer holds a `struct sigaction`, which is only copied. */
type Sigaction = (signal: number, action: Buffer | null, former: Buffer | null) => number;
const ACTION_BYTES_MAX = 256;
const { SIGINT, SIGTERM } = constants.signals;

let ready: { readonly context: Context; readonly sigaction: Sigaction | undefined } | undefined;

/**
 * Interruptible work suspends the signal handlers, and Node.js then discards a signal that has arrived since its event
 * loop last polled. Nothing that takes time may therefore come between this function and the work.
 */
export async function readyToInterrupt(): Promise<void> {
  ready ??= { context: createContext(), sigaction: loadSigaction() };
  await receiveSignals();
}

/** Calls the handlers of the signals that have arrived during synchronous work. */
export async function receiveSignals(): Promise<void> {
  // The first turn may end without a poll, if it began during one.
  await setImmediate();
  await setImmediate();
}

/** Either signal reaches the listeners of SIGINT, and {@link ABANDONED} is thrown. */
export function interruptible<T>(work: () => T): T {
  const { context, sigaction } = ready!;
  const ofInterrupt = Buffer.alloc(ACTION_BYTES_MAX);
  const former = Buffer.alloc(ACTION_BYTES_MAX);
  sigaction?.(SIGTERM, null, former);
  context.work = () => {
    // Node.js can break a script on SIGINT alone, so SIGTERM borrows the handler that does this.
    sigaction?.(SIGINT, null, ofInterrupt);
    sigaction?.(SIGTERM, ofInterrupt, null);
    return work();
  };
  try {
    return runInContext('work()', context, { breakOnSigint: true, displayErrors: false });
  } catch (error) {
    if ((error as NodeJS.ErrnoException | undefined)?.code !== 'ERR_SCRIPT_EXECUTION_INTERRUPTED')
      throw error;
    process.emit('SIGINT', 'SIGINT'); // Node.js has withheld the signal from the handlers
    throw ABANDONED;
  } finally {
    sigaction?.(SIGTERM, former, null);
  }
}

/** Windows has no SIGTERM. Where `node:ffi` is missing or not permitted, SIGTERM is handled when the work returns. */
function loadSigaction(): Sigaction | undefined {
  try {
    const { dlopen } = quietBuiltin('ffi') as typeof import('node:ffi');
    const signature = { arguments: ['i32', 'pointer', 'pointer'], return: 'i32' } as const;
    return dlopen(null, { sigaction: signature }).functions.sigaction;
  } catch {
    return undefined;
  }
}
