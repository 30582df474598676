/** The operations of the group coordinator. Every running broker answers them from one state, which is never lost. */
import type { Context, ControlPlane, NodeId, Request } from '../../../src/model/index.js';
import type { PartitionView } from '../protocol.js';
import type { Group, GroupOperation, GroupRequest } from './group.js';

/** The counter that shows that `partitions` acted. */
export const IDLE = 'heartbeats of consumers without a partition';

// biome-ignore lint/suspicious/noExplicitAny: brokers and consumers have different types
type AnyContext = Context<any>;

export const GROUP_OPERATIONS = ['join-group', 'heartbeat', 'commit-offsets', 'leave-group'] as const;

/** What a log knows about one of its consumer groups. */
export interface Registered {
  readonly coordinator: Group;
  /** Updates the group's metrics. Brokers call it too, because lag also grows while no consumer runs. */
  sample(): void;
}

/** The partitions of a log, and its consumer groups by the name of their node group. */
export interface Directory {
  readonly partitions: readonly PartitionView[];
  readonly groups: Map<string, Registered>;
}

const directories = new WeakMap<ControlPlane, Map<string, Directory>>();

/** The directory of the log to which the broker belongs. It exists once a broker has started. */
export const directoryOf = (broker: NodeId, ctx: Pick<AnyContext, 'controlPlane' | 'groupName'>): Directory =>
  directories.get(ctx.controlPlane())!.get(ctx.groupName(broker))!;

/** Called by each broker when it starts. */
export function openDirectory(partitions: Iterable<PartitionView>, ctx: AnyContext): void {
  const control = ctx.controlPlane();
  const name = ctx.groupName(ctx.self);
  const logs = directories.get(control) ?? new Map<string, Directory>();
  if (!logs.has(name)) logs.set(name, { partitions: [...partitions], groups: new Map() });
  directories.set(control, logs);
}

export function sampleGroups(ctx: AnyContext): void {
  for (const group of directoryOf(ctx.self, ctx).groups.values()) group.sample();
}

export const isGroupOperation = (f: string): boolean => GROUP_OPERATIONS.includes(f as GroupOperation);

export function coordinate(request: Request, ctx: AnyContext): void {
  const control = ctx.controlPlane();
  const group = directoryOf(ctx.self, ctx).groups.get(ctx.groupName(request.from))?.coordinator;
  const body = request.value as GroupRequest;
  const now = control.now();
  if (group === undefined) ctx.fail(request, 'the sender is not a member of a consumer group');
  else if (request.f === 'join-group') ctx.ok(request, group.join(body, request.from, now));
  else ctx.ok(request, request.f === 'leave-group' ? group.leave(body, now) : group.heartbeat(body, now));
  if (request.f === 'heartbeat' && group?.isSurplus(body.member)) ctx.count(IDLE);
}
