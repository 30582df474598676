/** The node lifecycle controller of Kubernetes. See docs/components/regions.md. */

import {
  type Context,
  duration,
  type Model,
  type NodeId,
  nodes,
  type Request,
  resizes,
  SECOND,
  withChanges,
  worksAlone,
} from '../../src/model/index.js';
import { isSilent } from '../kit/failure-detectors.js';
import { FASTER_DETECTION, shared } from '../kit/params.js';

const definitions = {
  like: shared.like(['kubernetes@1.34'], 'kubernetes@1.34'),
  machines: nodes('The group of machines to watch'),
  gracePeriod: duration('50s', 'The time without a heartbeat after which a machine is Unknown'),
  toleration: duration('300s', 'The time from the taint of a machine until its pods are evicted'),
};

const params = withChanges(definitions, {
  gracePeriod: FASTER_DETECTION,
  toleration: FASTER_DETECTION,
});

/** Times are in seconds since the controller started. */
interface State {
  now: number;
  readonly heartbeats: Map<NodeId, number>;
  readonly taints: Map<NodeId, number>;
  readonly lastTaints: Map<string | undefined, number>;
}

interface Controller {
  params: typeof params;
  state: State;
  messages: Request | { readonly kind: 'tick' };
}

const EVERY_S = { heartbeat: 10, check: 5, taint: 10, slowTaint: 100 };
const DISRUPTED = { countMin: 3, shareMin: 0.55, smallZoneMax: 50 };

export const nodeController: Model<Controller> = {
  name: 'scaling/node-controller',
  about: 'Detects lost machines and evicts their pods, with the delays and rate limits of Kubernetes.',
  source: 'measurements of the node lifecycle controller of Kubernetes 1.34',
  leavesOut:
    'machines that report Ready=False, deleted machines, the out-of-service taint, StatefulSets, partitions between machines and the control plane, the race between the first taints and the check of a zone, pods that are scheduled to a lost machine before it is Unknown',
  operations: {},
  countMax: 1,
  params,
  follows: ['machines'],
  callees: [],
  traits: [
    worksAlone(true),
    resizes((_, groupOf) => {
      const group = groupOf('machines');
      return group === undefined ? undefined : { group, max: 1 };
    }),
  ],
  checkParams: ({ machines }) => [
    machines.length === 0 && { param: 'machines', problem: 'a group of machines' },
  ],
  init(_durable, ctx) {
    poolOf(ctx).watch();
    ctx.after(0, { kind: 'tick' });
    return { now: 0, heartbeats: new Map(), taints: new Map(), lastTaints: new Map() };
  },
  on: {
    tick(state, _, ctx) {
      checkHeartbeats(state, ctx);
      taint(state, ctx);
      for (const [node, at] of state.taints)
        if ((state.now - at) * SECOND >= ctx.params.toleration) poolOf(ctx).evict(node);
      state.now++;
      ctx.after(SECOND, { kind: 'tick' });
    },
    request: (_state, request, ctx) => ctx.fail(request, 'a node controller serves no requests'),
  },
};

const poolOf = (ctx: Context<Controller>) =>
  ctx.controlPlane().deployment(ctx.groupName(ctx.params.machines[0]!))!;

const machinesOf = (ctx: Context<Controller>) =>
  poolOf(ctx)
    .instances()
    .filter(({ phase }) => phase === 'ready' || phase === 'unready');

function checkHeartbeats({ now, heartbeats, taints }: State, ctx: Context<Controller>): void {
  const machines = machinesOf(ctx);
  for (const node of heartbeats.keys())
    if (!machines.some((each) => each.node === node)) {
      heartbeats.delete(node);
      taints.delete(node);
    }
  for (const [i, { node, isReachable }] of machines.entries()) {
    const beats = ctx.controlPlane().isUp(node) && (!isReachable || (now + i) % EVERY_S.heartbeat === 0);
    if (beats) heartbeats.set(node, now);
    else if (!heartbeats.has(node)) heartbeats.set(node, isReachable ? now : -Infinity);
    if (now % EVERY_S.check !== 0) continue;
    const isAlive = !isSilent(heartbeats.get(node)! * SECOND, now * SECOND, ctx.params.gracePeriod);
    if (isAlive !== isReachable) poolOf(ctx).setReachable(node, isAlive);
    if (isAlive) taints.delete(node);
  }
}

function taint({ now, taints, lastTaints }: State, ctx: Context<Controller>): void {
  const machines = machinesOf(ctx);
  const zoneOf = (node: NodeId) => ctx.controlPlane().placeOf(node)?.zone;
  if (machines.every(({ isReachable }) => !isReachable)) {
    taints.clear();
    // When a zone recovers, machines in the other zones are first tainted one interval later.
    for (const { node } of machines) lastTaints.set(zoneOf(node), now);
    return;
  }
  for (const zone of new Set(machines.map(({ node }) => zoneOf(node)))) {
    const own = machines.filter(({ node }) => zoneOf(node) === zone);
    const lost = own.filter(({ isReachable }) => !isReachable);
    const next = lost.find(({ node }) => !taints.has(node));
    const isDisrupted =
      lost.length >= DISRUPTED.countMin &&
      lost.length / own.length >= DISRUPTED.shareMin &&
      lost.length < own.length;
    if (next === undefined || (isDisrupted && own.length <= DISRUPTED.smallZoneMax)) continue;
    if (now - (lastTaints.get(zone) ?? -Infinity) < (isDisrupted ? EVERY_S.slowTaint : EVERY_S.taint))
      continue;
    taints.set(next.node, now);
    lastTaints.set(zone, now);
  }
}
