/**
 * Compares the wall-clock time of two workers with `--jobs 2`. The workers may take 1.15 times as long, and must
 * produce the same bytes.
 *
 *     npm run bench -- fleet [turns]
 *
 * Needs `redis-server` and two idle cores. Redis, the workers and the sender share them. Each turn has new workers, so
 * that their threads start and warm up within the measured time, like those of `--jobs`.
 */
import { spawnSync } from 'node:child_process';
import { CLI, withFleet } from './fleet/local.js';

const TARGET = 1.15;
const WORK = [
  ['sweep', 'scenarios/queueing/hockey-stick.yaml', '--runs', '12'],
  ['hunt', 'scenarios/consensus/raft-hunt.yaml', '--runs', '1000'],
];
const turns = Number(process.argv[2] ?? 2);

function timed(args: readonly string[]): { readonly seconds: number; readonly result: string } {
  const began = performance.now();
  const { stdout: result, stderr } = spawnSync(process.execPath, [CLI, ...args, '--json', '--no-report'], {
    encoding: 'utf8',
    maxBuffer: 1e9,
  });
  if (result === '') throw new Error(stderr); // the verdict does not matter
  return { seconds: (performance.now() - began) / 1000, result };
}

for (const args of WORK) {
  let ratio = 0;
  console.log(args.join(' '));
  for (let turn = 0; turn < turns; turn++)
    await withFleet(({ url, folder }) => {
      const threads = timed([...args, '--out', folder, '--jobs', '2']);
      const fleet = timed([...args, '--out', folder, '--on', url]);
      if (fleet.result !== threads.result) throw new Error('the results differ');
      ratio += fleet.seconds / threads.seconds / turns;
      console.log(`  --jobs 2 ${threads.seconds.toFixed(1)} s, two workers ${fleet.seconds.toFixed(1)} s`);
    });
  console.log(`  mean ratio ${ratio.toFixed(2)}, at most ${TARGET} is wanted; the same bytes`);
  if (ratio > TARGET) process.exitCode = 1;
}
