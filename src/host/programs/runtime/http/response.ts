/** `http.ServerResponse`. */
import { define, native, stubs } from '../border.js';
import { type Callback, coded } from '../net/shared.js';
import { fieldsOf, type GivenHeaders } from './headers.js';
import type { IncomingMessage } from './incoming.js';
import { type HttpSocket, OutgoingMessage } from './outgoing.js';

function onSocketClose(this: HttpSocket): void {
  if (this._httpMessage?._closed === false) this._httpMessage._close();
}

export class ServerResponse extends OutgoingMessage {
  statusCode = 200;
  statusMessage: string | undefined;
  override sendDate = true;
  _keepAliveTimeout = 0;
  /** Whether the client waits for `100 Continue`. It may never send its body, so the connection cannot be reused. */
  _owesContinue = false;

  constructor(readonly req: IncomingMessage) {
    super();
    this._hasBody = req.method !== 'HEAD';
    if (req.httpVersionMinor === 0) this.useChunkedEncodingByDefault = this.shouldKeepAlive = false;
  }

  assignSocket(socket: HttpSocket): void {
    this._take(socket.on('close', onSocketClose));
    this.emit('socket', socket);
    this._flush();
  }

  detachSocket(socket: HttpSocket): void {
    socket.off('close', onSocketClose)._httpMessage = this.socket = null;
  }

  writeContinue(done?: Callback): void {
    this._writeRaw('HTTP/1.1 100 Continue\r\n\r\n', 'latin1', done);
    this._owesContinue = false;
  }

  _implicitHeader(): void {
    this.writeHead(this.statusCode);
  }

  _keepAliveLines(hasLength: boolean): string | undefined {
    if (!hasLength && !this.useChunkedEncodingByDefault) return undefined;
    const hasHint = this._keepAliveTimeout > 0 && !this.hasHeader('keep-alive');
    const hint = hasHint ? `Keep-Alive: timeout=${Math.floor(this._keepAliveTimeout / 1000)}\r\n` : '';
    return `Connection: keep-alive\r\n${hint}`;
  }

  writeHead(code: number, reason?: string | GivenHeaders, headers?: GivenHeaders): this {
    this._assertUnsent('write');
    const status = code | 0;
    if (status < 100 || status > 999)
      throw coded('ERR_HTTP_INVALID_STATUS_CODE', `Invalid status code: ${code}`, RangeError);
    if (typeof reason === 'string') this.statusMessage = reason;
    else this.statusMessage ||= native.http.STATUS_CODES[status] ?? 'unknown';
    this.statusCode = status;
    const given = fieldsOf(typeof reason === 'string' ? headers : (headers ?? reason));
    const isMerged = this._fields.size > 0;
    if (isMerged) for (const [name, value] of given) this.setHeader(name, value);
    if (status === 204 || status === 304 || status < 200) this._hasBody = false;
    if (this._owesContinue) this.shouldKeepAlive = false;
    this._storeHeader(
      `HTTP/1.1 ${status} ${this.statusMessage}\r\n`,
      isMerged ? [...this._fields.values()] : given,
    );
    return this;
  }
}

define(ServerResponse.prototype, stubs('ServerResponse', 'writeEarlyHints writeInformation writeProcessing'));
