/** Follows the state of a group's nodes through its monitor, so that groups which nobody watches pay nothing. */
import type { NodeId } from '../../model/message.js';
import type { Group } from './node.js';

/** Calls `onStep` after a member has started, has run a handler or a step of a process, or has crashed. */
export function watchSteps(group: Group, onStep: (node: NodeId) => void): void {
  group.monitor ??= { after: () => undefined };
  const { monitor } = group;
  const after = monitor.after?.bind(monitor);
  const crashed = monitor.crashed?.bind(monitor);
  const afterStep: typeof after = (node, state, now) => {
    // A liveness condition may read what the monitor notes in this step.
    const violation = after?.(node, state, now);
    onStep(node);
    return violation;
  };
  const afterCrash: typeof crashed = (node, now) => {
    crashed?.(node, now);
    onStep(node);
  };
  monitor.after = afterStep;
  monitor.crashed = afterCrash;
}
