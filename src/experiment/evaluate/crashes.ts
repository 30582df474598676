/** Warns of passes in which a crash only happened to miss the work that it could have harmed. */

import { formatRatio } from '../../analysis/format.js';
import { groupRepeated } from '../../analysis/results/repeated.js';
import { mean } from '../../analysis/stats/interval.js';
import type { Evaluator } from './evaluator.js';

/** More seeds do not help if both the crash and the work have fixed times. */
export function luckyCrashWarnings(evaluator: Evaluator): string[] {
  const { runs } = evaluator;
  if (!runs[0]?.faults.some(({ missed }) => missed !== undefined)) return [];
  const results = evaluator.expectations();
  if (results.length === 0 || results.some(({ verdict }) => verdict === 'fail')) return [];
  const perRun = runs.map(({ faults }) => groupRepeated(faults));
  return perRun[0]!.flatMap(({ text }, index) => {
    const crashes = perRun.flatMap((faults) => faults[index]?.occurrences ?? []);
    const missed = crashes.flatMap((each) => each.missed ?? []);
    if (missed.length < crashes.length) return [];
    return `The fault "${text}" may pass by luck. It met no ${missed[0]!.what}, although its group had one ${formatRatio(mean(missed.map(({ share }) => share)))} of the time. To try other times and nodes, run foretell hunt`;
  });
}
