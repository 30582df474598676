/** Connects the sessions of all client groups to the world. Only a run with sessions has this object. */
import type { Misfit } from '../../analysis/results/machines.js';
import { put, sumOf } from '../../kernel/collect.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import { holdsSessions } from '../../model/connections.js';
import type { NodeId, Request } from '../../model/message.js';
import type { Process } from '../../model/process.js';
import type { Pushing } from '../steps/step.js';
import type { ClientGroup } from '../workload/client-group.js';
import { handlerOf } from '../world/handlers.js';
import { type Listener, listenerOf, TOO_MANY } from '../world/listener.js';
import type { Group, Node } from '../world/node.js';
import type { SessionHooks } from '../world/observer.js';
import type { World } from '../world/world.js';
import { SessionGroup } from './group.js';
import { Pushes } from './pushes.js';

/** A run should last this much longer than a drain, to show the effect of the last sessions that reconnect. */
const AFTER_DRAIN = 10 * SECOND;

/** Returns the sessions of a run, and creates them at the first call. */
export function sessionsOf(world: World): Sessions {
  world.work.sessions ??= new Sessions(world);
  return world.work.sessions as Sessions;
}

/** The pushes of one node to a client group. Steps are compiled before the clients exist, so each use looks them up. */
export function pushingTo(world: World, sender: NodeId, name: string): Pushing {
  const pushes = () => sessionsOf(world).pushes;
  const group = () => sessionsOf(world).groups.get(name)!;
  return {
    push: (request) => pushes().push(world.nodes[sender]!, group(), request),
    publish: (request) => pushes().publish(world.nodes[sender]!, group(), request),
    ended: (id, request) => pushes().publishEnded(id, request),
  };
}

export class Sessions implements SessionHooks {
  readonly groups = new Map<string, SessionGroup>();
  readonly pushes: Pushes;
  /** For each node that is being removed, when it will have closed its last session. */
  private readonly leaving = new Map<Node, Instant>();

  constructor(private readonly world: World) {
    this.pushes = new Pushes(world);
    for (const group of world.groups.values()) if (holdsSessions.of(group.model)) this.listenAt(group);
  }

  add(group: ClientGroup, nodes: Group, pickClient: () => number): SessionGroup {
    return put(this.groups, group.name, new SessionGroup(this.world, group, nodes, pickClient));
  }

  /** Puts the handshake in front of the group's handler of requests. */
  private listenAt(group: Group): void {
    const handler = handlerOf(group, 'request')!;
    group.handlers[handler.id] = {
      ...handler,
      run: (state, message, ctx) => {
        const request = message as Request;
        const opens = request.meta?.opens;
        if (opens === undefined) return handler.run(state, message, ctx);
        const steps = () => handler.run(state, message, ctx) as Process | undefined;
        return this.accept(this.groups.get(opens)!, this.world.nodes[ctx.self]!, request, steps);
      },
    };
  }

  private *accept(
    group: SessionGroup,
    node: Node,
    request: Request,
    steps: () => Process | undefined,
  ): Process {
    const { ctx } = node;
    const listener = listenerOf(this.world, node);
    if (!listener.admits()) return ctx.fail(request, TOO_MANY, listener.failure);
    group.reached(node, request);
    if (group.spec.cpu > 0) yield* ctx.work('cores', group.spec.cpu);
    if (!holdsSessions.of(node.group.model)!(ctx.params)) return ctx.ok(request, null);
    const process = steps();
    if (process !== undefined) yield* process;
  }

  responded(node: Node, { meta }: Request): void {
    if (meta?.push !== undefined) this.pushes.acknowledged(node, meta.push);
  }

  crashed(node: Node): void {
    this.leaving.delete(node);
    this.pushes.crashed(node);
    if (node.listener !== undefined) for (const group of this.groups.values()) group.crashed(node);
  }

  finish(duration: Instant): void {
    this.pushes.finish(duration);
    for (const group of this.groups.values()) group.finish();
  }

  leaves(node: Node, preStop: Duration, gracePeriod: Duration): void {
    const period = Math.min(preStop + node.group.connections.drain, gracePeriod);
    this.leaving.set(node, this.world.kernel.now + period);
  }

  /** The ramps and drains that are still in progress. */
  moving(): readonly Misfit[] {
    const move = (group: string, phase: 'ramp-up' | 'drain', sessions: number, needs: Duration): Misfit[] =>
      sessions === 0
        ? []
        : [{ kind: 'moving sessions', group, phase, sessions, needs_s: 10 * Math.ceil(needs / SECOND / 10) }];
    const ramps = [...this.groups.values()].flatMap((group) => {
      const { left, endsAt } = group.ramp();
      // Half of a longer run should have all sessions.
      return move(group.name, 'ramp-up', left, 2 * endsAt);
    });
    const drains = [...Map.groupBy([...this.leaving], ([node]) => node.group.name)].flatMap(
      ([name, nodes]) => {
        const held = sumOf(nodes, ([{ listener }]) => (listener as Listener | undefined)?.sessions ?? 0);
        return move(name, 'drain', held, Math.max(...nodes.map(([, closedAt]) => closedAt)) + AFTER_DRAIN);
      },
    );
    return [...ramps, ...drains];
  }

  drain(node: Node): void {
    for (const group of this.groups.values()) group.drain(node, node.group.connections.drain);
  }
}
