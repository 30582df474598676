/**
 * Compares the p99, the verdict and the size that cells give with runs at full size, on 40 generated systems.
 *
 *     npm run campaign -- cells [INDEX...]
 *
 * A size is within 10 % if the full system meets its bound with a tenth more nodes, and misses it with a tenth fewer.
 * A system for which `run` chooses the full size has no cell to compare, and is only counted.
 */
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { scaleOf } from '../../../dist/src/experiment/run/cell.js';
import { runOne, runProcedureHere } from '../../../dist/src/experiment/run-one.js';
import { chooseTimes } from '../../../dist/src/experiment/verdict/times/horizon.js';
import { trialOf } from '../../../dist/src/experiment/verdict/trials.js';
import { loadScenario } from '../../../dist/src/host/testing/index.js';
import { partOf } from '../../support/part.mjs';
import { systemOf } from './systems.mjs';

const SYSTEMS = 40;
const MISSES_MAX = 4;
const FOLDER = 'out/cells';
const CLI = new URL('../../../dist/bundle/cli.js', import.meta.url).pathname;

/** Returns the result, or `{ why }` as soon as `run` has chosen the full size. */
function foretell(...args) {
  const options = ['--jobs', '1', '--no-advice', '--no-report', '--json', '--out', FOLDER];
  return new Promise((resolve) => {
    const child = execFile('node', [CLI, ...args, ...options], { maxBuffer: 1e8 }, (_, stdout) => {
      if (!child.killed) resolve(JSON.parse(stdout));
    });
    child.stderr.on('data', (text) => {
      const why = /simulating the full size, because (.*)\. A verdict/.exec(text)?.[1];
      if (why && args[0] === 'run' && child.kill('SIGKILL')) resolve({ why });
    });
  });
}

/** The p99 of two runs at full size with other seeds, as a multiple of the bound. One run suffices if it `isClear`. */
async function useAtFullSize(file, warmUp, count, isClear) {
  const { scenario, models } = await loadScenario(file, {
    set: { scaleDown: '1', warmUp, 'nodes.api.count': String(count) },
  });
  const timed = runProcedureHere(chooseTimes(scenario, models), models);
  if (scaleOf(timed)) throw new Error('expected the full size');
  const { evaluator } = runProcedureHere(trialOf(timed, models, ['101']), models);
  if (!isClear(useOf(evaluator.expectations()))) evaluator.add(runOne(timed, models, '102'));
  return useOf(evaluator.expectations());
}

const useOf = ([{ metric }]) => (metric.value ?? Infinity) / metric.bound;
const factorOf = (period) => Number((period?.cell?.factor ?? 1).toFixed(1));

async function compare(index) {
  const { name, count, text } = systemOf(index);
  const file = `${FOLDER}/${index}.yaml`;
  writeFileSync(file, text);
  const run = await foretell('run', file);
  if (run.why) return { index, name, why: run.why };
  const fullUse = (nodes, isClear = (use) => use < 0.9 || use > 1.2) =>
    useAtFullSize(file, `${run.period.warmUp_s}s`, nodes, isClear);
  const [own, full] = [useOf(run.expectations), await fullUse(count, () => false)];
  const { answer } = await foretell('size', file, '--vary', 'nodes.api.count');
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
const compared = results.filter(({ why }) => !why);
const misses = compared.filter(({ isClose }) => !isClose).length;
const wrong = compared.filter(({ isWrongPass }) => isWrongPass).length;
console.log(`${results.length - compared.length} systems need the full size`);
console.log(
  `Of ${compared.length} others, ${compared.length - misses} are within 10 %, and ${wrong} pass wrongly`,
);
process.exitCode = Number(misses > MISSES_MAX || wrong > 0);
