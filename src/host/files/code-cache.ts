/**
 * Loads the chunks of the bundle (`build/bundle.js`) with V8's code cache, so that a command compiles them only once.
 *
 * Chunks are CommonJS, because Node's cache for ES modules omits the functions that are compiled when they first run.
 * The cache contains executable code, so it is stored next to the bundle with the same permissions. If that folder is
 * read-only, commands just start more slowly.
 */
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';

const require = createRequire(import.meta.url);
// `node:fs` is loaded with `require`, because importing it would also load its streams and promises.
const fs: typeof import('node:fs') = require('node:fs');
const { Script }: typeof import('node:vm') = require('node:vm');

const BUNDLE = fileURLToPath(new URL('.', import.meta.url));
const CACHE = fileURLToPath(new URL('../cache/', import.meta.url));
/** The code cache is not saved after an exit code of 64 or more, because the command ended before most code had run. */
const EXIT_EARLY = 64;

const loaded = new Map<string, unknown>();
/** Compiled chunks, by the name of their file in the cache. */
const scripts = new Map<string, import('node:vm').Script>();
let folder: string | undefined;
let isComplete = true;

/**
 * Enables the code cache. If the cache lacks a chunk, all loaded chunks are saved at exit, including the compiled code
 * of the functions that have run by then.
 *
 * @param name the name of the entry point; commands and threads have separate caches, as they run different functions
 */
export function useCache(name: string): void {
  if (folder !== undefined) return;
  folder = `${CACHE}${process.version}-${process.arch}-${name}`;
  process.once('exit', (code) => {
    if (!isComplete && code < EXIT_EARLY) save(folder!);
  });
}

/**
 * Evaluates a chunk, and returns its exports.
 *
 * @param packages the ES modules that the chunk needs, by name; a CommonJS chunk cannot import them itself
 */
export function evaluate(chunk: string, packages: Readonly<Record<string, unknown>> = {}): unknown {
  const filename = `${BUNDLE}${chunk}`;
  // The key includes the modification time, because V8 itself checks only that the source has the same length.
  const key = `${chunk}-${fs.statSync(filename).mtimeMs}`;
  const source = `(function (exports, require, importModule, moduleUrl) {${fs.readFileSync(filename, 'utf8')}\n})`;
  const script = new Script(source, { filename, ...cached(key) });
  if (script.cachedDataRejected !== false) isComplete = false;
  scripts.set(key, script);
  const exports = {};
  loaded.set(`./${chunk}`, exports); // chunks may require each other
  const needed = (name: string) => packages[name] ?? load(name);
  // `import()` throws inside a script that came from the cache, so an import function is passed in.
  script.runInThisContext()(exports, needed, (name: string) => import(name), import.meta.url);
  return { ...exports }; // plain properties are faster than getters
}

function load(name: string): unknown {
  if (!loaded.has(name)) loaded.set(name, name.startsWith('./') ? evaluate(name.slice(2)) : require(name));
  return loaded.get(name);
}

function cached(key: string): { readonly cachedData?: Buffer } {
  try {
    return folder === undefined ? {} : { cachedData: fs.readFileSync(`${folder}/${key}`) };
  } catch {
    return {};
  }
}

function save(to: string): void {
  // Renaming is atomic, so other processes never read half a file.
  const draft = `${to}/draft-${process.pid}-${process.hrtime.bigint()}`;
  try {
    fs.mkdirSync(to, { recursive: true });
    for (const [key, script] of scripts) {
      fs.writeFileSync(draft, script.createCachedData());
      fs.renameSync(draft, `${to}/${key}`);
    }
  } catch {
    // Ignore the error: the folder is read-only, or the disk is full.
  }
}
