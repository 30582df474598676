/** Estimates how long a design runs until it collapses by chance, at its limit and at a lower load in the file. */

import type { MeanTime } from '../../../analysis/results/stability.js';
import { SECOND } from '../../../kernel/time.js';
import { examine } from '../../collapse/examine.js';
import type { Trial } from '../../collapse/trial.js';
import { meanTimeOf } from '../../verdict/probes/mean-time.js';
import { runProcedure } from '../../verdict/variants.js';
import type { Laboratory } from './laboratory.js';

/** `trial` is one that ends in a collapse at the laboratory's load. */
export async function meanTimesOf(lab: Laboratory, trial: Trial | undefined): Promise<readonly MeanTime[]> {
  const all: MeanTime[] = [];
  for (const load of lab.stated < lab.load ? [lab.load, lab.stated] : [lab.load]) {
    const found = await meanTimeAt(lab, load, trial);
    if (found !== undefined) all.push(found);
  }
  return all;
}

async function meanTimeAt(
  lab: Laboratory,
  load: number,
  trial: Trial | undefined,
): Promise<MeanTime | undefined> {
  const { runner } = lab;
  const design = lab.designAt(load);
  const none = { load, mean_s: null, low_s: null, high_s: null, levels: 0, events: 0 };
  const tested = trial && (await lab.run(design, examine(design, trial)));
  if (runner.stopped) return undefined;
  if (tested?.outcome !== 'collapses')
    return { ...none, why: 'no tested trigger leads to a collapse at this load' };
  const pace = { rate: design.rate, response: lab.response };
  const point = { ...design, name: `${lab.source.file}: mean time to collapse` };
  const split = await runProcedure(
    meanTimeOf(design.scenario, pace, lab.seed, { work: Infinity }),
    point,
    runner,
  );
  if (split === undefined) return undefined;
  const { time, levels, events } = split;
  const spent = { ...none, levels, events };
  if (time === undefined)
    return { ...spent, why: 'random variation of the queues did not lead towards a collapse' };
  const high_s = time.high === Infinity ? null : time.high / SECOND;
  return { ...spent, mean_s: time.mean / SECOND, low_s: time.low / SECOND, high_s, why: null };
}
