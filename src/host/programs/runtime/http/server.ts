/** `http.Server`. */
import type { EventEmitter } from 'node:events';
import type { Head } from '../../http/wire.js';
import { native, system, unsupported } from '../border.js';
import { nextTick, timers } from '../loop.js';
import { Server as NetServer } from '../net/server.js';
import { type Callback, callable, coded, type Listener } from '../net/shared.js';
import { connectionReset, IncomingMessage, listenTo, MessageReader } from './incoming.js';
import type { HttpSocket } from './outgoing.js';
import { ServerResponse } from './response.js';

const DEFAULTS = {
  keepAliveTimeout: 5000,
  /** An idle connection is closed this long after the timeout that the server announces. */
  keepAliveTimeoutBuffer: 1000,
  headersTimeout: 60_000,
  requestTimeout: 300_000,
  connectionsCheckingInterval: 30_000,
  maxHeaderSize: 16_384,
  requireHostHeader: true,
  optimizeEmptyRequests: false,
  shouldUpgradeCallback(this: NetServer, _: IncomingMessage): boolean {
    return this.listenerCount('upgrade') > 0;
  },
  IncomingMessage,
  ServerResponse,
};
type Settings = typeof DEFAULTS;

const STATUS_OF_ERROR: Readonly<Record<string, number>> = {
  HPE_HEADER_OVERFLOW: 431,
  ERR_HTTP_REQUEST_TIMEOUT: 408,
};

export class Server extends callable(NetServer) {
  timeout = 0;
  maxRequestsPerSocket = 0;
  readonly _open = new Set<Connection>();

  constructor(options?: Partial<Settings> | Listener, listener?: Listener) {
    super({ allowHalfOpen: true });
    const given = typeof options === 'function' ? {} : (options ?? {});
    const onRequest = typeof options === 'function' ? options : listener;
    for (const [name, value] of Object.entries(DEFAULTS))
      Reflect.set(this, name, Reflect.get(given, name) ?? value);
    if (onRequest !== undefined) this.on('request', onRequest);
    this.on('connection', (socket) =>
      this._open.add(new Connection(this as Server as Server & Settings, socket)),
    );
  }

  setTimeout(ms: number, listener?: Listener): this {
    this.timeout = ms;
    return listener === undefined ? this : this.on('timeout', listener);
  }

  override close(done?: Callback): this {
    this.closeIdleConnections();
    return super.close(done);
  }

  closeAllConnections(): void {
    for (const { socket } of this._open) socket.destroy();
  }

  closeIdleConnections(): void {
    for (const { socket, reader } of this._open)
      if (reader.incoming?.complete && socket._httpMessage?.finished !== false) socket.destroy();
  }
}

class Connection {
  readonly reader: MessageReader;
  /** The responses that have not finished, in the order of their requests. The first one has the socket. */
  private readonly responses: ServerResponse[] = [];
  private readonly detach: () => void;
  private requests = 0;
  private isIdle = false;
  private hasFailed = false;
  private deadline: { close(): unknown } | undefined;

  constructor(
    private readonly server: Server & Settings,
    readonly socket: HttpSocket,
  ) {
    const upgrade = {
      accepts: (head: Head, req: IncomingMessage) =>
        head.isUpgrade && (head.method === 'CONNECT' || Boolean(server.shouldUpgradeCallback(req))),
      begin: this.upgrade.bind(this),
    };
    const reader = new MessageReader(
      'REQUEST',
      socket,
      this.begin.bind(this),
      upgrade,
      false,
      server.IncomingMessage,
    );
    this.reader = reader;
    if (server.timeout) socket.setTimeout(server.timeout);
    this.detach = listenTo(socket, {
      timeout: () => this.timeOut(),
      data: (chunk) => this.read(chunk),
      error: (error) => this.fail(error),
      end: () => {
        const error = reader.finish();
        if (error === undefined) socket.end();
        else this.fail(error);
      },
      close: () => {
        server._open.delete(this);
        this.deadline?.close();
        const responses = this.responses.splice(0);
        for (const { req } of responses) req.destroy(connectionReset('aborted'));
        for (const queued of responses.slice(1)) queued.destroy(connectionReset('aborted'));
      },
      drain: () => socket._httpMessage?._drain(),
      pause: () => socket._setReading(false),
      resume: () => socket._setReading(!socket.isPaused()),
    });
  }

  private upgrade(req: IncomingMessage, rest: Uint8Array): void {
    const { server, socket } = this;
    this.stopWaiting();
    if (this.imposeFailure(req)) return;
    if (
      req.method !== 'CONNECT' &&
      (req.headers['transfer-encoding'] || Number(req.headers['content-length']) > 0)
    )
      unsupported('an upgrade request with a body');
    this.detach();
    server._open.delete(this);
    if (!server.emit(req.method === 'CONNECT' ? 'connect' : 'upgrade', req, socket, rest)) socket.destroy();
  }

  private read(chunk: Uint8Array): void {
    const error = this.reader.read(chunk);
    if (error !== undefined) this.fail(error);
    const { incoming } = this.reader;
    const { requestTimeout, headersTimeout, connectionsCheckingInterval: step } = this.server;
    const limit = incoming === undefined ? headersTimeout : incoming.complete ? 0 : requestTimeout;
    if (limit === 0 || this.socket.destroyed) this.deadline?.close();
    // Node notices a slow request at its next periodic check.
    else
      this.deadline ??= timers.setTimeout(
        () => this.fail(coded('ERR_HTTP_REQUEST_TIMEOUT', 'Request timeout')),
        limit + step - ((system.uptime() / 1e6 + limit) % step),
      );
  }

  private stopWaiting(): void {
    this.deadline?.close();
    this.deadline = undefined;
    if (this.isIdle) this.socket.setTimeout(this.server.timeout);
    this.isIdle = false;
  }

  private begin(req: IncomingMessage, head: Head): void {
    if (this.socket.destroyed) return;
    this.stopWaiting();
    if (head.target.length + head.rawHeaders.join('').length >= this.server.maxHeaderSize)
      this.fail(coded('HPE_HEADER_OVERFLOW', 'Parse Error: Header overflow'));
    else if (!this.imposeFailure(req)) this.dispatch(req, this.respondTo(req, head));
  }

  /** Returns whether a `fail` fault has answered in place of the program. */
  private imposeFailure(req: IncomingMessage): boolean {
    const { socket } = this;
    const imposed = socket._id === undefined ? undefined : system.network.imposedResponse(socket._id);
    if (imposed === undefined) return false;
    req._dump();
    if (imposed === '') socket.destroy();
    else socket.resume().write(imposed);
    return true;
  }

  private respondTo(req: IncomingMessage, head: Head): ServerResponse {
    const { server } = this;
    const res = new server.ServerResponse(req);
    res._keepAliveTimeout = server.keepAliveTimeout;
    res.shouldKeepAlive = head.isKeptAlive && ++this.requests !== server.maxRequestsPerSocket;
    if (
      server.optimizeEmptyRequests &&
      !('content-length' in req.headers || 'transfer-encoding' in req.headers)
    )
      req._dumpAndCloseReadable();
    if (this.responses.push(res) === 1) res.assignSocket(this.socket);
    return res.on('finish', () => this.finish(req, res));
  }

  private dispatch(req: IncomingMessage, res: ServerResponse): void {
    const { server } = this;
    const { host, expect } = req.httpVersionMinor === 1 ? req.headers : { host: '', expect: undefined };
    if (host === undefined && server.requireHostHeader) res.writeHead(400, { Connection: 'close' }).end();
    else if (expect === undefined) server.emit('request', req, res);
    else if (/100-continue/i.test(String(expect))) {
      res._owesContinue = true;
      if (server.emit('checkContinue', req, res)) return;
      res.writeContinue();
      server.emit('request', req, res);
    } else if (!server.emit('checkExpectation', req, res)) res.writeHead(417).end();
  }

  private finish(req: IncomingMessage, res: ServerResponse): void {
    const { server, socket, responses } = this;
    req._detachSignal();
    responses.shift();
    if (!req._consuming && !req._readableState.resumeScheduled) req._dump();
    res.detachSocket(socket);
    nextTick(() => res._closed || res._close());
    if (res._last) socket.destroySoon();
    else if (responses.length > 0) responses[0]!.assignSocket(socket);
    else if (server.keepAliveTimeout) {
      socket.setTimeout(server.keepAliveTimeout + server.keepAliveTimeoutBuffer);
      this.isIdle = true;
    }
  }

  private timeOut(): void {
    const { server, socket } = this;
    const { incoming } = this.reader;
    const owners: readonly (EventEmitter | null | undefined)[] = [
      incoming?.complete ? undefined : incoming,
      socket._httpMessage,
      server,
    ];
    if (!owners.map((each) => each?.emit('timeout', socket)).includes(true)) socket.destroy();
  }

  private fail(error: NodeJS.ErrnoException): void {
    const { server, socket } = this;
    if (this.hasFailed) return;
    this.hasFailed = true;
    if (server.emit('clientError', error, socket)) return;
    const status = STATUS_OF_ERROR[error.code ?? ''] ?? 400;
    if (socket.writable && !socket._httpMessage?._headerSent)
      socket.write(`HTTP/1.1 ${status} ${native.http.STATUS_CODES[status]}\r\nConnection: close\r\n\r\n`);
    socket.destroy(error);
  }
}
