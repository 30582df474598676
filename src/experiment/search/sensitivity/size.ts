/** Sensitivity analysis for `size`. The search is repeated for each changed input, starting at the original answer. */

import type { Answer, Sensitivity } from '../../../analysis/results/sensitivity.js';
import { percentNotation } from '../../../language/quantity-format.js';
import { ifMistake } from '../../../scenario/source.js';
import type { Runner } from '../../run/runs.js';
import { axisNear } from '../size/axis.js';
import { PRECISION } from '../size/find.js';
import { runSizing, type Sized, type Sizing } from '../size/run.js';
import { inputsIn } from './inputs.js';
import { distance, rankInputs } from './ranking.js';

/** Inputs change by 20 %, so a finer search would only cost runs. */
const PRECISION_MIN = 0.05;

export async function sensitivityOfSize(sizing: Sizing, base: Sized, runner: Runner): Promise<Sensitivity> {
  const { source, fixed, axis } = sizing;
  const { parameter, goal, answer } = base.result;
  const { chosen } = base;
  const about = { statistic: parameter.label, unit: parameter.unit ?? 'count', base: answerOf(base) };
  if (chosen === undefined || answer === null)
    return { ...about, guesses: [], notes: ['No input was varied, because the search has no answer'] };
  const coarse = Math.max(PRECISION_MIN, sizing.request.precision ?? 0);
  const precision = axis.range.whole ? (sizing.request.precision ?? PRECISION) : coarse;
  const search = {
    source,
    axis: axisNear(axis, chosen.number, 1 + 0.9 * coarse),
    request: { ...sizing.request, goal, precision },
    isFollowUp: true as const,
  };
  const guesses = await inputsIn({ source, settings: [...fixed, ...axis.settingsAt(chosen.number)] });
  return rankInputs(
    {
      ...about,
      guesses: guesses.filter(({ path }) => path !== parameter.path),
      notes:
        axis.range.whole && precision * chosen.number < 1
          ? []
          : [`These searches have a precision of ${percentNotation(precision)}`],
      async answer(settings) {
        const sized = await runSizing({ ...search, fixed: [...fixed, ...settings] }, runner).catch(
          ifMistake(undefined),
        );
        if (sized === undefined || sized.interrupted) return undefined;
        const found = answerOf(sized);
        const moved = distance(found.value, answer.number);
        // Ties are broken by how much the metrics change at the original answer, which is the first value tried.
        const before = chosen.evaluation;
        const now = sized.measured[0]!.evaluation;
        const effect = [
          moved,
          distance(now.bounds[0]!.metric.value, before.bounds[0]!.metric.value),
          distance(now.load, before.load),
        ];
        return { ...found, shown: moved > precision * answer.number, effect };
      },
    },
    runner,
  );
}

const answerOf = ({ result: { answer } }: Sized): Answer => ({
  value: answer?.number ?? null,
  text: answer?.text ?? 'none meets the SLO',
  verdict: '',
});
