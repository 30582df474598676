/** Lists the unstated values that acted in the runs of a scenario, and the approximations on which they rest. */
import { factorOf } from '../../analysis/record/scale.js';
import { type Assumed, EFFECTS } from '../../analysis/results/assumed.js';
import { sumOf } from '../../kernel/collect.js';
import { settingOf } from '../../scenario/defaults/unstated.js';
import { extrapolatedHeaps } from '../../scenario/pods/gc-notes.js';
import type { Scenario } from '../../scenario/scenario.js';
import { scaleOf } from '../run/cell.js';
import type { RunSummary } from '../run/summary.js';
import { inexactStartsIn } from '../verdict/hazards/index.js';

/** With a shorter mean queue, work waits for less than 0.1 % of the time. */
const NEGLIGIBLE_QUEUE = 1e-3;

/** Returns the field `assumed` of a result. Each value appears once, with the first of its effects. */
export function assumedIn(
  scenario: Scenario,
  runs: readonly Pick<RunSummary, 'effects' | 'starts' | 'measures'>[],
): { readonly assumed?: readonly Assumed[] } {
  const scale = scaleOf(scenario);
  const assumed = (scenario.unstated ?? []).flatMap((each, i): Assumed[] => {
    const { text: value, watch } = each;
    const meanOf = (effect: Assumed['effect']) =>
      sumOf(runs, ({ effects }) => effects?.[i]?.[effect] ?? 0) / runs.length;
    const effect = EFFECTS.find((one) => meanOf(one) > (watch?.kind === 'limit' ? NEGLIGIBLE_QUEUE : 0));
    if (effect === undefined) return [];
    const event = watch?.kind === 'fact' ? watch.event : watch && 'name' in watch && watch.name;
    const factor = ['load', 'held memory'].includes(effect) ? 1 : factorOf(scale);
    // The events of a model may belong to nodes or to requests, so a cell does not tell their number.
    const amount = event && scale ? 0 : factor * meanOf(effect);
    return [{ setting: settingOf(each), value, effect, ...(event && { event }), amount }];
  });
  const starts = inexactStartsIn(scenario, runs).map(
    ({ group, isCold, explanation }): Assumed => ({
      setting: `nodes.${group}.params.start`,
      value: isCold ? 'cold' : 'warm',
      effect: 'approximated',
      explanation: `${isCold ? 'it could not start warm' : 'that state is approximate'}, because ${explanation}`,
      amount: 1,
    }),
  );
  assumed.push(...starts, ...extrapolatedHeaps(scenario));
  assumed.sort((a, b) => EFFECTS.indexOf(a.effect) - EFFECTS.indexOf(b.effect));
  return assumed.length === 0 ? {} : { assumed };
}
