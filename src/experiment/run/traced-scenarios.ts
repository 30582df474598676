/** Decides which scenarios are traced. */
import type { ParamSetting, Scenario } from '../../scenario/scenario.js';
import type { Models } from '../../scenario/source.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import { hasPrograms } from './simulate/programs.js';

/**
 * Whether spans can follow the requests. This requires node groups that call each other, or else clients of nodes with
 * resources. Other stores exchange messages rather than calls, and spans cannot follow a request through a program.
 */
export function isTraceable({ nodes, clients }: Scenario, models: Models): boolean {
  if (hasPrograms({ nodes, clients })) return false;
  const hasQueues = nodes.some(({ model }) => models.get(model)?.resources !== undefined);
  return isConnected(nodes) || (clients.length > 0 && hasQueues);
}

/**
 * Whether a run that does not fail is worth tracing. The standard metrics fully describe a single queue, unless it has
 * faults, garbage collection, load peaks or call policies.
 */
export function isSystem(scenario: Scenario, models: Models): boolean {
  const { nodes, clients, faults } = scenario;
  const isDisturbed = faults.length > 0 || nodes.some(({ runtime }) => runtime?.gc !== undefined);
  return isTraceable(scenario, models) && (isConnected(nodes) || isDisturbed || !clients.every(isPlain));
}

const isConnected = (nodes: Scenario['nodes']): boolean =>
  nodes.length > 1 && nodes.some(({ params }) => Object.values(params).some(namesGroups));

const namesGroups = (value: ParamSetting): boolean =>
  typeof value === 'object' &&
  ('steps' in value ||
    ('nodes' in value && value.nodes.length > 0) ||
    ('routes' in value && value.routes.length > 0));

const isPlain = ({ arrivals, attempts, hedge, breaker, limit }: ClientGroup): boolean =>
  arrivals.kind !== 'profile' &&
  attempts === 1 &&
  [hedge, breaker, limit].every(({ kind }) => kind === 'none');
