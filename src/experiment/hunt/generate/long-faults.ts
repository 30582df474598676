/**
 * Generates one fault that outlasts a given timer.
 *
 * Few seeds can afford such a fault, so it mostly takes the two forms that an expired timer makes dangerous: a leader that goes on
 * working while it is replaced, and a node that stalls in the middle of its work.
 */

import { type Choose, oneOf, spread, weighted } from '../../../kernel/choose.js';
import type { Duration } from '../../../kernel/time.js';
import { crash } from '../../../sim/faults/crash.js';
import type { Target } from '../../../sim/faults/generate/cluster.js';
import { groupOf } from '../../../sim/faults/generate/nodes.js';
import { overBy, rounded, toStep } from '../../../sim/faults/generate/times.js';
import {
  type AnyFault,
  type Fault,
  type FaultAction,
  generateAction,
  type HuntedCluster,
} from '../../../sim/faults/index.js';
import { interruptAt, mayInterrupt } from '../../../sim/faults/interrupt.js';
import { partition } from '../../../sim/faults/partition.js';
import { pause } from '../../../sim/faults/pause.js';
import { withText } from './faults.js';

/** A stall waits for its message, so its fault is longer than the stall by this factor. */
const STALL_WINDOW = 1.2;

/** Returns no fault if the hunt or the models allow none, or if it would not end in time. */
export function generateLongFault(choose: Choose, cluster: HuntedCluster, timer: Duration): readonly Fault[] {
  const at = toStep(timer * spread(choose, 0.1, 0.4));
  const lasting = rounded(timer * spread(choose, 1.15, 1.5));
  const ways = cluster.groups.flatMap((group) => waysAt(choose, cluster, group, at, lasting));
  const possible = ways.filter(([weight]) => weight > 0);
  const action = possible.length === 0 ? undefined : weighted(choose, possible)();
  if (action === undefined) return [];
  const fault = {
    at,
    duration: action.kind === 'interrupt' ? rounded(STALL_WINDOW * lasting) : lasting,
    action,
  };
  return overBy(fault) > (cluster.healedAt ?? Infinity) ? [] : [withText(fault)];
}

/** A way to hit a group, with a weight that is 0 if it is impossible. */
type Way = readonly [weight: number, generate: () => FaultAction | undefined];

function waysAt(
  choose: Choose,
  cluster: HuntedCluster,
  group: Target,
  at: number,
  duration: Duration,
): Way[] {
  const { name, count, roles, sends, reaches } = group;
  const allows = (kind: AnyFault) => cluster.kinds.includes(kind) && kind.canDraw(cluster, group);
  const leader = { kind: 'role', role: roles[0]!, group: name } as const;
  const callsOthers = reaches.some((each) => each !== name);
  const stall = () => interruptAt(groupOf(group), oneOf(choose, sends).name, 'pause', duration);
  return [
    [
      allows(partition) && count > 1 && roles.length > 0 && reaches.includes(name) ? 4 : 0,
      () => ({ kind: 'partition', shape: { kind: 'isolate', of: leader } }),
    ],
    [mayInterrupt(cluster, group, 'pause') ? (count > 1 && callsOthers ? 8 : 1) : 0, stall],
    ...[partition, pause, crash].map(
      (kind: AnyFault): Way => [
        Number(allows(kind)),
        () => generateAction(choose, kind, cluster, group, { at, duration, nodes: undefined, others: [] }),
      ],
    ),
  ];
}
