/**
 * Runs `npm test` stage by stage, and prints its CPU time by stage, by folder and for the slowest files. Linux only.
 *
 *     npm run campaign -- test-cpu                       everything; remove `dist` first to include a full build
 *     npm run campaign -- test-cpu test/analysis/check   only these tests, the slow ones too
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { cpuSeconds } from '../support/cpu-seconds.mjs';

const SLOWEST = 20;
const LOG = resolve('out/test-cpu.tsv');

const { scripts } = JSON.parse(readFileSync('package.json', 'utf8'));
const all = scripts.test.split(' && ');
const only = process.argv.slice(2).join(' ');
const commands = only === '' ? all : [`${scripts.only.split(' && ').at(-1)} ${only}`];

mkdirSync('out', { recursive: true });
writeFileSync(LOG, '');
const stages = commands.map((command) => {
  const before = cpuSeconds();
  const { status } = spawnSync(command, {
    shell: true,
    stdio: 'inherit',
    env: { ...process.env, CPU_LOG: LOG },
  });
  if (status !== 0) process.exitCode = 1;
  const [name] = command.replace('npm run -s ', '').split(' ');
  return [status === 0 ? name : `${name} (FAILED)`, cpuSeconds() - before];
});

const files = [...readFileSync(LOG, 'utf8').matchAll(/^(.+)\t(.+)$/gm)].map(([, path, seconds]) => [
  relative('test', path),
  Number(seconds),
]);
const folders = new Map();
for (const [path, seconds] of files) {
  const [folder] = path.split('/');
  folders.set(folder, (folders.get(folder) ?? 0) + seconds);
}

const sorted = (rows) => [...rows].sort((a, b) => b[1] - a[1]);
print('slowest files', sorted(files).slice(0, SLOWEST));
print('folder', sorted(folders));
print('stage', stages);
console.log(`\n${(cpuSeconds() / 60).toFixed(1)} CPU minutes in all`);

function print(title, rows) {
  console.log(`\n  CPU s  ${title}`);
  for (const [name, seconds] of rows) console.log(`${seconds.toFixed(1).padStart(7)}  ${name}`);
}
