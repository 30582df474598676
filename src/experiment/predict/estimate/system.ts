/**
 * The graph of visits: which requests reach each group, how often, and how long they take.
 *
 * The rates follow from the forced flow law (Denning and Buzen, Computing Surveys 10, 1978). Demands may depend on rates,
 * and calls may form cycles, so the graph is evaluated repeatedly until it no longer changes.
 */

import { put, sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { mean } from '../../../language/distributions/index.js';
import {
  type Affected,
  type Demand,
  type DemandNode,
  demand,
  type Load,
  type Nodes,
} from '../../../model/demand.js';
import { electsLeader, pullsFrom } from '../../../model/extensions.js';
import type { AnyModel } from '../../../model/model.js';
import { OperationKinds } from '../../../model/operations.js';
import { nameService } from '../../../model/places.js';
import type { Policy, Prefer } from '../../../model/policy.js';
import type { Version } from '../../../scenario/node-group.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { sizesIn } from '../../../scenario/sizes.js';
import { placeOfKey } from '../../../sim/calls/balance.js';
import { isPooled, withCostsAt } from '../../../sim/calls/connection.js';
import { defaultsFor, POLICY_DEFAULTS } from '../../../sim/calls/defaults.js';
import { OTHER } from '../../../sim/steps/compile.js';
import { carriesData, MESSAGE_BYTES } from '../../../sim/world/wire/sizes.js';
import { type Handshakes, holdStream, neverReuses, positionAt, walkPool } from './connections.js';
import { atLeast, type Fetched, meanFetched } from './fetched-size.js';
import { fewestNodes, type Member, membersOf, paramsFor } from './groups.js';
import { overlapOf } from './keys.js';
import { type End, endOf, type Path, pathBetween } from './network.js';
import { MeanPayloads, NO_DATA } from './payloads.js';
import { propagateRatios } from './ratios.js';
import { holdSessions, walkPush, withHandshake } from './sessions.js';
import {
  affinityOf,
  atBusiest,
  atPrimary,
  nodesFor,
  type Skew,
  type Spread,
  skewed,
  spreadOf,
  totalOf,
} from './spread.js';
import { transferTime, useChannels } from './transfers.js';
import {
  type Awaited,
  emptyTally,
  merged,
  type Need,
  NOTHING,
  type Outcome,
  resourceKeyOf,
  SLOWEST_CALL,
  type Source,
  type Usage,
  type Visit,
} from './visit.js';
import {
  type Batches,
  type DemandPosition,
  noteRoughSpread,
  type Surroundings,
  timeUntil,
  use,
  useLimits,
  walk,
} from './walk.js';

type Call = Extract<DemandNode, { kind: 'call' }>;

/** `skew` is that of the receivers of a message, and `payload` the mean size of the data in it. */
interface Route {
  readonly prefer?: Prefer;
  readonly burst?: number;
  readonly skew?: Skew | undefined;
  readonly payload?: number;
  readonly isResponse?: boolean;
}

/** Something ignored that can change some of the results. `group` is the group that ignores it. */
export interface Gap {
  readonly what: string;
  readonly group: string;
  readonly affects: Affected;
}

/** The delays that an estimate leaves out. `omissions.ts` adds them to find the results that depend on them. */
export interface Delays {
  /** The mean wait for each resource in ns, by `resourceKeyOf`. */
  readonly waits: ReadonlyMap<string, number>;
  /** The share of each channel that other transfers take, by the same key. */
  readonly channels: ReadonlyMap<string, number>;
  /** The time in ns that a request loses because earlier batches occupy all `servers` of a batcher. */
  ofBatcher(servers: number, batches: Batches): number;
  /** The mean time of the slowest of `count` parallel calls to a group, divided by the mean time of one. */
  slowest(group: Member, count: number): number;
  /** The mean time until a write is on disk, divided by the time of a sync. */
  syncs(group: Member): number;
}

const NO_PAYLOAD = { bytes: 0 };
const ROUNDING = 1e-9;
/** The key of retries in `System.ignored`. */
export const RETRIES = 'retries';

/** The mapping of keys to nodes under `balance: hash`. */
const hashOver = (nodes: number) => ({ name: 'balance', partOf: (key: number) => placeOfKey(key, nodes) });

const changesWork = ({ params, defects }: Version) =>
  Object.keys(params).length > 0 || defects.errors > 0 || defects.slowdown !== 1;

const isPartitioned = ({ tally: { uses } }: Visit) =>
  uses.some(({ isChannel }) => !isChannel) &&
  uses.every(({ busiest, isChannel }) => isChannel || busiest !== undefined);

const latencyOf = (path: Path, burst: number) => (burst > 1 ? path.slowest(burst) : path.latency);

/** Names the node at one end of a path if a run chooses it, so that it may be in any zone of its group. */
function chosenNode({ model, nodes }: Member, end: End, skew: Skew | undefined): string | undefined {
  if (nodes === 1) return undefined;
  if (electsLeader.of(model) === true) return 'an elected leader';
  return skew?.affinity === 'sticky' && end !== 'all' ? 'the node of a sticky caller' : undefined;
}

/** The nodes that a call needs, unless the callee states them. */
function needOf(to: Member, nodes: Nodes, { balance }: Policy): Need {
  const isPinned =
    nodes === 'key' ||
    balance.kind === 'primary' ||
    balance.kind === 'pinned' ||
    (nodes === 'primary' && balance.kind === 'read-replicas');
  const running = fewestNodes(to);
  const [least, of] = nodes === 'every' ? [running, running] : [1, isPinned ? 1 : running];
  return { group: to.name, nodes: least, of, share: 1 };
}

/** A sticky caller chooses a node for each connection, so it stays with none if it reuses no connection. */
function withoutLostAffinity(policy: Policy): Policy {
  const { balance, connection } = policy;
  const isLost = balance.kind === 'sticky' && isPooled(connection) && neverReuses(connection);
  return isLost ? { ...policy, balance: { kind: 'random' } } : policy;
}

/** The mean size of the responses with this outcome, and of their data. A failure carries none. */
function responseOf({ bytes = MESSAGE_BYTES, missing, fails = 0 }: Outcome, data: Fetched) {
  const meanAbove = (least: number) => {
    const fetched = { found: Math.max(0, data.found - least), missing: Math.max(0, data.missing - least) };
    return bytes === 0 ? 0 : (1 - fails) * meanFetched({ fetched, missing });
  };
  return { bytes: bytes + meanAbove(bytes), payload: meanAbove(0), isResponse: true };
}

export class System implements Surroundings {
  readonly members: ReadonlyMap<string, Member>;
  /** For each aspect that the estimate ignores, the groups to which this applies. */
  readonly ignored = new Map<string, Set<string>>();
  gaps: Gap[] = [];
  delays: Delays | undefined = undefined;
  /** The visits of the last pass, callers before callees. */
  visits: readonly Visit[] = [];
  readonly kinds: OperationKinds;
  /** Absent if the scenario has no sizes. */
  readonly payloads: MeanPayloads | undefined;
  private readonly known = new Map<Source, Map<string, Visit>>();
  private readonly paths = new Map<Member, Map<string, Path>>();
  private readonly roots = new Map<Visit, () => Demand>();
  private readonly entered = new Set<Visit>();
  private finished: Visit[] = [];
  /** The calls per second of the last pass, by the names of caller and callee. */
  private readonly callRates = new Map<string, number>();

  constructor(
    private readonly scenario: Scenario,
    models: ReadonlyMap<string, AnyModel>,
  ) {
    this.kinds = new OperationKinds(scenario.operations);
    this.members = membersOf(scenario, models, this.kinds);
    const sizes = sizesIn(scenario, models);
    this.payloads = sizes && new MeanPayloads(sizes, this.kinds);
  }

  /** Adds a source. If `each` is omitted, the demand is the group's own background work per second. */
  start(source: Source, each?: Demand): Visit {
    const root = this.visit({
      source,
      group: source.from,
      operation: OTHER,
      spread: spreadOf('any', 0),
      items: 0,
      burst: 0,
      payload: NO_PAYLOAD,
    });
    this.roots.set(root, () => each ?? this.demandOf(root, 'perSecond'));
    return root;
  }

  isRoot = (visit: Visit): boolean => this.roots.has(visit);

  /** Evaluates every visit once, and then propagates the rates. Returns false if they grow without limit. */
  pass(): boolean {
    this.callRates.clear();
    for (const { group, source, ratio, tally } of this.visits)
      for (const { to, times } of tally.calls) {
        const key = `${group.name} ${to.group.name}`;
        this.callRates.set(key, (this.callRates.get(key) ?? 0) + source.peak * ratio * times);
      }
    this.payloads?.update(this.visits);
    this.entered.clear();
    this.ignored.clear();
    this.gaps = [];
    this.finished = [];
    for (const root of this.roots.keys()) this.evaluate(root);
    this.visits = this.finished.reverse();
    const bySource = Map.groupBy(this.visits, ({ source }) => source);
    return [...bySource.values()].map(propagateRatios).every((isSolved) => isSolved);
  }

  member = (name: string): Member => this.members.get(name)!;

  waitFor = (resource: Pick<Usage, 'group' | 'resource'>): number =>
    this.delays?.waits.get(resourceKeyOf(resource)) ?? 0;

  /** What affects only prices leaves the load exact, and is reported only with those prices. */
  ignore(what: string, group: string, affects?: Affected): void {
    if (affects !== undefined) this.gaps.push({ what, group, affects });
    if (typeof affects === 'object' && affects.resources === undefined) return;
    (this.ignored.get(what) ?? put(this.ignored, what, new Set())).add(group);
  }

  /** The load that a visit's demand function sees. If `of` is a name service, returns the load on that service. */
  load(current: Visit, of = current.group): Load {
    const { source, group, operation, burst, spread, busiest } = current;
    const { kinds } = this;
    const isCounted = (visit: Visit, listed: readonly string[]) =>
      visit.group === of &&
      !this.isRoot(visit) &&
      (listed.length === 0 || kinds.isIn(listed, visit.operation));
    const pulls = ({ model, params }: Member) => [params[pullsFrom.of(model) ?? '']].flat().includes(of.name);
    return {
      name: of.name,
      nodes: of.nodes,
      params: of.params,
      keys: source.keys,
      group: this.member,
      operation,
      burst,
      primaryShare: busiest?.affinity
        ? 1 / of.nodes
        : atPrimary(spread, of.nodes) / (totalOf(spread, of.nodes) || 1),
      kind: kinds.kindOf(operation),
      isRead: kinds.isRead(operation),
      rate: (...listed) =>
        sumOf(this.visits, (each) => (isCounted(each, listed) ? each.ratio * each.source.peak : 0)),
      itemRate: (...listed) =>
        sumOf(this.visits, (each) =>
          isCounted(each, listed) ? each.ratio * each.source.peak * each.items : 0,
        ),
      rateByKey: (isSelected) =>
        overlapOf(
          source.keys,
          this.visits
            .filter((each) => isCounted(each, []) && isSelected(each.operation, kinds.kindOf(each.operation)))
            .map(({ ratio, source: { keys, peak } }) => ({ keys, rate: ratio * peak })),
        ),
      roundTrip: (name = group.name) =>
        latencyOf(this.path(group, this.member(name)), burst) +
        latencyOf(this.path(this.member(name), group), burst) +
        (name === group.name
          ? transferTime(
              this.replicated(current),
              { from: group, to: group, path: this.path(group, group) },
              this.delays?.channels,
            )
          : 0),
      syncTime: mean(of.stated!.disk.sync) * (this.delays?.syncs(of) ?? 1),
      pooledConnections: () =>
        sumOf([...new Set(this.visits.map((each) => each.group))], ({ nodes, calls }) => {
          const limit = calls[of.name]?.limit;
          return limit?.kind === 'pool' ? nodes * limit.size : 0;
        }),
      pulledBy: [...this.members.values()].filter(pulls).map(({ name }) => name),
    };
  }

  call(node: Call, at: DemandPosition): Outcome {
    const { source, group: from, tally } = at.visit;
    const to = this.member(node.group);
    const operation = node.operation ?? at.visit.operation;
    const stated = { ...node.policy, ...(at.policy ?? from.calls[to.name]) };
    if (nameService.of(to.model) !== undefined) {
      const asked = { ...at.visit, operation };
      if (to.model!.demand === undefined) this.ignore('the requests to the name', to.name, 'all');
      return walk(this.demandOf(asked, 'request', to), { ...at, visit: asked, policy: stated });
    }
    const policy = withoutLostAffinity({ ...defaultsFor(POLICY_DEFAULTS, to.model, to.stated), ...stated });
    const nodes = node.to ?? nodesFor(policy.balance, this.kinds.isRead(operation));
    const uneven = node.to === undefined ? skewed(policy.balance, from.nodes, to.nodes) : undefined;
    const spread = uneven ?? spreadOf(nodes, source.hottest);
    const isHashed = node.to === undefined && policy.balance.kind === 'hash';
    const busiest: Skew | undefined = isHashed
      ? (size) => source.keys.spreadOver(size, hashOver(size)).shares.reduce((a, b) => Math.max(a, b))
      : node.to === undefined
        ? affinityOf(policy.balance, from.nodes)
        : undefined;
    const { burst = 0, bytes: sent = MESSAGE_BYTES } = node;
    const items = Math.max(1, at.items);
    const payload = this.payloads?.ofRequest(at, to, operation) ?? NO_PAYLOAD;
    const callee = this.visit({ source, group: to, operation, spread, items, busiest, burst, payload });
    const { time, missing = 0, requestBytes = 0, isAtPrimary, needs } = this.evaluate(callee);
    const response = this.payloads?.ofResponse(callee) ?? NO_DATA;
    // A model that divides its work by partitions knows the spread better than its caller.
    if (nodes === 'key' && (isHashed || !isPartitioned(callee)))
      noteRoughSpread(at, to, isHashed ? hashOver(to.nodes) : undefined);
    const times = at.times * totalOf(at.spread, from.nodes);
    tally.calls.push({ to: callee, times, isAfterMiss: at.isAfterMiss === true });
    const awaited: Awaited = [callee];
    at.awaited.push(awaited);
    const servers = isAtPrimary && nodes !== 'every' ? spreadOf('primary', 0) : spread;
    const route = { prefer: policy.prefer, burst, skew: servers === spread ? busiest : undefined };
    const routeBack = { ...route, skew: at.busiest };
    const request = { ...route, payload: items * payload.bytes };
    const there = this.send(sent + requestBytes, { ...at, awaited }, from, to, servers, request);
    const reply = { ...at, spread: servers, awaited, busiest: route.skew };
    const { bytes, ...data } = responseOf(callee.outcome, response);
    const back = this.send(bytes, reply, to, from, at.spread, { ...routeBack, ...data });
    const inTime = timeUntil(callee.outcome, policy.timeout);
    if (times > 0 && inTime < time * (1 - ROUNDING) && (from.model !== undefined || policy.attempts > 1))
      this.gaps.push({ what: 'calls that time out, and their repetition', group: from.name, affects: 'all' });
    const parallel = Math.max(burst, totalOf(spread, to.nodes));
    if (times > 0 && parallel > 1 + ROUNDING) awaited.push(SLOWEST_CALL);
    const slowest = this.delays?.slowest(to, parallel) ?? 1;
    const handshake = this.connect(policy, { ...at, awaited }, callee, times, there + back);
    if (handshake.roundTrips > 0) {
      this.send(handshake.roundTrips * MESSAGE_BYTES, { ...at, awaited }, from, to, servers, route);
      this.send(handshake.roundTrips * MESSAGE_BYTES, reply, to, from, at.spread, routeBack);
    }
    // A calling node stops waiting at its timeout and frees its resources. For clients, the full latency is reported.
    const total = handshake.time + there + slowest * (from.model === undefined ? time : inTime) + back;
    this.applyPolicy(policy, { ...at, times: at.times * totalOf(spread, to.nodes) }, to, total, awaited);
    const isSticky = affinityOf(policy.balance, from.nodes) !== undefined;
    const toOneNode = isSticky ? 1 : (route.skew?.(to.nodes) ?? atBusiest(servers, to.nodes));
    holdStream(policy.connection, { ...at, times: at.times * toOneNode }, to, total, awaited);
    const own =
      to.isOnDemand || needs.some(({ group }) => group === to.name) ? [] : [needOf(to, nodes, policy)];
    const required = policy.fallback.kind === 'none' ? merged([...own, ...needs], Math.max) : [];
    const fetched = at.fetched && atLeast(response, meanFetched(at));
    return { time: total, going: 1, missing, fetched, needs: required };
  }

  push(node: Extract<DemandNode, { kind: 'push' }>, at: DemandPosition): void {
    const { source } = [...this.roots.keys()].find(
      ({ source: { sessions, from } }) => sessions && from.name === node.sessions,
    )!;
    const payload = this.payloads?.ofPush(at, node.sessions);
    // As in a run, frames count as traffic only in a scenario with sizes.
    walkPush(node, source.sessions!, at, (from, to) => {
      if (payload !== undefined)
        this.send(MESSAGE_BYTES, from, from.visit.group, to, spreadOf('any', 0), { payload });
    });
  }

  /** Tallies the connections of `times` calls. */
  private connect(
    { connection: spec, balance, limit }: Policy,
    at: DemandPosition,
    { group, spread, busiest, outcome }: Visit,
    times: number,
    roundTrip: number,
  ): Handshakes {
    if (!isPooled(spec)) return { time: 0, roundTrips: 0 };
    const from = at.visit.group;
    const usesOne = affinityOf(balance, from.nodes) !== undefined || endOf(spread) === 'primary';
    if (balance.kind === 'sticky' && busiest?.affinity && group.nodes > 1 && times > 0)
      this.ignore('that each connection of a sticky caller chooses a node', group.name, { resources: 'all' });
    const nodes = usesOne ? 1 : group.nodes;
    const pools = from.nodes * nodes;
    const rate = this.callRates.get(`${from.name} ${group.name}`) ?? 0;
    const server = positionAt(at, group, { times, spread, busiest });
    return walkPool(
      {
        spec: withCostsAt(group.model, spec),
        pools,
        nodes,
        rate,
        roundTrip,
        outcome,
        size: limit.kind === 'pool' ? limit.size : Infinity,
      },
      at,
      server,
    );
  }

  replicate({ bytes, responseBytes }: Extract<DemandNode, { kind: 'replicate' }>, at: DemandPosition): void {
    const { group, tally } = at.visit;
    if (group.nodes === 1) return;
    const peers = spreadOf('every replica', 0);
    const senders = totalOf(at.spread, group.nodes);
    tally.sums.push({ group: group.name, what: 'toPeers', amount: at.times * senders });
    this.send(bytes, at, group, group, peers, { payload: this.replicated(at.visit) });
    // If any node may send, each link carries responses too.
    if (endOf(at.spread) === 'all') this.send(responseBytes, at, group, group, peers);
    else this.send(responseBytes, { ...at, spread: peers }, group, group, at.spread);
  }

  fetch(at: DemandPosition): void {
    const { group } = at.visit;
    const payload = this.payloads?.ofResponse(at.visit).found ?? 0;
    const holder = { ...at, spread: spreadOf('any', 0), busiest: undefined };
    if (payload > 0) this.send(0, holder, group, group, at.spread, { payload, skew: at.busiest });
  }

  /** The size of the data that a request leaves at each replica. */
  private replicated({ operation, items, payload: { bytes } }: Visit): number {
    return bytes > 0 && carriesData('requestSize', operation, this.kinds) ? items * bytes : 0;
  }

  /** Counts a message to each of the `receivers`, and returns the time that it takes. */
  private send(
    declared: number,
    at: DemandPosition,
    from: Member,
    to: Member,
    receivers: Spread,
    { prefer, burst = 0, skew, payload = 0, isResponse }: Route = {},
  ): number {
    const bytes = Math.max(declared, payload);
    const isAnyPair = from === to && endOf(at.spread) === 'all';
    const ends = [endOf(at.spread), isAnyPair ? 'all' : endOf(receivers)] as const;
    const chosen = chosenNode(from, ends[0], at.busiest) ?? chosenNode(to, ends[1], skew);
    const path = this.path(from, to, prefer, chosen === undefined ? ends : undefined);
    if (chosen !== undefined && at.times > 0 && from !== to && !ends.every((end) => end === 'all'))
      this.ignore(`the place of ${chosen}`, from.name, { prices: ['betweenZones', 'betweenRegions'] });
    const messages = at.times * totalOf(at.spread, from.nodes) * totalOf(receivers, to.nodes);
    for (const [{ name: group }, what, each] of [
      [from, 'sent', bytes],
      [from, 'responses', isResponse ? bytes : 0],
      [from, 'betweenZones', bytes * path.betweenZones],
      [from, 'betweenRegions', bytes * path.betweenRegions],
      [from, 'payloads', payload],
      [to, 'payloads', payload],
      [to, 'received', bytes],
    ] as const)
      if (each > 0) at.visit.tally.sums.push({ group, what, amount: messages * each });
    // Wherever the chosen node is, its traffic takes the links of one place. The first node stands for it.
    const isPlaced = chosen !== undefined && path.links.length > 0 && !ends.every((end) => end === 'all');
    if (isPlaced && messages > 0)
      this.ignore(`the place of ${chosen}`, from.name, {
        resources: path.links.map(({ resource }) => resource),
      });
    const hop = { from, to, path: isPlaced ? this.path(from, to, prefer, ends) : path };
    useChannels(bytes, at, hop, receivers, skew);
    return latencyOf(path, burst) + transferTime(bytes, hop, this.delays?.channels);
  }

  /** A call holds a place in each pool of its caller until the response arrives (Little's law). */
  private applyPolicy(
    { limit, keyLimit, attempts, hedge }: Policy,
    at: DemandPosition,
    to: Member,
    time: number,
    waitsFor: Awaited,
  ): void {
    const held = {
      group: at.visit.group,
      unit: 'servers',
      each: time / SECOND,
      isHeld: true,
      waitsFor,
    } as const;
    if (limit.kind === 'pool')
      use(at, { ...held, resource: `connections to ${to.name}`, capacity: limit.size, per: 'node' });
    else if (limit.kind !== 'none')
      use(at, { ...held, resource: `concurrency limit to ${to.name}`, capacity: limit.max, per: 'node' });
    if (keyLimit.kind === 'pool')
      use(at, {
        ...held,
        resource: `limit per key to ${to.name}`,
        capacity: keyLimit.size,
        per: 'key at node',
      });
    if (attempts > 1) this.ignore(RETRIES, held.group.name);
    if (hedge.kind !== 'none') this.ignore('hedged requests', held.group.name, 'all');
  }

  private path(from: Member, to: Member, prefer?: Prefer, ends?: readonly [End, End]): Path {
    const paths = this.paths.get(from) ?? put(this.paths, from, new Map());
    const key = `${to.name} ${to.placement?.places} ${prefer?.kind} ${ends}`;
    return paths.get(key) ?? put(paths, key, pathBetween(this.scenario, from, to, prefer, ends));
  }

  /** `items` is 0 for the first visit of a source. */
  private visit(kind: Omit<Visit, 'ratio' | 'tally' | 'outcome'>): Visit {
    const { source, group, operation, spread, items, busiest, burst, payload } = kind;
    const visits = this.known.get(source) ?? put(this.known, source, new Map());
    // With affinity, the share in an endless group identifies the number of callers.
    const skew = busiest?.affinity ? [busiest.affinity, busiest(Number.MAX_VALUE)] : busiest !== undefined;
    const key = [
      group.name,
      operation,
      items,
      burst,
      skew,
      payload.bytes,
      payload.wanted,
      ...Object.values(spread),
    ].join(' ');
    return visits.get(key) ?? put(visits, key, { ...kind, ratio: 0, tally: emptyTally(), outcome: NOTHING });
  }

  private demandOf(visit: Visit, part: 'request' | 'perSecond', of = visit.group): Demand {
    const load = this.load(visit, of);
    const own = of.model!.demand?.[part]?.(paramsFor(of, load, this.kinds) as never, load) ?? false;
    const { versions } = of.stated!;
    return [
      own,
      versions !== undefined &&
        demand.ignores('versions after the first', versions.some(changesWork) ? 'all' : undefined),
    ];
  }

  /** Within a cycle, the outcome is the one from the previous pass. */
  private evaluate(visit: Visit): Outcome {
    if (this.entered.has(visit)) return visit.outcome;
    this.entered.add(visit);
    visit.tally = emptyTally();
    const tree = this.roots.get(visit)?.() ?? withHandshake(visit, this.demandOf(visit, 'request'));
    const { spread, busiest, items } = visit;
    const at = {
      visit,
      spread,
      busiest,
      items: Math.max(1, items),
      times: 1,
      missing: 0,
      fetched: this.payloads && NO_DATA,
      awaited: visit.tally.awaited,
      system: this,
    };
    visit.outcome = walk(tree, at);
    if (!this.isRoot(visit)) useLimits(at, visit.outcome.time);
    else if (visit.source.sessions) holdSessions(visit.source.sessions, at);
    this.finished.push(visit);
    return visit.outcome;
  }
}
