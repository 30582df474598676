/**
 * A group that changes size during a run.
 *
 * The group has a fixed number of nodes, enough for its maximum size. An instance (a pod) occupies a node from its
 * creation to its end, and a node without one is down. Memory therefore does not grow as instances come and go, and no
 * node of another group is affected.
 */
import { type Duration, MILLISECOND, SECOND } from '../../kernel/time.js';
import { type Deployment, FIRST_VERSION, type Phase } from '../../model/control-plane.js';
import type { NodeId } from '../../model/message.js';
import { REFUSED } from '../calls/engine.js';
import { compileDraw } from '../world/draw.js';
import { crash, failRequests, slowDown, speedUp, start, stopFailing } from '../world/lifecycle.js';
import type { FailBy, Group, GroupChanges, Node } from '../world/node.js';
import type { World } from '../world/world.js';
import type { Lifecycle } from './lifecycle.js';
import { inOrderOfRemoval, Pod } from './pod.js';
import { SizeRecorder } from './sizes.js';
import { type DeployedVersion, Versions } from './versions.js';

export interface DeploymentPort {
  readonly world: World;
  after(delay: Duration, run: () => void): void;
  /** Tells the models that want to know. */
  phaseChanged(node: Node): void;
  listingChanged(group: Group): void;
  desiredChanged(group: Group): void;
}

/** A group as the scenario describes it. */
export interface Deployed {
  readonly name: string;
  readonly count: number;
  readonly lifecycle: Lifecycle;
  readonly versions: readonly DeployedVersion[];
}

/** The machines of a deployment. */
export interface Machines {
  readonly deployment: GroupDeployment;
  readonly capacity: number;
}

/** The slowdown of a new node falls in this many steps. */
const WARM_UP_STEPS = 10;
/** The interval at which a draining node checks whether it is idle. */
const DRAIN_CHECK = 100 * MILLISECOND;

/** The first back-off of Kubernetes for a container that has crashed. */
const RESTART_DELAY = 10 * SECOND;

const REFUSAL: FailBy = {
  error: REFUSED,
  failure: { kind: 'refused' },
  share: 1,
  draw: () => 0,
  affected: 0,
};

export class GroupDeployment implements Deployment, GroupChanges {
  desired: number;
  version = FIRST_VERSION;
  machines: Machines | undefined;
  /** For machines, the deployments that run on them. */
  readonly tenants: GroupDeployment[] = [];
  readonly sizes: SizeRecorder;
  /** The number of instances that were created during the run. */
  created = 0;
  private readonly pods = new Map<NodeId, Pod>();
  private readonly delays: Readonly<Record<'provision' | 'start' | 'ready', () => Duration>>;
  private readonly world: World;
  private readonly lifecycle: Lifecycle;
  private readonly versions: Versions;
  private replicaSets: ReadonlyMap<string, number> | undefined;
  private routed: string | undefined;

  constructor(
    private readonly port: DeploymentPort,
    readonly group: Group,
    { count, lifecycle, versions }: Deployed,
  ) {
    const { world } = port;
    this.desired = count;
    this.lifecycle = lifecycle;
    this.versions = new Versions(port, group, versions);
    const draw = (key: keyof typeof this.delays) =>
      compileDraw(lifecycle[key]).bind(() => world.stream(`lifecycle/${group.name}/${key}`));
    this.world = world;
    this.delays = { provision: draw('provision'), start: draw('start'), ready: draw('ready') };
    this.sizes = new SizeRecorder(world.measures.timing!);
    group.changes = this;
    for (const id of group.members) Object.assign(world.nodes[id]!, { exists: false, isListed: false });
  }

  /** Creates the first instances. They are old and ready, unless there is no machine for them. */
  begin(): void {
    for (const id of this.group.members.slice(0, this.desired)) {
      const pod = new Pod(id, -Infinity, this.lifecycle, this.world.kernel);
      if (!this.place(pod)) break;
      Object.assign(pod, { phase: 'ready', isEndpoint: true, startedAt: -Infinity, readyAt: -Infinity });
      Object.assign(this.nodeOf(pod), { exists: true, isListed: true });
      this.pods.set(id, pod);
    }
    // The resources of a group are reported even if it never has a node.
    const first = this.world.nodes[this.group.members[0]!]!;
    if (!first.exists) this.world.stations.open(first, this.group.model!.resources?.(first.ctx.params) ?? {});
    this.scale(this.desired);
  }

  instances(): readonly Pod[] {
    return [...this.pods.values()];
  }

  meanSize(): number {
    return this.sizes.meanUp();
  }

  guests(): number {
    return this.tenants.reduce((sum, tenant) => sum + tenant.live().length, 0);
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
      for (const pod of pods.sort(inOrderOfRemoval).slice(0, pods.length - size)) this.terminate(pod);
    for (let count = pods.length; count < size && this.create(version); ) count++;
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
    const [pod, node] = [this.pods.get(id), this.world.nodes[id]!];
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

  /** Runs a step of a pod later, unless the pod has moved on by then. */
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
      this.port.listingChanged(this.group);
      if (!this.pods.has(node.id)) this.scale(this.desired);
    });
  }

  private recordSizes(): void {
    const sizes = { desired: this.desired, ready: 0, up: 0, billed: 0 };
    for (const pod of this.pods.values()) {
      if (pod.phase === 'ready') sizes.ready++;
      if (this.nodeOf(pod).exists) sizes.up++;
      if (pod.host !== undefined || this.machines === undefined) sizes.billed++;
    }
    this.sizes.set(sizes);
  }

  // ---- starting

  /** Returns false if every node is occupied, or is still known to callers. */
  private create(version: string): boolean {
    const { nodes, kernel } = this.world;
    const id = this.group.members.find((each) => !this.pods.has(each) && !nodes[each]!.isListed);
    if (id === undefined) return false;
    const pod = new Pod(id, kernel.now, this.lifecycle, kernel);
    pod.version = version;
    this.versions.assign(nodes[id]!, version);
    this.pods.set(id, pod);
    this.created++;
    if (this.place(pod)) this.provision(pod);
    return true;
  }

  /** Puts the pod on the ready machine with the fewest pods. Returns false if none has room. */
  private place(pod: Pod): boolean {
    if (this.machines === undefined) return true;
    const { deployment, capacity } = this.machines;
    for (const machine of deployment.pods.values())
      if (machine.phase === 'ready' && machine.guests.size < (pod.host?.guests.size ?? capacity))
        pod.host = machine;
    pod.host?.guests.add(pod);
    return pod.host !== undefined;
  }

  /** Places the pods that wait for one of these machines. */
  private placeGuests(): void {
    for (const tenant of this.tenants) {
      for (const pod of tenant.live()) if (pod.host === undefined && tenant.place(pod)) tenant.provision(pod);
      tenant.recordSizes();
    }
  }

  private provision(pod: Pod): void {
    const { world } = this;
    this.later(pod, this.delays.provision(), () => {
      pod.startedAt = pod.changedAt = world.kernel.now;
      this.enter(pod, 'starting');
      this.later(pod, this.delays.start(), () => {
        const node = this.nodeOf(pod);
        node.exists = true;
        node.persisted = undefined;
        this.enter(pod, 'unready');
        start(world, node);
      });
    });
  }

  started(node: Node): void {
    const pod = this.pods.get(node.id)!;
    this.versions.begin(node, () => {
      crash(this.world, node, 0);
      this.later(pod, RESTART_DELAY, () => node.mode === 'down' && start(this.world, node));
    });
    if (pod.phase !== 'unready') return;
    this.later(pod, this.delays.ready(), () => {
      if (!this.versions.canBeReady(node)) return;
      if (pod.readyAt === Infinity) pod.readyAt = this.world.kernel.now;
      this.enter(pod, 'ready');
      this.warmUp(pod, 0);
      this.placeGuests();
    });
  }

  private warmUp(pod: Pod, step: number): void {
    const { warmUp, slowdown } = this.lifecycle;
    this.endWarmUp(pod);
    if (warmUp === 0 || slowdown === 1 || step === WARM_UP_STEPS) return;
    pod.slowBy = { factor: slowdown - ((slowdown - 1) * step) / WARM_UP_STEPS, affected: 0 };
    slowDown(this.world, this.nodeOf(pod), pod.slowBy);
    this.later(pod, Math.ceil(warmUp / WARM_UP_STEPS), () => this.warmUp(pod, step + 1));
  }

  private endWarmUp(pod: Pod): void {
    if (pod.slowBy !== undefined) speedUp(this.world, this.nodeOf(pod), pod.slowBy);
    pod.slowBy = undefined;
  }

  // ---- stopping

  /** The pods of a machine that has crashed are lost, and are replaced at once. */
  crashed(node: Node): void {
    const pod = this.pods.get(node.id);
    this.versions.end(node);
    if (pod === undefined || pod.phase === 'terminating') return;
    pod.epoch++;
    this.enter(pod, 'unready');
    this.evictGuests(pod, true);
  }

  private evictGuests(machine: Pod, isLost: boolean): void {
    for (const tenant of this.tenants) {
      for (const guest of tenant.instances().filter(({ host }) => host === machine)) {
        if (guest.phase !== 'terminating') tenant.terminate(guest);
        if (isLost) tenant.end(guest);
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
      if (pod.guests.size === 0 && (node.mode === 'down' || isIdle(node, this.world))) this.end(pod);
      else this.later(pod, DRAIN_CHECK, endIfIdle);
    };
    this.later(pod, gracePeriod, () => this.end(pod));
    this.later(pod, node.exists ? preStop : 0, () => {
      pod.refusal = { ...REFUSAL };
      failRequests(node, pod.refusal);
      endIfIdle();
    });
  }

  private end(pod: Pod): void {
    const { world } = this;
    const node = this.nodeOf(pod);
    if (this.pods.get(pod.node) !== pod) return;
    pod.epoch++;
    this.evictGuests(pod, true);
    this.endWarmUp(pod);
    if (pod.refusal !== undefined) stopFailing(node, pod.refusal);
    // A fault that has crashed the node must not restart it when it ends.
    if (node.mode === 'down') node.incarnation++;
    else crash(world, node, 0, 'removed');
    node.exists = false;
    pod.host?.guests.delete(pod);
    this.pods.delete(pod.node);
    this.port.phaseChanged(node);
    this.machines?.deployment.placeGuests();
    this.port.after(0, () => this.scale(this.desired));
    this.recordSizes();
  }
}

const isIdle = ({ id, stations = [], processes, mode }: Node, { callers }: World): boolean =>
  mode === 'up' &&
  (processes?.requests ?? 0) === 0 &&
  stations.every((station) => station.occupancy().inService + station.occupancy().waiting === 0) &&
  !callers.calls.ledger.isProxying(id);
