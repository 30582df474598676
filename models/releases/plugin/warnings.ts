/** Warns if a scenario tests something other than what it seems to state. */
import { formatCount, formatRatio } from '../../../src/analysis/toolkit.js';
import { durationNotation, greatest, type NoteWriter, type Scenario } from '../../../src/plugin.js';
import { nodesFor } from '../rollout/strategies.js';
import { alertsOf, rolloutsOf } from './groups.js';

/** The relative error up to which the rounding of a step is not mentioned. */
const ROUNDING_MAX = 0.1;

export const warnings: NoteWriter = (scenario) =>
  [...youngService(scenario), ...roundedSteps(scenario)].map((text) => ({ text }));

/** A window that has not filled holds fewer good requests, so the same errors are a larger share of it. */
function youngService(scenario: Scenario): string[] {
  const windows = alertsOf(scenario).flatMap(({ name, queries }) =>
    queries.flatMap(({ metric, version, window }) =>
      metric === 'up' || version !== null ? [] : { name, window },
    ),
  );
  const longest = greatest(windows, ({ window }) => window);
  const starts = [...scenario.faults, ...rolloutsOf(scenario)].flatMap(({ at }) => at);
  const first = Math.min(...starts);
  if (longest === undefined || first >= longest.window) return [];
  const window = durationNotation(longest.window);
  return [
    `The first fault or release begins at ${durationNotation(first)}, before the ${window} window of the alert ${longest.name} has filled. A service that young pages sooner than an established one. Begin at ${window} or later`,
  ];
}

const roundedSteps = (scenario: Scenario): string[] =>
  rolloutsOf(scenario).flatMap(({ controller, target: { name, count }, stages }) => {
    const rounded = stages.flatMap((share) => {
      const nodes = nodesFor(share, count);
      return count > 0 && Math.abs(nodes / count - share) > ROUNDING_MAX * share + 1e-9
        ? `${formatRatio(share, 2)} becomes ${formatCount(nodes, 'node')}, or ${formatRatio(nodes / count, 2)}`
        : [];
    });
    return rounded.length === 0
      ? []
      : `The stages of ${controller.name} are rounded down to whole nodes, of which ${name} has ${count}: ${rounded.join('; ')}`;
  });
