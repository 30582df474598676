/** Decides whether a scenario is shown as a system, which takes an observed run. */
import type { ClientGroup, Scenario } from '../scenario/scenario.js';
import type { Models } from '../scenario/source.js';

/**
 * True if it has clients and several node groups, or queues that faults, peaks or call policies act on. The usual
 * figures say all about a plain station, and a store's protocol consists of messages, not of calls.
 */
export function isSystem({ nodes, clients, faults }: Scenario, models: Models): boolean {
  const hasQueues = nodes.some(({ model }) => models.get(model)?.resources !== undefined);
  return (
    clients.length > 0 && (nodes.length > 1 || (hasQueues && (faults.length > 0 || !clients.every(isPlain))))
  );
}

const isPlain = ({ arrivals, attempts, hedge, breaker, limit }: ClientGroup): boolean =>
  arrivals.kind !== 'profile' &&
  attempts === 1 &&
  [hedge, breaker, limit].every(({ kind }) => kind === 'none');
