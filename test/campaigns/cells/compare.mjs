/**
 * Compares the p99, the verdict and the size that cells give with runs at full size, on 40 generated systems.
 *
 *     npm run campaign -- cells [INDEX...]
 *
 * A size is within 10 % if the full system meets its bound with a tenth more nodes, and misses it with a tenth fewer.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { scaleOf } from '../../../dist/src/experiment/run/cell.js';
import { runProcedureHere } from '../../../dist/src/experiment/run-one.js';
import { chooseTimes } from '../../../dist/src/experiment/verdict/times/horizon.js';
import { trialOf } from '../../../dist/src/experiment/verdict/trials.js';
import { loadScenario } from '../../../dist/src/host/testing/index.js';
import { partOf } from '../../support/part.mjs';
import { systemOf } from './systems.mjs';

const SYSTEMS = 40;
const MISSES_MAX = 4;
const FOLDER = 'out/cells';
const CLI = new URL('../../../dist/bundle/cli.js', import.meta.url).pathname;

function foretell(...args) {
  const options = ['--jobs', '1', '--no-advice', '--no-report', '--json', '--out', FOLDER];
  return JSON.parse(
    spawnSync('node', [CLI, ...args, ...options], { encoding: 'utf8', maxBuffer: 1e8 }).stdout,
  );
}

/** The p99 of two runs at full size with other seeds, as a multiple of the bound. */
async function useAtFullSize(file, warmUp, count) {
  const { scenario, models } = await loadScenario(file, {
    set: { scaleDown: '1', warmUp, 'nodes.api.count': String(count) },
  });
  const timed = runProcedureHere(chooseTimes(scenario, models), models);
  if (scaleOf(timed)) throw new Error('expected the full size');
  return useOf(runProcedureHere(trialOf(timed, models, ['101', '102']), models).evaluator.expectations());
}

const useOf = ([{ metric }]) => (metric.value ?? Infinity) / metric.bound;
const factorOf = (period) => Number((period?.cell?.factor ?? 1).toFixed(1));

async function compare(index) {
  const { name, count, text } = systemOf(index);
  const file = `${FOLDER}/${index}.yaml`;
  writeFileSync(file, text);
  const run = foretell('run', file);
  const fullUse = (nodes) => useAtFullSize(file, `${run.period.warmUp_s}s`, nodes);
  const [own, full] = [useOf(run.expectations), await fullUse(count)];
  const { answer } = foretell('size', file, '--vary', 'nodes.api.count');
  const size = answer?.number;
  const [fewer, same, more] = size
    ? [await fullUse(Math.ceil(size / 1.1) - 1), await fullUse(size), await fullUse(Math.floor(size / 0.9))]
    : [undefined, undefined, await fullUse(3 * count)];
  return {
    index,
    name,
    verdict: run.verdict,
    factors: [run.period, answer?.period].map(factorOf),
    p99Error: own === full ? 0 : Number((own / full - 1).toFixed(3)),
    size,
    uses: [fewer, same, more].map((each) => each?.toFixed(2)).join(' '),
    isClose: (own === full || Math.abs(own / full - 1) <= 0.1) && (size ? fewer > 1 && more < 1 : more > 1),
    isWrongPass: (run.verdict === 'pass' && full > 1.1) || same > 1.1,
  };
}

mkdirSync(FOLDER, { recursive: true });
const given = process.argv.slice(2).map(Number);
const results = [];
for (const index of given.length > 0 ? given : partOf([...Array(SYSTEMS).keys()])) {
  results.push(await compare(index));
  console.log(JSON.stringify(results.at(-1)));
}
const misses = results.filter(({ isClose }) => !isClose).length;
const wrong = results.filter(({ isWrongPass }) => isWrongPass).length;
console.log(`${results.length - misses} of ${results.length} are within 10 %, and ${wrong} pass wrongly`);
process.exitCode = Number(misses > MISSES_MAX || wrong > 0);
