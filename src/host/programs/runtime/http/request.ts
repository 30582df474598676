/** `http.ClientRequest`. */
import type { Head } from '../../http/wire.js';
import { system, unsupported } from '../border.js';
import { nextTick } from '../loop.js';
import { Buffer, coded, type Listener, runInStore, Stream } from '../net/shared.js';
import type { SocketOptions } from '../net/socket.js';
import type { Agent, Created } from './agent.js';
import { fieldsOf, type GivenHeaders } from './headers.js';
import { connectionReset, type IncomingMessage, listenTo, MessageReader } from './incoming.js';
import { type HttpSocket, OutgoingMessage } from './outgoing.js';

export interface RequestOptions extends SocketOptions {
  readonly protocol?: string;
  readonly defaultPort?: number;
  readonly hostname?: string;
  readonly method?: string;
  readonly headers?: GivenHeaders;
  readonly auth?: string;
  readonly setHost?: boolean;
  readonly socketPath?: string;
  readonly signal?: AbortSignal;
  readonly agent?: Agent | false;
  createConnection?(options: SocketOptions, done: Created): HttpSocket | undefined;
}

const WITHOUT_BODY = ['GET', 'HEAD', 'DELETE', 'OPTIONS', 'TRACE', 'CONNECT'];
const hangUp = () => connectionReset('socket hang up');

export class ClientRequest extends OutgoingMessage {
  readonly agent: Agent | undefined;
  readonly method: string;
  readonly host: string;
  readonly protocol: string;
  path: string;
  timeout: number | undefined;
  res: IncomingMessage | null = null;
  aborted = false;
  reusedSocket = false;
  /** The destination of the request while it is queued in its agent. */
  _target: SocketOptions | undefined;
  #hasResponseEnded = false;
  #wantsTimeout = false;
  /** The error with which the request was destroyed. */
  #cause: Error | undefined;
  #detach: (() => void) | undefined;
  readonly #store = system.store();

  constructor(options: RequestOptions, listener: Listener | undefined, usual: Agent) {
    super();
    const fresh = () => new (usual.constructor as typeof Agent)();
    const agent =
      options.agent === false ? fresh() : (options.agent ?? (options.createConnection ? undefined : usual));
    const { protocol } = agent ?? usual;
    const defaultPort = options.defaultPort ?? (agent ?? usual).defaultPort;
    const port = Number(options.port || defaultPort || usual.defaultPort);
    this.agent = agent;
    this.protocol = options.protocol || usual.protocol;
    this.host = options.hostname || options.host || 'localhost';
    this.method = (options.method || 'GET').toUpperCase();
    this.path = options.path || '/';
    this.timeout = options.timeout;
    if (options.socketPath) unsupported('a Unix domain socket');
    if (/[^\u0021-\u00ff]/.test(this.path))
      throw coded('ERR_UNESCAPED_CHARACTERS', 'Request path contains unescaped characters', TypeError);
    if (protocol && this.protocol !== protocol)
      throw coded(
        'ERR_INVALID_PROTOCOL',
        `Protocol "${this.protocol}" not supported. Expected "${protocol}"`,
        TypeError,
      );
    if (options.signal) Stream.addAbortSignal(options.signal, this as never);
    if (listener !== undefined) this.once('response', listener);
    this.useChunkedEncodingByDefault = !WITHOUT_BODY.includes(this.method);
    this.shouldKeepAlive = agent !== undefined && (agent.keepAlive || Number.isFinite(agent.maxSockets));
    for (const [name, value] of fieldsOf(options.headers)) this.appendHeader(name, value);
    if (!this.hasHeader('host') && options.setHost !== false)
      this.setHeader('Host', port === defaultPort ? this.host : `${this.host}:${port}`);
    if (options.auth && !this.hasHeader('authorization'))
      this.setHeader('Authorization', `Basic ${Buffer.from(options.auth).toString('base64')}`);
    if (this.hasHeader('expect')) this._implicitHeader();
    const target = { ...options, host: this.host, port, path: undefined, signal: undefined };
    if (agent !== undefined) agent.addRequest(this, target);
    else {
      const socket = options.createConnection!(target, (error, late) => socket || this.onSocket(late, error));
      if (socket) this.onSocket(socket);
    }
  }

  _implicitHeader(): void {
    this._storeHeader(`${this.method} ${this.path} HTTP/1.1\r\n`, [...this._fields.values()]);
  }

  _keepAliveLines(): string {
    return 'Connection: keep-alive\r\n';
  }

  onSocket(socket: HttpSocket | undefined, error?: Error | null): void {
    const start = () => (this.destroyed || error ? this.#giveUp(socket, error) : this.#attach(socket!));
    nextTick(() => runInStore(this.#store, start));
  }

  #giveUp(socket: HttpSocket | undefined, cause: Error | null | undefined): void {
    const error = cause ?? this.#cause ?? (this.aborted ? undefined : hangUp());
    this.destroyed = true;
    // The agent keeps a connection only if its last request allows that.
    if (socket !== undefined) socket._httpMessage = this;
    if (!cause && this.agent !== undefined && !socket?.destroyed) socket?.emit('free');
    else socket?.destroy();
    if (error) this.emit('error', error);
    this._close();
  }

  #attach(socket: HttpSocket): void {
    const upgrade = {
      accepts: (head: Head) => head.isUpgrade || this.method === 'CONNECT',
      begin: this.#upgrade.bind(this),
    };
    const reader = new MessageReader(
      'RESPONSE',
      socket,
      this.#begin.bind(this),
      upgrade,
      this.method === 'HEAD',
    );
    const fail = (error: Error) => {
      socket._hadError = true;
      this.emit('error', error);
    };
    const finish = (error?: Error) => {
      if (error !== undefined) fail(error);
      this.#cause ??= error;
      socket.off('data', listeners.data).off('end', listeners.end);
      reader.finish();
      socket.destroy();
    };
    const unanswered = () => (this.res !== null || socket._hadError ? undefined : hangUp());
    const listeners = {
      error: finish,
      data: (chunk: Uint8Array) => {
        const error = reader.read(chunk);
        if (error !== undefined) finish(error);
        else if (this.res?.complete) socket.off('data', listeners.data).off('end', listeners.end);
      },
      end: () => finish(unanswered()),
      close: () => {
        const error = unanswered();
        this.destroyed = true;
        if (error !== undefined) fail(error);
        if (this.res?.complete === false) this.res.destroy(connectionReset('aborted', this.#cause));
        this._close();
      },
      drain: () => this._drain(),
      timeout: () => {
        if (this.#wantsTimeout && !this.#hasResponseEnded) this.emit('timeout');
        this.#wantsTimeout = false;
        if (!this.#hasResponseEnded) this.res?.emit('timeout');
      },
    };
    this.#detach = listenTo(socket, listeners);
    this.#wantsTimeout ||= this.timeout !== undefined || Boolean(this.agent?.options?.timeout);
    this._take(socket);
    socket._store = this.#store;
    this.emit('socket', socket);
    this._flush();
  }

  #begin(res: IncomingMessage, head: Head): void {
    if (head.status < 200 && head.status !== 101) {
      const { statusCode, statusMessage, httpVersion, headers, rawHeaders } = res;
      if (statusCode === 100) this.emit('continue');
      this.emit('information', { statusCode, statusMessage, httpVersion, headers, rawHeaders });
      return;
    }
    this.shouldKeepAlive &&= head.isKeptAlive;
    this.res = Object.assign(res, { req: this });
    res.on('end', () => {
      this.#hasResponseEnded = true;
      res._detachSignal();
      if (!this.shouldKeepAlive) this.socket!.writable && this.socket!.destroySoon();
      else if (this.writableFinished && !res.aborted) this.#release();
    });
    this.on(
      'finish',
      () => this.shouldKeepAlive && this.#hasResponseEnded && !this.destroyed && this.#release(),
    );
    if (this.aborted || !this.emit('response', res)) res._dump();
  }

  #upgrade(res: IncomingMessage, rest: Uint8Array): void {
    const socket = this.socket!;
    const event = this.method === 'CONNECT' ? 'connect' : 'upgrade';
    this.res = res;
    if (this.listenerCount(event) === 0) {
      socket.destroy();
      return;
    }
    this.#detach!();
    socket.emit('agentRemove');
    socket._httpMessage = null;
    this.emit(event, res, socket, rest);
    this.destroyed = true;
    this._close();
  }

  /** Returns the connection to the agent. */
  #release(): void {
    const socket = this.socket!;
    if (this.#detach === undefined) return;
    this.#detach();
    this.#detach = undefined;
    socket.setTimeout(0);
    this.destroyed = true;
    this.res!.socket = null;
    nextTick(() => {
      this._close();
      socket.emit('free');
    });
  }

  override setTimeout(ms: number, listener?: Listener): this {
    if (this.#hasResponseEnded) return this;
    this.#wantsTimeout = true;
    if (listener !== undefined) this.once('timeout', listener);
    return this._withSocket((socket) =>
      socket.connecting ? socket.once('connect', () => socket.setTimeout(ms)) : socket.setTimeout(ms),
    );
  }

  clearTimeout(listener?: Listener): void {
    this.setTimeout(0, listener);
  }

  abort(): void {
    if (this.aborted) return;
    this.aborted = true;
    nextTick(() => this.emit('abort'));
    this.destroy();
  }

  override destroy(error?: Error): this {
    if (this.destroyed) return this;
    this.destroyed = true;
    this.res?._dump();
    if (this.writableFinished && this.res?.complete) return this;
    this.#cause = error;
    this.socket?.destroy(error);
    return this;
  }

  setNoDelay(): void {}

  setSocketKeepAlive(): void {}
}
