/** Loads a mutant: a temporary copy of the build, or of the programs, in which one source file is patched. */
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { transformSync } from 'rolldown/utils';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

const PROGRAMS = 'test/zoo/programs';

/**
 * Loads the mutant's models and hunt functions. The path of its scenario is relative to `root`. Call `remove` to delete
 * the temporary copy.
 */
export async function loadMutant(mutant) {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-zoo-'));
  const dist = join(folder, 'dist');
  const remove = () => rmSync(folder, { recursive: true, force: true });
  try {
    writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
    symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'));
    const text = readFileSync(join(ROOT, mutant.file), 'utf8').replace(mutant.find, () => mutant.replace);
    if (mutant.file.startsWith(PROGRAMS)) {
      cpSync(join(ROOT, PROGRAMS), join(folder, PROGRAMS), { recursive: true });
      writeFileSync(join(folder, mutant.file), text);
      return { ...(await loadParts()), root: folder, remove };
    }
    mkdirSync(join(dist, 'models'), { recursive: true });
    // Folders that may import the patched file are copied. All others are symbolic links to the build.
    const [part, family] = mutant.file.split('/');
    const isWide = part === 'src' || SHARED.includes(family);
    share('src', part === 'src', dist);
    share('reports', false, dist);
    for (const entry of readdirSync(join(ROOT, 'dist/models')))
      share(join('models', entry), isWide || entry === family || entry.startsWith('index.'), dist);
    writeFileSync(join(dist, mutant.file.replace(/\.ts$/, '.js')), transpiled(text, mutant.file));
    return { ...(await loadParts(dist)), root: ROOT, remove };
  } catch (error) {
    remove();
    throw error;
  }
}

/** Families of models that other families import. */
const SHARED = ['kit', 'clocks'];

function share(entry, isCopied, dist) {
  const from = join(ROOT, 'dist', entry);
  const to = join(dist, entry);
  if (isCopied) cpSync(from, to, { recursive: true, filter: (path) => !path.endsWith('.d.ts') });
  else symlinkSync(from, to);
}

/** Loads the models and the hunt functions from a build. */
export async function loadParts(dist = join(ROOT, 'dist')) {
  const load = (path) => import(pathToFileURL(join(dist, path)).href);
  const { builtinFamilies: families, builtinModels } = await load('models/index.js');
  const { runCase } = await load('src/experiment/hunt/case.js');
  const { generateScenario } = await load('src/experiment/hunt/generate.js');
  const { minimise } = await load('src/experiment/hunt/minimal.js');
  const models = new Map(builtinModels.map((model) => [model.name, model]));
  return { models, families, runCase, generateScenario, minimise };
}

function transpiled(text, file) {
  const { code, errors } = transformSync(file, text);
  if (errors.length > 0) throw errors[0];
  return code;
}
