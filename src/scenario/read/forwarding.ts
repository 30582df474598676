/** Follows requests through the groups that pass them on, such as gateways, load balancers and queues. */
import { childOf, type Node } from '../../language/document.js';
import { join, type ParseContext } from '../../language/section.js';
import { delivers, forwards } from '../../model/extensions.js';
import type { OperationKinds } from '../../model/operations.js';
import type { Groups } from '../../sim/declared-groups.js';
import type { DeliveriesOf, ServersOf } from '../../sim/steps/call-graph.js';
import { groupsNamed } from '../called-groups.js';
import type { NodeGroup } from '../scenario.js';
import { visible } from './params.js';

interface Forwarder {
  /** The groups that may receive its requests, each with the parameter that names it. */
  readonly next: readonly { readonly group: string; readonly param: string }[];
  readonly except: readonly string[];
}

type Forwarders = ReadonlyMap<string, Forwarder>;

/** A group with a fallback is left out, because it can answer a request that no server accepts. */
export function forwardersIn(nodes: readonly NodeGroup[], groups: Groups): Forwarders {
  const all = new Map<string, Forwarder>();
  for (const { name, params, versions = [], calls } of nodes) {
    const { to = [], except = [] } = forwards.of(groups.get(name)!.model) ?? {};
    const next = [params, ...versions.map((each) => each.params)].flatMap((settings) =>
      to.flatMap((param) => groupsNamed(settings[param] ?? false).map((group) => ({ group, param }))),
    );
    const hasFallback = Object.values(calls).some(({ fallback }) => fallback && fallback.kind !== 'none');
    if (next.length > 0 && !hasFallback) all.set(name, { next, except });
  }
  return all;
}

export const serversBehind =
  (forwarders: Forwarders): ServersOf =>
  (target, f) => {
    const nextOf = (name: string) => {
      const forwarder = forwarders.get(name);
      return forwarder?.except.includes(f) ? undefined : forwarder?.next;
    };
    const reached = new Set([target]);
    for (const name of reached) for (const { group } of nextOf(name) ?? []) reached.add(group);
    return [...reached].filter((name) => nextOf(name) === undefined);
  };

export const deliveriesIn =
  (nodes: readonly NodeGroup[], groups: Groups, kinds: OperationKinds): DeliveriesOf =>
  ({ group, f }) => {
    const declared = delivers.of(groups.get(group)?.model);
    const params = declared && nodes.find(({ name }) => name === group)?.params;
    if (declared === undefined || params === undefined) return [];
    const sent = declared.as({ f, isRead: kinds.isRead(f) }, visible(params));
    const receivers = declared.to.flatMap((param) => groupsNamed(params[param] ?? false));
    return sent === undefined ? [] : receivers.map((name) => ({ group: name, f: sent }));
  };

/** Reports each loop from which no request can reach a server, at the parameter that closes the loop. */
export function checkForwardingLoops(
  context: ParseContext,
  forwarders: Forwarders,
  paramsOf: (group: string) => Node | undefined,
): void {
  const serversOf = serversBehind(forwarders);
  const seen = new Set<string>();
  for (const start of forwarders.keys()) {
    if (serversOf(start, '').length > 0) continue;
    const path: string[] = [];
    let at = start;
    for (; !seen.has(at); at = forwarders.get(at)!.next[0]!.group) {
      seen.add(at);
      path.push(at);
    }
    if (!path.includes(at)) continue;
    const last = path.at(-1)!;
    const { param } = forwarders.get(last)!.next[0]!;
    const params = paramsOf(last);
    const value = childOf(params, param);
    context.reportAt((value ?? params)?.offset ?? 0, join(join(join('nodes', last), 'params'), param), {
      expected: 'a group that leads to a server',
      received: `a forwarding loop: ${[...path.slice(path.indexOf(at)), at].join(' → ')}`,
      hint: `these groups only forward requests, so no request is ever served; name the group that serves them in ${param}`,
    });
  }
}
