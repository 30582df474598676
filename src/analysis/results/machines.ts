/** The ways in which the nodes of a run do not fit on their machines, or in which the run does not show their lasting state. */
import { count, number, oneOf, type TypeOf, text, worded } from './definition.js';

export const pending = worded('pending', 'Initial nodes found no machine during the whole run.', {
  group: text('The node group.'),
  count: count('Number of nodes that stayed pending.'),
  stated: count('The initial number of nodes.'),
  machines: text('The group of machines.'),
  lacks: oneOf('What the emptiest machine has too little of. "placement" means that only zones forbid it.', [
    'cpu',
    'memory',
    'pods',
    'placement',
  ]),
});

export const overcommitted = worded('overcommitted', 'The nodes on a machine used more memory than it has.', {
  machines: text('The group of machines.'),
  peak_bytes: number('The most memory that the nodes on one machine used together.'),
  allocatable_bytes: number('The allocatable memory of a machine.'),
});

export const resizing = worded(
  'resizing',
  'The runs end before an autoscaler has settled under a constant load.',
  {
    group: text('The node group.'),
    size: count('Its size at the last decision.'),
    wanted: count('The size that the metrics called for.'),
    needs_s: number('The duration that each run would need.'),
  },
);

export const dormant = worded(
  'dormant defect',
  'The runs end before the defect of a running version has begun.',
  {
    group: text('The node group.'),
    version: text('The version.'),
    needs_s: number('The duration that each run would need.'),
  },
);

export const moving = worded(
  'moving sessions',
  'The runs end before all sessions have begun or have moved.',
  {
    group: text('The client group whose sessions begin, or the node group that drains.'),
    phase: oneOf('What is still in progress.', ['ramp-up', 'drain']),
    sessions: count('Number of sessions that have not begun, or that are on nodes being removed.'),
    needs_s: number('The duration that each run would need.'),
  },
);

export const noReceiver = worded(
  'no receiver',
  'No message that an operation pushed had a session to go to.',
  {
    group: text('The node group that pushes.'),
    operation: text('The operation.'),
    sessions: text('The client group.'),
  },
);

/** A version with a defect runs at the end of a run. It is no reason by itself. */
interface LastingDefect {
  readonly kind: 'lasting defect';
  readonly group: string;
  readonly version: string;
  /** False if it is only slow. */
  readonly fails: boolean;
}

export type Misfit =
  | LastingDefect
  | TypeOf<
      | typeof pending
      | typeof overcommitted
      | typeof resizing
      | typeof dormant
      | typeof moving
      | typeof noReceiver
    >;
