/**
 * The speed of a node, and the time in which its work is measured.
 *
 * Work time advances like virtual time, but stops while the node is paused, and is slowed by the factor of
 * active faults. A job is complete when its amount of work time has passed. Timers and clocks are not slowed.
 */
import { type Duration, type Instant, wholeNs } from '../../kernel/time.js';
import type { Node } from './node.js';

/** Work time since the node's start. */
export const workTime = (node: Node, now: Instant): Duration =>
  node.worked + ((node.mode === 'paused' ? node.pausedAt : now) - node.workedAt) / node.slowness;

/** Duration of some work at the node's current speed, in whole ns of virtual time. */
export const lengthOfWork = ({ slowness }: Node, work: Duration): Duration => wholeNs(work * slowness);

/** Updates the factor after the node's faults have changed. */
export function setSlowness(node: Node, now: Instant): void {
  node.fullSpeed = false;
  node.worked = workTime(node, now);
  node.workedAt = node.mode === 'paused' ? node.pausedAt : now;
  // Recompute the whole product, so that rounding errors cannot remain after the last fault has ended.
  node.slowness = node.slowBy.reduce((product, { factor }) => product * factor, 1);
}

/** Counts a job or a disk sync during which the node is slow. */
export function noteSlowed({ slowBy }: Node): void {
  for (const each of slowBy) each.affected++;
}
