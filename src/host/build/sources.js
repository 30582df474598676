/** Lists the files from which the project is built. */
import { readdirSync } from 'node:fs';

/** Folders with installed packages or with output. */
const SKIPPED = ['node_modules', 'out', 'gallery'];

const filesIn = (folder) =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (!entry.isDirectory()) return path;
    return SKIPPED.includes(entry.name) ? [] : filesIn(path);
  });

/** Paths relative to the root of the repository, which must be the working directory. */
export const sourceFiles = () => ['src', 'models', 'reports', 'bench'].flatMap(filesIn);
