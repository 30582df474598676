/** Warns about rollout and alert settings that may not test what the scenario's author intended. */
import { formatCount } from '../../../src/analysis/toolkit.js';
import { formatRatio } from '../../../src/model/index.js';
import { durationNotation, greatest, type NoteWriter, type Scenario } from '../../../src/plugin.js';
import { isGauge } from '../monitoring/query.js';
import { nodesFor } from '../rollout/strategies.js';
import { alertsOf, rolloutsOf } from './groups.js';

/** The rounding of a stage to whole nodes is mentioned only if its relative error exceeds this value. */
const ROUNDING_MAX = 0.1;

export const warnings: NoteWriter = (scenario) =>
  [...youngService(scenario), ...roundedSteps(scenario)].map((text) => ({ text }));

/**
 * Warns if a fault or release begins before an alert's window has filled. The window then holds fewer successful
 * requests, so the same errors give a higher error ratio.
 */
function youngService(scenario: Scenario): string[] {
  const windows = alertsOf(scenario).flatMap(({ name, queries }) =>
    queries.flatMap(({ metric, version, window }) =>
      metric === 'up' || isGauge(metric) || version !== null ? [] : { name, window },
    ),
  );
  const longest = greatest(windows, ({ window }) => window);
  const starts = [...scenario.faults, ...rolloutsOf(scenario)].flatMap(({ at }) => at);
  const first = Math.min(...starts);
  if (longest === undefined || first >= longest.window) return [];
  const window = durationNotation(longest.window);
  return [
    `The first fault or release begins at ${durationNotation(first)}, before the ${window} window of the alert ${longest.name} has filled. With so little history, the alert fires sooner than it would for an established service. Begin at ${window} or later`,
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
