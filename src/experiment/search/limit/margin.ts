/** Maps the margin of a design: the smallest size of each trigger after which the system stays down, by load. */

import type { Threshold, Trigger } from '../../../analysis/results/stability.js';
import { roundedDown } from '../../../kernel/samples.js';
import { SECOND } from '../../../kernel/time.js';
import { type Examination, type Examined, examine, hasSurvived, observe } from '../../collapse/examine.js';
import { type Design, TRIGGER_OPERATIONS, trialOf } from '../../collapse/triggers.js';
import type { Laboratory } from './laboratory.js';

/** The range of sizes, relative to the usual size of a trigger, and the ratio to which a threshold is bracketed. */
const SIZES = { smallest: 1 / 256, largest: 4, precision: 1.25 };

export interface Margin {
  readonly thresholds: readonly Threshold[];
  /** The triggers that the system was not shown to survive, and the first run that collapsed. */
  readonly vulnerable: readonly Trigger[];
  readonly collapse: Examined | undefined;
}

/** `loads` are in descending order. A trigger that the system survives at one load is not tried at lower ones. */
export async function marginOf(
  lab: Laboratory,
  triggers: readonly Trigger[],
  loads: readonly number[],
): Promise<Margin> {
  const thresholds: Threshold[] = [];
  const collapses: Examined[] = [];
  const vulnerable = new Set(triggers);
  for (const trigger of triggers)
    for (const load of loads) {
      const design = lab.designAt(load);
      const found = await lab.run(design, bisect(design, trigger));
      if (found === undefined) break;
      const { down, survived } = found;
      thresholds.push({
        ...trigger,
        load,
        size_s: down ? down.trial.size / SECOND : null,
        survived_s: survived ? survived.trial.size / SECOND : null,
        recovery_s: survived ? survived.within / SECOND : null,
        ...((down ?? survived) && { replay: lab.keep(`at-${load}`, (down ?? survived)!) }),
      });
      if (down !== undefined) collapses.push(down);
      else if (survived !== undefined) {
        vulnerable.delete(trigger);
        break;
      }
    }

  return { thresholds, vulnerable: [...vulnerable], collapse: collapses[0] };
}

interface Bracket {
  down?: Examined;
  survived?: Examined;
}

/** The first collapse is confirmed by a longer run. Smaller triggers lead to the same state. */
function* bisect(design: Design, trigger: Trigger): Examination<Bracket> {
  const usual = trialOf(design, trigger, TRIGGER_OPERATIONS).size;
  const trialAt = (size: number) => trialOf(design, trigger, TRIGGER_OPERATIONS, size);
  let largest = yield* examine(design, trialAt(usual));
  if (hasSurvived(largest) && usual > 0) {
    const longer = yield* examine(design, trialAt(SIZES.largest * usual));
    if (longer.outcome !== 'unknown') largest = longer;
  }
  if (largest.outcome !== 'collapses') return hasSurvived(largest) ? { survived: largest } : {};
  const bracket: Bracket = { down: largest };
  const { counts } = largest.trial;
  let low = SIZES.smallest * usual;
  let high = largest.trial.size;
  while (high > SIZES.precision * low) {
    const size = roundedDown(Math.ceil(Math.sqrt(low * high)), 2);
    const first = yield* observe(design, { ...trialAt(size), ...(counts && { counts }) });
    const found = first.outcome === 'unknown' ? yield* examine(design, first.trial) : first;
    if (found.outcome === 'collapses') [bracket.down, high] = [found, size];
    else low = size;
    if (hasSurvived(found)) bracket.survived = found;
  }
  return bracket;
}
