/**
 * Finds out with one run, or with a few, on which side of the bounds a value probably lies.
 *
 * Most values of a search only lead to the next one. If runs are large, only the answer and the next cheaper value
 * therefore get all the runs that a verdict needs.
 */

import { isOfInvalidRun } from '../../../analysis/results/reason-kinds.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { RUNS_FOR_SPREAD } from '../../evaluate/stopping.js';
import { usedBy } from '../../explain/interventions/score.js';
import type { RunOutcome } from '../../run/job.js';
import { needsPilots } from '../../run/warm-up.js';
import type { SizeEvaluation, SizeEvaluatorOptions } from './evaluate.js';
import { createSizeEvaluator } from './evaluate.js';
import type { TestedValue } from './outcome.js';
import type { RunValue, Values } from './value-runs.js';

/** One run suffices if the tightest metric uses less or more of its bound than this. */
const UNCLEAR = { from: 0.95, to: 1.1 };

/** Returns `undefined` if it is interrupted, or if the value needs a full evaluation. */
export async function scoutValue(
  value: { readonly number: number } & Values,
  options: SizeEvaluatorOptions & {
    scenarioAt(number: number): Scenario;
    readonly run: RunValue;
    loadsOf?(scenario: Scenario): SizeEvaluatorOptions['loads'];
  },
): Promise<TestedValue | undefined> {
  const { scenarioAt, run, seeds, loadsOf } = options;
  const scenario = scenarioAt(value.number);
  const variant = { ...scenario, stopsIfHopeless: !needsPilots(scenario) };
  const evaluator = await run(variant, seeds.slice(0, RUNS_FOR_SPREAD), value, (warm) => {
    const { add, evaluation } = createSizeEvaluator(warm, { ...options, loads: loadsOf?.(warm) });
    let wanted = 1;
    return {
      evaluation,
      add(outcome: RunOutcome) {
        add(outcome);
        const used = usedIn(evaluation());
        if (used === undefined || (used > UNCLEAR.from && used < UNCLEAR.to)) wanted = RUNS_FOR_SPREAD;
      },
      get wanted() {
        return wanted;
      },
    };
  });
  const evaluation = evaluator?.evaluation();
  const used = evaluation && usedIn(evaluation);
  if (evaluation === undefined || used === undefined) return undefined;
  const { duration } = scenario;
  return {
    number: value.number,
    evaluation,
    duration,
    requestedDuration: duration,
    leaning: used <= 1 ? 'pass' : 'fail',
  };
}

/** The share of its bound that the tightest metric uses, or `undefined` if the runs do not show it. */
function usedIn({ verdict, reasons, bounds, load }: SizeEvaluation): number | undefined {
  if (verdict === 'fail' || reasons.some(isOfInvalidRun)) return Infinity;
  if (bounds.some(({ metric }) => metric.missing === 'too few')) return undefined;
  const used = Math.max(0, ...bounds.map(usedBy));
  // A saturated queue can meet a bound for the length of a run.
  return used <= 1 && (load ?? 0) >= SATURATED ? undefined : used;
}

const SATURATED = 0.99;
