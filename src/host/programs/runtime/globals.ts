/** Installs Node's globals in the context, and replaces those parts of JavaScript that depend on the real world. */
import { Blob, streams } from './body.js';
import { atBorder, define, defineLazy, native, stub, stubs, system } from './border.js';
import { installClock } from './clock.js';
import { AbortController, AbortSignal, CustomEvent, DOMException, Event, EventTarget } from './events.js';
import { fetch } from './fetch.js';
import { Headers } from './headers.js';
import { queueMicrotask, timers } from './loop.js';
import { Request, Response } from './messages.js';
import { reportEmitters } from './modules/events.js';
import { builtin } from './modules/index.js';
import { createConsole, createPerformance, createProcess } from './modules/process.js';
import { random, webCrypto } from './random.js';
import { TextDecoder, TextEncoder, URL, URLSearchParams } from './url.js';

const CLASSES = {
  Request,
  Response,
  Headers,
  Blob,
  URL,
  URLSearchParams,
  TextEncoder,
  TextDecoder,
  Event,
  CustomEvent,
  EventTarget,
  AbortController,
  AbortSignal,
  DOMException,
};

const NOT_SIMULATED = [
  'BroadcastChannel',
  'CompressionStream',
  'DecompressionStream',
  'File',
  'FormData',
  'MessageChannel',
  'Crypto',
  'CryptoKey',
  'SubtleCrypto',
  'CloseEvent',
  'ErrorEvent',
  'MessageEvent',
  'MessagePort',
  'Performance',
  'Navigator',
  'PerformanceEntry',
  'PerformanceMark',
  'PerformanceMeasure',
  'PerformanceObserver',
  'PerformanceObserverEntryList',
  'PerformanceResourceTiming',
  'QuotaExceededError',
  'Storage',
  'URLPattern',
  'WebSocket',
];

const STREAMS = [
  'ReadableStream',
  'ReadableByteStreamController',
  'ReadableStreamBYOBReader',
  'ReadableStreamBYOBRequest',
  'ReadableStreamDefaultController',
  'ReadableStreamDefaultReader',
  'WritableStream',
  'WritableStreamDefaultController',
  'WritableStreamDefaultWriter',
  'TransformStream',
  'TransformStreamDefaultController',
  'ByteLengthQueuingStrategy',
  'CountQueuingStrategy',
];

/** The limit is high because the simulator's frames lie between the program's synchronous and asynchronous frames. */
const STACK_FRAMES = 200;

/** Replaces `WeakRef` with a strong reference, because garbage collection is not deterministic. */
class StrongRef<T> {
  readonly #target: T;

  constructor(target: T) {
    this.#target = target;
  }

  deref(): T {
    return this.#target;
  }
}

class IdleRegistry {
  register(): void {}
  unregister(): void {}
}

function structuredClone(value: unknown): unknown {
  const { serialize, deserialize } = require('@ungap/structured-clone');
  try {
    return deserialize(serialize(value));
  } catch (error) {
    throw new DOMException((error as Error).message, 'DataCloneError');
  }
}

/**
 * Creates a transform stream that calls `convert` for each chunk, and once more without a chunk to flush at the end.
 */
function converting<In>(create: (...args: never[]) => (chunk?: In) => { readonly length: number }) {
  return class extends streams().TransformStream {
    constructor(...args: never[]) {
      const convert = create(...args);
      const pass = (chunk: In | undefined, { enqueue }: { enqueue(out: unknown): void }, self: unknown) => {
        const out = convert(chunk);
        if (out.length > 0) enqueue.call(self, out);
      };
      super({ transform: (chunk, to) => pass(chunk, to, to), flush: (to) => pass(undefined, to, to) });
    }
  };
}

const LAZY: Readonly<Record<string, () => unknown>> = {
  process: () => createProcess(builtin),
  console: createConsole,
  performance: createPerformance,
  crypto: webCrypto,
  Buffer: () => Reflect.get(builtin('buffer'), 'Buffer'),
  navigator: () => ({
    userAgent: 'Node.js/26',
    platform: 'Linux x86_64',
    hardwareConcurrency: 1,
    language: 'en-US',
    languages: ['en-US'],
    locks: stubs('navigator.locks', 'query request'),
  }),
  // Node has no local storage unless a file for it is named on the command line.
  localStorage: () => undefined,
  sessionStorage: () => stubs('sessionStorage', 'clear getItem key removeItem setItem'),
  TextEncoderStream: () => converting<string>(() => (text) => new TextEncoder().encode(text)),
  TextDecoderStream: () =>
    converting<Uint8Array>((label) => {
      const decoder = new TextDecoder(label);
      return (bytes) => decoder.decode(bytes, { stream: bytes !== undefined });
    }),
};

/** The asynchronous functions of WebAssembly finish in real time, so they are replaced by the synchronous ones. */
function synchronousWasm(wasm: Record<'Module' | 'Instance', new (...args: unknown[]) => object>): object {
  return Object.assign(wasm, {
    ...stubs('WebAssembly', 'compileStreaming instantiateStreaming'),
    compile: async (bytes: unknown) => new wasm.Module(bytes),
    async instantiate(source: unknown, imports: unknown) {
      if (source instanceof wasm.Module) return new wasm.Instance(source, imports);
      const module = new wasm.Module(source);
      return { module, instance: new wasm.Instance(module, imports) };
    },
  });
}

export function installGlobals(): void {
  installClock();
  Object.assign(globalThis, {
    ...timers,
    global: globalThis,
    queueMicrotask,
    structuredClone,
    WeakRef: StrongRef,
    FinalizationRegistry: IdleRegistry,
    fetch,
    atob: (text: string) => atBorder(() => native.atob(text)),
    btoa: (text: string) => atBorder(() => native.btoa(text)),
  });
  // The bundler may have renamed a class.
  for (const [name, value] of Object.entries(CLASSES)) {
    if (value.name !== name) define(value, { name });
    Reflect.set(globalThis, name, value);
  }
  for (const name in LAZY) defineLazy(globalThis, name, LAZY[name]!);
  for (const name of STREAMS) defineLazy(globalThis, name, () => Reflect.get(streams(), name));
  for (const name of NOT_SIMULATED) define(globalThis, { [name]: stub(name) });
  const wasm = Reflect.get(globalThis, 'WebAssembly');
  defineLazy(globalThis, 'WebAssembly', () => synchronousWasm(wasm));
  Object.assign(Atomics, { wait: stub('Atomics.wait'), waitAsync: stub('Atomics.waitAsync') });
  // The bundler replaces `**` by this function, also for big integers.
  const pow = (x: number, y: number) => (typeof x === 'bigint' ? x ** y : native.pow(Number(x), Number(y)));
  Object.assign(Math, { random, pow });
  if (system.creations) reportEmitters();
  Error.stackTraceLimit = STACK_FRAMES;
  Error.prepareStackTrace = (error, sites) =>
    [Error.prototype.toString.call(error), ...system.frames(sites)].join('\n    ');
  Object.defineProperty(Error.prototype, Symbol.for('nodejs.util.inspect.custom'), {
    value: asNativeError,
    writable: true,
    configurable: true,
  });
}

/**
 * Many libraries derive their errors from `Error.prototype` without calling `Error`. Node's `inspect` recognises such an
 * error only if it belongs to its own context, and would print `Error {}`.
 */
function asNativeError(this: Error): Error {
  if (native.util.types.isNativeError(this as unknown)) return this;
  const stack = { value: this.stack ?? Error.prototype.toString.call(this), configurable: true };
  const copy = Object.setPrototypeOf(new Error(), Object.getPrototypeOf(this));
  return Object.defineProperties(copy, { ...Object.getOwnPropertyDescriptors(this), stack });
}
