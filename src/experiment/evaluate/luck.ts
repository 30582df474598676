/** Warns of passes in which a fault only happened to miss the work that it could have harmed. */

import { groupRepeated } from '../../analysis/results/repeated.js';
import { mean } from '../../analysis/stats/interval.js';
import type { Warning } from '../../analysis/warnings.js';
import { bySeedOf, type Evaluator } from './evaluator.js';

/** More seeds do not help if both the fault and the work have fixed times. */
export function luckyFaultWarnings(evaluator: Evaluator): Warning[] {
  if (!evaluator.runs[0]?.faults.some(({ affected }) => affected > 0)) return [];
  const missed = missedWork(evaluator);
  const warnings = missed.length > 0 ? missed : unprovokedChecks(evaluator);
  if (warnings.length === 0) return [];
  const results = evaluator.expectations();
  return results.length === 0 || results.some(({ verdict }) => verdict === 'fail') ? [] : warnings;
}

function missedWork({ runs }: Evaluator): Warning[] {
  const perRun = runs.map(({ faults }) => groupRepeated(faults));
  return perRun[0]!.flatMap(({ text }, index) => {
    const crashes = perRun.flatMap((faults) => faults[index]?.occurrences ?? []);
    const missed = crashes.flatMap((each) => each.missed ?? []);
    if (missed.length < crashes.length) return [];
    const share = mean(missed.map(({ share }) => share));
    return { kind: 'lucky fault', fault: text, missed: missed[0]!.what, share };
  });
}

function unprovokedChecks(evaluator: Evaluator): Warning[] {
  const { runs } = evaluator;
  return runs[0]!.evaluations.flatMap((_, index) => {
    const bySeed = bySeedOf(runs, 'evaluations', index).map(({ evaluation }) => evaluation.unprovoked ?? []);
    const clause = bySeed[0]?.find((each) => bySeed.every((others) => others.includes(each)));
    if (clause === undefined) return [];
    return {
      kind: 'unprovoked check',
      expectation: evaluator.expectations()[index]!.text,
      explanation: clause,
    };
  });
}
