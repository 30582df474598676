/** Confirms a remedy at the unfavourable end of the measured inputs, or finds a larger size of it that passes there. */

import type { Remedy } from '../../../analysis/results/advice.js';
import type { Override } from '../../../scenario/settings.js';
import type { Runner } from '../../run/runs.js';
import { endOfPass } from '../uncertainty/ends.js';
import { measuredInputs } from '../uncertainty/inputs.js';
import type { Editable } from './candidate.js';
import { enlarged, namesOf, type Trials } from './remedies.js';
import { type Move, settingsOf } from './search.js';

interface Study {
  readonly design: Editable;
  readonly seeds: readonly string[];
  readonly runner: Runner;
  readonly trials: Trials;
  /** Confirms changes of a design whose inputs have moved. */
  passes(changes: readonly Override[], moved: Editable): Promise<boolean>;
}

/** The factors by which a remedy is enlarged. The first one gives the next round value. */
const LARGER = [1, 1.4, 2, 4];

/** Returns `undefined` if the design has no measured inputs, or if the runs do not finish. */
export async function remedyAtEnd(moves: readonly Move[], study: Study): Promise<Remedy['uncertainty']> {
  const { design, seeds, runner, trials } = study;
  const { source } = design;
  const settingsWith = (some: readonly Move[]) => [...design.settings, ...settingsOf(some)];
  const endOf = (some: readonly Move[]) => endOfPass(source, settingsWith(some), { seeds }, runner);
  const passesAt = (moved: Pick<Editable, 'source'>, some: readonly Move[]) =>
    study.passes(settingsOf(some), { ...design, source: moved.source });
  const end = await endOf(moves);
  if (end === undefined) return undefined;
  const { inputs } = end;
  if (await passesAt(end, moves)) return { inputs, holds: true };
  let last = moves;
  for (const by of LARGER) {
    const larger = enlarged(moves, by, trials);
    if (namesOf(larger).label === namesOf(last).label) continue;
    last = larger;
    // A remedy that changes a measured value makes it another input.
    const { scenario } = source.loadAgain(settingsWith(larger));
    const isCovered = measuredInputs(scenario).every(({ id }) => end.shift.has(id));
    const own = isCovered ? end : await endOf(larger);
    if (own === undefined || !(await passesAt(own, larger))) continue;
    const confirmation = await trials.confirm(settingsOf(larger));
    if (confirmation && !confirmation.shortfall) return { inputs, holds: false, instead: namesOf(larger) };
  }
  return runner.stopped ? undefined : { inputs, holds: false };
}
