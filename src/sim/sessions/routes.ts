/**
 * The paths on which sessions are connected.
 *
 * All sessions of a client that pass through the same proxies to the same node share one route. A crash or a partition
 * therefore costs one check for each route, and only the affected sessions are visited.
 */
import { cached } from '../../kernel/cached.js';
import { put } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { SessionsChanged } from '../../model/connections.js';
import { forwards, type Meta } from '../../model/extensions.js';
import type { NodeId } from '../../model/message.js';
import { nameService } from '../../model/places.js';
import { handlerOf } from '../world/handlers.js';
import { listenerOf } from '../world/listener.js';
import { lookUp } from '../world/names.js';
import { type Group, isUpOrCollecting, type Node } from '../world/node.js';
import type { World } from '../world/world.js';

export class Route {
  /** The numbers of its sessions, in no order. */
  readonly members: number[] = [];
  /** Counts the sessions that have left, so that a push can tell whether its receivers are still there. */
  departures = 0;
  /** Since when the nodes on the path cannot reach each other, or `Infinity`. */
  silentSince: Instant = Infinity;
  /** Set if a node on the path has crashed. Its sessions remain only until their client notices that. */
  isDead = false;
  /** Scratch space for counting the receivers of a push. */
  receivers = 0;
  readonly holder: Node;
  /** The `meta` of the requests that travel on the route. */
  readonly meta: Meta;

  /** `path` begins with the client, and ends with the node that holds the sessions. */
  constructor(
    readonly id: number,
    readonly path: readonly Node[],
  ) {
    this.holder = path.at(-1)!;
    this.meta = { path: path.map((node) => node.id) };
  }

  get isWorking(): boolean {
    return !this.isDead && this.silentSince === Infinity;
  }
}

/** A tree of the routes, by the nodes on their paths. */
interface Branch {
  readonly next: Map<Node, Branch>;
  route?: Route;
}

export class Routes {
  /** By id. A dead route is replaced, and never used again. */
  readonly all: Route[] = [];
  /** The routes that have sessions or may get some. */
  readonly active = new Set<Route>();
  private readonly byPath: Branch = { next: new Map() };

  constructor(
    private readonly world: World,
    private readonly bytesEach: number,
  ) {}

  of(path: readonly Node[]): Route {
    let branch = this.byPath;
    for (const node of path) branch = branch.next.get(node) ?? put(branch.next, node, { next: new Map() });
    if (branch.route?.isDead === false) return branch.route;
    const route = new Route(this.all.length, path);
    branch.route = route;
    this.all.push(route);
    this.active.add(route);
    return route;
  }

  through(node: Node): readonly Route[] {
    return [...this.active].filter(({ path }) => path.includes(node));
  }

  /** Tells the nodes on a route that it has `change` more sessions. The nodes of a dead route have been told of all. */
  changed({ path, holder, isDead }: Route, change: number): void {
    if (isDead || change === 0) return;
    for (let i = 1; i < path.length; i++) {
      const node = path[i]!;
      listenerOf(this.world, node).addSessions(change, node === holder ? this.bytesEach : 0);
      if (node === holder || node.mode === 'down' || handlerOf(node.group, 'sessions') === undefined)
        continue;
      const message: SessionsChanged = { kind: 'sessions', server: path[i + 1]!.id, change };
      this.world.sendToSelfLater(node.id, 0, message);
    }
  }

  /** Whether a message would fail to pass in either direction, or find a node that is paused. */
  isSilent(route: Route): boolean {
    return (
      this.isBlocked(route) || route.path.some((node) => node.mode === 'paused' && !isUpOrCollecting(node))
    );
  }

  isBlocked({ path }: Route): boolean {
    const { network } = this.world;
    if (network.rules.length === 0) return false;
    return path.some(
      ({ id }, i) =>
        i > 0 && (network.isBlocked(id, path[i - 1]!.id) || network.isBlocked(path[i - 1]!.id, id)),
    );
  }

  /** Draws the time that a message takes from the holder to the client. */
  latency({ path }: Route): Duration {
    let sum = 0;
    for (let i = path.length - 1; i > 0; i--) sum += this.world.network.latency(path[i]!.id, path[i - 1]!.id);
    return sum;
  }
}

/**
 * Returns a function that takes a slot for one more session at each proxy on a route, unless one of them has none left
 * for its server. It serves the sessions that are connected when the run begins, which no proxy has admitted.
 */
export function proxySlots(): (route: Route) => boolean {
  const slots = new Map<string, { left: number }>();
  const slotsOf = cached(({ path }: Route) =>
    path.flatMap(({ id, group, ctx }, i) => {
      const left = forwards.of(group.model)?.connections?.(ctx.params).slots ?? Infinity;
      const key = `${id} ${path[i + 1]?.id}`;
      return left === Infinity ? [] : (slots.get(key) ?? put(slots, key, { left }));
    }),
  );
  return (route) => {
    const needed = slotsOf(route);
    if (needed.some(({ left }) => left === 0)) return false;
    for (const each of needed) each.left--;
    return true;
  };
}

/** The group that a client reaches when it calls `group`, which may be a name. `undefined` if the name has no address. */
export function addressOf(world: World, group: Group, caller: NodeId): Group | undefined {
  if (nameService.of(group.model) === undefined) return group;
  const name = lookUp(world, group, { caller, key: undefined })?.group;
  return name === undefined ? undefined : world.groups.get(name);
}

/**
 * The paths from a node to the holders behind `targets`, for the sessions that are connected when the run begins. A
 * proxy uses the servers in its first parameter. Consecutive paths differ in their holder.
 */
export function pathsFrom(
  world: World,
  from: readonly Node[],
  targets: readonly NodeId[],
): readonly (readonly Node[])[] {
  const caller = from.at(-1)!.id;
  const nodes = [...new Set(targets.map((id) => world.nodes[id]!.group))]
    .flatMap((group) => addressOf(world, group, caller)?.members ?? [])
    .map((id) => world.nodes[id]!);
  return nodes.flatMap((node) => {
    if (!node.isListed || node.mode === 'down' || from.includes(node)) return [];
    const [param] = forwards.of(node.group.model)?.to ?? [];
    const path = [...from, node];
    return param === undefined ? [path] : pathsFrom(world, path, node.ctx.params[param]);
  });
}
