/** Node's modules. Each export that is not implemented here ends the run as inconclusive when it is called. */
import { type Stream, streams } from '../body.js';
import { borrowed, callSites, define, defineLazy, native, stub, stubs, system } from '../border.js';
import { FOLDER, PROGRAM_FILE } from '../host.js';
import { timers } from '../loop.js';
import { nodeCrypto } from '../random.js';
import { TextDecoder, TextEncoder, URL, URLSearchParams } from '../url.js';
import { asyncHooks, diagnostics, timerPromises } from './async.js';
import { bufferModule } from './buffer.js';
import { eventsModule } from './events.js';
import { USER } from './process.js';
import { createRequire } from './require.js';
import { readlineModule } from './stdin.js';
import { streamModule } from './stream.js';
import { zlibModule } from './zlib.js';

const words = <Name extends string>(text: string) => text.split(' ') as Name[];

const COMPARISONS =
  'equal notEqual strictEqual notStrictEqual deepEqual notDeepEqual deepStrictEqual notDeepStrictEqual';

function assertModule(real: typeof native.assert.strict | typeof native.assert) {
  const checks = borrowed(
    real,
    words(`${COMPARISONS} partialDeepStrictEqual fail match doesNotMatch ifError`),
  );
  // If the message is an `Error`, throw it here, because the host does not recognise errors from this context.
  for (const [name, check] of Object.entries(checks))
    checks[name] = (...args) => {
      const message = args[name === 'fail' ? 0 : 2];
      try {
        check(...args);
      } catch (error) {
        throw message instanceof Error ? message : error;
      }
    };
  const AssertionError = Object.defineProperty(stub('assert.AssertionError'), Symbol.hasInstance, {
    value: (error: unknown) => error instanceof Error && error.name === 'AssertionError',
  });
  // Node's own `ok` would read the source file for its message.
  const ok = (value: unknown, message: unknown = 'The expression evaluated to a falsy value') =>
    void (value || checks.fail!(message));
  return Object.assign(ok, { ...checks, ok, AssertionError });
}

function pathModule() {
  const path = borrowed(
    native.path,
    words('basename dirname extname format isAbsolute join normalize parse'),
  );
  const resolve = (...parts: string[]) => native.path.resolve(FOLDER, ...parts);
  const relative = (from: string, to: string) => native.path.relative(resolve(from), resolve(to));
  const module = { ...path, resolve, relative };
  return Object.assign(module, { posix: module });
}

function legacyUrl() {
  const { format, parse, resolve } = borrowed(native.legacyUrl, words('format parse resolve'));
  class Url {
    format() {
      return format!({ ...this });
    }
  }
  define(Url.prototype, stubs('Url', 'parse parseHost resolve resolveObject'));
  return { format, resolve, Url, parse: (...args: unknown[]) => Object.assign(new Url(), parse!(...args)) };
}

type Constructor = new (...args: unknown[]) => object;

function inherits(child: Constructor, parent: Constructor): void {
  define(child, { super_: parent });
  Object.setPrototypeOf(child.prototype, parent.prototype);
}

/** Node would also print a warning at the first call. */
const deprecate = (real: Constructor): Constructor => new Proxy(real, {});

function utilModule() {
  // Load the `util` package on first use, because it is slow to load and most programs need only `inherits`.
  const later =
    (name: string) =>
    (...args: unknown[]) =>
      require('util/')[name](...args);
  const promisify = later('promisify');
  const callbackify = later('callbackify');
  const own = borrowed(
    native.util,
    words('format formatWithOptions inspect isDeepStrictEqual stripVTControlCharacters'),
  );
  Object.assign(own.inspect!, { custom: Symbol.for('nodejs.util.inspect.custom') });
  for (const name of ['colors', 'defaultOptions', 'styles'] as const)
    defineLazy(own.inspect!, name, () => JSON.parse(JSON.stringify(native.util.inspect[name])), true);
  const custom = Symbol.for('nodejs.util.promisify.custom');
  const known = new Map<unknown, unknown>([
    [timers.setTimeout, timerPromises.setTimeout],
    [timers.setImmediate, timerPromises.setImmediate],
  ]);
  return {
    ...own,
    callbackify,
    inherits,
    deprecate,
    TextEncoder,
    TextDecoder,
    types: builtin('util/types'),
    promisify: Object.assign((f: { [custom]?: unknown }) => f[custom] ?? known.get(f) ?? promisify(f), {
      custom,
    }),
    getCallSites,
    markPromiseAsHandled: (promise: Promise<unknown>) => void promise.catch(() => {}),
    debuglog: () => Object.assign(() => {}, { enabled: false }),
  };
}

/** The frames of the program, in the format of `util.getCallSites`. They name the bundle, and not its sources. */
const getCallSites = (count: unknown) =>
  callSites()
    .filter((site) => site.getFileName() === PROGRAM_FILE)
    .slice(0, typeof count === 'number' ? count : 10)
    .map((site) => ({
      functionName: site.getFunctionName() ?? '',
      scriptId: '1',
      scriptName: PROGRAM_FILE,
      lineNumber: site.getLineNumber(),
      columnNumber: site.getColumnNumber(),
    }));

/** Libraries use this in place of `tee` if it exists, so that the second branch gets copies of the chunks. */
function ReadableStreamTee(stream: Stream, copies = false) {
  const [first, second] = stream.tee();
  if (!copies) return [first, second];
  const transform = (chunk: Uint8Array, to: { enqueue(copy: unknown): void }) =>
    to.enqueue(chunk instanceof Uint8Array ? new Uint8Array(chunk) : structuredClone(chunk));
  return [first, second.pipeThrough(new (streams().TransformStream)({ transform }))];
}

/** `require` makes the bundler defer the code of a file until its first use. */
const net = (): typeof import('../net/index.js') => require('../net/index.js');
const fs = (): typeof import('./fs.js') => require('./fs.js');
const http = (): typeof import('../http/index.js') => require('../http/index.js');

const MODULES: Readonly<Record<string, () => object>> = {
  assert: () => Object.assign(assertModule(native.assert), { strict: builtin('assert/strict') }),
  'assert/strict': () => assertModule(native.assert.strict),
  async_hooks: () => asyncHooks,
  buffer: bufferModule,
  console: () => globalThis.console,
  crypto: () => ({ ...nodeCrypto(), getHashes: () => words('md5 sha1 sha256 sha384 sha512') }),
  diagnostics_channel: diagnostics,
  dns: () => ({ lookup: net().lookup, promises: builtin('dns/promises') }),
  'dns/promises': () => ({
    Resolver: net().Resolver,
    resolveTxt: net().Resolver.prototype.resolveTxt,
    lookup: (host: string, options: object = {}) =>
      new Promise((resolve, reject) =>
        net().lookup(host, options, (error: unknown, address: unknown, family: unknown) =>
          error ? reject(error) : resolve(Array.isArray(address) ? address : { address, family }),
        ),
      ),
  }),
  events: eventsModule,
  fs: () => fs().fsModule(builtin),
  'fs/promises': () => fs().fsPromises(),
  http: () => http().httpModule(false),
  https: () => http().httpModule(true),
  module: () => ({
    ...borrowed(native, ['isBuiltin']),
    createRequire: (from: unknown) => createRequire(builtin, from),
  }),
  net: () => net().netModule(),
  os: () => ({
    EOL: '\n',
    hostname: () => system.hostname,
    homedir: () => USER.homedir,
    userInfo: () => ({ ...USER }),
    platform: () => 'linux',
    type: () => 'Linux',
    arch: () => 'x64',
    endianness: () => 'LE',
    release: () => '6.1.0',
    tmpdir: () => '/tmp',
    availableParallelism: () => 1,
    networkInterfaces: () => ({ lo: [{ address: '127.0.0.1', family: 'IPv4', internal: true }] }),
  }),
  path: pathModule,
  'path/posix': () => builtin('path'),
  perf_hooks: () => ({ performance: globalThis.performance }),
  querystring: () => borrowed(native.querystring, words('decode encode escape parse stringify unescape')),
  readline: () => ({ ...readlineModule(builtin), promises: builtin('readline/promises') }),
  'readline/promises': () => readlineModule(builtin),
  stream: () => builtin('buffer') && streamModule(),
  'stream/promises': () => Reflect.get(builtin('stream'), 'promises'),
  'stream/web': () => ({ ...streams(), ReadableStreamTee }),
  string_decoder: () => builtin('buffer') && require('string_decoder/'),
  timers: () => ({ ...timers, promises: timerPromises }),
  'timers/promises': () => timerPromises,
  tls: () => ({ connect: net().connectSecurely, rootCertificates: [] }),
  tty: () => ({ isatty: () => false }),
  url: () => ({
    ...legacyUrl(),
    URL,
    URLSearchParams,
    fileURLToPath: (url: unknown) => native.url.fileURLToPath(String(url), { windows: false }),
    pathToFileURL: (path: string) => new URL(`file://${native.path.resolve(FOLDER, path)}`),
  }),
  util: utilModule,
  v8: () => ({
    startupSnapshot: {
      ...stubs(
        'v8.startupSnapshot',
        'addDeserializeCallback addSerializeCallback setDeserializeMainFunction',
      ),
      isBuildingSnapshot: () => false,
    },
  }),
  // A program runs in its main thread, even if the simulator runs in a worker.
  worker_threads: () => ({
    isMainThread: true,
    threadId: 0,
    threadName: '',
    parentPort: null,
    workerData: null,
    resourceLimits: {},
    SHARE_ENV: Symbol.for('nodejs.worker_threads.SHARE_ENV'),
    markAsUncloneable() {},
    locks: Reflect.get(Reflect.get(globalThis, 'navigator'), 'locks'),
  }),
  'util/types': () => borrowed(native.util.types, Object.keys(native.util.types) as never[]),
  zlib: () => zlibModule(builtin),
};

const loaded = new Map<string, object>();

export function builtin(name: string): object {
  if (name === 'process') return globalThis.process;
  const known = loaded.get(name);
  if (known !== undefined) return known;
  const module = MODULES[name]?.() ?? {};
  loaded.set(name, module);
  return completed(module, native.exportsOf(name), name);
}

/** Adds the missing exports. Constants get their values, and functions become stubs. */
function completed(module: object, shape: Readonly<Record<string, unknown>>, path: string): object {
  for (const key in shape) {
    if (key in module) continue;
    const value = shape[key] as typeof shape | null;
    const name = `${path}.${key}`;
    if (value === null || typeof value !== 'object') Reflect.set(module, key, value ?? stub(name));
    else {
      const copy = () =>
        Array.isArray(value) ? JSON.parse(JSON.stringify(value)) : completed({}, value, name);
      defineLazy(module, key, copy, true);
    }
  }
  return module;
}
