/** Decides whether a scenario gets the system view, which needs a run with span tracing. */
import type { ParamSetting, Scenario } from '../../scenario/scenario.js';
import type { Models } from '../../scenario/source.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import { hasPrograms } from './simulate/programs.js';

/**
 * Whether the report shows the system view. This requires node groups that call each other, or else clients of
 * queues under faults, garbage collection, load peaks or call policies. The standard metrics fully describe a single queue,
 * and a replicated store exchanges messages rather than calls. Spans cannot follow a request through a program.
 */
export function isSystem({ nodes, clients, faults }: Scenario, models: Models): boolean {
  if (hasPrograms({ nodes, clients })) return false;
  const isConnected = nodes.length > 1 && nodes.some(({ params }) => Object.values(params).some(namesGroups));
  const hasQueues = nodes.some(({ model }) => models.get(model)?.resources !== undefined);
  const isDisturbed = faults.length > 0 || nodes.some(({ runtime }) => runtime?.gc !== undefined);
  return isConnected || (clients.length > 0 && hasQueues && (isDisturbed || !clients.every(isPlain)));
}

const namesGroups = (value: ParamSetting): boolean =>
  typeof value === 'object' &&
  ('steps' in value ||
    ('nodes' in value && value.nodes.length > 0) ||
    ('routes' in value && value.routes.length > 0));

const isPlain = ({ arrivals, attempts, hedge, breaker, limit }: ClientGroup): boolean =>
  arrivals.kind !== 'profile' &&
  attempts === 1 &&
  [hedge, breaker, limit].every(({ kind }) => kind === 'none');
