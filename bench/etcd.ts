/**
 * Compares predictions of `like: etcd@3.4` with a real etcd of three members.
 *
 *     npm run bench -- etcd             prints the stored predictions and measurements, and the results of the current model
 *     npm run bench -- etcd --predict   stores the predictions for the experiments that have none
 *     npm run bench -- etcd --measure   measures again, which needs etcd and strace, and takes about ten minutes
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { measured } from './etcd/cluster.js';
import { EXPERIMENTS, type Experiment, median, type Run } from './etcd/experiments.js';
import { simulated } from './etcd/model.js';

const PREDICTED = 'bench/etcd/predicted.json';
const MEASURED = 'bench/etcd/measured.json';
const SEEDS = 21;
const REAL_RUNS = 5;

/** The least, the median and the greatest value of the runs. */
type Values = Record<string, readonly [number, number, number]>;

const read = (file: string): Record<string, Values> =>
  existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
const write = (file: string, data: object) => writeFileSync(file, `${JSON.stringify(data, undefined, 2)}\n`);

const valuesOf = ({ values }: Experiment, runs: readonly Run[]): Values =>
  Object.fromEntries(
    Object.entries(values).map(([name, value]) => {
      const all = runs.map((run) => Math.round(value.of(run)));
      return [name, [Math.min(...all), median(all), Math.max(...all)]];
    }),
  );

console.log(
  '| Experiment | Value | First prediction | Current model | etcd | First prediction holds |\n|---|---|---|---|---|---|',
);
for (const [title, experiment] of Object.entries(EXPERIMENTS)) {
  const current = valuesOf(
    experiment,
    Array.from({ length: SEEDS }, (_, seed) => simulated(experiment, seed)),
  );
  if (process.argv.includes('--predict')) write(PREDICTED, { [title]: current, ...read(PREDICTED) });
  if (process.argv.includes('--measure')) {
    const runs: Run[] = [];
    while (runs.length < REAL_RUNS) runs.push(await measured(experiment));
    const [version] = execFileSync('etcd', ['--version'], { encoding: 'utf8' }).split('\n');
    write(MEASURED, { ...read(MEASURED), version, [title]: valuesOf(experiment, runs) });
  }
  for (const [name, { slack }] of Object.entries(experiment.values)) {
    const [first, real] = [PREDICTED, MEASURED].map((file) => read(file)[title]?.[name]);
    const holds =
      first && real && (Math.abs(first[1] - real[1]) <= Math.max(slack, 0.3 * real[1]) ? 'yes' : '**no**');
    const cells = [
      title,
      name,
      first?.[1],
      current[name]![1],
      real && `${real[1]} (${real[0]} to ${real[2]})`,
      holds,
    ];
    console.log(`| ${cells.join(' | ')} |`);
  }
}
