/** Reads the gauges of a group, such as its backlog. They do not depend on whether any of its consumers is running. */
import type { ControlPlane } from '../../model/control-plane.js';
import { consumerParamsOf } from '../../model/extensions.js';
import type { NodeId } from '../../model/message.js';
import type { WorldCore } from '../world/core.js';
import { type Group, isUpOrCollecting } from '../world/node.js';

type Port = Pick<WorldCore, 'nodes' | 'groups'>;

export function readGauge(world: Port, group: Group, name: string): ReturnType<ControlPlane['gauge']> {
  const own = group.model!.gauges?.[name];
  const sources =
    own === undefined ? queuesOf(world, group).filter(({ model }) => model!.gauges?.[name]) : [group];
  const values = sources.flatMap(
    (each) => largestIn(world, each, name, own ? undefined : group.members) ?? [],
  );
  if (values.length === 0) return undefined;
  const isCount = sources[0]!.model!.gauges![name]!.kind === 'count';
  return {
    value: isCount ? values.reduce((sum, value) => sum + value) : Math.max(...values),
    partitions: own?.partitions?.(world.nodes[group.members[0]!]!.ctx) ?? Infinity,
  };
}

/** The queues that deliver to a group. */
export const queuesOf = ({ nodes, groups }: Port, { members: [first] }: Group): readonly Group[] =>
  [...groups.values()].filter(({ model, members }) =>
    consumerParamsOf(model).some((param) => nodes[members[0]!]!.ctx.params[param].includes(first)),
  );

function largestIn({ nodes }: Port, { model, members }: Group, name: string, consumers?: readonly NodeId[]) {
  const values = members.flatMap((id) => {
    const node = nodes[id]!;
    return (
      model!.gauges![name]!.read(isUpOrCollecting(node) ? node.state : undefined, node.ctx, consumers) ?? []
    );
  });
  return values.length === 0 ? undefined : Math.max(...values);
}
