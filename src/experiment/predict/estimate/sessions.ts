/** What sessions cost the nodes that hold them: slots, memory, and the CPU time of pushed messages. */
import { sumOf } from '../../../kernel/collect.js';
import { pow } from '../../../kernel/math.js';
import { broadcasts, OPEN_SESSION } from '../../../model/connections.js';
import { type Demand, type DemandNode, demand, type Load } from '../../../model/demand.js';
import { forwards } from '../../../model/extensions.js';
import { stepsOf } from '../../../scenario/node-group.js';
import { cpuOf, holdConnections, positionAt } from './connections.js';
import type { Member } from './groups.js';
import { overlapOf } from './keys.js';
import { spreadOf, totalOf } from './spread.js';
import { emptyTally, type Sessions, type Tally, type Visit } from './visit.js';
import { type DemandPosition, walk } from './walk.js';

const EVENLY = spreadOf('any', 0);

/** Finds the way of the sessions, and tallies their slots along it and their memory at its end. */
export function holdSessions(sessions: Sessions, at: DemandPosition): void {
  const { spec, count, target, holders } = sessions;
  // Sessions go where a request to connect would go. That request is not counted.
  const tally = emptyTally();
  walk(demand.call(target, { operation: OPEN_SESSION }), {
    ...at,
    visit: { ...at.visit, tally },
    awaited: [],
  });
  const hopsOf = ({ calls }: Tally, share: number, before: readonly Member[]): Sessions['legs'] =>
    calls.flatMap(({ to: { group, tally: next }, times }) => {
      const hop = { caller: before.at(-1) ?? at.visit.group, group, share: share * times };
      if (holders.includes(group.name)) return hop;
      const isProxy = forwards.of(group.model) !== undefined && !before.includes(group);
      return isProxy ? [hop, ...hopsOf(next, hop.share, [...before, group])] : [];
    });
  sessions.legs = hopsOf(tally, 1, []);
  sessions.hops = [...Map.groupBy(sessions.legs, ({ group }) => group)].map(([group, hops]) => ({
    group,
    share: sumOf(hops, ({ share }) => share),
  }));
  for (const { group, share } of sessions.hops) {
    const there = positionAt(at, group, { times: share, spread: EVENLY });
    holdConnections(there, count, holders.includes(group.name) ? spec.memory : 0, 'by requests');
  }
  // The sessions of a node that is replaced or removed connect again, which adds work along their whole way.
  const isReplaced = sessions.hops.some(
    ({ group }) => group.stated!.versions !== undefined || group.nodesMin !== undefined,
  );
  if (isReplaced) at.system.ignore('reconnect storms', at.visit.group.name, 'all');
  else at.system.ignore('reconnect storms', '');
}

/** The demand of a visit, with the handshake in front if it opens a session. Without steps for that, none run. */
export function withHandshake({ source: { sessions }, group, operation }: Visit, steps: Demand): Demand {
  if (operation !== OPEN_SESSION || !sessions?.holders.includes(group.name)) return steps;
  const hasSteps = stepsOf(group.stated!).some((each) => each.operation === OPEN_SESSION);
  return [cpuOf(group, sessions.spec.cpu), hasSteps && steps];
}

/**
 * A node spends `message` to read a pushed message, and again for each receiver. The broker writes to each such node.
 *
 * @param send counts a frame from the nodes at a position to any node of a group
 */
export function walkPush(
  { sessions: name, via }: Extract<DemandNode, { kind: 'push' }>,
  { spec, count, keys, hops, legs, holders }: Sessions,
  at: DemandPosition,
  send: (from: DemandPosition, to: Member) => void,
): void {
  const { source, group: sender, tally } = at.visit;
  // Work that a node starts has no key of a client, and so addresses all sessions.
  const audiences =
    source.from.model === undefined
      ? audiencesOf(source.keys, keys, count, source.from.name === name)
      : [{ size: count, share: 1 }];
  const meanOf = (of: (size: number) => number) => sumOf(audiences, ({ size, share }) => share * of(size));
  const times = at.times * totalOf(at.spread, sender.nodes);
  const later = { ...at, awaited: [] };
  const broker = via === undefined ? undefined : at.system.member(via);
  // The node that served the call to publish also passes the message on.
  const { uses = [] } = tally.calls.findLast(({ to }) => to.group === broker)?.to.tally ?? {};
  const { spread = EVENLY, busiest } = uses.find(({ isChannel }) => !isChannel) ?? {};
  const origin = broker ? positionAt(later, broker, { times, spread, busiest }) : later;
  for (const { caller, group, share } of legs)
    send(positionAt(later, group, { times: times * share * meanOf((size) => size), spread: EVENLY }), caller);
  let subscribers = 0;
  for (const { group, share } of hops.filter((hop) => holders.includes(hop.group.name))) {
    const nodes = meanOf((size) => group.nodes * (1 - pow(1 - share / group.nodes, size)));
    const cpu = (share * meanOf((size) => size) + nodes) * spec.message;
    walk(cpuOf(group, cpu), positionAt(later, group, { times, spread: EVENLY }));
    subscribers += nodes;
    const others = group === origin.visit.group ? nodes * (1 - 1 / group.nodes) : nodes;
    send({ ...origin, times: origin.times * others }, group);
  }
  if (broker === undefined) return;
  const cpu = subscribers * (broadcasts.of(broker.model)!.perSubscriber?.(drawingMeans(broker)) ?? 0);
  walk(cpuOf(broker, cpu), origin);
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
