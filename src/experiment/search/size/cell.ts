/** Confirms at full size what a search has found on cells. */

import type { SizingResult } from '../../../analysis/results/sweep.js';
import { greatest } from '../../../kernel/collect.js';
import type { Override } from '../../../scenario/settings.js';
import { cellResultOf } from '../../explain/aggregate.js';
import { scaleOf } from '../../run/cell.js';
import { withPlan } from '../../run/run-plan.js';
import { checkCell } from '../../verdict/cell/check.js';
import { strainIn } from '../../verdict/cell/strain.js';
import { CELL } from '../../verdict/constants.js';
import { runProcedure } from '../../verdict/variants.js';
import type { SizingOptions } from './find.js';
import type { SizingOutcome } from './outcome.js';

type Found = Pick<SizingOutcome, 'chosen' | 'tried' | 'goal' | 'answer'>;

/** Either the answer with the error of its cell, or the setting with which the search must begin again. */
type Confirmation = Pick<SizingResult, 'answer'> | { readonly again: Override; readonly why: string };

/** Checks the answer or, without one, the most favourable value. Returns `undefined` if the command is interrupted. */
export async function confirmedAtFullSize(
  { chosen, tried, goal, answer }: Found,
  { variantAt, runner }: SizingOptions,
): Promise<Confirmation | undefined> {
  const tested = chosen ?? greatest(tried, ({ number }) => (goal === 'smallest' ? number : -number));
  const { trial, load } = tested?.evaluation ?? {};
  const scale = trial && scaleOf(trial.scenario);
  if (scale === undefined) return { answer };
  const variant = variantAt(tested!.number);
  const planned = withPlan(variant.scenario, { cell: trial!.scenario.plan!.cell });
  const isOneSided = chosen !== undefined && (load ?? 0) >= CELL.nearlyFull;
  const check = await runProcedure(checkCell(planned, variant.models, isOneSided), variant, runner);
  if (check === undefined) return undefined;
  const objection = 'why' in check ? check : strainIn(trial!, check.excesses);
  if (objection) {
    const value = String(Math.max(1, Math.floor(scale.factor / CELL.step)));
    return { again: { path: 'scaleDown', value }, why: objection.why };
  }
  const cell = cellResultOf(scale.factor, 'error' in check ? check.error : undefined);
  return { answer: answer?.period ? { ...answer, period: { ...answer.period, cell } } : answer };
}
