/**
 * The connections that a node holds for its callers. Each takes a slot and memory.
 *
 * A node has a listener only if a caller has opened a connection to it. Requests of other callers pass unchecked,
 * except that a database also counts them towards its limit.
 */

import type { Duration, Instant } from '../../kernel/time.js';
import { connectionLimit } from '../../model/connections.js';
import type { Failure, NodeId } from '../../model/message.js';
import type { Meter } from '../../model/meter.js';
import type { Connection, ServerEnd } from '../calls/connection/pool.js';
import type { WorldCore } from './core.js';
import type { Node, NodeListener } from './node.js';
import { NO_REQUEST } from './observer.js';
import { SLOTS } from './server-connections.js';

export type ListenerPort = Pick<WorldCore, 'kernel' | 'meters' | 'recorder' | 'later' | 'spans'>;

export { SLOTS };
export const TOO_MANY = 'too many connections';

/** Returns the listener of a node, and creates it at the first call. */
export function listenerOf(world: ListenerPort, node: Node): Listener {
  node.listener ??= new Listener(world, node);
  return node.listener as Listener;
}

export class Listener implements NodeListener {
  /** The number of sessions, and of other connections. */
  sessions = 0;
  private readonly accepted = new Set<Accepted>();
  /** The connections that carry no request. */
  idle = 0;
  /** How a new connection fails if no slot is free. */
  readonly failure: Failure;
  private bytes = 0;
  private peak = 0;
  private readonly limit: number;
  /** Whether the model also holds a slot for each request in progress, in its resource `connections`. */
  private readonly isOfModel: boolean;
  /** The largest number of connections that each caller may open. */
  private readonly possible = new Map<NodeId, number>();
  private possibleSum = 0;
  /** It exists only if connections can run out, because idle ones do not indicate load. */
  private meter: Meter | undefined = undefined;

  constructor(
    readonly world: ListenerPort,
    readonly node: Node,
  ) {
    const own = connectionLimit.of(node.group.model)?.(node.ctx.params);
    this.isOfModel = own !== undefined;
    this.limit = own ?? node.group.connections.max;
    this.failure = { kind: this.isOfModel ? 'error' : 'refused' };
  }

  /** A request that holds a slot of the model counts until its response, even if its caller has closed the connection. */
  get count(): number {
    const open = this.sessions + this.accepted.size;
    return this.isOfModel ? Math.max(open, this.idle + this.busy()) : open;
  }

  /** Declares that a caller may open this many connections. */
  expect(caller: NodeId, most: number): void {
    if (this.meter !== undefined || this.limit === Infinity) return;
    this.possibleSum += most - (this.possible.get(caller) ?? 0);
    this.possible.set(caller, most);
    if (this.possibleSum > this.limit)
      this.meter = this.world.meters.of(this.node, { name: SLOTS, capacity: this.limit });
  }

  /** The number of free slots. */
  get room(): number {
    if (this.limit === Infinity) return Infinity;
    return this.limit - (this.isOfModel ? this.idle + this.busy() : this.count);
  }

  private busy(): number {
    return this.node.ctx.occupancy('connections').inService;
  }

  /** Whether a new connection finds a slot. Counts the attempt. */
  admits(): boolean {
    const { room, meter } = this;
    meter?.offered();
    if (room > 0) meter?.completed();
    else meter?.rejected();
    return room > 0;
  }

  /** Whether requests in progress hold all slots, so that the model itself rejects another. */
  isFull(): boolean {
    return this.isOfModel && this.limit < Infinity && this.busy() >= this.limit;
  }

  /** Whether a request without a connection finds a slot. */
  admitsRequest(): boolean {
    return !this.isOfModel || this.admits();
  }

  /** Returns the highest number of connections since the last call. */
  takePeak(): number {
    const peak = Math.max(this.peak, this.count);
    this.peak = this.count;
    return peak;
  }

  /** Takes a slot for a connection. Returns false if there is none. `onIdle` closes the connection for the server. */
  accept(connection: Connection, onIdle: (connection: Connection) => void): boolean {
    const { edge, spec, attemptsMax } = connection.pool;
    this.expect(
      edge.caller,
      spec.single || spec.streams === Infinity ? 1 : Math.ceil(attemptsMax / spec.streams),
    );
    if (!this.admits()) return false;
    const accepted = new Accepted(this, connection, onIdle);
    connection.server = accepted;
    this.accepted.add(accepted);
    this.idle++;
    this.changed(spec.memory);
    accepted.watch();
    return true;
  }

  remove(accepted: Accepted): void {
    const { connection, requests } = accepted;
    connection.server = undefined;
    this.accepted.delete(accepted);
    if (requests === 0) this.idle--;
    this.changed(-connection.pool.spec.memory);
  }

  addSessions(count: number, bytesEach: number): void {
    this.expect(-1, Infinity);
    this.sessions += count;
    this.changed(count * bytesEach);
  }

  connections(): readonly Connection[] {
    return Array.from(this.accepted, ({ connection }) => connection);
  }

  /** Spends the CPU time of a handshake or a message, and then calls `done`. */
  spend(cpu: Duration, done: () => void): void {
    spendCpu(this.world, this.node, cpu, done);
  }

  private changed(bytes: number): void {
    this.bytes += bytes;
    const { count } = this;
    this.peak = Math.max(this.peak, count);
    this.meter?.inUse(count);
    this.world.recorder.level(this.node.name, 'connections', count);
    if (bytes !== 0) this.node.memory?.setConnections(count, this.bytes);
  }
}

function stationOf({ stations = [] }: Node, resource: string) {
  for (let i = 0; i < stations.length; i++) if (stations[i]!.name === resource) return stations[i];
  return undefined;
}

/** Spends CPU time outside the steps of a request. A node with neither cores nor threads only waits. */
export function spendCpu(
  world: ListenerPort,
  node: Node,
  cpu: Duration,
  done: () => void,
  isOfRequest = false,
): void {
  if (cpu === 0) {
    done();
    return;
  }
  const station = stationOf(node, 'cores') ?? stationOf(node, 'threads');
  world.spans?.requests.serves(node, isOfRequest ? undefined : NO_REQUEST);
  if (station?.serve(cpu, done, undefined) === undefined) world.later(node, cpu, done);
}

class Accepted implements ServerEnd {
  requests = 0;
  onClose: ServerEnd['onClose'] = undefined;
  private idleSince: Instant;
  private isWatched = false;

  constructor(
    private readonly listener: Listener,
    readonly connection: Connection,
    private readonly onIdle: (connection: Connection) => void,
  ) {
    this.idleSince = listener.world.kernel.now;
  }

  serving(isAtCallee: boolean): void {
    if (isAtCallee) {
      if (this.requests++ === 0) this.listener.idle--;
    } else if (this.requests > 0 && --this.requests === 0) {
      this.listener.idle++;
      this.idleSince = this.listener.world.kernel.now;
      this.watch();
    }
  }

  close(): void {
    this.listener.remove(this);
    this.onClose?.();
  }

  /** Applies the server's idle timeout. One timer serves any number of requests. */
  watch(): void {
    const { world, node } = this.listener;
    const { idle } = node.group.connections;
    if (idle === Infinity || this.isWatched || this.requests > 0 || this.connection.server !== this) return;
    const left = idle - node.clock.onClock(world.kernel.now - this.idleSince);
    // Rounding on a drifting clock can leave a nanosecond.
    if (left <= 1) {
      this.onIdle(this.connection);
      return;
    }
    this.isWatched = true;
    world.later(node, left, () => {
      this.isWatched = false;
      this.watch();
    });
  }
}
