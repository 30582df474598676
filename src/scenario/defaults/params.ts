/** The unstated parameters of a node group that limit its work, or that leave it unlimited. */
import { defaultRules } from '../../model/defaults.js';
import type { ParamSpec } from '../../model/params.js';
import { paramTree } from '../print.js';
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
  const { events = {}, inHunts = {} } = defaultRules.of(model) ?? {};
  // A number of threads implies a core for each. A CPU limit or a machine also says how much processor time there is.
  const hasProcessors =
    Number.isFinite(params.threads) ||
    resources?.limits.cpu !== undefined ||
    sharesCores(group, nodes, models);
  const watchOf = (param: string, { changes = [] }: ParamSpec): Watch | undefined => {
    const capacity = params[param];
    if (events[param] !== undefined && capacity !== Infinity) return { kind: 'event', name: events[param] };
    const { resource, role } = changes.find((each) => each.resource !== undefined) ?? {};
    if (resource === undefined || typeof capacity !== 'number') return undefined;
    if (capacity < Infinity) return { kind: 'limit', resource, capacity };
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
