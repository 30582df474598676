/** The unstated parameters of a node group that limit its work, or that leave it unlimited. */

import { connectionLimit } from '../../model/connections.js';
import { defaultRules, type Evidence } from '../../model/defaults.js';
import type { ParamSpec } from '../../model/params.js';
import { groupsNamed } from '../called-groups.js';
import { paramTree } from '../print.js';
import { visible } from '../read/params.js';
import { sharesCores } from '../resized.js';
import type { NodeGroup, Scenario } from '../scenario.js';
import type { Models } from '../source.js';
import type { IsStated, Unstated, Watch } from './unstated.js';

export function unstatedParams(
  group: NodeGroup,
  { nodes }: Scenario,
  models: Models,
  isStated: IsStated,
): readonly Unstated[] {
  const { name, params, resources } = group;
  const model = models.get(group.model)!;
  const { events, inHunts = {} } = defaultRules.of(model) ?? {};
  const namedBy = (param: string) => groupsNamed(params[param] ?? false);
  const paramsOf = (other: string) => visible(nodes.find((each) => each.name === other)?.params ?? {});
  const declared = events?.(visible(params), (param) => namedBy(param).map(paramsOf)) ?? {};
  // A number of threads implies a core for each. A CPU limit or a machine also says how much processor time there is.
  const hasProcessors =
    Number.isFinite(params.threads) ||
    resources?.limits.cpu !== undefined ||
    sharesCores(group, nodes, models);
  const watchFor = (param: string, evidence: Evidence): Watch | undefined => {
    if (typeof evidence === 'string') return { kind: 'event', name: evidence };
    if ('costOf' in evidence) return { kind: 'free', work: evidence.costOf, resource: evidence.at };
    if ('timeoutOf' in evidence) {
      const { timeoutOf, isHandshake } = evidence;
      return {
        kind: 'timeout',
        callees: timeoutOf.flatMap(namedBy),
        timeout: Number(params[param]),
        isHandshake,
      };
    }
    const limit = evidence.queueOf;
    const isLimited = isStated('nodes', name, 'params', limit) && params[limit] !== Infinity;
    return isLimited ? watchOf(limit, model.params[limit]) : undefined;
  };
  const watchOf = (param: string, { changes = [] }: ParamSpec): Watch | undefined => {
    const capacity = params[param];
    const evidence = declared[param];
    if (evidence === false) return undefined;
    if (evidence !== undefined && capacity !== Infinity) return watchFor(param, evidence);
    const { resource, role } = changes.find((each) => each.resource !== undefined) ?? {};
    if (resource === undefined || typeof capacity !== 'number') return undefined;
    const limitsHandshakes = resource === 'connections' && connectionLimit.of(model) !== undefined;
    if (capacity < Infinity) return { kind: 'limit', resource, capacity, limitsHandshakes };
    const isHardware = role === 'hardware';
    return isHardware && hasProcessors ? undefined : { kind: 'unlimited', resource, isHardware };
  };
  return Object.entries<ParamSpec>(model.params).flatMap(([param, spec]): Unstated[] => {
    const watch = watchOf(param, spec);
    const hunt = inHunts[param];
    if ((watch ?? hunt) === undefined || isStated('nodes', name, 'params', param)) return [];
    const text = String(paramTree(params[param]!, spec));
    const values = hunt !== undefined && { values: { ordinary: params[param], hunt } };
    return [{ section: 'nodes', group: name, path: ['params', param], text, ...values, watch }];
  });
}
