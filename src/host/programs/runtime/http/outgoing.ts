/** `http.OutgoingMessage`: the framing and the writing of a request or a response. */
import { invalidArgument, native, system } from '../border.js';
import { nextTick } from '../loop.js';
import { HIGH_WATER_MARK } from '../modules/stream.js';
import { type Callback, type Chunk, coded, type Listener, lengthOf } from '../net/shared.js';
import type { Socket } from '../net/socket.js';
import { type Field, fieldsOf, type GivenHeaders, linesOf, WithHeaders } from './headers.js';

export type HttpSocket = Socket & { _httpMessage?: OutgoingMessage | null };
type Encoding = BufferEncoding | undefined;
type Write = readonly [data: Chunk, encoding: Encoding, done: Callback | undefined];

const nothing = () => {};

export abstract class OutgoingMessage extends WithHeaders {
  socket: HttpSocket | null = null;
  writable = true;
  destroyed = false;
  finished = false;
  errored: Error | null | undefined = null;
  chunkedEncoding = false;
  shouldKeepAlive = true;
  useChunkedEncodingByDefault = true;
  sendDate = false;
  /** The data that was written before the message was assigned a socket. */
  outputData: Write[] = [];
  outputSize = 0;
  /** Whether the connection ends after this message. */
  _last = false;
  _hasBody = true;
  _headerSent = false;
  _closed = false;
  _needDrain = false;
  _contentLength: number | null = null;
  _trailer = '';
  #corked = 0;
  /** The writes to a corked message with chunked encoding. They are sent as one chunk. */
  #held: Write[] = [];
  #heldLength = 0;
  /** `null` once the last byte has been written, or the error that prevented it. */
  #outcome: Error | null | undefined;
  #endCallbacks: Callback[] = [];

  abstract _implicitHeader(): void;
  /** The keep-alive header lines, or `undefined` if the connection must be closed. */
  abstract _keepAliveLines(hasLength: boolean): string | undefined;

  get connection(): Socket | null {
    return this.socket;
  }

  get closed(): boolean {
    return this._closed;
  }

  get writableEnded(): boolean {
    return this.finished;
  }

  get writableFinished(): boolean {
    return this.#outcome === null;
  }

  get writableCorked(): number {
    return this.#corked;
  }

  get writableLength(): number {
    const held = this.#heldLength;
    const framing =
      held === 0 ? 0 : held.toString(16).length + 4 + (this._headerSent ? 0 : this._header!.length);
    return this.outputSize + held + framing + (this.socket?.writableLength ?? 0);
  }

  get writableHighWaterMark(): number {
    return this.socket?.writableHighWaterMark ?? HIGH_WATER_MARK;
  }

  get writableNeedDrain(): boolean {
    return !this.destroyed && !this.finished && this._needDrain;
  }

  _storeHeader(firstLine: string, fields: readonly Field[]): void {
    const given = new Map(fields.map(([name, value]) => [name.toLowerCase(), value]));
    const adds = (name: string) => !given.has(name) && !this._removed.includes(name);
    let head = firstLine + linesOf(fields);
    if (this.sendDate && adds('date')) head += `Date: ${native.http.dateOf(system.now())}\r\n`;
    if (given.has('connection')) {
      if (/\bclose\b/i.test(String(given.get('connection')))) this._last = true;
      else this.shouldKeepAlive = true;
    } else if (adds('connection')) {
      const lines = this.shouldKeepAlive ? this._keepAliveLines(given.has('content-length')) : undefined;
      head += lines ?? 'Connection: close\r\n';
      this._last ||= lines === undefined;
    } else this._last = !this.shouldKeepAlive;
    if (given.has('transfer-encoding'))
      this.chunkedEncoding = /chunked/i.test(String(given.get('transfer-encoding')));
    else if (this._hasBody && !given.has('content-length')) {
      const mayFrame = this.useChunkedEncodingByDefault;
      if (mayFrame && this._contentLength !== null && adds('content-length') && !given.has('trailer'))
        head += `Content-Length: ${this._contentLength}\r\n`;
      else if (mayFrame && adds('transfer-encoding')) {
        head += 'Transfer-Encoding: chunked\r\n';
        this.chunkedEncoding = true;
      } else this._last = true;
    }
    this._header = `${head}\r\n`;
    if (given.has('expect')) this._send('');
  }

  _send(data: Chunk, encoding?: Encoding, done?: Callback): boolean {
    if (this._headerSent) return this._writeRaw(data, encoding, done);
    this._headerSent = true;
    if (typeof data === 'string' && (!encoding || encoding === 'utf8' || encoding === 'latin1'))
      return this._writeRaw(this._header + data, encoding, done);
    this._writeRaw(this._header!, 'latin1');
    return this._writeRaw(data, encoding, done);
  }

  _writeRaw(data: Chunk, encoding?: Encoding, done?: Callback): boolean {
    const { socket } = this;
    if (socket?.destroyed) return false;
    if (socket?._httpMessage === this && socket.writable) {
      this.#flushOutput(socket);
      return socket.write(data, encoding, done);
    }
    this.outputData.push([data, encoding, done]);
    this.outputSize += data.length;
    return this.outputSize < HIGH_WATER_MARK;
  }

  #flushOutput(socket: Socket): boolean {
    let hasRoom = true;
    if (this.outputData.length === 0) return hasRoom;
    socket.cork();
    for (const write of this.outputData.splice(0)) hasRoom = socket.write(...write);
    socket.uncork();
    this.outputSize = 0;
    return hasRoom;
  }

  /** Makes this the socket's current message. */
  _take(socket: HttpSocket): void {
    socket._httpMessage = this;
    this.socket = socket;
    for (let i = 0; i < this.#corked; i++) socket.cork();
  }

  /** Called when the message is assigned a socket. */
  _flush(): void {
    if (!this.socket?.writable) return;
    const hasRoom = this.#flushOutput(this.socket);
    if (this.finished) this.emit('prefinish');
    else if (hasRoom) this._drain();
  }

  _drain(): void {
    if (this.finished || !this._needDrain) return;
    this._needDrain = false;
    this.emit('drain');
  }

  _close(): void {
    this.destroyed = this._closed = true;
    this.emit('close');
  }

  write(chunk: Chunk, encoding?: Encoding | Callback, done?: Callback): boolean {
    const hasRoom =
      typeof encoding === 'function'
        ? this.#write(chunk, undefined, encoding)
        : this.#write(chunk, encoding, done);
    this._needDrain ||= !hasRoom;
    return hasRoom;
  }

  #write(chunk: Chunk, encoding: Encoding, done: Callback | undefined, isLast = false): boolean {
    const { socket } = this;
    if (typeof chunk !== 'string' && !(chunk instanceof Uint8Array))
      throw invalidArgument('chunk', 'of type string or an instance of Buffer or Uint8Array');
    if (this.finished || this.destroyed) return this.#refuse(done ?? nothing);
    if (this._header === null) {
      if (isLast) this._contentLength = lengthOf(chunk, encoding);
      this._implicitHeader();
    }
    if (!this._hasBody) {
      nextTick(() => done?.());
      return true;
    }
    if (!isLast && socket?.writableCorked === 0) {
      this.cork();
      nextTick(() => this.uncork());
    }
    if (!this.chunkedEncoding || (chunk.length === 0 && this.#held.length === 0))
      return this._send(chunk, encoding, done);
    this.#held.push([chunk, encoding, done]);
    this.#heldLength += lengthOf(chunk, encoding);
    return this.#corked === 0 ? this.#sendHeld() : this.writableLength < this.writableHighWaterMark;
  }

  #sendHeld(): boolean {
    const writes = this.#held.splice(0);
    const length = this.#heldLength;
    const report: Callback = (error) => {
      for (const [, , done] of writes) done?.(error);
      if (!error && !this.destroyed && this.writableLength === 0) this._drain();
    };
    this.#heldLength = 0;
    if (this.destroyed || this.socket?.destroyed) {
      const error = this.#failure('write');
      nextTick(() => report(error));
      return false;
    }
    this._send(`${length.toString(16)}\r\n`, 'latin1');
    for (const [data, encoding] of writes) this._send(data, encoding);
    return this._send('\r\n', 'latin1', report);
  }

  #failure(method: string): Error {
    return (
      this.errored ??
      this.socket?.errored ??
      coded('ERR_STREAM_DESTROYED', `Cannot call ${method} after a stream was destroyed`)
    );
  }

  #refuse(done: Callback): false {
    const error = this.finished
      ? coded('ERR_STREAM_WRITE_AFTER_END', 'write after end')
      : coded('ERR_STREAM_DESTROYED', 'Cannot call write after a stream was destroyed');
    nextTick(() => {
      done(error);
      if (!this.destroyed) this.emit('error', error);
    });
    return false;
  }

  end(...args: unknown[]): this {
    const done = args.find((each) => typeof each === 'function') as Callback | undefined;
    const [chunk, encoding] = args.filter((each) => each !== done || !each) as [Chunk?, Encoding?];
    const { socket } = this;
    if (this.finished) {
      if (chunk) this.destroyed || this.#refuse(done ?? nothing);
      else if (done !== undefined) this.#afterEnd(done);
      return this;
    }
    socket?.cork();
    if (chunk) this.#write(chunk, encoding, undefined, true);
    else if (this._header === null) {
      this._contentLength = 0;
      this._implicitHeader();
    }
    if (done !== undefined) this.#afterEnd(done);
    this.#corked = 0;
    if (this.#held.length > 0) this.#sendHeld();
    const finish = (error?: unknown) => this.#finish(error as Error | undefined);
    if (this._hasBody && this.chunkedEncoding) this._send(`0\r\n${this._trailer}\r\n`, 'latin1', finish);
    else if (!this._headerSent || this.writableLength > 0 || chunk) this._send('', 'latin1', finish);
    else nextTick(finish);
    while (socket?.writableCorked) socket.uncork();
    this.finished = true;
    if (this.outputData.length === 0 && socket?._httpMessage === this) this.emit('prefinish');
    return this;
  }

  #afterEnd(done: Callback): void {
    const outcome = this.#outcome;
    if (outcome === undefined) this.#endCallbacks.push(done);
    else if (outcome !== null) nextTick(() => done(outcome));
    else done(coded('ERR_STREAM_ALREADY_FINISHED', 'Cannot call end after a stream was finished'));
  }

  #finish(error: Error | undefined): void {
    const hasFailed = this.errored || this.socket?.errored || this.socket?._hadError;
    const outcome = error ?? (hasFailed ? this.#failure('end') : null);
    this.#outcome = outcome;
    for (const done of this.#endCallbacks.splice(0)) done(outcome);
    if (outcome === null) this.emit('finish');
  }

  flushHeaders(): void {
    if (this._header === null) this._implicitHeader();
    this._send('');
  }

  addTrailers(headers: GivenHeaders): void {
    this._trailer = linesOf(fieldsOf(headers));
  }

  cork(): void {
    this.#corked++;
    this.socket?.cork();
  }

  uncork(): void {
    if (this.#corked === 0) return;
    if (--this.#corked === 0 && this.#held.length > 0) this.#sendHeld();
    this.socket?.uncork();
  }

  _withSocket(use: (socket: Socket) => unknown): this {
    if (this.socket === null) this.once('socket', use);
    else use(this.socket);
    return this;
  }

  setTimeout(ms: number, listener?: Listener): this {
    if (listener !== undefined) this.on('timeout', listener);
    return this._withSocket((socket) => socket.setTimeout(ms));
  }

  destroy(error?: Error): this {
    if (this.destroyed) return this;
    this.destroyed = true;
    this.errored = error;
    if (this.#held.length > 0) this.#sendHeld();
    if (this.socket !== null) this.socket.destroy(error);
    else nextTick(() => this._closed || this._close());
    return this;
  }
}
