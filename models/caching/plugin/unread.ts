/** Finds caches that requests reach, but never as reads. */

import type { EffectCheck, NodeGroup, Scenario } from '../../../src/plugin.js';
import {
  ANY_OPERATION,
  allSteps,
  groupsNamed,
  OperationKinds,
  reachOf,
  stepsOf,
} from '../../../src/plugin-private.js';

/** The settings that only reads depend on. */
const OF_READS = ['params.cachedOperations', 'params.hitRatio', 'params.ttl'];
const WRITES = ['write', 'put', 'set', 'cas', 'append', 'delete'];

export const unreadCaches: EffectCheck = (scenario) =>
  scenario.nodes.flatMap((group) => {
    const { name, params } = group;
    // A service with a local cache reads in its steps, whatever its own operations are.
    if (!('cachedOperations' in params) || stepsOf(group).length > 0 || hasOtherUse(scenario, group))
      return [];
    const received = [...(reachOf(scenario).get(name) ?? [])];
    const kinds = new OperationKinds(scenario.operations);
    const namesIn = (param: string) => (params[param] as { names?: readonly string[] })?.names ?? [];
    const cached = namesIn('cachedOperations');
    const isRead = (f: string) =>
      cached.length > 0 ? kinds.isIn(cached, f) : kinds.isRead(f) || f === 'request';
    if (received.length === 0 || received.some((f) => f === ANY_OPERATION || isRead(f))) return [];
    const unknown = received.find((f) => !kinds.isIn([...WRITES, ...namesIn('setOperations')], f));
    // A cache without a store behind it may serve as the store, as for counters.
    const isBypassed = unknown !== undefined && groupsNamed(params.upstream ?? false).length > 0;
    return {
      paths: [...OF_READS, ...(isBypassed ? ['model'] : [])].map((key) => `nodes.${name}.${key}`),
      needs: `a read among the operations that reach ${name} (${received.join(', ')})`,
      hint:
        cached.length > 0
          ? 'list one of these operations in cachedOperations'
          : unknown === undefined
            ? `send the reads through ${name}, as in call ${name}.read`
            : `if ${unknown} is a read, declare it at the top level, as in operations: { ${unknown}: read }`,
      causes: [`nodes.${name}.params.cachedOperations`],
    };
  });

const hasOtherUse = ({ nodes }: Scenario, { name, runtime }: NodeGroup): boolean =>
  runtime?.memory?.perEntry !== undefined ||
  nodes
    .flatMap(stepsOf)
    .some(({ steps }) => [...allSteps(steps)].some((step) => 'via' in step && step.via === name));
