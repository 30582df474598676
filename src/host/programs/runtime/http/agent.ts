/** `http.Agent`: the pool of a client's connections. */
import { unsupported } from '../border.js';
import { EventEmitter } from '../net/shared.js';
import { connect, type SocketOptions } from '../net/socket.js';
import { type IncomingMessage, listenTo } from './incoming.js';
import type { HttpSocket, OutgoingMessage } from './outgoing.js';

export interface AgentOptions extends SocketOptions {
  readonly keepAlive?: boolean;
  readonly maxSockets?: number;
  readonly maxFreeSockets?: number;
  readonly maxTotalSockets?: number;
  readonly scheduling?: 'fifo' | 'lifo';
  readonly agentKeepAliveTimeoutBuffer?: number;
  readonly defaultPort?: number;
  readonly protocol?: string;
  readonly proxyEnv?: Readonly<Record<string, string | undefined>>;
}

/** What an agent needs from a `ClientRequest`. */
interface Pooled extends OutgoingMessage {
  readonly timeout: number | undefined;
  readonly res: IncomingMessage | null;
  reusedSocket: boolean;
  _target: SocketOptions | undefined;
  onSocket(socket: HttpSocket | undefined, error?: Error | null): void;
}

type Lists<T> = Record<string, T[]>;
export type Created = (error: Error | null, socket?: HttpSocket) => void;

function add<T>(lists: Lists<T>, name: string, item: T): void {
  lists[name] ??= [];
  lists[name].push(item);
}

function remove<T>(lists: Lists<T>, name: string, item: T | undefined): T | undefined {
  const index = lists[name]?.indexOf(item!) ?? -1;
  if (index >= 0) lists[name]!.splice(index, 1);
  if (lists[name]?.length === 0) delete lists[name];
  return item;
}

function onIdleError(this: HttpSocket): void {
  this.destroy();
}

export class Agent extends EventEmitter {
  static defaultMaxSockets = Infinity;
  readonly options: AgentOptions;
  readonly requests: Lists<Pooled> = Object.create(null);
  readonly sockets: Lists<HttpSocket> = Object.create(null);
  readonly freeSockets: Lists<HttpSocket> = Object.create(null);
  keepAlive: boolean;
  maxSockets: number;
  maxFreeSockets: number;
  maxTotalSockets: number;
  /** The client closes an idle connection this many milliseconds before the timeout that the server has announced. */
  agentKeepAliveTimeoutBuffer: number;
  totalSocketCount = 0;
  declare defaultPort: number;
  declare protocol: string;

  constructor(options: AgentOptions = {}) {
    super();
    // Subclasses may define accessors with these names.
    this.defaultPort = options.defaultPort || 80;
    this.protocol = options.protocol || 'http:';
    this.options = { ...options, path: null };
    this.keepAlive = options.keepAlive ?? false;
    this.maxSockets = options.maxSockets || Agent.defaultMaxSockets;
    this.maxFreeSockets = options.maxFreeSockets || 256;
    this.maxTotalSockets = options.maxTotalSockets ?? Infinity;
    this.agentKeepAliveTimeoutBuffer = options.agentKeepAliveTimeoutBuffer ?? 1000;
    if (Object.entries(options.proxyEnv ?? {}).some(([name, value]) => value && /^https?_proxy$/i.test(name)))
      unsupported('a proxy in the agent option proxyEnv');
    this.on('free', (socket, target) => this.#free(socket, target));
  }

  createConnection(options: SocketOptions, _?: Created): HttpSocket | undefined {
    return connect(options);
  }

  getName({ host, port }: SocketOptions = {}): string {
    return `${host || 'localhost'}:${port ?? ''}:`;
  }

  #count(name: string): number {
    return (this.sockets[name]?.length ?? 0) + (this.freeSockets[name]?.length ?? 0);
  }

  addRequest(req: Pooled, given: SocketOptions): void {
    const options = { ...given, ...this.options };
    const name = this.getName(options);
    const usable = this.freeSockets[name]?.filter(({ destroyed }) => !destroyed);
    const idle = remove(this.freeSockets, name, usable?.at(options.scheduling === 'fifo' ? 0 : -1));
    if (idle !== undefined) {
      this.reuseSocket(idle, req);
      this.#assign(req, idle);
      add(this.sockets, name, idle);
    } else if (this.#count(name) < this.maxSockets && this.totalSocketCount < this.maxTotalSockets)
      this.createSocket(req, options, (error, socket) =>
        error ? req.onSocket(socket, error) : this.#assign(req, socket!),
      );
    else {
      req._target = options;
      add(this.requests, name, req);
    }
  }

  #assign(req: Pooled, socket: HttpSocket): void {
    req.onSocket(socket);
    if (req.timeout !== undefined && req.timeout !== (this.options.timeout ?? 0))
      socket.setTimeout(req.timeout);
  }

  createSocket(_: Pooled, options: SocketOptions, done: Created): void {
    const name = this.getName(options);
    let isCreated = false;
    const created: Created = (error, socket) => {
      if (isCreated) return;
      isCreated = true;
      if (error || socket === undefined) return done(error);
      add(this.sockets, name, socket);
      this.totalSocketCount++;
      const close = () => {
        this.totalSocketCount--;
        this.removeSocket(socket, options);
      };
      const detach = listenTo(socket, {
        free: () => this.emit('free', socket, options),
        timeout: () => this.freeSockets[name]?.includes(socket) && socket.destroy(),
        close,
        agentRemove() {
          close();
          detach();
        },
      });
      done(null, socket);
    };
    const socket = this.createConnection(options, created);
    if (socket) created(null, socket);
  }

  #free(socket: HttpSocket, options: SocketOptions): void {
    const name = this.getName(options);
    const waiting = socket.writable ? remove(this.requests, name, this.requests[name]?.[0]) : undefined;
    const hasRoom =
      this.totalSocketCount <= this.maxTotalSockets &&
      this.#count(name) <= this.maxSockets &&
      (this.freeSockets[name]?.length ?? 0) < this.maxFreeSockets;
    const isWanted = this.keepAlive && socket.writable && socket._httpMessage?.shouldKeepAlive;
    if (waiting !== undefined) this.#assign(waiting, socket);
    else if (!isWanted || !hasRoom || !this.keepSocketAlive(socket)) socket.destroy();
    else {
      socket._httpMessage = null;
      this.removeSocket(socket, options);
      add(this.freeSockets, name, socket.once('error', onIdleError));
      socket._isFree = true;
      if (socket.readableLength > 0) socket.destroy();
    }
  }

  /** Removes a socket, and opens a new connection if a request is waiting for one. */
  removeSocket(socket: HttpSocket, options: SocketOptions): void {
    const name = this.getName(options);
    remove(this.sockets, name, socket);
    if (!socket.writable) remove(this.freeSockets, name, socket);
    const starved = Object.keys(this.requests).find((each) => this.sockets[each] === undefined);
    const req = (this.requests[name] ?? this.requests[starved ?? name])?.[0];
    if (req !== undefined)
      this.createSocket(req, req._target!, (error, next) =>
        error ? req.onSocket(next, error) : next!.emit('free'),
      );
  }

  keepSocketAlive(socket: HttpSocket): boolean {
    const header = (socket._httpMessage as Pooled | null)?.res?.headers['keep-alive'];
    const hint =
      Number(/^timeout=(\d+)/.exec(String(header))?.[1] ?? Infinity) * 1000 -
      this.agentKeepAliveTimeoutBuffer;
    const timeout = Math.min(this.options.timeout ?? 0, hint);
    if (hint > 0 && socket.timeout !== timeout) socket.setTimeout(timeout);
    return hint > 0;
  }

  reuseSocket(socket: HttpSocket, req: Pooled): void {
    socket.off('error', onIdleError);
    socket._isFree = false;
    req.reusedSocket = true;
  }

  destroy(): void {
    for (const socket of [this.freeSockets, this.sockets].flatMap((lists) => Object.values(lists).flat()))
      socket.destroy();
  }
}
