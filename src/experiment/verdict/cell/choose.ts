/** Finds the smallest cell that can stand for a large system, or says why it runs at its full size. */

import { factorOf, thinningOf } from '../../../analysis/record/scale.js';
import { greatest } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import type { Models } from '../../../scenario/source.js';
import { divisionsOf, FULL_SIZE, scaleOf } from '../../run/cell.js';
import { type CellPlan, type PlannedScenario, withPlan } from '../../run/run-plan.js';
import { engineOf } from '../../run/simulate/engine.js';
import { ceilingOf, seedsWithin } from '../budget.js';
import { CELL, CLEAR_FACTOR, FLOOR } from '../constants.js';
import { type Objection, type Rejection, strainIn } from '../strained-cell.js';
import { missesOf, notice, type Procedure, type Purpose, trialOf } from '../trials.js';
import { checkCell } from './check.js';
import { firstCellOf, leastDurationOf, peakRateOf } from './first-cell.js';

type Timed = (planned: PlannedScenario) => Procedure<PlannedScenario>;

/**
 * Returns the scenario with its size and its times fixed.
 *
 * @param timed chooses the times
 * @param rejected a cell that has turned out too small
 */
export function* chooseCell(
  stated: PlannedScenario,
  models: Models,
  purpose: Purpose,
  timed: Timed,
  rejected?: Rejection,
): Procedure<PlannedScenario> {
  const whole = () => timed(withPlan(stated, { cell: FULL_SIZE }));
  if (stated.timing!.scaleDown < CELL.factorMin) return yield* whole();
  let next = rejected
    ? (largerCell(stated, rejected) ?? rejected)
    : (stated.plan?.cell ?? firstCellOf(stated));
  while (!('why' in next) && next.factorMax > 1) {
    const found = yield* tried(withPlan(stated, { cell: next }), models, purpose, timed);
    if (!('why' in found)) return found;
    next = largerCell(stated, { ...found, cell: next }) ?? found;
  }
  if ('why' in next) yield* announced(stated, models, next.why);
  return yield* whole();
}

function* tried(
  planned: PlannedScenario,
  models: Models,
  { isCheckedLater }: Purpose,
  timed: Timed,
): Procedure<PlannedScenario | Objection> {
  const cell = planned.plan!.cell!;
  const check = isCheckedLater || cell.error ? undefined : yield* checkCell(planned, models);
  if (check && 'why' in check) return check;
  const chosen = yield* timed(check ? withPlan(planned, { cell: { ...cell, error: check.error } }) : planned);
  const pilot = yield* trialOf(chosen, models, [chosen.seed]);
  // More load would not repair a clear failure.
  return missesOf(pilot).size > CLEAR_FACTOR - 1 ? chosen : (strainIn(pilot) ?? chosen);
}

/**
 * A group that lacks its true load gets it, unless growing the cell costs less. After a difference without a known cause, the groups that lack it anyway get all their
 * nodes back. Otherwise the cell grows. Returns `undefined` if no cell can help, or if it would save too little.
 */
function largerCell(stated: PlannedScenario, { cell, group }: Rejection): CellPlan | undefined {
  const { factorMax, kept, busy } = cell;
  const scaleIn = (plan: CellPlan) => scaleOf(withPlan(stated, { cell: plan }));
  const divided = divisionsOf(stated, kept).map(({ name }) => name);
  if (group !== undefined && !divided.includes(group)) return undefined;
  const thinned = divided.filter((name) => thinningOf(scaleIn(cell), name) > CELL.factorMin);
  if (group === undefined && thinned.length > 0) return { factorMax, kept: [...kept, ...thinned], busy };
  const grown = { factorMax: factorOf(scaleIn(cell)) / CELL.step, kept, busy };
  const exact =
    group === undefined || busy.includes(group) ? [] : [{ factorMax, kept, busy: [...busy, group] }];
  const larger = greatest([...exact, grown], (plan) => factorOf(scaleIn(plan)))!;
  return factorOf(scaleIn(larger)) >= CELL.factorMin ? larger : undefined;
}

function* announced(stated: PlannedScenario, models: Models, why: string): Procedure<void> {
  const each = (peakRateOf(stated) * leastDurationOf(stated)) / SECOND;
  const operations =
    each * Math.min(FLOOR.seeds, seedsWithin(ceilingOf(stated), CELL.operationEvents * each));
  const minutes = (operations * CELL.operationTime[engineOf(stated, models, {}).name]) / SECOND / 60;
  yield* notice(
    stated,
    `simulating the full size, because ${why}`,
    `A verdict will take roughly ${Number(Math.ceil(minutes).toPrecision(1))} min on one core, or more`,
  );
}
