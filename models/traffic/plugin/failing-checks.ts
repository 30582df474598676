/**
 * Finds a health check that no server can pass. Open sessions outlive the empty rotation, so a run may otherwise
 * show only that sessions do not reconnect.
 */

import type { EffectCheck } from '../../../src/plugin.js';
import { groupsCalledBy, stepsOf } from '../../../src/plugin-private.js';
import { HEALTH } from '../load-balancer/checks.js';
import { loadBalancer } from '../load-balancer.js';

export const failingChecks: EffectCheck = ({ nodes, operations }) =>
  nodes.flatMap((balancer) => {
    const { name, model, params } = balancer;
    if (model !== loadBalancer.name || params.check !== 'request') return [];
    const [checked = HEALTH] = (params.checkOperation as { readonly names: readonly string[] }).names;
    const handlers = [checked, operations[checked], 'other'];
    return nodes
      .filter((group) => groupsCalledBy(balancer).includes(group.name))
      .filter((group) => {
        const known = stepsOf(group);
        // A group with only one operation runs it for every request.
        return (
          new Set(known.map(({ operation }) => operation)).size > 1 &&
          !known.some(({ operation }) => handlers.includes(operation))
        );
      })
      .map((group) => ({
        paths: ['checkOperation', 'check', 'like'].map((key) => `nodes.${name}.params.${key}`),
        needs: `an operation ${checked} of ${group.name}, without which every health check fails`,
        hint: `add ${checked}: [ compute 1ms ] to the operations of ${group.name}, or name another in checkOperation`,
        causes: [`nodes.${name}.params.check`],
      }));
  });
