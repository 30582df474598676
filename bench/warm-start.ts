/**
 * The cost and the accuracy of a warm start.
 *
 * Run with `npm run bench -- warm-start` for the cost, or with `accuracy [part of a name]` for the hit ratios.
 */

import { preparationOf } from '../src/experiment/run/simulate/preparation.js';
import { simulate } from '../src/experiment/run/simulate.js';
import { median, usedMs } from './measure.js';
import { CASES, photoFeed } from './warm-start/cases.js';
import { hitRatio, models, scenarioOf } from './warm-start/measure.js';

const TURNS = 3;

const [mode, part = ''] = process.argv.slice(2);
if (mode === 'accuracy') accuracy();
else cost();

/** Compares the first 3 s after a warm start with the last 150 s of a cold run of 300 s. */
function accuracy(): void {
  console.log('| System | Long run | Warm start | Difference | Cold start |\n|---|---|---|---|---|');
  for (const [name, system] of Object.entries(CASES)) {
    if (!name.includes(part)) continue;
    const long = hitRatio(system, 'cold', 150, 300, 1);
    const warm = hitRatio(system, 'warm', 0, 3, 30);
    const cold = hitRatio(system, 'cold', 0, 3, 1);
    console.log(
      `| ${name} | ${[long, warm, warm - long, cold].map((each) => each.toFixed(1).replace('-0.0', '0.0')).join(' | ')} |`,
    );
  }
}

/**
 * A warm start costs the preparation, which all runs of a scenario share, and the sampling of each key at its first use.
 * The sampling is part of the simulation, so the total is also compared with a cold run.
 */
function cost(): void {
  const turns = Array.from({ length: TURNS }, () => {
    const scenario = scenarioOf(photoFeed, { duration: '60s' }, 'warm');
    const cold = scenarioOf(photoFeed, { duration: '60s' }, 'cold');
    const preparation = timed(() => preparationOf(scenario, models, simulate));
    const warmRun = timed(() => simulate(scenario, models, { seed: '1' }));
    return { preparation, warmRun, coldRun: timed(() => simulate(cold, models, { seed: '1' })) };
  });
  const ms = (of: keyof (typeof turns)[number]) => median(turns.map((turn) => turn[of])).toFixed(0);
  const ratio = median(turns.map(({ preparation, warmRun }) => preparation / warmRun));
  const total = median(turns.map(({ preparation, warmRun, coldRun }) => (preparation + warmRun) / coldRun));
  console.log(`preparation ${ms('preparation')} ms; 60 s warm ${ms('warmRun')} ms, cold ${ms('coldRun')} ms`);
  console.log(`preparation / warm run: ${ratio.toFixed(2)} (must be below 1)`);
  console.log(`(preparation + warm run) / cold run: ${total.toFixed(2)} (must be below 2)`);
  if (ratio >= 1 || total >= 2) process.exitCode = 1;
}

function timed(work: () => unknown): number {
  const before = usedMs();
  work();
  return usedMs() - before;
}
