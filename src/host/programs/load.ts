/** Loads a program or a driver, and presents it to the simulator as a model. */
import { createHash } from 'node:crypto';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { Script } from 'node:vm';
import { POSTGRES_LIBRARY } from '../../../models/kit/postgres-server.js';
import { cached } from '../../kernel/cached.js';
import { UsageError } from '../../kernel/thrown.js';
import type { AnyModel } from '../../model/model.js';
import type { Program } from '../../model/program.js';
import type { ModuleFile } from '../../scenario/source.js';
import { openServer } from '../postgres/open.js';
import { type Bundle, bundleOf } from './bundle.js';
import { languageOf } from './language.js';
import { openPackages } from './packages.js';
import { Process } from './process.js';
import { createWatch } from './realm.js';
import { PROGRAM_FILE } from './runtime/host.js';
import { Stacks } from './stacks.js';
import { wasiProgramOf } from './wasi/load.js';

/** Returns the model, or an error message. */
export function loadProgram({ path, url }: ModuleFile): AnyModel | string {
  try {
    return {
      name: path,
      about: 'A program.',
      source: path,
      leavesOut: 'the time that the code takes',
      params: {},
      program: programAt(url),
      // These are placeholders, which the simulator replaces; see `Programs.hosting`.
      init: () => undefined,
      on: {},
    };
  } catch (error) {
    if (error instanceof UsageError) return `cannot be loaded: ${error.message}`;
    throw error;
  }
}

function programAt(url: string): Program {
  const language = languageOf(fileURLToPath(url));
  return language === 'javascript' ? programOf(bundleOf(url)) : { ...wasiProgramOf(url, language), library };
}

const library: Program['library'] = (name) =>
  name === POSTGRES_LIBRARY ? openServer : createRequire(import.meta.url)(name);

/** Compiles the code once. All contexts share its bytecode. */
const programOf = cached((bundle: Bundle): Program => {
  const parameters = '__exports, __builtin, __metas, require, __required';
  const source = `(async function (${parameters}) {${bundle.isSloppy ? '' : '"use strict";'}\n${bundle.code}\n})`;
  const code = {
    bundle,
    script: compile(source),
    stacks: new Stacks(bundle),
    packages: openPackages(bundle.packages),
    namesTemporal: bundle.code.includes('Temporal'),
  };
  const hash = createHash('sha256').update(bundle.code).digest('hex').slice(0, 12);
  return {
    build: `bundle ${hash} on Node ${process.versions.node}`,
    start: (machine, files = {}) => new Process(machine, code, files),
    startOnStdio: (machine, streams, files = {}) => new Process(machine, code, files, streams),
    size: bundle.code.length,
    watch: createWatch(),
    library,
  };
});

function compile(source: string): Script {
  try {
    return new Script(source, { filename: PROGRAM_FILE, lineOffset: -1 });
  } catch (error) {
    throw new UsageError(`it is not valid as an ES module: ${(error as Error).message}`);
  }
}
