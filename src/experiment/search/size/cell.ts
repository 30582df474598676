/** Confirms at full size what a search has found on cells. */

import type { SizingResult } from '../../../analysis/results/sweep.js';
import { greatest } from '../../../kernel/collect.js';
import type { Override } from '../../../scenario/settings.js';
import { cellResultOf } from '../../explain/aggregate.js';
import { scaleOf } from '../../run/cell.js';
import { type CellPlan, withPlan } from '../../run/run-plan.js';
import { type Check, checkCell, missesAtFullSize } from '../../verdict/cell/check.js';
import { CELL } from '../../verdict/constants.js';
import { type Objection, strainIn } from '../../verdict/strained-cell.js';
import type { Procedure } from '../../verdict/trials.js';
import { runProcedure } from '../../verdict/variants.js';
import type { SizingOptions } from './find.js';
import type { SizingOutcome, TestedValue } from './outcome.js';

type Found = Pick<SizingOutcome, 'chosen' | 'tried' | 'goal' | 'answer'>;

/** Either the answer with its checked cell, or the setting with which the search must begin again. */
type Confirmation =
  | (Pick<SizingResult, 'answer'> & { readonly cell?: CellPlan })
  | { readonly again: Override; readonly why: string };

/** Checks the answer or, without one, the most favourable value. Returns `undefined` if the command is interrupted. */
export async function confirmedAtFullSize(
  found: Found,
  options: SizingOptions,
): Promise<Confirmation | undefined> {
  const { chosen, tried, goal, answer } = found;
  const tested = chosen ?? greatest(tried, ({ number }) => (goal === 'smallest' ? number : -number));
  const scale = tested && scaleOf(tested.evaluation.trial.scenario);
  if (scale === undefined) return { answer };
  const check = await runProcedure(
    checkValue(tested!, found, options),
    options.variantAt(tested!.number),
    options.runner,
  );
  if (check === undefined) return undefined;
  if ('why' in check) {
    const value = String(Math.max(1, Math.floor(scale.factor / CELL.step)));
    return { again: { path: 'scaleDown', value }, why: check.why };
  }
  const cell = cellResultOf(scale.factor, check.error);
  return {
    answer: answer?.period ? { ...answer, period: { ...answer.period, cell } } : answer,
    cell: { ...tested!.evaluation.trial.scenario.plan!.cell!, error: { ...check.error, shifts: [] } },
  };
}

/** Near saturation, a cell has longer queues than the whole system. That does no harm if a slightly cheaper value fails in both. */
function* checkValue(
  { number, evaluation: { trial } }: TestedValue,
  { chosen, goal }: Found,
  { variantAt, range }: SizingOptions,
): Procedure<Check | Objection> {
  const { models } = variantAt(number);
  const plannedAt = (value: number) =>
    withPlan(variantAt(value).scenario, { cell: trial.scenario.plan!.cell });
  const check = yield* checkCell(plannedAt(number), models, chosen !== undefined);
  if ('why' in check) return check;
  const strain = strainIn(trial, check.error.excesses);
  if (strain || !check.isPessimistic) return strain ?? check;
  const moved = goal === 'smallest' ? number / CELL.answerTolerance : number * CELL.answerTolerance;
  const cheaper = range.whole
    ? Math[goal === 'smallest' ? 'floor' : 'ceil'](moved)
    : Number(moved.toPrecision(3));
  const isClose =
    cheaper < range.from || cheaper > range.to || (yield* missesAtFullSize(plannedAt(cheaper), models));
  return isClose ? check : { why: 'the whole system needs less than a cell' };
}
