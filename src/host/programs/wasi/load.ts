/** Loads a WASI module, or builds one from Go source. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { getEnvironmentData, setEnvironmentData, threadId } from 'node:worker_threads';
import { UsageError } from '../../../kernel/thrown.js';
import type { Program } from '../../../model/program.js';
import { createWatch } from '../realm.js';
import { buildGo } from './go.js';
import { type Compiled, WasiProcess } from './process.js';
import { type Module, wasm } from './webassembly.js';

/** A file with this suffix holds a module in Base64, as it is sent to another machine. */
export const MODULE_SUFFIX = '.wasm.base64';

interface Loaded extends Compiled {
  readonly bytes: Uint8Array;
  readonly hash: string;
  readonly thread: number;
}

export function wasiProgramOf(url: string, language: 'go' | 'wasm'): Omit<Program, 'library'> {
  const loaded = moduleOf(url, language);
  return {
    build: `module ${loaded.hash}`,
    size: loaded.bytes.length,
    startOnStdio: (machine, streams, files = {}) => new WasiProcess(machine, streams, loaded, files),
    watch: createWatch(),
  };
}

/** Worker threads inherit the module, so that it is built once, and they share its machine code. */
export function moduleOf(url: string, language: 'go' | 'wasm'): Loaded {
  const isGoSource = language === 'go';
  const known = getEnvironmentData(url) as Loaded | undefined;
  if (known !== undefined && known.thread !== threadId) return known;
  const file = fileURLToPath(url);
  const content = isGoSource ? buildGo(file) : readFileSync(file);
  const bytes = file.endsWith(MODULE_SUFFIX) ? Buffer.from(content.toString(), 'base64') : content;
  const hash = createHash('sha256').update(bytes).digest('hex').slice(0, 12);
  if (known?.hash === hash) return known;
  const loaded = { ...compile(bytes, isGoSource), bytes, hash, thread: threadId };
  setEnvironmentData(url, loaded);
  return loaded;
}

const TARGETS = 'build it with GOOS=wasip1 GOARCH=wasm, or for the target wasm32-wasip1';

function compile(bytes: Uint8Array, isGoSource: boolean): Compiled {
  let module: Module;
  try {
    module = new wasm.Module(bytes);
  } catch (error) {
    const hint = isGoSource ? 'is this the folder of the package main?' : TARGETS;
    throw new UsageError(`it is no module of WASI preview 1 (${(error as Error).message}); ${hint}`);
  }
  const { imports, exports, customSections } = wasm.Module;
  const foreign = imports(module).find((each) => each.module !== 'wasi_snapshot_preview1');
  if (foreign !== undefined)
    throw new UsageError(
      `it imports ${foreign.module}.${foreign.name}, which is not in WASI preview 1; ${TARGETS}, without threads`,
    );
  const missing = ['_start', 'memory'].find((name) => !exports(module).some((each) => each.name === name));
  if (missing !== undefined)
    throw new UsageError(`it exports no ${missing}; build a command, and not a library`);
  const producers = customSections(module, 'producers').map((each) => Buffer.from(each).toString('latin1'));
  return { module, isGo: producers.some((each) => each.includes('Go cmd/compile')) };
}
