/**
 * The graph of visits: which requests reach each group, how often, and how long they take.
 *
 * The rates follow from the forced flow law (Denning and Buzen, Computing Surveys 10, 1978). Demands may depend on rates,
 * and calls may form cycles, so the graph is evaluated repeatedly until it no longer changes.
 */
import { groupedBy, put, sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { mean } from '../../../language/distributions/index.js';
import { type Demand, type DemandNode, demand, type Load } from '../../../model/demand.js';
import { pullsFrom } from '../../../model/extensions.js';
import type { AnyModel } from '../../../model/model.js';
import { OperationKinds } from '../../../model/operations.js';
import { nameService } from '../../../model/places.js';
import type { Policy, Prefer } from '../../../model/policy.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { hashOfKey } from '../../../sim/calls/balance.js';
import { defaultsFor, POLICY_DEFAULTS } from '../../../sim/calls/defaults.js';
import { OTHER } from '../../../sim/steps/compile.js';
import { fewestNodes, type Member, membersOf, paramsFor } from './groups.js';
import { overlapOf } from './keys.js';
import { type Path, pathBetween } from './network.js';
import { propagateRatios } from './ratios.js';
import {
  added,
  affinityOf,
  atBusiest,
  NOWHERE,
  nodesFor,
  type Skew,
  type Spread,
  skewed,
  spreadOf,
  totalOf,
} from './spread.js';
import { type Awaited, emptyTally, merged, NOTHING, type Outcome, type Source, type Visit } from './visit.js';
import { type DemandPosition, noteRoughSpread, type Surroundings, timeUntil, use, walk } from './walk.js';

type Call = Extract<DemandNode, { kind: 'call' }>;

const MESSAGE_BYTES = 256;
/** The key of retries in `System.ignored`. */
export const RETRIES = 'retries';

/** The mapping of keys to nodes under `balance: hash`. */
const hashOver = (nodes: number) => ({ name: 'balance', partOf: (key: number) => hashOfKey(key) % nodes });

export class System implements Surroundings {
  readonly members: ReadonlyMap<string, Member>;
  /** For each aspect that the estimate ignores, the groups to which this applies. */
  readonly ignored = new Map<string, Set<string>>();
  /** The visits of the last pass, callers before callees. */
  visits: readonly Visit[] = [];
  readonly kinds: OperationKinds;
  private readonly known = new Map<Source, Map<string, Visit>>();
  private readonly paths = new Map<Member, Map<string, Path>>();
  private readonly roots = new Map<Visit, () => Demand>();
  private readonly entered = new Set<Visit>();
  private finished: Visit[] = [];

  constructor(
    private readonly scenario: Scenario,
    models: ReadonlyMap<string, AnyModel>,
  ) {
    this.kinds = new OperationKinds(scenario.operations);
    this.members = membersOf(scenario, models, this.kinds);
  }

  /** Adds a source. If `each` is omitted, the demand is the group's own background work per second. */
  start(source: Source, each?: Demand): Visit {
    const root = this.visit(source, source.from, OTHER, spreadOf('any', 0), 0);
    this.roots.set(root, () => each ?? this.demandOf(root, 'perSecond'));
    return root;
  }

  isRoot = (visit: Visit): boolean => this.roots.has(visit);

  /** Evaluates every visit once, and then propagates the rates. Returns false if they grow without limit. */
  pass(): boolean {
    this.entered.clear();
    this.ignored.clear();
    this.finished = [];
    for (const root of this.roots.keys()) this.evaluate(root);
    this.visits = this.finished.reverse();
    const bySource = groupedBy(this.visits, ({ source }) => source);
    return [...bySource.values()].map(propagateRatios).every((isSolved) => isSolved);
  }

  member = (name: string): Member => this.members.get(name)!;

  ignore(what: string, group: string): void {
    (this.ignored.get(what) ?? put(this.ignored, what, new Set())).add(group);
  }

  /** The load that a visit's demand function sees. If `of` is a name service, returns the load on that service. */
  load({ source, group, operation }: Visit, of = group): Load {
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
        this.path(group, this.member(name)).latency + this.path(this.member(name), group).latency,
      syncTime: mean(of.stated!.disk.sync),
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
      if (to.model!.demand === undefined) this.ignore('the requests to the name', to.name);
      return walk(this.demandOf(asked, 'request', to), { ...at, visit: asked, policy: stated });
    }
    const policy = { ...defaultsFor(POLICY_DEFAULTS, to.model), ...stated };
    const nodes = node.to ?? nodesFor(policy.balance, this.kinds.isRead(operation));
    const uneven = node.to === undefined ? skewed(policy.balance, from.nodes, to.nodes) : undefined;
    const spread = uneven ?? spreadOf(nodes, source.hottest);
    const isHashed = node.to === undefined && policy.balance.kind === 'hash';
    if (nodes === 'key') noteRoughSpread(at, to, isHashed ? hashOver(to.nodes) : undefined);
    const busiest: Skew | undefined = isHashed
      ? (size) => source.keys.spreadOver(size, hashOver(size)).shares.reduce((a, b) => Math.max(a, b))
      : node.to === undefined
        ? affinityOf(policy.balance, from.nodes)
        : undefined;
    const callee = this.visit(source, to, operation, spread, Math.max(1, at.items), busiest);
    const { time, missing = 0, bytes, needs } = this.evaluate(callee);
    const times = at.times * totalOf(at.spread, from.nodes);
    tally.calls.push({ to: callee, times });
    const awaited: Awaited = [callee];
    at.awaited.push(awaited);
    const there = this.send(node.bytes ?? MESSAGE_BYTES, { ...at, awaited }, from, to, spread, policy.prefer);
    const reply = { ...at, times, spread, awaited, busiest };
    const back = this.send(
      bytes ?? MESSAGE_BYTES,
      reply,
      to,
      from,
      at.spread,
      policy.prefer,
      to.stated?.price?.responseSize,
    );
    // A calling node stops waiting at its timeout and frees its resources. For clients, the full latency is reported.
    const total =
      there + (from.model === undefined ? time : timeUntil(callee.outcome, policy.timeout)) + back;
    this.applyPolicy(policy, { ...at, times: at.times * totalOf(spread, to.nodes) }, to, total, awaited);
    const isPinned =
      nodes === 'key' ||
      policy.balance.kind === 'primary' ||
      policy.balance.kind === 'pinned' ||
      (nodes === 'primary' && policy.balance.kind === 'read-replicas');
    const running = fewestNodes(to);
    const [least, of] = nodes === 'every' ? [running, running] : [1, isPinned ? 1 : running];
    const own = needs.some(({ group }) => group === to.name)
      ? []
      : [{ group: to.name, nodes: least, of, share: 1 }];
    const required = policy.fallback.kind === 'none' ? merged([...own, ...needs], Math.max) : [];
    return { time: total, going: 1, missing, needs: required };
  }

  replicate(bytes: number, at: DemandPosition): void {
    const { group } = at.visit;
    if (group.nodes > 1) this.send(bytes, at, group, group, spreadOf('every replica', 0));
  }

  /** Counts a message to each of the `receivers`, and returns the time that it takes. `billed` is its billable size. */
  private send(
    bytes: number,
    at: DemandPosition,
    from: Member,
    to: Member,
    receivers: Spread,
    prefer?: Prefer,
    billed = bytes,
  ): number {
    const { latency, bandwidth, betweenZones, betweenRegions } = this.path(from, to, prefer);
    const amount = billed * at.times * totalOf(at.spread, from.nodes) * totalOf(receivers, to.nodes);
    for (const [what, share] of [
      ['sent', 1],
      ['betweenZones', betweenZones],
      ['betweenRegions', betweenRegions],
    ] as const)
      at.visit.tally.sums.push({ group: from.name, what, amount: amount * share });
    const onLink = { ...at, spread: added(NOWHERE, at.spread, atBusiest(receivers, to.nodes)) };
    use(onLink, {
      group: from,
      resource: `link to ${to.name}`,
      capacity: bandwidth,
      unit: 'bytes',
      per: 'link',
      each: bytes,
    });
    return latency + (bytes / bandwidth) * SECOND;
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
    if (hedge.kind !== 'none') this.ignore('hedged requests', held.group.name);
  }

  private path(from: Member, to: Member, prefer?: Prefer): Path {
    const paths = this.paths.get(from) ?? put(this.paths, from, new Map());
    const key = `${to.name} ${to.placement?.places} ${prefer?.kind}`;
    return paths.get(key) ?? put(paths, key, pathBetween(this.scenario, from, to, prefer));
  }

  /** `items` is 0 for the first visit of a source. */
  private visit(
    source: Source,
    group: Member,
    operation: string,
    spread: Spread,
    items: number,
    busiest?: Skew,
  ): Visit {
    const visits = this.known.get(source) ?? put(this.known, source, new Map());
    // With affinity, the share in an endless group identifies the number of callers.
    const skew = busiest?.affinity ? [busiest.affinity, busiest(Number.MAX_VALUE)] : busiest !== undefined;
    const key = [group.name, operation, items, skew, ...Object.values(spread)].join(' ');
    const fresh = () => ({
      source,
      group,
      operation,
      spread,
      busiest,
      items,
      ratio: 0,
      tally: emptyTally(),
      outcome: NOTHING,
    });
    return visits.get(key) ?? put(visits, key, fresh());
  }

  private demandOf(visit: Visit, part: 'request' | 'perSecond', of = visit.group): Demand {
    const load = this.load(visit, of);
    const own = of.model!.demand?.[part]?.(paramsFor(of, load, this.kinds) as never, load) ?? false;
    return [own, of.stated!.versions !== undefined && demand.ignores('versions after the first')];
  }

  /** Within a cycle, the outcome is the one from the previous pass. */
  private evaluate(visit: Visit): Outcome {
    if (this.entered.has(visit)) return visit.outcome;
    this.entered.add(visit);
    visit.tally = emptyTally();
    const tree = this.roots.get(visit)?.() ?? this.demandOf(visit, 'request');
    const { spread, busiest, items } = visit;
    visit.outcome = walk(tree, {
      visit,
      spread,
      busiest,
      items: Math.max(1, items),
      times: 1,
      missing: 0,
      awaited: visit.tally.awaited,
      system: this,
    });
    this.finished.push(visit);
    return visit.outcome;
  }
}
