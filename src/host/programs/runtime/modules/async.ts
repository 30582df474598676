/** `node:timers/promises`, `node:async_hooks` and `node:diagnostics_channel`. */
import { define, stubs, system, withCode } from '../border.js';
import type { AbortSignal } from '../events.js';
import { timers } from '../loop.js';

interface Options {
  readonly signal?: AbortSignal;
}

export const abortError = ({ reason }: AbortSignal): Error =>
  withCode(
    Object.assign(new Error('The operation was aborted', { cause: reason }), { name: 'AbortError' }),
    'ABORT_ERR',
  );

function wait<T>(
  start: (done: () => void) => { close(): unknown },
  value: T,
  { signal }: Options = {},
): Promise<T> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) throw abortError(signal);
    const abort = () => {
      timer.close();
      reject(abortError(signal!));
    };
    const timer = start(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    });
    signal?.addEventListener('abort', abort);
  });
}

const setTimeout = <T>(ms?: number, value?: T, options?: Options) =>
  wait((done) => timers.setTimeout(done, ms), value, options);

const setImmediate = <T>(value?: T, options?: Options) => wait(timers.setImmediate, value, options);

/** Ticks that occur while the consumer is busy are delivered later, as in Node. */
async function* setInterval<T>(ms?: number, value?: T, options?: Options) {
  let due = 0;
  let wake = () => {};
  const interval = timers.setInterval(() => {
    due++;
    wake();
  }, ms);
  const start = (done: () => void) => {
    wake = done;
    return interval;
  };
  try {
    for (; ; due--) {
      if (due === 0 || options?.signal?.aborted) await wait(start, value, options);
      yield value;
    }
  } finally {
    interval.close();
  }
}

export const timerPromises = {
  setTimeout,
  setImmediate,
  setInterval,
  scheduler: {
    wait: (ms: number, options?: Options) => setTimeout(ms, undefined, options),
    yield: () => setImmediate(),
  },
};

type Callback = (...args: unknown[]) => unknown;

/** The host keeps one async-local value. That value maps each `AsyncLocalStorage` to its store. */
function stores(): ReadonlyMap<object, unknown> {
  const store = system.store();
  return store instanceof Map ? store : new Map();
}

class AsyncResource {
  readonly #stores = stores();

  static bind(callback: Callback) {
    return new AsyncResource().bind(callback);
  }

  runInAsyncScope(callback: Callback, self?: unknown, ...args: unknown[]): unknown {
    const run = () => Reflect.apply(callback, self, args);
    return this.#stores.size + stores().size === 0 ? run() : system.withStore(this.#stores, run);
  }

  bind(callback: Callback) {
    const resource = this;
    return function (this: unknown, ...args: unknown[]) {
      return resource.runInAsyncScope(callback, this, ...args);
    };
  }

  emitDestroy(): this {
    return this;
  }
}

define(AsyncResource.prototype, stubs('AsyncResource', 'asyncId triggerAsyncId'));

class AsyncLocalStorage {
  static bind = AsyncResource.bind;
  readonly #name: string;
  readonly #defaultValue: unknown;

  constructor({ name = '', defaultValue }: { name?: string; defaultValue?: unknown } = {}) {
    this.#name = String(name);
    this.#defaultValue = defaultValue;
  }

  get name(): string {
    return this.#name;
  }

  static snapshot() {
    return AsyncResource.bind((callback, ...args) => (callback as Callback)(...args));
  }

  getStore(): unknown {
    const all = stores();
    return all.has(this) ? all.get(this) : this.#defaultValue;
  }

  run(store: unknown, callback: Callback, ...args: unknown[]): unknown {
    return system.withStore(new Map(stores()).set(this, store), () => callback(...args));
  }

  exit(callback: Callback, ...args: unknown[]): unknown {
    return this.run(undefined, callback, ...args);
  }

  enterWith(store: unknown): void {
    system.withStore(new Map(stores()).set(this, store), undefined);
  }

  withScope(store: unknown) {
    const previous = this.getStore();
    let isDisposed = false;
    const dispose = () => {
      if (!isDisposed) this.enterWith(previous);
      isDisposed = true;
    };
    this.enterWith(store);
    return { dispose, [Symbol.dispose]: dispose };
  }

  disable(): void {
    const others = new Map(stores());
    others.delete(this);
    system.withStore(others, undefined);
  }
}

export const asyncHooks = { AsyncLocalStorage, AsyncResource };

/** Libraries publish to channels for tools that observe them. No channel has a subscriber here. */
export function diagnostics() {
  const subscribing = stubs('diagnostics_channel', 'subscribe unsubscribe');
  const binding = stubs('diagnostics_channel', 'bindStore unbindStore');
  const channel = (name: string) => ({
    name,
    hasSubscribers: false,
    publish() {},
    ...subscribing,
    ...binding,
    runStores: traced(1),
    withStoreScope: () => ({ [Symbol.dispose]() {} }),
  });
  const traced =
    (at: number) =>
    (...args: unknown[]) =>
      Reflect.apply(args[at] as Callback, args[2], args.slice(3));
  const tracingChannel = (name: string) => ({
    ...Object.fromEntries(
      ['start', 'end', 'asyncStart', 'asyncEnd', 'error'].map((each) => [each, channel(name)]),
    ),
    hasSubscribers: false,
    ...subscribing,
    traceCallback: (callback: Callback, _: number, ...args: unknown[]) => traced(0)(callback, ...args),
    traceSync: traced(0),
    tracePromise: traced(0),
  });
  return { channel, tracingChannel, hasSubscribers: () => false };
}
