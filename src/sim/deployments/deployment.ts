/**
 * A group that changes size during a run.
 *
 * The group has a fixed number of nodes, enough for its maximum size. An instance (a pod) occupies a node from its
 * creation to its end, and a node without one is down. Memory therefore does not grow as instances come and go, and no
 * node of another group is affected.
 */
import type { Misfit } from '../../analysis/results/machines.js';
import { type Duration, type Instant, MILLISECOND, SECOND } from '../../kernel/time.js';
import {
  type Allocatable,
  type Deployment,
  FIRST_VERSION,
  hostsNodes,
  type Phase,
} from '../../model/control-plane.js';
import type { NodeId } from '../../model/message.js';
import { Machine } from '../pods/cpu.js';
import { MACHINE_CPU } from '../pods/resources.js';
import { shutDownTasks } from '../world/background.js';
import { compileDraw } from '../world/draw.js';
import {
  crash,
  failRequests,
  loseMachine,
  REFUSAL,
  slowDown,
  speedUp,
  start,
  stopFailing,
} from '../world/lifecycle.js';
import { type Group, type GroupChanges, isUpOrCollecting, type Node } from '../world/node.js';
import type { World } from '../world/world.js';
import type { Lifecycle } from './lifecycle.js';
import { lackOf, machinesNeeded } from './packing.js';
import { Pod } from './pod.js';
import { hostIn, isLost, type Pool, type Spread, schedule, surplusOf } from './scheduler.js';
import { SizeRecorder } from './sizes.js';
import { type DeployedVersion, Versions } from './versions.js';

export type { Deployed, DeploymentPort };

/** The slowdown of a new node falls in this many steps. */
const WARM_UP_STEPS = 10;
/** The interval at which a draining node checks whether it is idle. */
const DRAIN_CHECK = 100 * MILLISECOND;

export class GroupDeployment implements Deployment, GroupChanges {
  desired: number;
  version = FIRST_VERSION;
  move: Deployment['move'];
  machines: GroupDeployment | undefined;
  readonly allocatable: Allocatable | undefined;
  /** For machines, the deployments that run on them. */
  readonly tenants: GroupDeployment[] = [];
  readonly sizes: SizeRecorder;
  /** The number of instances that were created during the run. */
  created = 0;
  /** The number of starts and restarts during the run. */
  starts = 0;
  private readonly pods = new Map<NodeId, Pod>();
  private readonly delays: Readonly<Record<'provision' | 'start' | 'ready', () => Duration>>;
  private readonly world: World;
  private readonly lifecycle: Lifecycle;
  readonly versions: Versions;
  private replicaSets: ReadonlyMap<string, number> | undefined;
  private isWatched = false;
  private readonly spread: Spread;
  private routed: string | undefined;
  private initial: readonly Pod[] = [];
  /** For machines, the most memory that the pods on one of them have used. */
  private readonly memory = { peak: 0 };

  constructor(
    private readonly port: DeploymentPort,
    readonly group: Group,
    { count, lifecycle, versions, placement = {} }: Deployed,
  ) {
    const { world } = port;
    this.desired = count;
    this.spread = placement;
    this.allocatable = hostsNodes.of(group.model)?.(world.nodes[group.members[0]!]!.ctx.params);
    this.lifecycle = lifecycle;
    this.versions = new Versions(port, group, versions);
    const draw = (key: keyof typeof this.delays) =>
      compileDraw(lifecycle[key]).bind(() => world.stream(`lifecycle/${group.name}/${key}`));
    this.world = world;
    this.delays = { provision: draw('provision'), start: draw('start'), ready: draw('ready') };
    this.sizes = new SizeRecorder(world, group.name, Boolean(versions?.length));
    group.changes = this;
    for (const id of group.members) Object.assign(world.nodes[id]!, { exists: false, isListed: false });
  }

  /** Creates the initial instances. They start warmed up and ready, unless there is no machine for them. */
  begin(): void {
    for (const id of this.group.members.slice(0, this.desired)) {
      const pod = this.newPod(id, -Infinity);
      const pool = this.poolFor(pod);
      pod.site = this.nodeOf(pod).site;
      pod.host = pool && hostIn(pool, pod.site);
      if (pool !== undefined && pod.host === undefined) continue;
      this.moveIn(pod);
      Object.assign(pod, { phase: 'ready', isEndpoint: true, startedAt: -Infinity, readyAt: -Infinity });
      Object.assign(this.nodeOf(pod), { exists: true, isListed: true });
      this.pods.set(id, pod);
    }
    // The resources of a group are reported even if it never has a node.
    const first = this.world.nodes[this.group.members[0]!]!;
    if (!first.exists) this.world.stations.open(first, this.group.model!.resources?.(first.ctx.params) ?? {});
    this.scale(this.desired);
    this.initial = this.instances();
  }

  /** The initial pods that have never had a machine or, for machines, a use of memory that exceeds one of them. */
  misfits(): readonly Misfit[] {
    const { machines, allocatable, memory, initial } = this;
    const { name } = this.group;
    const peak_bytes = Math.round(memory.peak);
    if (allocatable !== undefined && peak_bytes > allocatable.memory)
      return [{ kind: 'overcommitted', machines: name, peak_bytes, allocatable_bytes: allocatable.memory }];
    const pending = initial.filter(({ host, phase }) => host === undefined && phase === 'pending');
    if (machines === undefined || pending.length === 0) return [];
    return [
      {
        kind: 'pending',
        group: name,
        count: pending.length,
        stated: initial.length,
        machines: machines.group.name,
        lacks: lackOf(machines.live(), pending[0]!, machines.allocatable!) ?? 'placement',
      },
    ];
  }

  /** A move that has lasted for the second half of the run. Shorter ones are the noise of a settled autoscaler. */
  unfinishedMove(duration: Instant): readonly Misfit[] {
    if (this.move === undefined || this.move.since > duration / 2) return [];
    const { size, wanted, heldUntil } = this.move;
    // Half of a longer run should follow the move. If no window holds it back, its end is a guess.
    const end = heldUntil > duration ? heldUntil : 2 * duration;
    const needs_s = 60 * Math.ceil((2 * end) / SECOND / 60);
    return [{ kind: 'resizing', group: this.group.name, size, wanted, needs_s }];
  }

  instances(): readonly Pod[] {
    return [...this.pods.values()];
  }

  keepsNodes(): boolean {
    return this.sizes.usage === undefined && this.created === 0 && this.pods.size === this.initial.length;
  }

  machinesNeeded(): number {
    const pods = this.tenants.flatMap((tenant) => tenant.live());
    return machinesNeeded(this.live(), pods, this.allocatable!);
  }

  scale(desired: number): void {
    if (desired !== this.desired) this.port.desiredChanged(this.group);
    this.desired = desired;
    const { replicaSets } = this;
    const live = this.live();
    if (replicaSets === undefined) this.resize(live, desired, this.version);
    else
      for (const name of new Set([...live.map(({ version }) => version), ...replicaSets.keys()]))
        this.resize(
          live.filter(({ version }) => version === name),
          replicaSets.get(name) ?? 0,
          name,
        );
    this.recordSizes();
  }

  private resize(pods: Pod[], size: number, version: string): void {
    if (pods.length > size)
      for (const pod of surplusOf(pods, pods.length - size, this.replicaSets !== undefined))
        this.terminate(pod);
    for (let count = pods.length; count < size && this.create(version);) count++;
  }

  setReplicaSets(sizes: ReadonlyMap<string, number> | undefined): void {
    this.replicaSets = sizes;
    this.scale(this.desired);
  }

  route(version: string | undefined): void {
    this.routed = version;
    for (const pod of this.pods.values()) this.publish(pod);
  }

  reconfigure(id: NodeId, version: string): void {
    const pod = this.pods.get(id);
    const node = this.world.nodes[id]!;
    if (pod === undefined || pod.version === version) return;
    pod.version = version;
    this.versions.end(node);
    this.versions.assign(node, version);
    if (node.mode === 'down') return;
    if (pod.phase === 'ready' && !this.versions.canBeReady(node)) this.enter(pod, 'unready');
    this.started(node);
  }

  remove(node: NodeId, isAtOnce = false): void {
    const pod = this.pods.get(node);
    if (pod === undefined || pod.phase === 'terminating') return;
    this.terminate(pod);
    if (isAtOnce) this.end(pod);
    this.scale(this.desired - 1);
  }

  private live(): Pod[] {
    return this.instances().filter(({ phase }) => phase !== 'terminating');
  }

  private nodeOf({ node }: Pod): Node {
    return this.world.nodes[node]!;
  }

  /** Schedules a step in a pod's life cycle. The step is skipped if it has become obsolete by then. */
  private later(pod: Pod, delay: Duration, step: () => void): void {
    const { epoch } = pod;
    this.port.after(delay, () => pod.epoch === epoch && step());
  }

  private enter(pod: Pod, phase: Phase): void {
    if ((phase === 'ready') !== (pod.phase === 'ready')) pod.changedAt = this.world.kernel.now;
    pod.phase = phase;
    this.publish(pod);
    this.recordSizes();
    this.port.phaseChanged(this.nodeOf(pod));
  }

  private publish(pod: Pod): void {
    const node = this.nodeOf(pod);
    const isEndpoint = pod.phase === 'ready' && pod.version === (this.routed ?? pod.version);
    if (isEndpoint === pod.isEndpoint) return;
    pod.isEndpoint = isEndpoint;
    this.port.after(this.lifecycle.discovery, () => {
      node.isListed = isEndpoint;
      this.sizes.usage?.set(this.pods.values());
      this.port.listingChanged(this.group);
      if (!this.pods.has(node.id)) this.scale(this.desired);
    });
  }

  private recordSizes(): void {
    this.sizes.set(this.desired, this.pods, this.machines !== undefined);
  }

  // ---- starting

  /** Creates a pod. Returns false if every usable node is occupied or is still listed by callers. */
  private create(version: string): boolean {
    const [free] = this.freeNodes();
    if (free === undefined) return false;
    const pod = this.newPod(free.id, this.world.kernel.now);
    pod.version = version;
    const isPlaced = this.place(pod);
    if (!isPlaced && this.machines === undefined) return false;
    this.versions.assign(this.nodeOf(pod), version);
    this.pods.set(pod.node, pod);
    this.created++;
    if (isPlaced) this.provision(pod);
    return true;
  }

  private freeNodes(): Node[] {
    const nodes = this.group.members.map((id) => this.world.nodes[id]!);
    return nodes.filter(({ id, isListed }) => !this.pods.has(id) && !isListed);
  }

  private newPod(id: NodeId, createdAt: Instant): Pod {
    const { cpu } = this.world.nodes[id]!;
    const { startCpu, warmUpCpu, warmUp } = this.lifecycle;
    // A node that has a CPU of its own does the work of its warm-up there.
    const startup = {
      startCpu: Math.min(startCpu, cpu?.limit ?? Infinity),
      warmUpCpu: cpu ? 0 : warmUpCpu,
      warmUp,
    };
    return new Pod(id, createdAt, this.group.requested, startup, this.world.kernel);
  }

  private poolFor(pod: Pod): Pool | undefined {
    const { machines } = this;
    return machines && { instances: machines.instances(), allocatable: machines.allocatable!, pod };
  }

  /** Puts a pod on the machine that it was assigned, if any. */
  private moveIn(pod: Pod): void {
    const { host } = pod;
    if (host === undefined) return;
    host.guests.add(pod);
    const { cpu: capacity, memory } = this.machines!.allocatable!;
    if (memory < Infinity) {
      host.memory ??= { used: 0, pool: this.machines!.memory };
      this.nodeOf(pod).memory?.moveTo(host.memory);
    }
    if (capacity === Infinity) return;
    host.cores ??= new Machine(
      capacity,
      this.world.meters.of(this.nodeOf(host), { name: MACHINE_CPU, capacity }),
    );
    this.nodeOf(pod).cpu?.moveTo(host.cores);
  }

  /** Assigns the pod a zone and a machine, which may move it to another node. Returns false if there is no room. */
  private place(pod: Pod): boolean {
    const nodes = this.group.members.map((id) => this.world.nodes[id]!);
    const placed = this.live().filter(({ host }) => host !== undefined || this.machines === undefined);
    const found = schedule(
      nodes,
      [this.nodeOf(pod), ...this.freeNodes()],
      placed,
      this.poolFor(pod),
      this.spread,
    );
    if (found === undefined) return false;
    if (found.node.id !== pod.node && this.pods.delete(pod.node)) {
      this.pods.set(found.node.id, pod);
      this.versions.assign(found.node, pod.version);
    }
    Object.assign(pod, { node: found.node.id, site: found.node.site, host: found.host });
    this.moveIn(pod);
    return true;
  }

  /** Places the pods that wait for one of these machines. */
  private placeGuests(): void {
    for (const tenant of this.tenants) {
      for (const pod of tenant.live()) if (pod.host === undefined && tenant.place(pod)) tenant.provision(pod);
      tenant.recordSizes();
    }
  }

  private provision(pod: Pod): void {
    this.later(pod, this.delays.provision(), () => {
      pod.startedAt = pod.changedAt = this.world.kernel.now;
      this.enter(pod, 'starting');
      this.later(pod, this.startTime(), () => this.boot(pod));
    });
  }

  private startTime(): Duration {
    this.starts++;
    return this.delays.start();
  }

  private boot(pod: Pod): void {
    const node = this.nodeOf(pod);
    if (isLost(node)) {
      this.later(pod, SECOND, () => this.boot(pod));
      return;
    }
    node.exists = true;
    node.persisted = undefined;
    node.group.restarts?.replaced(node);
    this.enter(pod, 'unready');
    start(this.world, node);
  }

  started(node: Node): void {
    const pod = this.pods.get(node.id)!;
    this.versions.begin(node);
    if (this.isWatched)
      this.eachGuest(pod.node, (tenant, guest) => {
        const own = tenant.nodeOf(guest);
        if (!own.exists) tenant.provision(guest);
        else if (own.mode === 'down') start(this.world, own);
      });
    this.awaitReadiness(pod);
  }

  restart(node: Node, backOff: Duration): void {
    const pod = this.pods.get(node.id)!;
    if (pod.phase === 'terminating') return;
    this.later(pod, backOff + this.startTime(), () => node.mode === 'down' && start(this.world, node));
  }

  private awaitReadiness(pod: Pod): void {
    const node = this.nodeOf(pod);
    if (pod.phase !== 'unready') return;
    this.later(pod, this.delays.ready(), () => {
      if (pod.phase === 'ready' || !this.versions.canBeReady(node)) return;
      if (pod.readyAt === Infinity) {
        const { warmUp, warmUpCpu } = this.lifecycle;
        pod.readyAt = this.world.kernel.now;
        if (warmUpCpu > 0) node.cpu?.spend(warmUpCpu * warmUp, warmUpCpu);
      }
      this.enter(pod, 'ready');
      this.warmUp(pod, 0);
      this.placeGuests();
    });
  }

  private warmUp(pod: Pod, step: number): void {
    const { warmUp, slowdown } = this.lifecycle;
    endWarmUp(this.world, pod);
    if (warmUp === 0 || slowdown === 1 || step === WARM_UP_STEPS) return;
    pod.slowBy = { factor: slowdown - ((slowdown - 1) * step) / WARM_UP_STEPS, affected: 0 };
    slowDown(this.world, this.nodeOf(pod), pod.slowBy);
    this.later(pod, Math.ceil(warmUp / WARM_UP_STEPS), () => this.warmUp(pod, step + 1));
  }

  // ---- stopping

  /** When a machine crashes, its pods are lost. They are replaced at once, unless a controller watches the machines. */
  crashed(node: Node): void {
    const pod = this.pods.get(node.id);
    this.versions.end(node);
    for (const guest of pod?.guests ?? []) loseMachine(this.world, this.nodeOf(guest));
    if (pod === undefined || pod.phase === 'terminating') return;
    pod.epoch++;
    const host = this.machines?.isWatched && pod.host && this.nodeOf(pod.host);
    // The crash of a pod is not reported if its machine is lost.
    if (host && (host.mode === 'down' || host.outages > 0)) return;
    this.enter(pod, 'unready');
    if (!this.isWatched) this.evictGuests(pod, true);
    else
      this.eachGuest(node.id, (_, guest) => {
        guest.epoch++;
        if (this.nodeOf(guest).mode !== 'down') crash(this.world, this.nodeOf(guest), 0);
      });
  }

  /** Replaces the instances that were lost in an outage, unless they are machines or run on machines. */
  outageChanged(): void {
    if (this.machines === undefined && this.allocatable === undefined)
      for (const pod of this.live().filter((each) => isLost(this.nodeOf(each)))) {
        this.terminate(pod);
        this.end(pod);
      }
    this.scale(this.desired);
    this.machines?.placeGuests();
  }

  watch(): void {
    this.isWatched = true;
  }

  setReachable(machine: NodeId, isReachable: boolean): void {
    this.pods.get(machine)!.isReachable = isReachable;
    this.eachGuest(machine, (tenant, guest) => {
      if (!isReachable && guest.phase === 'ready') tenant.enter(guest, 'unready');
      else if (isReachable && isUpOrCollecting(this.nodeOf(guest))) tenant.awaitReadiness(guest);
    });
    this.placeGuests();
  }

  evict(machine: NodeId): void {
    const pod = this.pods.get(machine);
    if (pod?.guests.size) this.evictGuests(pod, true);
  }

  private eachGuest(machine: NodeId, visit: (tenant: GroupDeployment, guest: Pod) => void): void {
    for (const tenant of this.tenants)
      for (const guest of tenant.live()) if (guest.host?.node === machine) visit(tenant, guest);
  }

  private evictGuests(machine: Pod, isAtOnce: boolean): void {
    for (const tenant of this.tenants) {
      for (const guest of tenant.instances().filter(({ host }) => host === machine)) {
        if (guest.phase !== 'terminating') tenant.terminate(guest);
        if (isAtOnce) tenant.end(guest);
      }
      tenant.scale(tenant.desired);
    }
  }

  private terminate(pod: Pod): void {
    const node = this.nodeOf(pod);
    const { preStop, gracePeriod } = this.lifecycle;
    pod.epoch++;
    this.enter(pod, 'terminating');
    this.evictGuests(pod, false);
    const endIfIdle = (): void => {
      if (pod.guests.size === 0 && hasDrained(node, this.world)) this.end(pod);
      else this.later(pod, DRAIN_CHECK, endIfIdle);
    };
    this.world.work.sessions?.leaves(node, preStop, gracePeriod);
    this.later(pod, gracePeriod, () => this.end(pod));
    this.later(pod, node.exists ? preStop : 0, () => {
      pod.refusal = { ...REFUSAL };
      failRequests(node, pod.refusal);
      if (node.listener !== undefined) this.world.callers.handshakes.drain(node);
      this.world.work.sessions?.drain(node);
      endIfIdle();
    });
  }

  private end(pod: Pod): void {
    const { world } = this;
    const node = this.nodeOf(pod);
    if (this.pods.get(pod.node) !== pod) return;
    pod.epoch++;
    this.evictGuests(pod, true);
    endWarmUp(world, pod);
    if (pod.refusal !== undefined) stopFailing(node, pod.refusal);
    // A fault that has crashed the node must not restart it when it ends.
    if (node.mode === 'down') node.incarnation++;
    else crash(world, node, 0, 'removed');
    node.exists = false;
    pod.host?.guests.delete(pod);
    this.pods.delete(pod.node);
    this.port.phaseChanged(node);
    this.machines?.placeGuests();
    this.port.after(0, () => this.scale(this.desired));
    this.recordSizes();
  }
}

interface DeploymentPort {
  readonly world: World;
  after(delay: Duration, run: () => void): void;
  /** Notifies the models that handle changes of an instance's phase. */
  phaseChanged(node: Node): void;
  listingChanged(group: Group): void;
  desiredChanged(group: Group): void;
}

/** A group as the scenario describes it. */
interface Deployed {
  readonly name: string;
  readonly count: number;
  readonly lifecycle: Lifecycle;
  readonly versions: readonly DeployedVersion[];
  readonly placement?: Spread | undefined;
}

const isIdle = ({ id, stations = [], processes, mode, listener }: Node, { callers }: World): boolean =>
  mode === 'up' &&
  (listener?.sessions ?? 0) === 0 &&
  !(processes?.requests || callers.calls.carrier?.tasksAt(id)) &&
  stations.every((station) => station.occupancy().inService + station.occupancy().waiting === 0) &&
  !callers.calls.ledger.isProxying(id);

/** Whether a draining node may exit. Its background tasks shut down after its last request. */
const hasDrained = (node: Node, world: World): boolean =>
  node.mode === 'down' || (isIdle(node, world) && shutDownTasks(world, node));

function endWarmUp(world: World, pod: Pod): void {
  if (pod.slowBy !== undefined) speedUp(world, world.nodes[pod.node]!, pod.slowBy);
  pod.slowBy = undefined;
}
