/**
 * The interface for models that observe and change the system, such as an autoscaler. `ctx.controlPlane()` returns it.
 *
 * It takes no simulated time and is not affected by network faults. A model adds the sampling and the delays of the
 * real component itself. Times are in ns of simulated time, without the errors of any node's clock.
 */

import type { Duration, Instant } from '../kernel/time.js';
import { defineTrait } from './extensions.js';
import type { NodeId, Reply } from './message.js';
import type { Address, NameQuery, Place } from './places.js';

type Params = Readonly<Record<string, unknown>>;

/** Declares that the nodes are interchangeable and hold no durable data, so that a group can change its size. */
export const scalable = defineTrait<true>('scalable');

/**
 * Declares that the model changes the size of a group, and returns that group with its maximum size. The function
 * receives the parameters as `checkParams` does, and `groupOf` returns the name of the group in a parameter. With
 * `isOnDemand`, the model alone decides which instances exist, and ends them without draining. With `isRollout`, it
 * decides which versions they run. With `min`, which is the minimum when the run begins, the initial size of the group is
 * kept between `min` and `max`. `targets` lists what decides the size, so that an estimate can predict it. The model keeps
 * the mean of each metric over the group's nodes at or below its `value`: a share of the request for `cpu` and `memory`, a
 * share of the capacity of `resource` for `utilisation`, the requests at `resource` for `concurrency`, requests per
 * second for `rate`, and a number for `connections`. An entry `'other'` stands for any other rule.
 */
export const resizes =
  defineTrait<
    (
      params: Params,
      groupOf: (param: string) => string | undefined,
    ) =>
      | {
          group: string;
          min?: number;
          max: number;
          isOnDemand?: true;
          isRollout?: true;
          targets?: readonly (
            | 'other'
            | {
                metric: 'cpu' | 'memory' | 'connections' | 'utilisation' | 'concurrency' | 'rate';
                resource?: string | undefined;
                value: number;
              }
          )[];
        }
      | undefined
  >('resizes');

/** What one machine offers: CPU in cores, memory in bytes, and a number of nodes. An amount may be `Infinity`. */
export interface Allocatable {
  readonly cpu: number;
  readonly memory: number;
  readonly pods: number;
}

/** Declares that the nodes are machines, and returns what each offers to the nodes of other groups. */
export const hostsNodes = defineTrait<(params: Params) => Allocatable>('hosts nodes');

/** Sent to models with a handler for `endpoints` when `ControlPlane.isListed` has changed for a group. */
export type EndpointsChanged = { readonly kind: 'endpoints'; readonly group: string };

/** Sent to models with a handler for `instance` when an instance of a group has changed its phase. */
export type InstanceChanged = { readonly kind: 'instance'; readonly group: string; readonly node: NodeId };

/** Sent to models with a handler for `desired` when the desired size of a group has changed. */
export type DesiredChanged = { readonly kind: 'desired'; readonly group: string };

/** The version that all nodes run when a run begins. */
export const FIRST_VERSION = 'v1';

/**
 * A `pending` instance waits for a machine or is being provisioned. An `unready` instance has started, but has not yet
 * passed its readiness check or has crashed. A `terminating` instance is draining.
 */
export type Phase = 'pending' | 'starting' | 'unready' | 'ready' | 'terminating';

/** One member of a group that changes size, like a pod. When it has ended, a later instance reuses its node. */
export interface Instance {
  readonly node: NodeId;
  readonly phase: Phase;
  /** For a machine: the value last set with `Deployment.setReachable`. */
  readonly isReachable: boolean;
  readonly version: string;
  /**
   * The creation time, or `-Infinity` if the instance exists when the run begins. `startedAt` is `Infinity` while the
   * instance is pending.
   */
  readonly createdAt: Instant;
  readonly startedAt: Instant;
  /** When it last became ready or unready. */
  readonly changedAt: Instant;
  /** The CPU time that it has used up to now for starting and warming up, in core-ns, beyond what `usage` reports. */
  startupCpu(): number;
}

/** A change of size that an autoscaler wants to make. */
export interface SizeMove {
  readonly size: number;
  readonly wanted: number;
  readonly since: Instant;
  readonly heldUntil: Instant;
}

/** A group that changes size. It creates and removes instances until it has the desired number. */
export interface Deployment {
  readonly desired: number;
  /** All instances, including terminating ones, oldest first. */
  instances(): readonly Instance[];
  scale(desired: number): void;
  /**
   * Set by an autoscaler while it moves the group from `size` to `wanted`, as it has tried to since the time `since`. A
   * stabilisation window holds the change back until `heldUntil`. A run that ends in a long move cannot pass.
   */
  move: SizeMove | undefined;
  /** Removes one particular instance, and lowers the desired number by one. With `isAtOnce`, it does not drain. */
  remove(node: NodeId, isAtOnce?: boolean): void;
  /** The version of new instances, unless there are replica sets. */
  version: string;
  /**
   * Sets the number of instances of each version, and removes the instances of all other versions. From then on,
   * `scale` changes only `desired`. Pass `undefined` to stop using replica sets.
   */
  setReplicaSets(sizes: ReadonlyMap<string, number> | undefined): void;
  /** Makes callers use only the instances of this version. With `undefined`, they use all that are ready. */
  route(version: string | undefined): void;
  /** Changes the version of an instance without a restart, as a new configuration does. */
  reconfigure(node: NodeId, version: string): void;
  /** Set if the instances are machines. */
  readonly allocatable: Allocatable | undefined;
  /** For machines: how many of them the requests of the running and the pending instances of other groups need. */
  machinesNeeded(): number;
  /**
   * For machines: declares that a controller handles their loss. The instances on a lost machine then stay listed until
   * it calls `setReachable`, and exist until it calls `evict`.
   */
  watch(): void;
  /** An unreachable machine takes no new instances, and its existing instances become unready. */
  setReachable(machine: NodeId, isReachable: boolean): void;
  /** Ends the instances on a machine, so that their groups replace them. */
  evict(machine: NodeId): void;
}

/** Totals of one resource of a node since the run began. */
export interface ResourceUsage {
  readonly servers: number;
  /** The time integrals of the numbers of busy servers and of jobs that are present. */
  readonly busy: number;
  readonly present: number;
}

/** A response that a node has sent, or that a client has received. */
export type ResponseListener = (
  node: NodeId,
  operation: string,
  status: Reply['status'],
  latency: Duration,
) => void;

/** A normal negative result (`no`), such as a failed compare-and-set, counts as a success. */
export const isSuccess = (status: Reply['status']): boolean => status === 'ok' || status === 'no';

/** The counts that `ControlPlane.outcomes` returns. */
export type WorkOutcomes = Record<
  'clients' | 'unawaited',
  { readonly ended: number; readonly failed: number }
>;

export interface ControlPlane {
  now(): Instant;
  /** All nodes of a node group or client group. In a group that changes size, some of them do not exist at present. */
  nodesOf(group: string): readonly NodeId[];
  /** Whether the group consists of clients. */
  isClients(group: string): boolean;
  /** The CPU in cores and the memory in bytes that each node of a group requests under `resources`. */
  resourceRequests(group: string): { readonly cpu: number | undefined; readonly memory: number | undefined };
  /** `undefined` if the group has a fixed size. */
  deployment(group: string): Deployment | undefined;
  /** Whether the node is in callers' lists of endpoints. In a group of fixed size, only a node that waits for its restart after a kill is not. */
  isListed(node: NodeId): boolean;
  isUp(node: NodeId): boolean;
  /** `undefined` if the node has no place. */
  placeOf(node: NodeId): Place | undefined;
  /** The one-way latency that the distance between two nodes adds. */
  distance(from: NodeId, to: NodeId): Duration;
  /** Whether the model of the node is a `nameService`. */
  isName(node: NodeId): boolean;
  /** Asks a group whose model is a `nameService`. Returns `undefined` if none of its nodes answers. */
  lookUp(group: string, query: NameQuery): Address | undefined;
  versionOf(node: NodeId): string;
  /** A number that grows whenever the process of the node ends. */
  incarnationOf(node: NodeId): number;
  /**
   * What the kubelet reports: the bytes of memory that the node uses, and how often its processes have ended
   * by themselves. `memory` is `undefined` if the node is down, or if its group has no `runtime.memory`.
   */
  statusOf(node: NodeId): {
    readonly memory: number | undefined;
    /** The connections and sessions that the node holds, or `undefined` if it is down. */
    readonly connections: number | undefined;
    readonly restarts: number;
  };
  /**
   * How much work has ended and has failed since the first call of this method: the operations of clients, and the
   * deliveries, records and scheduled jobs, for which no client waits.
   */
  outcomes(): WorkOutcomes;
  /** The number of requests that the node has received or begun itself since the run began. */
  requests(node: NodeId): number;
  /** `undefined` if the node has never run. Without `resource`, its first resource is used. */
  usage(node: NodeId, resource?: string): ResourceUsage | undefined;
  /** The current queue length of a resource or a meter, summed over the group. The default is the first resource. */
  queueLength(group: string, resource?: string): number;
  /**
   * The largest value of one of the model's `gauges` among the nodes, or `undefined` if none has a value. A group without
   * gauges has those of the queues that deliver to it, whose counts are added. `partitions` is infinite if there are none.
   */
  gauge(group: string, name: string): { readonly value: number; readonly partitions: number } | undefined;
  /** Listeners are removed when the node that has added them crashes. */
  onResponse(group: string, listener: ResponseListener): void;
  onMeasure(group: string, measure: string, listener: (value: number) => void): void;
}
