/** Warns about stages of a rollout that get another share of the nodes than the file states. */
import type { WarningCheck } from '../../../src/plugin.js';
import { nodesFor } from '../rollout/strategies.js';
import { rolloutsOf } from './groups.js';

/** The rounding of a stage to whole nodes is mentioned only if its relative error exceeds this value. */
const ROUNDING_MAX = 0.1;

export const roundedStages: WarningCheck = (scenario) =>
  rolloutsOf(scenario).flatMap(({ controller, target: { name, count }, stages }) => {
    const rounded = stages.flatMap((share) => {
      const nodes = nodesFor(share, count);
      return count > 0 && Math.abs(nodes / count - share) > ROUNDING_MAX * share + 1e-9
        ? { share, nodes }
        : [];
    });
    return rounded.length === 0
      ? []
      : { kind: 'rounded stages', rollout: controller.name, group: name, count, stages: rounded };
  });
