/** Warns about drains that are cut short, and about passes that may be due to a lucky placement of connections. */
import type { Warning } from '../../analysis/warnings.js';
import { SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Evaluator } from './evaluator.js';
import { runsForPlacement } from './stopping.js';

export const drainWarnings = ({ nodes }: Scenario): readonly Warning[] =>
  nodes.flatMap(({ name, connections, lifecycle }) => {
    if (connections === undefined || lifecycle === undefined) return [];
    const left = Math.max(0, lifecycle.gracePeriod - lifecycle.preStop);
    return connections.drain > left
      ? {
          kind: 'short grace period',
          group: name,
          drain_s: connections.drain / SECOND,
          left_s: left / SECOND,
        }
      : [];
  });

export function placementWarnings(scenario: Scenario, evaluator: Evaluator): readonly Warning[] {
  const needed = runsForPlacement(scenario, evaluator.merged);
  if (evaluator.runs.length >= needed) return [];
  const results = evaluator.expectations();
  return results.some(({ metric }) => metric) && results.every(({ verdict }) => verdict === 'pass')
    ? [{ kind: 'lucky placement', runs: evaluator.runs.length, runsNeeded: needed }]
    : [];
}
