/**
 * Checks that the answer of a search does not rest on a fact that the file leaves out.
 *
 * The search itself takes the ordinary values as given. It would otherwise answer for the least favourable machine.
 */

import type { SearchQuestion } from '../../../analysis/results/facts.js';
import type { SizingStep } from '../../../analysis/results/sweep.js';
import { isFact } from '../../../scenario/defaults/facts.js';
import { theoryOf } from '../../predict/theory.js';
import { INPUTS, SEEDS } from '../../verdict/constants.js';
import { canMove } from '../../verdict/inputs/facts.js';
import { decideVariant, runVariant, type Variant } from '../../verdict/variants.js';
import { isApartIn } from './decide.js';
import { createSizeEvaluator } from './evaluate.js';
import type { EvidenceOptions } from './evidence.js';
import type { TestedValue } from './outcome.js';

/**
 * Returns the facts on which the verdict of a tested value rests, or `undefined` if there are none.
 *
 * @param variants those to check in its place, until one has a verdict
 */
export async function questionAbout(
  { evaluation }: TestedValue,
  variants: readonly (Variant & { readonly text: string })[],
  options: EvidenceOptions,
): Promise<SearchQuestion | undefined> {
  const { runner, seeds, confidence } = options;
  const verdict = evaluation.verdict === 'fail' ? 'fail' : 'pass';
  if (!usesIn(evaluation).some(({ fact }) => canMove(fact, verdict))) return undefined;
  for (const variant of variants) {
    const collect = ({ scenario, models }: Variant) =>
      createSizeEvaluator(scenario, {
        ...options,
        loads: theoryOf(scenario, models, []).loads,
        seeds: seeds.slice(0, SEEDS.min),
      });
    const own = (await runVariant(variant, { seeds, collect, isPart: true }, runner))?.evaluation();
    const terms = own && { stopping: { confidence, isScreening: true }, isApart: isApartIn(own) };
    const decision = own && (await decideVariant(variant, own.trial, { ...terms }, runner));
    const asked = decision?.reasons.find((each) => each.kind === 'unstated facts');
    if (asked) return { with: variant.text, facts: asked.facts };
    if (decision === undefined || decision.verdict === verdict) break;
  }
  return undefined;
}

/** The facts that the runs of a value have used, with their highest load. */
function usesIn({ trial: { scenario, evaluator } }: TestedValue['evaluation']) {
  return (scenario.unstated ?? []).filter(isFact).flatMap((fact, i) => {
    const load = Math.max(...evaluator.runs.map(({ facts }) => facts?.[i]?.load ?? 0));
    return load > 0 ? { fact, load } : [];
  });
}

/** Whether an unlimited capacity is used so much that a search for more load would only end with a question. */
export const exceedsFacts = ({ evaluation }: TestedValue): boolean =>
  usesIn(evaluation).some(({ fact, load }) => fact.watch.ordinary === Infinity && load > INPUTS.overload);

/** The question takes the place of the answer. The other values that passed were not checked, so they are left out. */
export function withQuestion<
  S extends Pick<SizingStep, 'text' | 'verdict' | 'reasons'>,
  R extends { readonly variants: readonly S[]; readonly answer: S | null },
>(result: R, unstated: SearchQuestion): R {
  const reasons = [{ kind: 'unstated facts', facts: unstated.facts }] as const;
  const variants = result.variants.flatMap((each) =>
    each.verdict !== 'pass'
      ? each
      : each.text === result.answer?.text
        ? { ...each, verdict: 'inconclusive', reasons }
        : [],
  );
  const { crossing: _, ...rest } = result as R & { readonly crossing?: unknown };
  return { ...(rest as R), answer: null, nextCheaper: null, variants, unstated };
}
