/**
 * Checks that the oldest and the newest supported release of Node give the same results for the same scenarios and seeds.
 *
 *     npm run campaign -- node-versions
 *     npm run campaign -- node-versions programs   (only the paths that contain this text, compared with the running version)
 *
 * The npm package `node` provides the releases. Each runs `golden-digests.mjs` on the built package and prints its actual
 * version number. Its digests are compared with `golden/digests.txt`. `golden.test.ts` does that for the running version.
 * Each release must also load a model and a plugin that are written in TypeScript. An older one must be told that it is too old.
 */
import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { runTypeScriptModel } from './typescript-model.mjs';

const RELEASES = { oldest: '26.0.0', newest: 'latest', refused: '20' };
const SUPPORTED = ['oldest', 'newest'];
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
const packages = Object.entries(RELEASES).map(([name, release]) => `${name}@npm:node@${release}`);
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

const nodeOf = (name) => join(folder, `node_modules/${name}/bin/node`);
const outputs = await Promise.all(SUPPORTED.map((name) => outputOf(nodeOf(name))));

let failed = 0;
for (const [i, name] of SUPPORTED.entries()) {
  const [version, ...digests] = outputs[i].split('\n');
  const right = name === 'newest' || version === `v${RELEASES[name]}`;
  const same = digests.join('\n') === golden;
  if (!right) console.error(`expected Node ${RELEASES[name]}, but its version is ${version}`);
  if (!same)
    console.error(`Node ${version} gives other digests:\n${digests.join('\n')}\nexpected:\n${golden}`);
  const [alone, threaded] = runTypeScriptModel(nodeOf(name));
  const typed = alone.verdict === 'pass' && alone.digest === threaded.digest;
  if (!typed) console.error(`Node ${version} does not run the TypeScript model correctly`);
  if (right && same && typed)
    console.log(`Node ${version}: the golden digests are the same, and TypeScript models run`);
  else failed++;
}

const cli = fileURLToPath(new URL('../../dist/bundle/cli.js', import.meta.url));
const { status, stderr } = spawnSync(nodeOf('refused'), [cli, '--version'], { encoding: 'utf8' });
if (status === 64 && stderr.startsWith('foretell: needs Node 26 or later'))
  console.log(`Node ${RELEASES.refused} is refused`);
else {
  console.error(`Node ${RELEASES.refused} ends with ${status}: ${stderr}`);
  failed++;
}
console.log(`${Object.keys(RELEASES).length - failed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
