/** `net.Socket`. */
import { callSites, define, native, stop, system, unsupported } from '../border.js';
import { connections } from '../connections.js';
import type { SocketEvent } from '../host.js';
import { nextTick, timers } from '../loop.js';
import {
  bufferOf,
  type Callback,
  type Chunk,
  coded,
  contentOf,
  Duplex,
  type Listener,
  lengthOf,
  runInStore,
  systemError,
} from './shared.js';

export interface SocketOptions {
  readonly host?: string | undefined;
  readonly port?: number | string | undefined;
  readonly path?: string | null | undefined;
  readonly timeout?: number | undefined;
  readonly allowHalfOpen?: boolean | undefined;
  readonly onread?: OnRead | undefined;
  readonly lookup?: unknown;
}

interface OnRead {
  readonly buffer: Uint8Array | (() => Uint8Array);
  readonly callback: (length: number, buffer: Uint8Array) => unknown;
}

const LOOPBACK = ['::1', '::', '0.0.0.0'];
const { network } = system;

/** Reads `(options, listener)` and `(port, host, listener)`. */
export function endpointOf<Options = SocketOptions>(
  args: readonly unknown[],
): [Options, Listener | undefined] {
  const [first, second] = args;
  const last = args.at(-1);
  const isPath = typeof first === 'string' && Number.isNaN(Number(first));
  const port = typeof first === 'function' ? undefined : first;
  const plain = isPath ? { path: first } : { port, host: typeof second === 'string' ? second : undefined };
  const given = args.find((each) => typeof each === 'object' && each !== null);
  return [
    (given === first && given ? given : { ...(given as object), ...plain }) as Options,
    typeof last === 'function' ? (last as Listener) : undefined,
  ];
}

export class Socket extends Duplex {
  connecting = false;
  bytesRead = 0;
  bytesWritten = 0;
  timeout: number | undefined;
  remoteAddress: string | undefined;
  remotePort: number | undefined;
  remoteFamily: string | undefined;
  localAddress: string | undefined;
  localPort: number | undefined;
  server: unknown = null;
  _server: { _release(): void } | null = null;
  /** The number of the connection. */
  _id: number | undefined;
  /** The stores of `AsyncLocalStorage` for the events of the connection. */
  _store: unknown;
  _hadError = false;
  /** Whether the socket waits in the pool of an agent. It is destroyed without an error if anything arrives. */
  _isFree = false;
  #typeOfService = 0;
  #timer: ReturnType<typeof timers.setTimeout> | undefined;
  /** The callback of a write that is blocked until the connection's buffers have room. */
  #blocked: Callback | undefined;
  #isReading = true;
  #hasEnded = false;
  #isReset = false;
  #target = { address: '', port: 0 };

  constructor(options: SocketOptions = {}) {
    super({
      ...options,
      allowHalfOpen: Boolean(options.allowHalfOpen),
      emitClose: false,
      autoDestroy: true,
      decodeStrings: false,
    });
    if (options.onread) readInto(this, options.onread);
  }

  get pending(): boolean {
    return this._id === undefined || this.connecting;
  }

  get readyState(): string {
    if (this.connecting) return 'opening';
    return this.readable ? (this.writable ? 'open' : 'readOnly') : this.writable ? 'writeOnly' : 'closed';
  }

  get bufferSize(): number {
    return this.writableLength;
  }

  connect(...args: unknown[]): this {
    const [{ host: given, port, path, lookup }, listener] = endpointOf(args);
    const host = given || 'localhost';
    if (path) unsupported('a Unix domain socket');
    if (lookup) unsupported('the socket option lookup');
    if (!(Number(port) >= 0 && Number(port) < 65_536))
      throw coded('ERR_SOCKET_BAD_PORT', `Port should be >= 0 and < 65536. Received ${port}.`, RangeError);
    if (listener !== undefined) this.once('connect', listener);
    if (this.destroyed) (this as unknown as { _undestroy(): void })._undestroy();
    const id = network.connect(
      LOOPBACK.includes(host) ? 'localhost' : host.toLowerCase(),
      Number(port),
      callSites,
    );
    this._attach(id ?? stop(`connects to ${host}, which is not a node group of the scenario`));
    this.#target = { address: host, port: Number(port) };
    this.connecting = true;
    this.#timer?.refresh();
    return this;
  }

  _attach(id: number): void {
    this._id = id;
    this._store = system.store();
    this.#isReading = true;
    this.#hasEnded = this.#isReset = false;
    connections.set(id, (event) => runInStore(this._store, () => this.#handle(event)));
  }

  _name(remoteAddress: string, remotePort: number, localPort: number): void {
    Object.assign(this, {
      remoteAddress,
      remotePort,
      remoteFamily: 'IPv4',
      localAddress: '127.0.0.1',
      localPort,
    });
  }

  #handle(event: SocketEvent): void {
    this.#timer?.refresh();
    if (this._isFree && !this.connecting && event.kind !== 'drained') this.destroy();
    else if (event.kind === 'data') {
      this.bytesRead += event.bytes.length;
      if (!this.push(bufferOf(event.bytes))) this._setReading(false);
    } else if (event.kind === 'open') {
      this.connecting = false;
      this._name(event.address, this.#target.port, event.clientPort);
      this.emit('connect');
      this.emit('ready');
      if (!this.isPaused()) this.read(0);
    } else if (event.kind === 'end') {
      this.#hasEnded = true;
      this.push(null);
      this.read(0);
    } else if (event.kind === 'drained') this.#unblock();
    else this.#fail(event.code);
  }

  /** Reports a broken connection. Once the incoming stream has ended, only a write gets the error. */
  #fail(code: string): void {
    const { address, port } = this.#target;
    if (this.connecting)
      this.destroy(Object.assign(systemError('connect', code, ` ${address}:${port}`), this.#target));
    else if (this.#blocked !== undefined) this.#unblock(this.#writeError(code));
    else if (!this.#hasEnded) this.destroy(systemError('read', code));
  }

  #writeError(code: string): Error {
    return systemError('write', this.#hasEnded && code === 'ECONNRESET' ? 'EPIPE' : code);
  }

  #unblock(error?: Error): void {
    const done = this.#blocked;
    this.#blocked = undefined;
    done?.(error);
  }

  _setReading(isReading: boolean): void {
    if (this._id !== undefined && isReading !== this.#isReading) network.pause(this._id, !isReading);
    this.#isReading = isReading;
  }

  override _read(): void {
    this._setReading(true);
  }

  override write(chunk: Chunk, encoding?: BufferEncoding | Callback, callback?: Callback): boolean {
    if (this.allowHalfOpen || !this.readableEnded || !this.writableEnded)
      return super.write(chunk, encoding as BufferEncoding, callback);
    const error = coded('EPIPE', 'This socket has been ended by the other party');
    const done = typeof encoding === 'function' ? encoding : callback;
    if (typeof done === 'function') nextTick(() => done(error));
    this.destroy(error);
    return false;
  }

  override _writev(chunks: { chunk: Chunk; encoding: BufferEncoding }[], done: Callback): void {
    const parts = chunks.map(({ chunk, encoding }) =>
      typeof chunk === 'string' ? native.Buffer.from(chunk, encoding) : chunk,
    );
    this._write(native.Buffer.concat(parts), 'utf8', done);
  }

  override _write(chunk: Chunk, encoding: BufferEncoding, done: Callback): void {
    if (this.connecting) {
      const closed = () =>
        done(
          coded('ERR_SOCKET_CLOSED_BEFORE_CONNECTION', 'Socket closed before the connection was established'),
        );
      this.once('close', closed).once('connect', () =>
        this.off('close', closed)._write(chunk, encoding, done),
      );
    } else if (this._id === undefined) done(coded('ERR_SOCKET_CLOSED', 'Socket is closed'));
    else {
      this.#timer?.refresh();
      this.bytesWritten += lengthOf(chunk, encoding);
      const result = network.write(this._id, contentOf(chunk, encoding));
      if (result === 'full') this.#blocked = done;
      else done(result === 'sent' ? undefined : this.#writeError(result));
    }
  }

  override _final(done: Callback): void {
    if (this.connecting) this.once('connect', () => this._final(done));
    else if (this._id === undefined) done();
    else {
      network.end(this._id);
      timers.setImmediate(() => done());
    }
  }

  override _destroy(error: Error | null, done: Callback): void {
    const id = this._id;
    this.connecting = false;
    this._id = undefined;
    this.#timer?.close();
    if (id !== undefined) {
      connections.delete(id);
      network.close(id, this.#isReset);
      timers.setImmediate(() => {
        this.#unblock(this.#blocked && systemError('write', 'ECANCELED'));
        this.emit('close', Boolean(error));
      });
    }
    done(error);
    if (id === undefined) nextTick(() => this.emit('close'));
    this._server?._release();
  }

  destroySoon(): void {
    if (this.writable) this.end();
    if (this.writableFinished) this.destroy();
    else this.once('finish', this.destroy);
  }

  resetAndDestroy(): this {
    if (this.connecting) return this.once('connect', () => this.resetAndDestroy());
    this.#isReset = true;
    return this.destroy(this._id === undefined ? coded('ERR_SOCKET_CLOSED', 'Socket is closed') : undefined);
  }

  setTimeout(ms: number, listener?: Listener): this {
    if (this.destroyed) return this;
    this.timeout = ms;
    this.#timer?.close();
    this.#timer =
      ms > 0 ? timers.setTimeout(() => this.emit('timeout'), Math.min(ms, 0x7fffffff)) : undefined;
    if (listener !== undefined) this[ms > 0 ? 'once' : 'off']('timeout', listener);
    return this;
  }

  address(): object {
    return this.pending ? {} : { address: this.localAddress, family: 'IPv4', port: this.localPort };
  }

  setNoDelay(): this {
    return this;
  }

  setKeepAlive(): this {
    return this;
  }

  setTypeOfService(value: number): this {
    this.#typeOfService = value;
    return this;
  }

  getTypeOfService(): number {
    return this.#typeOfService;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

/** Copies incoming data to the program's buffer in place of `data` events. The callback returns `false` to pause. */
function readInto(socket: Socket, { buffer, callback }: OnRead): void {
  const emit = socket.emit.bind(socket);
  const deliver = (data: Uint8Array) => {
    let at = 0;
    while (at < data.length && !socket.isPaused() && !socket.destroyed) {
      const target = typeof buffer === 'function' ? buffer() : buffer;
      const part = data.subarray(at, at + target.length);
      target.set(part);
      at += part.length;
      if (callback.call(socket, part.length, target) === false) socket.pause();
    }
    if (at < data.length) socket.unshift(data.subarray(at));
    return true;
  };
  define(socket, {
    emit: (name: string, ...args: unknown[]) =>
      name === 'data' ? deliver(args[0] as Uint8Array) : emit(name, ...args),
  });
  socket.resume();
}

export function connect(...args: unknown[]): Socket {
  const [options, listener] = endpointOf(args);
  const socket = new Socket(options);
  if (options.timeout) socket.setTimeout(options.timeout);
  return socket.connect(options, listener);
}
