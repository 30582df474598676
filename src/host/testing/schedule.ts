/** Accepts a client group whose schedule a test has made, for example with an arbitrary of its own. */

import { UsageError } from '../../kernel/thrown.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { ClientGroup, ScheduledOperation } from '../../sim/workload/client-group.js';
import { scheduled } from '../../sim/workload/schedule.js';

/** `at` is in nanoseconds. By default, the first client sends the operation for the key 0, and its balancer picks the node. */
export type Planned = Pick<ScheduledOperation, 'at' | 'f'> & Partial<ScheduledOperation>;

export type PlannedClients = Omit<ClientGroup, 'schedule'> & {
  readonly schedule?: readonly Planned[] | undefined;
};

/** Throws {@link UsageError} if an operation lies outside the run, or names a client or a node that does not exist. */
export function withOwnSchedule(planned: PlannedClients, { nodes, duration }: Scenario): ClientGroup {
  const { schedule, ...group } = planned;
  if (schedule === undefined) return group;
  const targets = nodes.find(({ name }) => name === group.target)?.count ?? 0;
  const operations = schedule.map(({ at, f, client = 1, key = 0, value = null, to = [] }, i) => {
    const check = (name: string, number: number, min: number, max: number) => {
      if (!(Number.isInteger(number) && number >= min && number <= max))
        throw new UsageError(
          `${group.name}.schedule[${i}].${name} is ${number}; expected a whole number from ${min} to ${max}`,
        );
    };
    check('at', at, 0, duration - 1);
    check('client', client, 1, group.count);
    for (const node of to) check('to', node, 1, targets);
    return { at, f, client, key, value, to };
  });
  const whole = { ...group, from: 0, until: duration, maxOperations: Infinity };
  return operations.length > 0 ? scheduled(whole, operations) : { ...group, schedule: [], maxOperations: 0 };
}
