/** The operations of the group coordinator. Every running broker answers them from one state, which is never lost. */
import type { Context, ControlPlane, Request } from '../../../src/model/index.js';
import type { Group, GroupOperation, GroupRequest } from './group.js';

export const GROUP_OPERATIONS = ['join-group', 'heartbeat', 'commit-offsets', 'leave-group'] as const;

const groupsByRun = new WeakMap<ControlPlane, Map<string, Group>>();

/** The consumer groups of a run, by the name of their node group. */
export function groupsOf(control: ControlPlane): Map<string, Group> {
  if (!groupsByRun.has(control)) groupsByRun.set(control, new Map());
  return groupsByRun.get(control)!;
}

export const isGroupOperation = (f: string): boolean => GROUP_OPERATIONS.includes(f as GroupOperation);

// biome-ignore lint/suspicious/noExplicitAny: the coordinator needs nothing of the broker's own types
export function coordinate(request: Request, ctx: Context<any>): void {
  const control = ctx.controlPlane();
  const group = groupsOf(control).get(ctx.groupName(request.from));
  const [body, now] = [request.value as GroupRequest, control.now()];
  if (group === undefined) ctx.fail(request, 'the sender is not a member of a consumer group');
  else if (request.f === 'join-group') ctx.ok(request, group.join(body, request.from, now));
  else ctx.ok(request, request.f === 'leave-group' ? group.leave(body, now) : group.heartbeat(body, now));
}
