/** The strategies. Each moves the group towards a goal as far as it can now, and is applied again after every change. */
import type { Deployment, Instance } from '../../../src/model/index.js';
import { QUARTER } from './params.js';
import { limitsOf, partOf, rescale, roll } from './replica-sets.js';
import type { Ctx, Delivery, State } from './state.js';

/** `version` is to run on this share of the nodes, and `baseline` on the others. */
export interface Goal {
  readonly version: string;
  readonly baseline: string;
  readonly share: number;
}

export interface Progress {
  /** The number of available nodes that run the version, and whether the goal has been reached. */
  readonly available: number;
  readonly isReached: boolean;
}

export const liveIn = (deployment: Deployment): readonly Instance[] =>
  deployment.instances().filter(({ phase }) => phase !== 'terminating');

export const nodesFor = (share: number, all: number) =>
  Math.min(all, Math.max(1, Math.floor(partOf(share, all))));

export function pursue(state: State, goal: Goal, ctx: Ctx): Progress {
  const control = ctx.controlPlane();
  const deployment = control.deployment(state.group)!;
  const { strategy, minReady } = ctx.params;
  if (strategy === 'config') return configure(state, goal, deployment, ctx);
  const availableOf = (version: string) =>
    liveIn(deployment).filter(
      (each) =>
        each.version === version && each.phase === 'ready' && control.now() - each.changedAt >= minReady,
    );
  const wanted = nodesFor(goal.share, deployment.desired);
  resize(state, goal, deployment, (version) => availableOf(version).length, ctx);
  const available = availableOf(goal.version);
  if (strategy === 'blue-green' && available.length >= wanted) deployment.route(goal.version);
  const serving = available.filter(({ node }) => control.isListed(node));
  // A bake time begins only when callers use the new nodes, so canary stages and blue-green count the serving nodes.
  // Other rollouts count the available nodes.
  const counted = strategy === 'blue-green' || goal.share < 1 ? serving : available;
  const isAlone = state.durable.sets.every(({ version, size }) => version === goal.version || size === 0);
  const mayCoexist = strategy === 'blue-green' || goal.share < 1;
  return { available: available.length, isReached: counted.length >= wanted && (isAlone || mayCoexist) };
}

function resize(
  { durable }: State,
  { version, baseline, share }: Goal,
  deployment: Deployment,
  available: (version: string) => number,
  ctx: Ctx,
): void {
  const { strategy, maxSurge = QUARTER, maxUnavailable = QUARTER } = ctx.params;
  const { desired } = deployment;
  const { sets } = durable;
  if (sets.every((each) => each.version !== version)) sets.push({ version, size: 0 });
  const target = sets.find((each) => each.version === version)!;
  const others = sets.filter((each) => each !== target);
  const limits = limitsOf(desired, maxSurge, maxUnavailable);
  if (strategy === 'blue-green') {
    for (const set of sets) set.size = set === target || set.size > 0 ? desired : 0;
  } else if (strategy === 'recreate') {
    for (const set of others) set.size = 0;
    if (deployment.instances().every((each) => each.version === version)) target.size = desired;
  } else if (share < 1) {
    target.size = nodesFor(share, desired);
    const kept = Math.max(Math.min(1, desired), desired - Math.min(target.size, available(version)));
    for (const set of others) set.size = set.version === baseline ? kept : 0;
  } else {
    if (durable.limits !== undefined && durable.limits.desired !== desired)
      rescale(sets, durable.limits, limits);
    roll(sets, target, limits, available);
  }
  durable.limits = limits;
  deployment.setReplicaSets(new Map(sets.map((each) => [each.version, each.size])));
}

/** Sends the configuration to enough nodes. Each receives it after its own delay. */
function configure({ sent }: State, { version, share }: Goal, deployment: Deployment, ctx: Ctx): Progress {
  const live = liveIn(deployment);
  const wanted = nodesFor(share, live.length);
  const willHave = ({ node, createdAt, version: own }: Instance) =>
    (sent.get(node)?.createdAt === createdAt ? sent.get(node)!.version : own) === version;
  const others = live.filter((each) => !willHave(each));
  for (const { node, createdAt } of others.slice(0, Math.max(0, wanted - live.length + others.length))) {
    const delivery: Delivery = { kind: 'deliver', node, createdAt, version };
    sent.set(node, delivery);
    ctx.after(ctx.params.propagation(), delivery);
  }
  if (share === 1) deployment.version = version;
  const available = live.filter((each) => each.version === version).length;
  return { available, isReached: available >= wanted };
}

/** Applies a configuration at its node, unless a later configuration has been sent to that node. */
export function deliver({ sent, group }: State, delivery: Delivery, ctx: Ctx): void {
  const { node, createdAt, version } = delivery;
  const deployment = ctx.controlPlane().deployment(group)!;
  if (sent.get(node) !== delivery) return;
  sent.delete(node);
  if (liveIn(deployment).some((each) => each.node === node && each.createdAt === createdAt))
    deployment.reconfigure(node, version);
}
