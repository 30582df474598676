/** The input and output types of fault generators. */
import type { Choose } from '../../../kernel/choose.js';
import type { Link } from '../../../language/links/link.js';
import { degrade } from '../../../sim/faults/degrade.js';
import type { Target } from '../../../sim/faults/generate/cluster.js';
import { linkProperties } from '../../../sim/faults/generate/links.js';
import { toStep } from '../../../sim/faults/generate/times.js';
import type { AnyFault, Fault, HuntedCluster } from '../../../sim/faults/index.js';

/** A generated fault that has not been printed yet. */
export type Drawn = Omit<Fault, 'text'>;

export interface Setting {
  readonly choose: Choose;
  readonly cluster: HuntedCluster;
  readonly group: Target;
  /** The time by which all effects must have ended. */
  readonly end: number;
}

/** Whether a hunt may degrade this property of links. */
export const allows = (cluster: HuntedCluster, property: keyof Link): boolean =>
  cluster.kinds.includes(degrade) && linkProperties(cluster).includes(property);

/** Whether a hunt may delay single messages, so that others overtake them. */
export const mayDelay = (cluster: HuntedCluster): boolean => allows(cluster, 'latency') && !cluster.inOrder;

/** The group and the groups that its messages lead to, as far as a fault of this kind may hit them. */
export const peersOf = (cluster: HuntedCluster, group: Target, kind: AnyFault): readonly Target[] =>
  cluster.groups.filter(
    (each) => each.name === group.name || (group.reaches.includes(each.name) && kind.canDraw(cluster, each)),
  );

/** Rounds a duration down to the finest step in scenario files. */
export const lengthOf = (time: number): number => toStep(time);
