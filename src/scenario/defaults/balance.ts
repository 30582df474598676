/** The load balancing of callers that state none. */

import { scalable } from '../../model/control-plane.js';
import { forwards } from '../../model/extensions.js';
import type { AnyModel } from '../../model/model.js';
import { balanceFor, POLICY_DEFAULTS } from '../../sim/calls/defaults.js';
import { groupsInSteps } from '../called-groups.js';
import type { NodeGroup } from '../node-group.js';
import type { Scenario } from '../scenario.js';
import type { IsStated, Unstated } from './unstated.js';

/** Returns the model of a node group. */
export type ModelOf = (group: string) => AnyModel;

const FRONTS: readonly AnyModel['kind'][] = ['balancer', 'proxy', 'cache'];

/** Whether any node serves any request. The nodes of other models share state, and their clients stay with one node. */
export const hasEqualNodes = (model: AnyModel): boolean =>
  model.router === undefined &&
  model.primary === undefined &&
  ((scalable.of(model) ?? forwards.of(model) ?? model.program) !== undefined || FRONTS.includes(model.kind));

/** Whether the model is a store whose direct clients stay with one node until a request to it fails. */
export const hasStickyClients = (model: AnyModel, group: NodeGroup | undefined): boolean =>
  !hasEqualNodes(model) && !FRONTS.includes(model.kind) && balanceFor(model, group) === undefined;

/** Clients spread their requests as services do. Neither checks the health of a node. */
export function unstatedBalancers(
  { clients, nodes }: Scenario,
  modelOf: ModelOf,
  isStated: IsStated,
): readonly Unstated[] {
  const { balance } = POLICY_DEFAULTS;
  const watchOf = (callee: string) =>
    nodes.some(({ name, count }) => name === callee && count > 1)
      ? ({ kind: 'balancer', callees: [callee] } as const)
      : undefined;
  const ofClients = clients
    // With connections, `sticky` already chooses a node at random for each connection.
    .filter((each) => each.balance.kind === 'sticky' && each.connection.kind === 'none')
    .filter(({ name, target }) => hasEqualNodes(modelOf(target)) && !isStated('clients', name, 'balance'))
    .map(
      (each): Unstated => ({
        section: 'clients',
        group: each.name,
        path: ['balance'],
        text: balance.kind,
        values: { ordinary: balance, hunt: each.balance },
        watch: watchOf(each.target),
      }),
    );
  const ofNodes = nodes.flatMap(({ name, params, calls }) =>
    [...new Set(Object.values(params).flatMap(groupsInSteps))]
      .filter((callee) => calls[callee]?.balance === undefined && hasEqualNodes(modelOf(callee)))
      .map(
        (callee): Unstated => ({
          section: 'nodes',
          group: name,
          path: ['calls', callee, 'balance'],
          text: balance.kind,
          watch: watchOf(callee),
        }),
      ),
  );
  return [...ofClients, ...ofNodes];
}
