/** The controller of a log. It is not a node, but one object per group and run, which never fails and takes no time. */
import type { NodeId, RequestSpec } from '../../../src/model/index.js';
import { spreadOverZones, type ZonedGroup, type Zones, zonesOf } from '../../kit/partitioners/zones.js';
import { Transactions } from '../coordinator/transactions.js';
import { partitionOf } from '../partitioner.js';
import type { PartitionName } from '../protocol.js';
import { type Params, topicsOf } from './params.js';
import { Partition } from './partition.js';

/** What the controller knows about a broker. */
export interface Registration {
  /** The number of times that it has started. */
  starts: number;
  /** The number of its heartbeats that have reached the controller. */
  heartbeats: number;
  /** Whether the broker receives heartbeats from at least one other broker. */
  hasPeers: boolean;
  isLive: boolean;
  /** A broker that shuts down takes no roles. Once it has `stopped`, all its records are on disk. */
  phase: 'running' | 'stopping' | 'stopped';
}

export class Cluster {
  readonly topics = new Map<string, readonly Partition[]>();
  readonly partitions = new Map<PartitionName, Partition>();
  readonly brokers: ReadonlyMap<NodeId, Registration>;
  readonly transactions = new Transactions();
  /** The partitions of the first topic, to which the step `publish` writes. */
  readonly firstTopic: readonly Partition[];
  /** Increases whenever the controller has changed a leader or the in-sync replicas. */
  version = 0;

  constructor(
    readonly members: readonly NodeId[],
    readonly params: Params,
    zones?: Zones,
  ) {
    this.brokers = new Map(
      members.map((node) => [
        node,
        { starts: 0, heartbeats: 0, hasPeers: true, isLive: true, phase: 'running' },
      ]),
    );
    for (const topic of topicsOf(params)) {
      const partitions = Array.from({ length: topic.partitions }, (_, i) => {
        const replicas = replicasOf(this.partitions.size + i, members.length, params.replicas, zones).map(
          (at) => members[at]!,
        );
        return new Partition(`${topic.name}/${i}`, topic.name, replicas, params);
      });
      this.topics.set(topic.name, partitions);
      for (const partition of partitions) this.partitions.set(partition.name, partition);
    }
    this.firstTopic = [...this.topics.values()][0]!;
  }

  isLive(node: NodeId): boolean {
    return this.brokers.get(node)!.isLive;
  }

  /** The topic that an operation publishes to. A log with one topic accepts any operation. */
  topicOf(f: string): readonly Partition[] | undefined {
    const isFirst = this.topics.size === 1 || f === 'publish' || f === 'write';
    return this.topics.get(f) ?? (isFirst ? this.firstTopic : undefined);
  }

  /** The partition of a publish, or `undefined` if it has no key. */
  partitionFor(topic: readonly Partition[], { key }: RequestSpec): Partition | undefined {
    if (topic.length === 1) return topic[0];
    return key === undefined || key === null
      ? undefined
      : topic[partitionOf(key, topic.length, this.params.partitioner)];
  }

  /** A broker that is cut off from the others cannot reach the controller, unless all brokers are cut off. */
  isReachableFrom(node: NodeId): boolean {
    return (
      this.brokers.get(node)!.hasPeers || !this.members.some((other) => this.brokers.get(other)!.hasPeers)
    );
  }

  /** Records that a broker has started. After a restart, it rejoins with its first heartbeat. */
  register(node: NodeId): void {
    const broker = this.brokers.get(node)!;
    const mayHaveLostRecords = this.params.flushInterval > 0 && broker.phase !== 'stopped';
    broker.phase = 'running';
    if (broker.starts++ === 0) return;
    this.fence(node, mayHaveLostRecords);
  }

  heartbeat(node: NodeId): void {
    const broker = this.brokers.get(node)!;
    broker.heartbeats++;
    if (broker.isLive || broker.phase !== 'running') return;
    broker.isLive = true;
    this.elect();
  }

  /** Declares a broker dead, and moves its partitions to other leaders. */
  fence(node: NodeId, mayHaveLostRecords = false): void {
    Object.assign(this.brokers.get(node)!, { isLive: false, hasPeers: false });
    for (const partition of this.partitions.values()) {
      partition.leave(node);
      if (mayHaveLostRecords) partition.distrust(node);
    }
    this.elect();
  }

  /** Makes a broker the leader of a partition, if it is in sync. */
  transfer(partition: Partition, node: NodeId): void {
    if (partition.leader === node || !partition.inSync.includes(node) || !this.isLive(node)) return;
    partition.lead(node);
    this.version++;
  }

  private elect(): void {
    for (const partition of this.partitions.values()) partition.elect((node) => this.isLive(node));
    this.version++;
  }
}

/** The positions of a partition's replicas among `length` brokers, with the leader first. It spreads the leaders evenly, and varies the followers so that several brokers take over from a failed one. */
export function replicasOf(index: number, length: number, replicas: number, zones?: Zones): number[] {
  const shift = Math.floor(index / length);
  const order = Array.from(
    { length: zones === undefined ? Math.min(replicas, length) : length },
    (_, i) => (index + (i === 0 ? 0 : 1 + ((shift + i - 1) % (length - 1)))) % length,
  );
  return zones === undefined ? order : spreadOverZones(order, replicas, zones);
}

/** The array of a group's members is created once per run, so it identifies the group and the run. */
const clusters = new WeakMap<readonly NodeId[], Cluster>();

/** The controller of the group that a broker belongs to. */
export function clusterOf(group: ZonedGroup & { readonly params: Params }): Cluster {
  const { members, params } = group;
  if (!clusters.has(members)) clusters.set(members, new Cluster(members, params, zonesOf(group)));
  return clusters.get(members)!;
}

/** The controller of another group, once one of its brokers has started. */
export const clusterAt = (members: readonly NodeId[]): Cluster | undefined => clusters.get(members);
