/** Implements `ctx.controlPlane()`, and owns the groups that change size. It is created only in runs that need it. */
import type { Grid } from '../../analysis/record/grid.js';
import type { Misfit } from '../../analysis/results/machines.js';
import type { DeploymentRecord } from '../../analysis/run-record.js';
import { pushTo, put } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import {
  type ControlPlane,
  FIRST_VERSION,
  isSuccess,
  type ResourceUsage,
  type ResponseListener,
} from '../../model/control-plane.js';
import type { Message, NodeId, Reply, Request } from '../../model/message.js';
import { type Address, type NameQuery, nameService, type Place } from '../../model/places.js';
import { CORES } from '../pods/resources.js';
import { handlerOf } from '../world/handlers.js';
import { lookUp } from '../world/names.js';
import { type Group, isUpOrCollecting, type Node, type Responses } from '../world/node.js';
import { measuresOfPart, WHOLE_GROUP } from '../world/part-measures.js';
import type { World } from '../world/world.js';
import { Arrivals } from './arrivals.js';
import { type Deployed, type DeploymentPort, GroupDeployment } from './deployment.js';
import { readGauge } from './gauges.js';

export class Control implements ControlPlane, DeploymentPort {
  private readonly deployments = new Map<string, GroupDeployment>();
  private readonly listeners = new Map<string, ResponseListeners>();
  private event: number | undefined;
  private totals: ReturnType<ControlPlane['outcomes']>['clients'] | undefined;

  constructor(readonly world: World) {}

  /** Sets up the groups that change size. Call it once, after all node groups have been added. */
  deploy(groups: readonly Deployed[]): void {
    const { deployments, world } = this;
    for (const group of world.groups.values()) this.measureOutcomes(group);
    for (const each of groups) {
      deployments.set(each.name, new GroupDeployment(this, world.groups.get(each.name)!, each));
      if (each.versions.length > 0) this.measureVersions(each);
    }
    for (const { name, lifecycle } of groups) {
      const tenant = deployments.get(name)!;
      const deployment = deployments.get(lifecycle.machines ?? '');
      if (deployment === undefined) continue;
      tenant.machines = deployment;
      deployment.tenants.push(tenant);
    }
    const all = [...deployments.values()];
    for (const each of [
      ...all.filter(({ machines }) => !machines),
      ...all.filter(({ machines }) => machines),
    ])
      each.begin();
  }

  private measureVersions({ name: group, versions }: Deployed): void {
    const { measures, nodes } = this.world;
    const names = [FIRST_VERSION, ...versions.map(({ name }) => name)];
    const keys = new Map(names.map((name) => [name, measuresOfPart(name)]));
    const record = (node: NodeId, time: Duration): void => {
      const { latency, errors, availability } = keys.get(nodes[node]!.version)!;
      measures.note(group, latency, time);
      measures.note(group, errors, time === Infinity);
      if (measures.has(group, availability)) measures.note(group, availability, time < Infinity);
    };
    const listeners = this.listenersOf(group);
    listeners.add((node, _, status, latency) => record(node, isSuccess(status) ? latency : Infinity));
    listeners.onLost.push((node) => record(node, Infinity));
  }

  private measureOutcomes({ name: group }: Group): void {
    const { measures } = this.world;
    const { errors, availability } = measuresOfPart(WHOLE_GROUP);
    for (const key of [errors, availability].filter((each) => measures.has(group, each))) {
      const record = (isOk: boolean) => measures.note(group, key, isOk === (key === availability));
      const listeners = this.listenersOf(group);
      listeners.add((_node, _operation, status) => status === 'redirect' || record(isSuccess(status)));
      listeners.onLost.push(() => record(false));
    }
  }

  private listenersOf(name: string): ResponseListeners {
    const listeners =
      this.listeners.get(name) ?? put(this.listeners, name, new ResponseListeners(this.world.kernel));
    this.world.groups.get(name)!.responses = listeners;
    return listeners;
  }

  records(grid: Grid): readonly DeploymentRecord[] {
    return Array.from(this.deployments.values(), (each) => each.sizes.record(grid, each, each.keepsNodes()));
  }

  misfits(duration: Instant): readonly Misfit[] {
    return [...this.deployments.values()].flatMap((each) => [
      ...each.misfits(),
      ...each.unfinishedMove(duration),
      ...each.versions.dormant(),
      ...each.versions.lasting(),
    ]);
  }

  after(delay: Duration, run: () => void): void {
    const { kernel } = this.world;
    if (this.event === undefined) {
      this.event = kernel.handler((_, __, step) => (step as () => void)());
      kernel.describe(this.event, { describe: () => 'a group changes its size' });
    }
    kernel.post(kernel.now + delay, this.event, 0, 0, run);
  }

  phaseChanged({ id, group }: Node): void {
    this.tell({ kind: 'instance', group: group.name, node: id } as Message);
  }

  listingChanged(group: Group): void {
    this.world.callers.listingChanged(group);
    this.tell({ kind: 'endpoints', group: group.name } as Message);
  }

  desiredChanged({ name }: Group): void {
    this.tell({ kind: 'desired', group: name } as Message);
  }

  private tell(message: Message): void {
    const { world } = this;
    for (const group of world.groups.values())
      if (handlerOf(group, message.kind) !== undefined)
        for (const id of group.members)
          if (world.nodes[id]!.mode !== 'down')
            world.sendToSelfLater(id, 0, { ...message, from: id } as Message);
  }

  // ---- ControlPlane

  now(): Instant {
    return this.world.kernel.now;
  }

  nodesOf(group: string): readonly NodeId[] {
    return this.world.groups.get(group)!.members;
  }

  isClients(group: string): boolean {
    return this.world.groups.get(group)!.model === undefined;
  }

  resourceRequests(group: string) {
    return this.world.groups.get(group)!.requested;
  }

  deployment(group: string): GroupDeployment | undefined {
    return this.deployments.get(group);
  }

  isListed(node: NodeId): boolean {
    return this.world.nodes[node]!.isListed;
  }

  isUp(node: NodeId): boolean {
    return isUpOrCollecting(this.world.nodes[node]!);
  }

  placeOf(node: NodeId): Place | undefined {
    return this.world.nodes[node]!.site;
  }

  distance(from: NodeId, to: NodeId): Duration {
    return this.world.network.distance(from, to);
  }

  isName(node: NodeId): boolean {
    return nameService.of(this.world.nodes[node]!.group.model) !== undefined;
  }

  lookUp(group: string, query: NameQuery): Address | undefined {
    return lookUp(this.world, this.world.groups.get(group)!, query);
  }

  versionOf(node: NodeId): string {
    return this.world.nodes[node]!.version;
  }

  incarnationOf(node: NodeId): number {
    return this.world.nodes[node]!.incarnation;
  }

  statusOf(node: NodeId) {
    const { memory, listener, mode, group } = this.world.nodes[node]!;
    const restarts = group.restarts?.countOf(node) ?? 0;
    if (mode === 'down') return { memory: undefined, connections: undefined, restarts };
    return { memory: memory?.used(), connections: listener?.count ?? 0, restarts };
  }

  outcomes() {
    const { work } = this.world;
    this.totals ??= this.countClients();
    work.unawaited ??= { ended: 0, failed: 0 };
    return { clients: { ...this.totals }, unawaited: { ...work.unawaited } };
  }

  private countClients() {
    const totals = { ended: 0, failed: 0 };
    for (const name of [...this.world.groups.keys()].filter((each) => this.isClients(each)))
      this.listenersOf(name).add((_node, _operation, status) => {
        totals.ended++;
        if (!isSuccess(status)) totals.failed++;
      });
    return totals;
  }

  requests(node: NodeId): number {
    return this.world.nodes[node]!.requests;
  }

  private stationOf(node: NodeId, resource: string | undefined) {
    return this.world.nodes[node]!.stations?.find(({ name }) => name === (resource ?? name));
  }

  usage(node: NodeId, resource?: string): ResourceUsage | undefined {
    const station = this.stationOf(node, resource);
    const { cpu } = this.world.nodes[node]!;
    return station?.name === CORES && cpu ? { ...station.usage(), busy: cpu.used() } : station?.usage();
  }

  queueLength(group: string, resource?: string): number {
    const waitingAt = (node: NodeId) =>
      this.stationOf(node, resource)?.queueLength() ?? this.world.meters.queueLength(node, resource);
    return this.nodesOf(group).reduce((sum, node) => sum + waitingAt(node), 0);
  }

  gauge(group: string, name: string) {
    return readGauge(this.world, this.world.groups.get(group)!, name);
  }

  /** Returns a function that tests whether the currently running node has not crashed since this call. */
  private lifeOfCaller(): () => boolean {
    const node = this.world.nodes.find(({ id }) => this.world.isRunning(id))!;
    const { incarnation } = node;
    return () => node.incarnation === incarnation;
  }

  onResponse(group: string, listener: ResponseListener): void {
    this.listenersOf(group).add(listener, this.lifeOfCaller());
  }

  onMeasure(group: string, measure: string, listener: (value: number) => void): void {
    const isAlive = this.lifeOfCaller();
    const { measures } = this.world;
    measures.taps ??= new Map();
    pushTo(measures.taps, `${group}.${measure}`, (value: number) => isAlive() && listener(value));
  }
}

/** Tells listeners about the responses of one group, with their latencies. */
class ResponseListeners implements Responses {
  /** Receives each request that a crash or a reset has left without a response. */
  readonly onLost: ((node: NodeId) => void)[] = [];
  private listeners: { readonly listener: ResponseListener; readonly isAlive: () => boolean }[] = [];
  private readonly open = new Arrivals();

  constructor(private readonly clock: { readonly now: Instant }) {}

  add(listener: ResponseListener, isAlive = () => true): void {
    this.listeners = [...this.listeners.filter((each) => each.isAlive()), { listener, isAlive }];
  }

  received(node: NodeId, { id }: Request): void {
    this.open.add(node, id, this.clock.now);
  }

  responded(node: NodeId, { id, f, name }: Request, status: Reply['status'], count: number): void {
    const { now } = this.clock;
    const latency = now - this.open.take(node, id, now);
    for (let left = count; left > 0; left--) this.ended(node, name ?? f, status, latency);
  }

  ended(node: NodeId, operation: string, status: Reply['status'], latency: Duration): void {
    for (const { listener, isAlive } of this.listeners)
      if (isAlive()) listener(node, operation, status, latency);
  }

  lost(node: NodeId): void {
    for (const listener of this.onLost) listener(node);
  }

  crashed(node: NodeId): void {
    for (let left = this.open.clear(node); left > 0; left--) this.lost(node);
  }
}
