/** Implements `ctx.controlPlane()`, and owns the groups that change size. Only runs that need it have one. */
import type { DeploymentRecord } from '../../analysis/run-record.js';
import { pushTo, put } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { ControlPlane, ResourceUsage, ResponseListener } from '../../model/control-plane.js';
import { hostsNodes } from '../../model/control-plane.js';
import type { Message, NodeId, Reply, Request } from '../../model/message.js';
import { handlerOf } from '../world/handlers.js';
import type { Group, Node, Responses } from '../world/node.js';
import type { World } from '../world/world.js';
import { type DeploymentPort, GroupDeployment } from './deployment.js';
import type { Lifecycle } from './lifecycle.js';

export class Control implements ControlPlane, DeploymentPort {
  private readonly deployments = new Map<string, GroupDeployment>();
  private readonly listeners = new Map<string, ResponseListeners>();
  private event: number | undefined;

  constructor(readonly world: World) {}

  /** Makes groups changeable. Call it once, after all node groups have been added. */
  deploy(
    groups: readonly { readonly name: string; readonly count: number; readonly lifecycle: Lifecycle }[],
  ): void {
    const { deployments, world } = this;
    for (const { name, count, lifecycle } of groups)
      deployments.set(
        name,
        new (lifecycle.isFixed ? FixedDeployment : GroupDeployment)(
          this,
          world.groups.get(name)!,
          lifecycle,
          count,
        ),
      );
    for (const { name, lifecycle } of groups) {
      const [tenant, deployment] = [deployments.get(name)!, deployments.get(lifecycle.machines ?? '')];
      if (deployment === undefined) continue;
      tenant.machines = { deployment, capacity: this.capacityOf(lifecycle.machines!)! };
      deployment.tenants.push(tenant);
    }
    const all = [...deployments.values()];
    for (const each of [
      ...all.filter(({ machines }) => !machines),
      ...all.filter(({ machines }) => machines),
    ])
      each.begin();
  }

  records(): readonly DeploymentRecord[] {
    return Array.from(this.deployments, ([name, { sizes, created }]) => sizes.record(name, created));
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

  capacityOf(group: string): number | undefined {
    const { model, members } = this.world.groups.get(group)!;
    return hostsNodes.of(model)?.(this.world.nodes[members[0]!]!.ctx.params);
  }

  deployment(group: string): GroupDeployment | undefined {
    return this.deployments.get(group);
  }

  isListed(node: NodeId): boolean {
    return this.world.nodes[node]!.isListed;
  }

  isUp(node: NodeId): boolean {
    return this.world.nodes[node]!.mode === 'up';
  }

  requests(node: NodeId): number {
    return this.world.nodes[node]!.requests;
  }

  private stationOf(node: NodeId, resource: string | undefined) {
    return this.world.nodes[node]!.stations?.find(({ name }) => name === (resource ?? name));
  }

  usage(node: NodeId, resource?: string): ResourceUsage | undefined {
    return this.stationOf(node, resource)?.usage();
  }

  queueLength(group: string, resource?: string): number {
    const waitingAt = (node: NodeId) =>
      this.stationOf(node, resource)?.queueLength() ?? this.world.meters.queueLength(node, resource);
    return this.nodesOf(group).reduce((sum, node) => sum + waitingAt(node), 0);
  }

  gauge(group: string, name: string): number | undefined {
    const { nodes } = this.world;
    const values = this.nodesOf(group).flatMap((id) => {
      const { mode, state, ctx, group: own } = nodes[id]!;
      return mode === 'up' ? (own.model!.gauges![name]!.read(state, ctx) ?? []) : [];
    });
    return values.length === 0 ? undefined : Math.max(...values);
  }

  /** Returns whether the node that is running now has not crashed since. */
  private lifeOfCaller(): () => boolean {
    const node = this.world.nodes.find(({ id }) => this.world.isRunning(id))!;
    const { incarnation } = node;
    return () => node.incarnation === incarnation;
  }

  onResponse(name: string, listener: ResponseListener): void {
    const listeners =
      this.listeners.get(name) ?? put(this.listeners, name, new ResponseListeners(this.world.kernel));
    listeners.add(listener, this.lifeOfCaller());
    this.world.groups.get(name)!.responses = listeners;
  }

  onMeasure(group: string, measure: string, listener: (value: number) => void): void {
    const isAlive = this.lifeOfCaller();
    const { measures } = this.world;
    measures.taps ??= new Map();
    pushTo(measures.taps, `${group}.${measure}`, (value: number) => isAlive() && listener(value));
  }
}

/** Ignores all requests to change its size, but still replaces the instances that it loses. */
class FixedDeployment extends GroupDeployment {
  override scale(): void {
    super.scale(this.desired);
  }

  override remove(): void {}
}

class ResponseListeners implements Responses {
  private listeners: { readonly listener: ResponseListener; readonly isAlive: () => boolean }[] = [];
  /** The arrival times of the requests that each node has not yet responded to, by their ids. */
  private readonly open = new Map<NodeId, Map<number, Instant>>();

  constructor(private readonly clock: { readonly now: Instant }) {}

  add(listener: ResponseListener, isAlive: () => boolean): void {
    this.listeners = [...this.listeners.filter((each) => each.isAlive()), { listener, isAlive }];
  }

  received(node: NodeId, { id }: Request): void {
    (this.open.get(node) ?? put(this.open, node, new Map<number, Instant>())).set(id, this.clock.now);
  }

  responded(node: NodeId, { id, f, name }: Request, status: Reply['status']): void {
    const open = this.open.get(node);
    const arrivedAt = open?.get(id) ?? this.clock.now;
    open?.delete(id);
    this.ended(node, name ?? f, status, this.clock.now - arrivedAt);
  }

  ended(node: NodeId, operation: string, status: Reply['status'], latency: Duration): void {
    for (const { listener, isAlive } of this.listeners)
      if (isAlive()) listener(node, operation, status, latency);
  }

  crashed(node: NodeId): void {
    this.open.delete(node);
  }
}
