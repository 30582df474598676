/** `net.Server`. It listens on all addresses of its node, even if the program names one. */
import { system, unsupported } from '../border.js';
import { listeners } from '../connections.js';
import { nextTick } from '../loop.js';
import { type Callback, coded, EventEmitter, type Listener, runInStore, systemError } from './shared.js';
import { endpointOf, Socket, type SocketOptions } from './socket.js';

export interface ServerOptions {
  readonly allowHalfOpen?: boolean;
  readonly pauseOnConnect?: boolean;
}

export class Server extends EventEmitter {
  allowHalfOpen: boolean;
  pauseOnConnect: boolean;
  maxConnections: number | undefined;
  _connections = 0;
  #address: { readonly address: string; readonly family: string; readonly port: number } | null = null;

  constructor(options?: ServerOptions | Listener, listener?: Listener) {
    super();
    const given = typeof options === 'function' ? {} : options;
    const onConnection = typeof options === 'function' ? options : listener;
    this.allowHalfOpen = given?.allowHalfOpen ?? false;
    this.pauseOnConnect = given?.pauseOnConnect ?? false;
    if (onConnection !== undefined) this.on('connection', onConnection);
  }

  get listening(): boolean {
    return this.#address !== null;
  }

  listen(...args: unknown[]): this {
    const [{ port: wanted, host, path, signal }, listener] = endpointOf<
      SocketOptions & { signal?: AbortSignal }
    >(args);
    if (path) unsupported('a Unix domain socket');
    if (this.listening)
      throw coded(
        'ERR_SERVER_ALREADY_LISTEN',
        'Listen method has been called more than once without closing.',
      );
    if (listener !== undefined) this.once('listening', listener);
    signal?.addEventListener('abort', () => this.close());
    const address = host === 'localhost' ? '127.0.0.1' : host || '::';
    const port = system.network.listen(Number(wanted ?? 0));
    if (port === undefined) {
      const error = systemError('listen', 'EADDRINUSE', `: address already in use ${address}:${wanted}`);
      nextTick(() => this.emit('error', Object.assign(error, { address, port: Number(wanted) })));
      return this;
    }
    this.#address = { address, family: address.includes(':') ? 'IPv6' : 'IPv4', port };
    const store = system.store();
    listeners.set(port, (id, from) =>
      runInStore(store, () => this.#accept(id, from.address, from.clientPort, port)),
    );
    nextTick(() => this.listening && this.emit('listening'));
    return this;
  }

  #accept(id: number, address: string, clientPort: number, port: number): void {
    if (this._connections >= (this.maxConnections ?? Infinity)) {
      system.network.close(id, false);
      this.emit('drop', { remoteAddress: address, remotePort: clientPort, localPort: port });
      return;
    }
    const socket = new Socket({ allowHalfOpen: this.allowHalfOpen });
    socket._attach(id);
    socket._name(address, clientPort, port);
    if (this.pauseOnConnect) socket.pause()._setReading(false);
    this._connections++;
    socket.server = socket._server = this;
    this.emit('connection', socket);
  }

  _release(): void {
    this._connections--;
    this.#closeIfDrained();
  }

  #closeIfDrained(): void {
    if (!this.listening && this._connections === 0) nextTick(() => this.emit('close'));
  }

  close(done?: Callback): this {
    const port = this.#address?.port;
    if (typeof done === 'function')
      this.once('close', () =>
        port === undefined ? done(coded('ERR_SERVER_NOT_RUNNING', 'Server is not running.')) : done(),
      );
    if (port !== undefined && listeners.delete(port)) system.network.unlisten(port);
    this.#address = null;
    this.#closeIfDrained();
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.listening) await new Promise((resolve) => this.close(resolve));
  }

  address(): object | null {
    return this.#address && { ...this.#address };
  }

  getConnections(done: (error: null, count: number) => void): this {
    nextTick(() => done(null, this._connections));
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}
