/**
 * What a change does to a failure that a rare episode causes. It may help by making the episode rarer, which a run with the
 * forced episode cannot show. So each variant also runs without it, and gets the values of the long run.
 */

import { isIdle } from '../../../analysis/run-record.js';
import type { PlannedScenario } from '../../run/run-plan.js';
import { withPlan } from '../../run/run-plan.js';
import { EPISODES } from '../../verdict/constants.js';
import { isWeighted, overLongRun, strainOf, weightOf } from '../../verdict/probes/episodes/long-run.js';
import { episodesIn, isExpected, repeated, seenIn } from '../../verdict/probes/episodes/rates.js';
import { outcomeOf } from '../../verdict/reasons.js';
import type { Trial } from '../../verdict/trials.js';
import { type Observation, observationOf } from './observation.js';

/** The same without its forced episode, or `undefined` if it has none. A stall stands for a collapse, which no rate weighs. */
export const unforced = (scenario: PlannedScenario): PlannedScenario | undefined =>
  scenario.plan?.forced?.action.kind === 'force'
    ? withPlan(
        { ...scenario, faults: scenario.faults.slice(0, -1) },
        { forced: undefined, earlier: undefined },
      )
    : undefined;

export function longRunObservation(calm: Trial, forced: Trial): Observation {
  const [usual, during] = [calm, forced].map((each) => observationOf(each.scenario, each.evaluator)) as [
    Observation,
    Observation,
  ];
  const { action } = forced.scenario.plan!.forced!;
  const single = episodesIn(calm).find(
    ({ group, name }) =>
      action.kind === 'force' &&
      name === action.episode &&
      'group' in action.nodes &&
      group === action.nodes.group,
  );
  const times = action.kind === 'force' ? action.times : undefined;
  const episode = single && times ? repeated(single, times) : single;
  const { runs, lost } = forced.evaluator;
  if (episode === undefined || isIdle(runs[0]!.faults.at(-1)!)) return usual;
  // The runs show the time after an episode from which the system does not recover.
  if (runs.every((run) => seenIn(run, episode) === 0)) return isExpected(episode) ? during : usual;
  const tested = { episode, forced };
  const expectations = forced.scenario.expect.map((bound, i) => {
    if (!isWeighted(bound)) return (isExpected(episode) ? during : usual).expectations[i]!;
    if (strainOf(bound, calm, tested) < EPISODES.strainMin) return usual.expectations[i]!;
    const result = overLongRun(bound, calm, [tested], episode.name);
    return {
      ...result,
      verdict: usual.expectations[i]!.verdict === 'fail' ? 'fail' : result.verdict,
    } as const;
  });
  const weight = Math.min(1, Math.max(0, weightOf(calm, tested)));
  const mixed = (key: 'failed' | 'missed') => usual[key] + weight * (during[key] - usual[key]);
  return {
    ...during,
    ...outcomeOf(forced.scenario, expectations, runs, lost),
    expectations,
    valuesByRun: expectations.map((_, i) =>
      isWeighted(forced.scenario.expect[i]!) ? [] : during.valuesByRun[i]!,
    ),
    failed: mixed('failed'),
    missed: mixed('missed'),
    // A change of the rate alone leaves the forced runs as they are.
    digest: `${during.digest} ${episode.rate.value}`,
  };
}
