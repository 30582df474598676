/**
 * Times the exhaustive search of CASPaxos against Spin, on an equivalent model in Promela. It needs `spin` and `cc`.
 *
 *     npm run bench -- exhaustive
 */
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { HuntResult } from '../src/analysis/results/hunt.js';
import { measureNode } from './process.js';

const FOLDER = resolve('bench/exhaustive');

/** The model's path is relative to the scenario, which is saved in a temporary folder. */
const SCENARIO = `
duration: 1s
nodes:
  db: { model: ../../../../..${FOLDER}/caspaxos.ts, count: 3, disk: { onCrash: lose } }
clients:
  app:
    count: 2
    target: db
    schedule:
      - { at: 10ms, client: 1, f: cas, key: 0, value: [null, 1], to: db/1 }
      - { at: 30ms, client: 2, f: cas, key: 0, value: [null, 2], to: db/3 }
expect: [linearizable(app)]
hunt:
  exhaustive: { operations: 2, crashes: 1, overtakes: unlimited }
`;

interface Timed {
  readonly holds: boolean;
  readonly states: number;
  readonly seconds: number;
}

function byForetell(isFlawed: boolean): Timed {
  const flaw = `nodes.db.params.bug=${isFlawed ? 'unsynced-promise' : 'none'}`;
  const args = [
    'hunt',
    'scenario.yaml',
    '--exhaustive',
    '--set',
    flaw,
    '--json',
    '--no-report',
    '--no-shrink',
  ];
  const { stdout, clockMs } = measureNode([resolve('dist/bundle/cli.js'), ...args], {
    scenario: SCENARIO,
    isPinned: false,
  });
  const { verdict, exhaustive } = JSON.parse(stdout) as HuntResult;
  const { finished, unfinished } = exhaustive!.searches[0]!;
  const states = Math.max(...(isFlawed ? unfinished : finished).map((each) => each.states));
  return { holds: verdict === 'pass', states, seconds: clockMs / 1000 };
}

/** The time of the verifier, without its compilation. */
function bySpin(isFlawed: boolean): Timed & { readonly compiling: number } {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'foretell-spin-'));
  const run = (program: string, ...args: string[]) => {
    const began = performance.now();
    const output = execFileSync(program, args, { cwd: folder.path, encoding: 'utf8' });
    return { output, seconds: (performance.now() - began) / 1000 };
  };
  copyFileSync(join(FOLDER, 'caspaxos.pml'), join(folder.path, 'model.pml'));
  const translated = run('spin', ...(isFlawed ? ['-DUNSYNCED'] : []), '-a', 'model.pml');
  const compiled = run('cc', '-O2', '-DSAFETY', '-DHC4', '-w', '-o', 'pan', 'pan.c');
  const { output, seconds } = run('./pan', '-E', '-w24');
  const states = Number(/(\S+) states, stored/.exec(output)![1]);
  return {
    holds: output.includes('errors: 0'),
    states,
    seconds,
    compiling: translated.seconds + compiled.seconds,
  };
}

const cells = ({ holds, states, seconds }: Timed) =>
  `${holds ? 'holds' : 'fails'} | ${states} | ${seconds.toFixed(2)}`;

console.log(
  '| model | Foretell | states | s | Spin | states | s | s to compile | ratio |\n|---|---|--:|--:|---|--:|--:|--:|--:|',
);
for (const isFlawed of [false, true]) {
  const [ours, theirs] = [byForetell(isFlawed), bySpin(isFlawed)];
  const ratio = (ours.seconds / theirs.seconds).toFixed(2);
  console.log(
    `| ${isFlawed ? 'unsynced promise' : 'correct'} | ${cells(ours)} | ${cells(theirs)} | ${theirs.compiling.toFixed(2)} | ${ratio} |`,
  );
  if (ours.holds === isFlawed || theirs.holds === isFlawed) process.exitCode = 1;
}
