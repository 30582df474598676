/** `require` for the names that the bundler could not resolve: computed names, absent packages and native addons. */
import { atBorder, callSites, native, system, unsupported, withCode } from '../border.js';
import type { Loaders } from '../host.js';

const pathOf = (name: unknown): string =>
  String(name).startsWith('file:')
    ? native.url.fileURLToPath(String(name), { windows: false })
    : String(name);

const parsed = new Map<string, unknown>();
/** The bundle sets this before the program starts. */
export const required: { loaders?: () => Loaders } = {};

/** Without `from`, names are relative to the file that makes the call. */
export function createRequire(builtin: (name: string) => unknown, from?: unknown) {
  function resolve(given: string): string {
    const name = pathOf(given);
    if (native.isBuiltin(name)) return name;
    if (system.missing.includes(name)) throw notFound(name);
    const caller = from === undefined ? system.fileOf(callSites()) : pathOf(from);
    const path = atBorder(() => system.files.resolve(name, caller));
    if (path !== undefined) return path;
    // The program's own modules are not among its files, so they may exist nevertheless.
    const own = native.path.resolve(native.path.dirname(caller), name);
    if (/^[./#]/.test(name) && !own.includes('/node_modules/')) return own;
    throw notFound(name);
  }
  function load(name: string): unknown {
    if (native.isBuiltin(name)) return builtin(name.replace('node:', ''));
    const bundled = required.loaders?.()[`${name} from ${pathOf(from)}`];
    // A listed JSON file takes precedence over the bundled one.
    if (bundled && !name.endsWith('.json')) return bundled();
    const path = String(name).endsWith('.node') ? name : resolve(name);
    if (String(path).endsWith('.node')) return loadAddon(name);
    const entry = path.endsWith('.json') ? system.files.lookUp(path) : undefined;
    if (entry?.kind !== 'file') return bundled ? bundled() : unsupported(`a computed name to load ${name}`);
    if (!parsed.has(path)) parsed.set(path, JSON.parse(native.Buffer.from(entry.bytes, 'latin1').toString()));
    return parsed.get(path);
  }
  return Object.assign(load, { resolve, cache: {}, extensions: {} });
}

const notFound = (name: string) => withCode(new Error(`Cannot find module '${name}'`), 'MODULE_NOT_FOUND');

function loadAddon(name: string): never {
  const message = `Cannot load the native addon ${name}`;
  system.lacksAddon(name, message, callSites());
  throw withCode(new Error(message), 'ERR_DLOPEN_FAILED');
}
