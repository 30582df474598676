/** The unstated parameters of a node group that limit its work, or that are facts. */

import { mean } from '../../language/distributions/index.js';
import { connectionLimit } from '../../model/connections.js';
import { defaultRules, type Evidence } from '../../model/defaults.js';
import { CORES_FACT, type Fact } from '../../model/facts.js';
import type { ParamSpec } from '../../model/params.js';
import { coldStartOf } from '../../model/start.js';
import { poolNameOf } from '../../sim/calls/limit.js';
import type { Sizes } from '../../sim/world/wire/sizes.js';
import { unusedParams } from '../applies-when.js';
import { groupsNamed } from '../called-groups.js';
import { paramTree } from '../print.js';
import { visible } from '../read/params.js';
import { sharesCores } from '../resized.js';
import type { NodeGroup, Scenario } from '../scenario.js';
import type { Models } from '../source.js';
import { innerText, watchOfFact } from './facts.js';
import type { IsStated, Unstated, Watch } from './unstated.js';

/** For threads and pools that the file lists as `unknown`. */
const unknownLimit = (least = 1): Fact => ({
  range: [least, Math.max(least, 200)],
  source: 'From one synchronous worker to the threads of Tomcat',
});

/** The pools that the file lists as `unknown`. */
export const unknownPools = ({ nodes, unknown = [], unknownAtLeast }: Scenario): readonly Unstated[] =>
  unknown.flatMap((setting): Unstated[] => {
    const [, group = '', callee] = /^nodes\.([^.]+)\.calls\.([^.]+)\.limit$/.exec(setting) ?? [];
    if (callee === undefined || !nodes.some(({ name }) => name === group)) return [];
    const watch = watchOfFact(
      { ...unknownLimit(unknownAtLeast?.[setting]), noun: poolNameOf(callee, false) },
      'count',
      Infinity,
    );
    return [{ section: 'nodes', group, path: ['calls', callee, 'limit'], text: 'none', watch }];
  });

export function unstatedParams(
  group: NodeGroup,
  { nodes, clients, unknown = [], unknownAtLeast }: Scenario,
  models: Models,
  isStated: IsStated,
): readonly Unstated[] {
  const { name, params, resources } = group;
  const model = models.get(group.model)!;
  const { events, inHunts = {} } = defaultRules.of(model) ?? {};
  const ofHunts = typeof inHunts === 'function' ? inHunts(visible(params)) : inHunts;
  const namedBy = (param: string) => groupsNamed(params[param] ?? false);
  const paramsOf = (other: string) => visible(nodes.find((each) => each.name === other)?.params ?? {});
  const declared = events?.(visible(params), (param) => namedBy(param).map(paramsOf)) ?? {};
  // A CPU limit or a machine says how much processor time there is.
  const hasProcessors = resources?.limits.cpu !== undefined || sharesCores(group, nodes, models);
  const preset = model.like?.[String(params.like)] ?? {};
  const unused = unusedParams(model, params).map(({ param }) => param);
  const watchFor = (param: string, evidence: Evidence): Watch | undefined => {
    if (evidence === true) return { kind: 'load' };
    if (typeof evidence === 'string') return { kind: 'event', name: evidence };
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
  const watchOf = (param: string, { kind, fact, changes = [] }: ParamSpec): Watch | undefined => {
    const capacity = params[param];
    const evidence = declared[param];
    if (evidence === false) return undefined;
    const { resource, role } = changes.find((each) => each.resource !== undefined) ?? {};
    const isHardware = role === 'hardware' && kind === 'count';
    if (isHardware && capacity === Infinity && hasProcessors) return undefined;
    const setting = `nodes.${name}.params.${param}`;
    const isUnknown = kind === 'count' && unknown.includes(setting);
    const own =
      fact ??
      (capacity === Infinity && (isHardware || isUnknown)
        ? {
            ...(isHardware ? CORES_FACT : unknownLimit(unknownAtLeast?.[setting])),
            ...(resource && { seenIn: resource }),
          }
        : undefined);
    if (own && kind === 'size') return watchOfSize(own, Number(capacity), [...nodes, ...clients]);
    if (own)
      return unused.includes(param)
        ? undefined
        : {
            ...watchOfFact(own, kind, capacity),
            ...(isUnseen(own, params) && { seenIn: undefined }),
            ...(typeof evidence === 'string' && { event: evidence }),
            ...(param in preset && { isOfProduct: true }),
          };
    if (evidence !== undefined && capacity !== Infinity) return watchFor(param, evidence);
    if (resource === undefined || typeof capacity !== 'number') return undefined;
    const limitsHandshakes = resource === 'connections' && connectionLimit.of(model) !== undefined;
    return capacity < Infinity ? { kind: 'limit', resource, capacity, limitsHandshakes } : undefined;
  };
  return Object.entries<ParamSpec>(model.params).flatMap(([param, spec]): Unstated[] => {
    if (spec.innerFacts) return unused.includes(param) ? [] : unstatedWithin(group, param, spec, isStated);
    const watch = watchOf(param, spec);
    const hunt =
      ofHunts[param] ?? (isStated('start') || unused.includes(param) ? undefined : coldStartOf(spec));
    if ((watch ?? hunt) === undefined || isStated('nodes', name, 'params', param)) return [];
    const tree = paramTree(params[param]!, spec) ?? 'unlimited';
    const text = spec.kind === 'steps' ? `[ ${tree} ]` : String(tree);
    const values = hunt !== undefined && { values: { ordinary: params[param], hunt } };
    return [{ section: 'nodes', group: name, path: ['params', param], text, ...values, watch }];
  });
}

/** The unstated facts within a structured parameter that the file states. */
function unstatedWithin(
  { name, params }: NodeGroup,
  param: string,
  { innerFacts = {} }: ParamSpec,
  isStated: IsStated,
): Unstated[] {
  if ((params[param] as { readonly value?: object }).value === undefined) return [];
  return Object.entries(innerFacts).flatMap(([key, { kind, fact, default: value }]): Unstated[] => {
    const path = ['params', param, ...key.split('.')];
    if (isStated('nodes', name, ...path)) return [];
    const watch = watchOfFact(fact, kind, value);
    return [{ section: 'nodes', group: name, path, text: String(innerText(kind, value)), watch }];
  });
}

const isUnseen = ({ unseenWith = {} }: Fact, params: NodeGroup['params']): boolean =>
  Object.entries(unseenWith).some(([param, values]) => values.includes(String(params[param])));

/** Data keeps its size, so a record may be as large as the largest request. In a file without larger ones, the default stands. */
function watchOfSize(fact: Fact, ordinary: number, groups: readonly Sizes[]): Watch | undefined {
  const sizes = groups.flatMap(({ requestSize = {} }) => Object.values(requestSize).map(mean));
  const unfavourable = Math.ceil(Math.max(0, ...sizes));
  return unfavourable > ordinary
    ? { ...watchOfFact(fact, 'size', ordinary), favourable: ordinary, unfavourable }
    : undefined;
}
