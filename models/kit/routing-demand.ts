/** The demand of a model that passes requests on to one of several groups. */
import { type Called, type Demand, demand, type Load } from '../../src/model/index.js';

/** The policy of a delivery or a hand-over, which has no timeout. */
export const UNTIMED = { timeout: Infinity };

/** Calls one of the groups. By default, their shares are proportional to their numbers of nodes. */
export function callOneOf(
  groups: readonly string[],
  load: Load,
  call: Called = {},
  weights = groups.map((name) => load.group(name).nodes),
): Demand {
  if (groups.length === 1) return demand.call(groups[0]!, call);
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  return demand.oneOf(groups.map((name, i) => [weights[i]! / total, demand.call(name, call)]));
}
