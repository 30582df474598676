/** Maps the margin of a design: the smallest size of each trigger after which the system stays down, by load. */

import type { Threshold, Trigger } from '../../../analysis/results/stability.js';
import { SECOND } from '../../../kernel/time.js';
import { type Examined, examine, hasSurvived, observe } from '../../collapse/examine.js';
import { type Design, TRIGGER_OPERATIONS, trialOf } from '../../collapse/triggers.js';
import { findBoundary } from '../../explain/boundary-search.js';
import type { Laboratory } from './laboratory.js';

/** The range of sizes, relative to the usual size of a trigger, and the precision of a threshold. */
const SIZES = { smallest: 1 / 256, largest: 4, precision: 0.25 };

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
      const found = await thresholdOf(lab, design, trigger);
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
async function thresholdOf(lab: Laboratory, design: Design, trigger: Trigger): Promise<Bracket | undefined> {
  const usual = trialOf(design, trigger, TRIGGER_OPERATIONS).size;
  const trialAt = (size: number) => trialOf(design, trigger, TRIGGER_OPERATIONS, size);
  let largest = await lab.run(design, examine(design, trialAt(usual)));
  if (largest && hasSurvived(largest) && usual > 0) {
    const longer = await lab.run(design, examine(design, trialAt(SIZES.largest * usual)));
    if (longer?.outcome !== 'unknown') largest = longer;
  }
  if (largest?.outcome !== 'collapses') return largest && (hasSurvived(largest) ? { survived: largest } : {});
  const bracket: Bracket = { down: largest };
  const { counts, size: to } = largest.trial;
  if (to === 0) return bracket;
  const range = { from: SIZES.smallest * usual, to, whole: false, precision: SIZES.precision };
  const crossing = await findBoundary(
    range,
    'largest',
    [
      [range.from, true],
      [to, false],
    ],
    async (size) => {
      const first = await lab.run(
        design,
        observe(design, { ...trialAt(Math.ceil(size)), ...(counts && { counts }) }),
      );
      const found =
        first?.outcome === 'unknown' ? await lab.run(design, examine(design, first.trial)) : first;
      if (found?.outcome === 'collapses') bracket.down = found;
      if (found && hasSurvived(found)) bracket.survived = found;
      return found && found.outcome !== 'collapses';
    },
  );
  return crossing && bracket;
}
