/** Decides whether a scenario gets the system view, which needs a run with span tracing. */
import type { ParamSetting, Scenario } from '../scenario/scenario.js';
import type { Models } from '../scenario/source.js';
import type { ClientGroup } from '../sim/workload/client-group.js';

/**
 * True if the scenario has clients, and has either node groups that call each other or queues that are affected by
 * faults, peaks or call policies. A plain station needs no system view, because the standard metrics describe it fully.
 * A store needs none either, because its protocol consists of messages, not calls.
 */
export function isSystem({ nodes, clients, faults }: Scenario, models: Models): boolean {
  const isConnected = nodes.length > 1 && nodes.some(({ params }) => Object.values(params).some(namesGroups));
  const hasQueues = nodes.some(({ model }) => models.get(model)?.resources !== undefined);
  return clients.length > 0 && (isConnected || (hasQueues && (faults.length > 0 || !clients.every(isPlain))));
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
