/** The event loop as a program sees it: timers, immediates, `nextTick`, microtasks and uncaught exceptions. */
import { countCall, invalidArgument, native, system, withCode } from './border.js';

type Callback = (...args: unknown[]) => unknown;

/** Set once the program has used `process`, which may have listeners for uncaught exceptions. */
export const hooks: { emit?(name: string, ...args: unknown[]): boolean } = {};

export function uncaught(error: unknown, origin = 'uncaughtException'): void {
  try {
    hooks.emit?.('uncaughtExceptionMonitor', error, origin);
    if (hooks.emit?.('uncaughtException', error, origin) !== true) system.die(error);
  } catch (again) {
    system.die(again);
  }
}

export function unhandled(reason: unknown, promise: unknown): void {
  system.creations?.carried(reason, promise as object);
  guarded(
    () =>
      hooks.emit?.('unhandledRejection', reason, promise) || uncaught(asError(reason), 'unhandledRejection'),
  );
}

const asError = (reason: unknown): unknown =>
  typeof reason === 'object' && reason !== null && Object.hasOwn(reason, 'stack')
    ? reason
    : withCode(
        new Error(`A promise was rejected with ${native.util.inspect(reason)}`),
        'ERR_UNHANDLED_REJECTION',
      );

export function guarded(run: () => unknown): void {
  try {
    run();
  } catch (error) {
    uncaught(error);
  }
}

/** Prepares a callback to run later, with the current stores of `AsyncLocalStorage`. */
export function deferred(callback: Callback, self: unknown, args: unknown[]): () => unknown {
  if (typeof callback !== 'function') throw invalidArgument('callback', 'of type function');
  countCall();
  const store = system.store();
  const run = () => Reflect.apply(callback, self, args);
  return store === undefined ? run : () => system.withStore(store, run);
}

let ticks: (() => unknown)[] = [];

export function nextTick(callback: Callback, ...args: unknown[]): void {
  ticks.push(deferred(callback, undefined, args));
}

export const hasTicks = (): boolean => ticks.length > 0;

export function runTicks(): void {
  while (ticks.length > 0) {
    const round = ticks;
    ticks = [];
    for (const tick of round) guarded(tick);
  }
}

const resolved = Promise.resolve();

export function queueMicrotask(callback: Callback): void {
  const run = deferred(callback, undefined, []);
  resolved.then(() => guarded(run));
}

const scheduled = new Map<number, Scheduled>();
let nextId = 1;

/** A node never runs out of work and exits, so `ref` and `unref` change only what `hasRef` returns. */
class Scheduled {
  readonly id = nextId++;
  readonly run: () => unknown;
  isCleared = false;
  #hasRef = true;

  constructor(callback: Callback, args: unknown[]) {
    this.run = deferred(callback, this, args);
  }

  ref(): this {
    this.#hasRef = true;
    return this;
  }

  unref(): this {
    this.#hasRef = false;
    return this;
  }

  hasRef(): boolean {
    return this.#hasRef;
  }

  close(): this {
    this.isCleared = true;
    if (scheduled.delete(this.id)) system.clearTimer(this.id);
    return this;
  }

  [Symbol.dispose](): void {
    this.close();
  }
}

class Immediate extends Scheduled {}

const DELAY_MAX = 2 ** 31 - 1;

class Timeout extends Scheduled {
  readonly #ms: number;

  constructor(
    callback: Callback,
    delay: unknown,
    args: unknown[],
    readonly repeats: boolean,
  ) {
    super(callback, args);
    const ms = Number(delay);
    this.#ms = ms >= 1 && ms <= DELAY_MAX ? Math.trunc(ms) : 1;
    this.refresh();
  }

  refresh(): this {
    if (this.isCleared) return this;
    scheduled.set(this.id, this);
    system.setTimer(this.id, this.#ms);
    return this;
  }

  [Symbol.toPrimitive](): number {
    return this.id;
  }
}

/** Returns the id with which the host runs a callback when some work is complete. */
export function completion(callback: Callback, args: unknown[]): number {
  const due = new Scheduled(callback, args);
  scheduled.set(due.id, due);
  return due.id;
}

export function fire(id: number): void {
  const due = scheduled.get(id);
  if (due === undefined) return;
  const repeats = due instanceof Timeout && due.repeats;
  if (!repeats) scheduled.delete(id);
  guarded(due.run);
  if (repeats) due.refresh();
}

function clearTimeout(timer: unknown): void {
  const found = typeof timer === 'object' ? timer : scheduled.get(Number(timer));
  if (found instanceof Timeout) found.close();
}

export const timers = {
  setTimeout: (callback: Callback, delay?: unknown, ...args: unknown[]) =>
    new Timeout(callback, delay, args, false),
  setInterval: (callback: Callback, delay?: unknown, ...args: unknown[]) =>
    new Timeout(callback, delay, args, true),
  setImmediate(callback: Callback, ...args: unknown[]) {
    const immediate = new Immediate(callback, args);
    scheduled.set(immediate.id, immediate);
    system.setImmediate(immediate.id);
    return immediate;
  },
  clearTimeout,
  clearInterval: clearTimeout,
  clearImmediate(immediate: unknown): void {
    if (immediate instanceof Immediate) immediate.close();
  },
};
