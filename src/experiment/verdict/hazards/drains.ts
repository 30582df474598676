/** Warns about drains that are cut short. */
import type { Warning } from '../../../analysis/warnings.js';
import { SECOND } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';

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
