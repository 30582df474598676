/**
 * Checks that every supported Node version gives the same results for the same scenarios and seeds.
 *
 *     npm run campaign -- node-versions
 *     npm run campaign -- node-versions programs   (only the paths that contain this text, compared with the running version)
 *
 * The npm package `node` provides the versions other than the running one. Each version runs `golden-digests.mjs` on
 * the built package and prints its actual version number. Its digests are compared with `golden/digests.txt`.
 * `golden.test.ts` does that for the running version.
 * Each version must also load a model and a plugin that are written in TypeScript.
 */
import { execFile, execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { runTypeScriptModel } from './typescript-model.mjs';

const MAJORS = [20, 22, 24, 26];
const OTHERS = MAJORS.filter((major) => !process.version.startsWith(`v${major}.`));
const INSTALL_MS = 240_000;
const script = fileURLToPath(new URL('golden-digests.mjs', import.meta.url));
const only = process.argv.slice(2);
const outputOf = async (node) => (await promisify(execFile)(node, [script, ...only])).stdout;
const golden =
  only.length === 0
    ? readFileSync(new URL('../golden/digests.txt', import.meta.url), 'utf8')
    : (await outputOf(process.execPath)).replace(/.*\n/, '');
if (golden === '') throw new Error(`no scenario matches ${only}`);

// Installs outside this package, and without the environment that `npm run` sets. The package `node` starts its own npm
// to install the binary for this machine, and that npm must use the folder below as its project.
const folder = mkdtempSync(join(tmpdir(), 'foretell-nodes-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
writeFileSync(join(folder, 'package.json'), '{ "private": true }\n');
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^npm_|^INIT_CWD$/i.test(name)),
);
const packages = OTHERS.map((major) => `node${major}@npm:node@${major}`);
const npm = [
  'install',
  '--no-save',
  '--no-package-lock',
  '--no-audit',
  '--no-fund',
  '--loglevel=error',
  ...packages,
];
execFileSync('npm', npm, { cwd: folder, env, stdio: ['ignore', 'ignore', 'inherit'], timeout: INSTALL_MS });

const nodes = MAJORS.map((major) =>
  OTHERS.includes(major) ? join(folder, `node_modules/node${major}/bin/node`) : process.execPath,
);
const outputs = await Promise.all(nodes.map((node) => node !== process.execPath && outputOf(node)));

let failed = 0;
for (const [i, major] of MAJORS.entries()) {
  const node = nodes[i];
  const [version, ...digests] = (outputs[i] || process.version).split('\n');
  const right = new RegExp(`^v${major}\\.`).test(version);
  const same = !outputs[i] || digests.join('\n') === golden;
  if (!right) console.error(`expected Node ${major}, but its version is ${version}`);
  if (!same)
    console.error(`Node ${version} gives other digests:\n${digests.join('\n')}\nexpected:\n${golden}`);
  const [alone, threaded] = runTypeScriptModel(node);
  const typed = alone.verdict === 'pass' && alone.digest === threaded.digest;
  if (!typed) console.error(`Node ${version} does not run the TypeScript model correctly`);
  if (right && same && typed)
    console.log(
      `Node ${version}: ${outputs[i] ? 'the golden digests are the same, and ' : ''}TypeScript models run`,
    );
  else failed++;
}
console.log(`${MAJORS.length - failed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
