/** Reads the user's modules, with every file that they import by a relative path. */

import { readFileSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { init, parse } from 'es-module-lexer';
import type { ModuleFile } from '../../scenario/source.js';
import { typeScriptNames } from './typescript-hooks.js';

/** Returns the texts by absolute path. */
export async function moduleSources(modules: readonly ModuleFile[]): Promise<Map<string, string>> {
  await init();
  const texts = new Map<string, string>();
  for (const { url } of modules) collect(fileURLToPath(url), texts);
  return texts;
}

function collect(file: string, texts: Map<string, string>): void {
  if (texts.has(file)) return;
  const text = readFileSync(file, 'utf8');
  texts.set(file, text);
  const [imports] = parse(text, file);
  for (const found of imports) {
    const name = 'specifier' in found ? found.specifier : undefined;
    if (!name?.startsWith('.')) continue;
    const sources = /\.m?ts$/.test(file) ? typeScriptNames(name).filter((each) => /\.m?ts$/.test(each)) : [];
    // An import of types, or one that is never executed, need not have a file.
    const imported = [...sources, name].map((each) => resolve(dirname(file), each)).find(isFile);
    if (imported !== undefined) collect(imported, texts);
  }
}

const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;
