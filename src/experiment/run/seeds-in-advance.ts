/**
 * Starts the next seeds of a large scenario while its first run is still in progress. A pass needs them in
 * any case. Their outcomes wait in the memo, so no result depends on this.
 */
import type { Scenario } from '../../scenario/scenario.js';
import type { Point } from './job.js';
import { isLarge } from './load.js';
import { memoFor } from './memo.js';
import type { PlannedScenario } from './run-plan.js';
import type { Runner } from './runs.js';
import { isSameData } from './same-data.js';
import { needsPilots } from './warm-up.js';

/** After a run of this many operations, a command starts one worker anyway. Further threads pay off only for larger runs. */
const OPERATIONS_MIN = 100_000;

/**
 * Returns a function that takes the scenario of the next run, or none at the end. If that continues the previous one, the
 * seeds go on too. Otherwise their runs are dropped.
 */
export function runAhead(
  point: Omit<Point, 'scenario'>,
  seeds: readonly string[],
  runner: Runner,
): (scenario?: PlannedScenario) => void {
  let wanted: readonly Scenario[] = [];
  return (scenario) => {
    const previous = wanted.at(-1);
    if (isSameData(scenario, previous)) return;
    const [earlier] = scenario?.plan?.earlier ?? [];
    const goesOn = earlier?.isPast === false && earlier.duration === previous?.duration;
    wanted = scenario ? [...(goesOn ? wanted : []), scenario] : [];
    if (!scenario || !runner.spare || !isLarge(scenario, OPERATIONS_MIN) || needsPilots(scenario)) return;
    for (const seed of isLarge(scenario) ? seeds : seeds.slice(0, 1)) {
      const job = { point: { ...point, scenario }, seed };
      const run = () => runner.spare!(job, () => runner.stopped || !wanted.includes(scenario));
      // An error is reported if the run turns out to be needed.
      memoFor(seeds.length, runner)!(job, run).catch(() => {});
    }
  };
}
