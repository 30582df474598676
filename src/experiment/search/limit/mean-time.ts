/** Estimates how long a design runs until it collapses by chance, at its limit and at a lower load in the file. */

import type { MeanTime } from '../../../analysis/results/stability.js';
import { SECOND } from '../../../kernel/time.js';
import { examine } from '../../collapse/examine.js';
import { processOf } from '../../collapse/excursions.js';
import { meanTimeOf } from '../../collapse/splitting.js';
import type { Trial } from '../../collapse/trial.js';
import { shortestSizeOf } from '../../collapse/triggers.js';
import type { Laboratory } from './laboratory.js';

/** An excursion is followed for this many operations, or for this multiple of the shortest trigger if that is longer. */
const HORIZON = { operations: 2000, triggers: 8 };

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
  const horizon = Math.max(
    (HORIZON.operations / design.rate) * SECOND,
    HORIZON.triggers * shortestSizeOf(design.scenario),
  );
  const line = runner.progress({ label: `${lab.source.file}: mean time to collapse`, runs: undefined });
  let runs = 0;
  // The runs take place in this thread, which must still notice an interrupt.
  const { process, events } = processOf(design, Math.ceil(horizon), async () => {
    line.update(runs++);
    await runner.pause?.();
  });
  const split = await meanTimeOf(process, lab.seed, () => runner.stopped).finally(() => line.end());
  if (split === undefined) return undefined;
  const { time, levels } = split;
  const spent = { ...none, levels, events: events() };
  if (time === undefined)
    return { ...spent, why: 'random variation of the queues did not lead towards a collapse' };
  const high_s = time.high === Infinity ? null : time.high;
  return { ...spent, mean_s: time.mean, low_s: time.low, high_s, why: null };
}
