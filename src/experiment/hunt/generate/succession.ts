/** Generates a succession of nodes in one role: each is cut off just long enough to be replaced, and then returns. */
import { chance, oneOf, spread } from '../../../kernel/choose.js';
import type { Duration } from '../../../kernel/time.js';
import type { Target } from '../../../sim/faults/generate/cluster.js';
import { groupOf } from '../../../sim/faults/generate/nodes.js';
import { overBy, rounded, toStep } from '../../../sim/faults/generate/times.js';
import type { HuntedCluster } from '../../../sim/faults/index.js';
import { interruptAt, mayInterrupt } from '../../../sim/faults/interrupt.js';
import { hold, partition } from '../../../sim/faults/partition.js';
import { request } from '../../../sim/faults/request.js';
import type { Drawn, Setting } from './fault-types.js';

const FAULTS_MAX = 12;

/** The kinds of fault that may cut off a node of the group while it still serves its clients. */
export const cutsOf = (cluster: HuntedCluster, group: Target) =>
  group.roles.length > 0 && group.count > 1
    ? [partition, hold].filter((kind) => cluster.kinds.includes(kind) && kind.canDraw(cluster, group))
    : [];

/** The share of the plans that cut off each successor as soon as it has taken the role. */
const AT_ONCE = 0.5;
/** The share of the cuts that coincide with an administrator's request, if the model accepts any. */
const REQUESTED = 0.5;

export function succession(setting: Setting, timeout: Duration): readonly Drawn[] {
  const { choose, cluster, group, end } = setting;
  const kind = oneOf(choose, cutsOf(cluster, group)) === hold ? 'hold' : 'partition';
  // Models list the role with the most authority first.
  const name = chance(choose, 0.7) ? group.roles[0]! : oneOf(choose, group.roles);
  const role = { kind: 'role', role: name, group: group.name } as const;
  // Services that call the group must still reach the node, as clients do if it is isolated.
  const shape =
    group.edges.length > 0
      ? ({ kind: 'split', left: role, right: { kind: 'others', of: groupOf(group), but: role } } as const)
      : ({ kind: 'isolate', of: { kind: 'random', of: role, count: 1 } } as const);
  const typical = timeout * spread(choose, 0.8, 1.5);
  const isAtOnce = mayInterrupt(cluster, group, 'isolate') && chance(choose, AT_ONCE);
  // If progress is checked, a node may fail permanently, and a request could make it the only member.
  const mayRequest =
    cluster.healedAt === undefined && cluster.kinds.includes(request) && request.canDraw(cluster, group);
  const plan: Drawn[] = [];
  for (let time = timeout * (1 + choose.share()); plan.length < FAULTS_MAX;) {
    const at = toStep(time);
    const duration = rounded(typical * spread(choose, 0.8, 1.25));
    // A fault waits for a node in the role for as long as it lasts.
    if (overBy({ at, duration }) + (isAtOnce ? duration : 0) > end) break;
    plan.push({ at, duration, action: { kind, shape } });
    if (isAtOnce) {
      const reaching = Math.floor(choose.integer(0, group.count - 1) / 2);
      const action = {
        ...interruptAt(groupOf(group), undefined, 'isolate', duration),
        becomes: role,
        reaching,
      };
      plan.push({ at, duration: 3 * duration, action });
    } else if (mayRequest && chance(choose, REQUESTED)) {
      const moment = { at, duration: undefined, nodes: undefined, others: [] };
      plan.push({ at, duration: undefined, action: request.draw(choose, cluster, group, moment)! });
    }
    time += (isAtOnce ? 2 : 1) * duration + timeout * spread(choose, 0.05, 0.5);
  }
  return plan;
}
