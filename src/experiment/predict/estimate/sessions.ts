/** What sessions cost the nodes that hold them: slots, memory, and the CPU time of pushed messages. */
import { sumOf } from '../../../kernel/collect.js';
import { pow } from '../../../kernel/math.js';
import { broadcasts, OPEN_SESSION } from '../../../model/connections.js';
import type { Demand, DemandNode, Load } from '../../../model/demand.js';
import { forwards } from '../../../model/extensions.js';
import { nameService } from '../../../model/places.js';
import type { SessionConnection } from '../../../model/policy.js';
import { groupsNamed } from '../../../scenario/called-groups.js';
import { stepsOf } from '../../../scenario/node-group.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import { cpuOf, holdConnections, positionAt } from './connections.js';
import type { Member } from './groups.js';
import { overlapOf } from './keys.js';
import { spreadOf, totalOf } from './spread.js';
import type { Sessions, Visit } from './visit.js';
import { type DemandPosition, walk } from './walk.js';

const EVENLY = spreadOf('any', 0);

/** `count` is the number of sessions at the peak of the load. */
export function sessionsOf(
  { connection, target }: ClientGroup,
  count: number,
  keys: Load['keys'],
  memberOf: (name: string) => Member,
): Sessions {
  const hopsFrom = (group: Member, share: number, before: readonly Member[]): Sessions['hops'] => {
    const [param] = forwards.of(group.model)?.to ?? [];
    if (param === undefined) return [{ group, share, isHolder: true }];
    const path = [...before, group];
    const next = groupsNamed(group.stated!.params[param]!)
      .map(memberOf)
      .filter((each) => !path.includes(each));
    const nodes = sumOf(next, (each) => each.nodes);
    return [
      ...(nameService.of(group.model) === undefined ? [{ group, share, isHolder: false }] : []),
      ...next.flatMap((each) => hopsFrom(each, (share * each.nodes) / nodes, path)),
    ];
  };
  return { spec: connection as SessionConnection, count, keys, hops: hopsFrom(memberOf(target), 1, []) };
}

/** Tallies the slots on the way of the sessions, and their memory at its end. */
export function holdSessions({ spec, count, hops }: Sessions, at: DemandPosition): void {
  for (const { group, share, isHolder } of hops) {
    const there = positionAt(at, group, { times: share, spread: EVENLY });
    holdConnections(there, count, isHolder ? spec.memory : 0, 'by requests');
    at.system.ignore('reconnect storms', '');
  }
}

/** The demand of a visit, with the handshake in front if it opens a session. Without steps for that, none run. */
export function withHandshake({ source: { sessions }, group, operation }: Visit, steps: Demand): Demand {
  if (operation !== OPEN_SESSION || !sessions?.hops.some((hop) => hop.isHolder && hop.group === group))
    return steps;
  const hasSteps = stepsOf(group.stated!).some((each) => each.operation === OPEN_SESSION);
  return [cpuOf(group, sessions.spec.cpu), hasSteps && steps];
}

/** A node spends `message` to read a pushed message, and again for each receiver. The broker writes to each such node. */
export function walkPush(
  { sessions: name, via }: Extract<DemandNode, { kind: 'push' }>,
  { spec, count, keys, hops }: Sessions,
  at: DemandPosition,
): void {
  const { source, group: sender, tally } = at.visit;
  const audiences = audiencesOf(source.keys, keys, count, source.from.name === name);
  const meanOf = (of: (size: number) => number) => sumOf(audiences, ({ size, share }) => share * of(size));
  const times = at.times * totalOf(at.spread, sender.nodes);
  const later = { ...at, awaited: [] };
  let subscribers = 0;
  for (const { group, share } of hops.filter(({ isHolder }) => isHolder)) {
    const nodes = meanOf((size) => group.nodes * (1 - pow(1 - share / group.nodes, size)));
    const cpu = (share * meanOf((size) => size) + nodes) * spec.message;
    walk(cpuOf(group, cpu), positionAt(later, group, { times, spread: EVENLY }));
    subscribers += nodes;
  }
  if (via === undefined) return;
  const broker = at.system.member(via);
  const cpu = subscribers * (broadcasts.of(broker.model)!.perSubscriber?.(drawingMeans(broker)) ?? 0);
  // The node that served the call to publish also passes the message on.
  const { uses = [] } = tally.calls.findLast(({ to }) => to.group === broker)?.to.tally ?? {};
  const { spread = EVENLY, busiest } = uses[0] ?? {};
  walk(cpuOf(broker, cpu), positionAt(later, broker, { times, spread, busiest }));
}

/**
 * The numbers of sessions that a message reaches, each with its share of the messages. A key has its expected number of
 * sessions, rounded up or down. If the sessions are the senders, a key sends in proportion to that number.
 */
function audiencesOf(senders: Load['keys'], keys: Load['keys'], count: number, areSenders: boolean) {
  return overlapOf(senders, [{ keys, rate: count }]).flatMap(({ keys: number, share, rate: mean }) =>
    [Math.floor(mean), Math.floor(mean) + 1].flatMap((size) => {
      const chance = (1 - Math.abs(size - mean)) * (areSenders && mean > 0 ? size / mean : 1);
      return size === 0 ? [] : { size, share: number * share * chance };
    }),
  );
}

/** The parameters in the form that a running node sees, in which a delay is a function. */
const drawingMeans = ({ model, params }: Member) =>
  Object.fromEntries(
    Object.entries(params).map(([key, value]) => [
      key,
      model!.params[key]?.kind === 'delay' ? () => value : value,
    ]),
  );
