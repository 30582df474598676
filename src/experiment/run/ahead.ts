/**
 * Starts the next seeds of a large scenario while its first run is still in progress. A pass needs them in
 * any case. Their outcomes wait in the memo, so no result depends on this.
 */
import { sumOf } from '../../kernel/collect.js';
import { SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Point } from './job.js';
import { rateOf } from './load.js';
import { memoFor } from './memo.js';
import type { Runner } from './runs.js';
import { isSameData } from './same-data.js';
import { needsPilots } from './warm-up.js';

/** A run of this many operations takes several times as long as the start of a thread. */
const OPERATIONS_MIN = 250_000;

const isLarge = ({ clients, duration }: Scenario): boolean =>
  sumOf(clients, ({ arrivals }) => rateOf(arrivals, 0) ?? 0) * duration >= OPERATIONS_MIN * SECOND;

/** Returns a function that takes the scenario of the next run, or none at the end, and drops the runs of any other. */
export function runAhead(
  point: Omit<Point, 'scenario'>,
  seeds: readonly string[],
  runner: Runner,
): (scenario?: Scenario) => void {
  let current: Scenario | undefined;
  return (scenario) => {
    if (isSameData(scenario, current)) return;
    current = scenario;
    if (!scenario || !runner.spare || !isLarge(scenario) || needsPilots(scenario)) return;
    for (const seed of seeds) {
      const job = { point: { ...point, scenario }, seed };
      const run = () => runner.spare!(job, () => runner.stopped || current !== scenario);
      // An error is reported if the run turns out to be needed.
      memoFor(seeds.length, runner)!(job, run).catch(() => {});
    }
  };
}
