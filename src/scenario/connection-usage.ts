/** Finds the settings about a group's connections that have no effect, because no caller holds such connections. */
import { connectionLimit } from '../model/connections.js';
import { forwards } from '../model/extensions.js';
import type { AnyModel } from '../model/model.js';
import { nameService } from '../model/places.js';
import type { Policy } from '../model/policy.js';
import { isPooled } from '../sim/calls/connection.js';
import { SERVER_DEFAULTS, type ServerConnections } from '../sim/world/server-connections.js';
import { groupsInSteps, groupsNamed } from './called-groups.js';
import type { NodeGroup, Scenario } from './scenario.js';

type Parts = Pick<Scenario, 'nodes' | 'clients'>;
type Models = ReadonlyMap<string, AnyModel>;

/** How a caller reaches a group. `unknown` stands for a model that may open connections without a stated policy. */
type Use = 'pool' | 'sessions' | 'none' | 'unknown';

export interface UnusedKey {
  readonly key: 'max' | 'idle' | 'drain';
  readonly needs: string;
  readonly hint: string;
}

/** The keys under `connections` that have no effect. */
export function unusedConnections(
  group: NodeGroup,
  parts: Parts,
  models: Models,
  changesSize: boolean,
): readonly UnusedKey[] {
  const { name, connections } = group;
  if (connections === undefined) return [];
  const uses = usesOf(group, parts, models);
  const hasPools = uses.has('pool') || uses.has('unknown');
  const hasSessions = uses.has('sessions');
  const connect = 'give a caller the policy connection: tcp';
  const instead = idleParamOf(group, models);
  const unused: readonly (UnusedKey | false)[] = [
    !hasPools &&
      !hasSessions && {
        key: 'max',
        needs: `a caller that holds connections or sessions to ${name}`,
        hint: `${connect}, or remove max`,
      },
    !hasPools && {
      key: 'idle',
      needs: `a caller that keeps connections to ${name}`,
      hint: `${connect}, or ${instead === undefined ? 'remove idle' : `use the parameter ${instead}`}`,
    },
    !(hasSessions && changesSize) && {
      key: 'drain',
      needs: hasSessions ? 'a group that changes size' : `clients with sessions on ${name}`,
      hint: `add ${hasSessions ? 'a rollout or an autoscaler' : 'sessions to a client group'}, or remove drain`,
    },
  ];
  return unused.flatMap((each) => (each && connections[each.key] !== SERVER_DEFAULTS[each.key] ? each : []));
}

/** The parameter for the idle timeout of callers without connections, if the group has no such caller. */
export function unusedIdleParam(group: NodeGroup, parts: Parts, models: Models): string | undefined {
  const param = idleParamOf(group, models);
  const uses = param === undefined ? undefined : usesOf(group, parts, models);
  return uses !== undefined && uses.size > 0 && !uses.has('none') && !uses.has('unknown') ? param : undefined;
}

/** The group without those settings, which the parser would refuse. */
export function withConnectionsInEffect(
  group: NodeGroup,
  parts: Parts,
  models: Models,
  changesSize: boolean,
): NodeGroup {
  const param = unusedIdleParam(group, parts, models);
  const unused = unusedConnections(group, parts, models, changesSize);
  const params = Object.fromEntries(Object.entries(group.params).filter(([name]) => name !== param));
  if (unused.length === 0) return param === undefined ? group : { ...group, params };
  const kept: ServerConnections = Object.assign(
    {},
    group.connections,
    ...unused.map(({ key }) => ({ [key]: SERVER_DEFAULTS[key] })),
  );
  return {
    ...group,
    params,
    connections: { ...kept, keepAliveHint: kept.keepAliveHint && kept.idle < Infinity },
  };
}

const idleParamOf = ({ model, params }: NodeGroup, models: Models): string | undefined =>
  forwards.of(models.get(model))?.connections?.(params).idleParam;

function usesOf(group: NodeGroup, { nodes, clients }: Parts, models: Models): ReadonlySet<Use> {
  const isName = ({ model }: NodeGroup) => nameService.of(models.get(model)) !== undefined;
  const passesOn = (each: NodeGroup) => isName(each) || forwards.of(models.get(each.model)) !== undefined;
  const names = leadingTo(group.name, nodes.filter(isName));
  const proxies = leadingTo(group.name, nodes.filter(passesOn));
  const hasSlots = connectionLimit.of(models.get(group.model)) !== undefined;
  const useBy = ({ connection, limit, resolve }: Partial<Policy>, callee: string): Use | undefined => {
    const isImplied =
      (hasSlots && limit?.kind === 'pool') || (callee !== group.name && resolve?.kind === 'on-connect');
    return isImplied || (connection !== undefined && isPooled(connection)) ? 'pool' : undefined;
  };
  const ofClients = clients.flatMap((client): Use | [] => {
    if (client.sessions !== undefined) return proxies.has(client.target) ? 'sessions' : [];
    return names.has(client.target) ? (useBy(client, client.target) ?? 'none') : [];
  });
  const ofNodes = nodes
    .filter((caller) => !isName(caller))
    .flatMap(({ model, params, calls }) => {
      const opens = forwards.of(models.get(model))?.connections?.(params).opens;
      const settings = Object.values(params);
      const inSteps = settings.flatMap(groupsInSteps);
      return [...settings.flatMap(groupsNamed), ...Object.keys(calls)]
        .filter((callee) => names.has(callee))
        .map((callee): Use => {
          const isKnown = opens !== undefined || inSteps.includes(callee);
          return useBy(calls[callee] ?? {}, callee) ?? (opens ? 'pool' : isKnown ? 'none' : 'unknown');
        });
    });
  return new Set([...ofClients, ...ofNodes]);
}

/** A group, and those of the `candidates` that lead to it directly or through each other. */
function leadingTo(name: string, candidates: readonly NodeGroup[]): ReadonlySet<string> {
  const found = new Set([name]);
  // The loop also visits the groups that it adds.
  for (const each of found)
    for (const { name: other, params } of candidates)
      if (Object.values(params).flatMap(groupsNamed).includes(each)) found.add(other);
  return found;
}
