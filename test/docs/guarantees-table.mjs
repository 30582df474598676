/**
 * Prints the table of docs/components/replication.md, from the built package:
 *
 *     node test/docs/guarantees-table.mjs                                   the whole table
 *     node test/docs/guarantees-table.mjs 'leader async' 'R+W>N LWW'        only the rows of these modes
 *
 * A cell names the conditions that broke a guarantee, each with an example seed: `P1` is the partition, seed 1.
 */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const FILE = 'scenarios/replication/guarantees.yaml';

const CONDITIONS = 'condition=healthy,partition,crash,skew';

function cellOf(expectation, points, conditions) {
  const found = points.map(({ informational }) => informational.find(({ text }) => text === expectation));
  if (found.every(({ finding }) => finding === 'not checked')) return '–';
  const broken = found.flatMap(({ finding, seeds }, i) =>
    finding === 'pass' ? [] : [`${conditions[i][0].toUpperCase()}${finding === 'fail' ? seeds[0] : '?'}`],
  );
  return broken.length === 0 ? '✓' : broken.join(' ');
}

/** The p99 of reads and writes without faults, and the share of operations that succeeded during the partition. */
function costs([healthy, partition]) {
  const value = ({ rows }, metric, operation, quantile) =>
    rows.find((row) => row.metric === metric && row.operation === operation && row.quantile === quantile)
      .value;
  const ms = (operation) => `${value(healthy, 'latency', operation, 0.99).toFixed(0)} ms`;
  return [ms('read'), ms('write'), `${(100 * value(partition, 'availability', 'all')).toFixed(0)} %`];
}

const modes = process.argv.slice(2);
const some =
  modes.length === 0 ? [] : ['--set', `mode=${modes.join(',')}`, '--set', CONDITIONS, '--jobs', '1'];
const args = [
  'dist/bundle/cli.js',
  'sweep',
  FILE,
  ...some,
  '--json',
  '--no-report',
  '--out',
  'out/guarantees',
];
const text = execFileSync(process.execPath, args, { cwd: ROOT, encoding: 'utf8', maxBuffer: 2 ** 28 });
const { parameters, points } = JSON.parse(text);
const [mode, condition] = ['mode', 'condition'].map((name) =>
  parameters.findIndex(({ path }) => path === name),
);
const conditions = parameters[condition].values.map((value) => value.text);
parameters[mode].values.forEach(({ text: name }, i) => {
  const own = conditions.map((_, j) => points.find(({ at }) => at[mode] === i && at[condition] === j));
  const expectations = own[0].informational.map(({ text: expectation }) =>
    cellOf(expectation, own, conditions),
  );
  console.log(`| ${[name, ...expectations, ...costs(own)].join(' | ')} |`);
});
