/** Warns about drains that are cut short, and about passes that may be due to a lucky placement of connections. */
import { formatCount, formatDuration } from '../../analysis/format.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Evaluator } from './evaluator.js';
import { runsForPlacement } from './stopping.js';

export const drainWarnings = ({ nodes }: Scenario): readonly string[] =>
  nodes.flatMap(({ name, connections, lifecycle }) => {
    if (connections === undefined || lifecycle === undefined) return [];
    const left = Math.max(0, lifecycle.gracePeriod - lifecycle.preStop);
    return connections.drain > left
      ? `The drain of ${name} takes ${formatDuration(connections.drain)}, but lifecycle.gracePeriod leaves it ${formatDuration(left)}. The remaining sessions are then closed at once`
      : [];
  });

export function placementWarnings(scenario: Scenario, evaluator: Evaluator): readonly string[] {
  const needed = runsForPlacement(scenario, evaluator.merged);
  if (evaluator.runs.length >= needed) return [];
  const results = evaluator.expectations();
  return results.some(({ metric }) => metric) && results.every(({ verdict }) => verdict === 'pass')
    ? [
        `Chance decides where connections go, and ${formatCount(evaluator.runs.length, 'run')} can miss a bad placement. Use --runs ${needed}`,
      ]
    : [];
}
