/**
 * The elapsed time from the command to the shrunk counterexample for each file in `scenarios/sql`, in this build and in that
 * of another commit. It needs an idle machine.
 *
 *     npm run bench -- sql-hunts [NAME ...] [--commit HEAD | --checkout FOLDER] [--seed 1]
 *
 * Each build hunts its own copy of the files, with default options but without the search for a remedy.
 */
import { readdirSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { HuntResult } from '../src/analysis/results/hunt.js';
import { buildOf } from './beside/build.js';
import { measureNode } from './process.js';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    commit: { type: 'string', default: 'HEAD' },
    checkout: { type: 'string' },
    seed: { type: 'string', default: '1' },
  },
});
const roots = { old: resolve(values.checkout ?? dirname(buildOf(values.commit, resolve()))), new: resolve() };
const all = readdirSync('scenarios/sql').flatMap((file) =>
  file.endsWith('.yaml') ? basename(file, '.yaml') : [],
);
const totalMs = { old: 0, new: 0 };
const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`;

for (const name of positionals.length > 0 ? positionals : all)
  for (const side of ['old', 'new'] as const) {
    const args = [
      'hunt',
      `${roots[side]}/scenarios/sql/${name}.yaml`,
      '--seed',
      values.seed,
      '--no-advice',
      '--json',
    ];
    const { clockMs, stdout } = measureNode([`${roots[side]}/dist/bundle/cli.js`, ...args], {
      isPinned: false,
    });
    const { after, tried, finished } = (JSON.parse(stdout) as HuntResult).failures[0]!.minimal!;
    totalMs[side] += clockMs;
    const size = `faults ${after.faults}, operations ${after.operations}, nodes ${after.nodes}`;
    console.log(
      `${name.padEnd(18)} ${side}: ${seconds(clockMs)}, ${tried} runs, ${size}${finished ? '' : ', unfinished'}`,
    );
  }
console.log(
  `old ${seconds(totalMs.old)}, new ${seconds(totalMs.new)}, ratio ${(totalMs.new / totalMs.old).toFixed(2)}`,
);
