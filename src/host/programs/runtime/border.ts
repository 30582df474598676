/** Access to the host, and the errors for everything that is not simulated. */
import type { Host } from './host.js';

/** The parameter of the function that `bundle-runtime.js` wraps around this code. */
declare const host: Host;

export const system: Host = host;
export const { native } = system;

/** Defines properties as Node defines its globals and methods: writable, but not enumerable. */
export function define(target: object, properties: Readonly<Record<string, unknown>>): void {
  for (const key in properties)
    Object.defineProperty(target, key, { value: properties[key], writable: true, configurable: true });
}

/** Defines a property that is computed on first use, so that starting a node does not pay for unused properties. */
export function defineLazy(target: object, key: string, create: () => unknown, enumerable = false): void {
  const set = (value: unknown) =>
    Object.defineProperty(target, key, { value, writable: true, configurable: true, enumerable });
  Object.defineProperty(target, key, {
    get: () => Reflect.get(set(create()), key),
    set,
    configurable: true,
    enumerable,
  });
}

export const withCode = <E extends Error>(error: E, code: string): E => Object.assign(error, { code });

export const invalidArgument = (name: string, expected: string): TypeError =>
  withCode(new TypeError(`The "${name}" argument must be ${expected}`), 'ERR_INVALID_ARG_TYPE');

/** Returns the current stack, to name a call site later. */
export function callSites(): readonly NodeJS.CallSite[] {
  const { prepareStackTrace, stackTraceLimit } = Error;
  Object.assign(Error, { prepareStackTrace: (_: Error, sites: unknown) => sites, stackTraceLimit: 64 });
  const sites = new Error().stack as unknown as NodeJS.CallSite[];
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return sites;
}

/** Ends the run as inconclusive. Catching the error does not change that. */
export function stop(what: string): never {
  system.stop(what, callSites());
  throw new Error(`the program ${what}`);
}

export const unsupported = (name: string): never => stop(`uses ${name}, which is not simulated`);

/** A function or class that ends the run when it is called. A program may still import or extend it. */
export function stub(name: string): () => never {
  function unsimulated(): never {
    return unsupported(name);
  }
  return unsimulated;
}

/** Returns a {@link stub} for each name in a space-separated list. */
export const stubs = (owner: string, names: string) =>
  Object.fromEntries(names.split(/\s+/).map((name) => [name, stub(`${owner}.${name}`)]));

/** The methods that Node's duplex streams add to those of an `EventEmitter`. */
export const STREAM_METHODS = `compose cork destroy drop end every filter find flatMap forEach isPaused iterator map pause pipe
  push read reduce resume setDefaultEncoding setEncoding some take toArray uncork unpipe unshift wrap write`;

export const EMITTER_METHODS = `addListener emit eventNames getMaxListeners listenerCount listeners off on once prependListener
  prependOnceListener rawListeners removeAllListeners removeListener setMaxListeners`;

/** Stops a callback that calls the runtime endlessly, for example in a busy wait on the clock. */
export function countCall(): void {
  if (system.isLooping()) stop('is in an endless loop, in which no simulated time passes');
}

/** Calls a function of the host, and converts its exception into an error of this context. */
export function atBorder<T>(call: () => T): T {
  try {
    return call();
  } catch (thrown) {
    if (thrown instanceof Object || typeof thrown !== 'object') throw thrown;
    const { name, message } = thrown as Error;
    const type = [TypeError, RangeError, SyntaxError, URIError].find((each) => each.name === name) ?? Error;
    const error = Object.assign(new type(message), thrown);
    if (error.name !== name) define(error, { name, ...('code' in thrown! && { code: thrown.code }) });
    throw error;
  }
}

/** Wraps the named functions of a host module. Their results must be plain data, which is copied. */
export function borrowed<M extends object>(module: M, names: readonly (keyof M & string)[]) {
  const wrap =
    (name: keyof M) =>
    (...args: unknown[]) => {
      const result = atBorder(() => Reflect.apply(module[name] as () => unknown, module, args));
      return typeof result === 'object' ? JSON.parse(JSON.stringify(result)) : result;
    };
  return Object.fromEntries(names.map((name) => [name, wrap(name)]));
}

/** Converts bytes from the host into an array of this context. */
export const arrayOf = (bytes: string): Uint8Array<ArrayBuffer> =>
  new Uint8Array(native.Buffer.from(bytes, 'latin1'));

export const encode = (text: string): Uint8Array<ArrayBuffer> => new Uint8Array(native.Buffer.from(text));

/** Views any binary data as bytes, without a copy. */
export const viewOf = (data: ArrayBufferLike | ArrayBufferView): Uint8Array =>
  ArrayBuffer.isView(data)
    ? new Uint8Array(data.buffer, data.byteOffset, data.byteLength)
    : new Uint8Array(data);
