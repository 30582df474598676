/** Installs the packages of each folder on the command line, unless they were installed after its lock file changed. */
import { execSync } from 'node:child_process';
import { statSync } from 'node:fs';

const modifiedAtMs = (path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;

for (const folder of process.argv.slice(2)) {
  const installedAtMs = modifiedAtMs(`${folder}/node_modules/.package-lock.json`);
  if (installedAtMs >= modifiedAtMs(`${folder}/package-lock.json`)) continue;
  console.error(`Installing the packages of ${folder}/package.json.`);
  execSync('npm ci --no-audit --no-fund --loglevel error', { cwd: folder, stdio: 'inherit' });
}
