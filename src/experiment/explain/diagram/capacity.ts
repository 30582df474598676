/** The facts about groups, resources and edges that decide which remedies for an overload can work. */
import type { Metrics } from '../../../analysis/metrics/metrics.js';
import type { ResourceMetrics } from '../../../analysis/metrics/resource.js';
import type { Diagram, DiagramEdge } from '../../../analysis/results/diagram.js';
import { sumOf } from '../../../kernel/collect.js';
import type { AnyModel } from '../../../model/model.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import { sharesLoadByCaller } from '../sticky-clients.js';

type Sharing = NonNullable<Diagram['groups'][number]['sharing']>;

/** What decides which node of the group does the work of a request. */
export function sharingOf(
  scenario: Scenario,
  group: NodeGroup,
  model: AnyModel,
  edges: readonly DiagramEdge[],
): Sharing {
  if (!sharesLoadByCaller(scenario, group)) return model.router === undefined ? 'protocol' : 'key';
  const sticky = scenario.clients.filter(
    ({ target, balance }) => target === group.name && balance.kind === 'sticky',
  );
  const hasOthers = edges.some(
    ({ from, to }) => to === group.name && !sticky.some(({ name }) => name === from),
  );
  const clients = sumOf(sticky, ({ count }) => count);
  return !hasOthers && clients > 0 && clients <= group.count ? 'sticky' : 'caller';
}

/** Whether requests hold the resource during other work, and the value of the parameter that sets its size. */
export function limitOf(
  { group, name, capacity, isHeld }: ResourceMetrics,
  { nodes }: Scenario,
  { stations }: Metrics,
  edges: readonly DiagramEdge[],
) {
  const own = [...stations.values()].filter((each) => each.group === group);
  const at = own.findIndex(({ resource }) => resource === name);
  // See `Resource.isHeld` for the default. The first resource is also held during the calls of its node.
  const coversOtherWork = at < own.length - 1 || (at === 0 && edges.some(({ from }) => from === group));
  const setting = nodes.find((each) => each.name === group)?.params[name];
  return {
    ...((isHeld ?? (at >= 0 && coversOtherWork)) && { isHeld: true }),
    ...(at >= 0 && typeof setting === 'number' && setting < Infinity && capacity < Infinity && { setting }),
  };
}

export function hasBudget({ clients, nodes }: Scenario, { from, to }: DiagramEdge): boolean {
  const policy =
    clients.find(({ name }) => name === from) ?? nodes.find(({ name }) => name === from)?.calls[to];
  return (policy?.budget?.kind ?? 'none') !== 'none';
}
