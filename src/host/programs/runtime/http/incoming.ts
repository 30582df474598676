/** `http.IncomingMessage`, and the reader that creates such messages from the data of a socket. */
import type { Head } from '../../http/wire.js';
import { native, withCode } from '../border.js';
import { AbortController, type AbortSignal } from '../events.js';
import { nextTick } from '../loop.js';
import { bufferOf, type Callback, coded, type Listener, Readable, Stream } from '../net/shared.js';
import type { Socket } from '../net/socket.js';

type Headers = Record<string, string | string[]>;

/** If one of these headers is repeated, Node keeps only its first value. */
const SINGLE = new Set(
  `age authorization content-length content-type etag expires from host if-modified-since if-unmodified-since
  last-modified location max-forwards proxy-authorization referer retry-after server user-agent`.split(/\s+/),
);

function merged(raw: readonly string[]): Headers {
  const headers: Headers = {};
  for (let i = 0; i < raw.length; i += 2) {
    const name = raw[i]!.toLowerCase();
    const value = raw[i + 1]!;
    const known = Object.hasOwn(headers, name) ? headers[name] : undefined;
    if (name === 'set-cookie') headers[name] = [...(known ?? []), value];
    else if (known === undefined) headers[name] = value;
    else if (!SINGLE.has(name)) headers[name] = `${known}${name === 'cookie' ? ';' : ','} ${value}`;
  }
  return headers;
}

export const connectionReset = (message: string, cause?: Error): Error =>
  withCode(new Error(message, cause && { cause }), 'ECONNRESET');

export class IncomingMessage extends Readable {
  httpVersionMajor = 1;
  httpVersionMinor = 1;
  httpVersion = '1.1';
  complete = false;
  rawHeaders: string[] = [];
  headers: Headers = {};
  rawTrailers: string[] = [];
  trailers: Headers = {};
  aborted = false;
  upgrade = false;
  url = '';
  method: string | null = null;
  statusCode: number | null = null;
  statusMessage: string | null = null;
  _consuming = false;
  _dumped = false;
  declare _readableState: { readingMore: boolean; resumeScheduled: boolean };
  #abort: AbortController | undefined;
  /** Whether the exchange is over, so that the end of the connection no longer aborts it. */
  #isDetached = false;
  #stopWatching: (() => void) | undefined;

  constructor(public socket: Socket | null) {
    super();
    this._readableState.readingMore = true;
  }

  get connection(): Socket | null {
    return this.socket;
  }

  get headersDistinct(): Record<string, string[]> {
    const headers: Record<string, string[]> = Object.create(null);
    for (let i = 0; i < this.rawHeaders.length; i += 2) {
      const name = this.rawHeaders[i]!.toLowerCase();
      headers[name] = [...(headers[name] ?? []), this.rawHeaders[i + 1]!];
    }
    return headers;
  }

  /** Is aborted if the connection closes before the exchange is over. */
  get signal(): AbortSignal {
    if (this.#abort !== undefined) return this.#abort.signal;
    const abort = new AbortController();
    const socket = this.#isDetached ? null : this.socket;
    this.#abort = abort;
    if (this.aborted || socket?.destroyed) abort.abort();
    else if (socket) this.#stopWatching = listenTo(socket, { close: () => abort.abort() });
    return abort.signal;
  }

  _detachSignal(): void {
    this.#isDetached = true;
    this.#stopWatching?.();
  }

  setTimeout(ms: number, listener?: Listener): this {
    if (listener !== undefined) this.on('timeout', listener);
    this.socket?.setTimeout(ms);
    return this;
  }

  override _read(): void {
    if (!this._consuming) this._readableState.readingMore = false;
    this._consuming = true;
    if (this.socket?.readable) this.socket.resume();
  }

  override _destroy(error: Error | null, done: Callback): void {
    const { socket } = this;
    const finish = () => nextTick(() => done(this.listenerCount('error') === 0 ? null : error));
    if (!this.readableEnded || !this.complete) {
      this.aborted = true;
      this.emit('aborted');
      this._detachSignal();
      this.#abort?.abort();
    }
    if (socket?.destroyed === false && this.aborted)
      Stream.finished(socket.destroy(error ?? undefined), finish);
    else if (error || this.aborted) finish();
    else done();
  }

  /** Discards the body. */
  _dump(): void {
    if (this._dumped) return;
    this._dumped = true;
    this.removeAllListeners('data');
    if (this.complete && !this.destroyed && this.readableLength === 0) this.read(0);
    else this.resume();
  }

  /** Ends a message that has no body, without any event. */
  _dumpAndCloseReadable(): void {
    this._dumped = true;
    Object.assign(this._readableState, {
      ended: true,
      endEmitted: true,
      destroyed: true,
      closed: true,
      closeEmitted: true,
    });
  }
}

/** Takes over a connection that changes to another protocol. */
interface Upgrade {
  accepts(head: Head, message: IncomingMessage): boolean;
  begin(message: IncomingMessage, rest: Buffer): void;
}

/** Adds listeners to a socket, and returns the function that removes them. */
export function listenTo(socket: Socket, listeners: Readonly<Record<string, Listener>>): () => void {
  for (const name in listeners) socket.on(name, listeners[name]!);
  return () => {
    for (const name in listeners) socket.off(name, listeners[name]!);
  };
}

/** Parses the messages that arrive on one socket. */
export class MessageReader {
  /** The last message whose head has arrived. */
  incoming: IncomingMessage | undefined;
  /** The message whose head is being parsed. */
  private next: IncomingMessage | undefined;
  private readonly parser;
  /**
   * The parser queues these steps instead of running them, so that an exception in the program cannot corrupt its
   * state.
   */
  private readonly steps: (() => void)[] = [];

  constructor(
    kind: 'REQUEST' | 'RESPONSE',
    private readonly socket: Socket,
    private readonly onMessage: (message: IncomingMessage, head: Head) => void,
    private readonly upgrade: Upgrade,
    hasNoBody = false,
    private readonly type = IncomingMessage,
  ) {
    const { steps } = this;
    // The parser calls this before it reports the head.
    const accepts = (head: Head) => {
      this.next = this.messageOf(head, kind === 'REQUEST');
      this.next.upgrade = upgrade.accepts(head, this.next);
      return this.next.upgrade;
    };
    this.parser = native.http.parserOf(
      kind,
      {
        head: (head) => steps.push(this.begin.bind(this, this.next!, head)),
        body: (bytes) => bytes === '' || steps.push(() => this.add(bytes)),
        complete: (trailers) => steps.push(() => this.complete(trailers)),
        upgrade: { accepts, begin: (rest) => steps.push(() => this.handOver(rest)) },
      },
      hasNoBody,
    );
  }

  /** Returns an error if the data is not valid HTTP. */
  read(chunk: Uint8Array): Error | undefined {
    return this.run(this.parser.read(native.http.bytesOf(chunk)), 'HPE_INVALID_CONSTANT');
  }

  /** Returns an error if the connection has ended within a message. */
  finish(): Error | undefined {
    return this.run(this.parser.finish(), 'HPE_INVALID_EOF_STATE');
  }

  private run(isValid: boolean, code: string): Error | undefined {
    for (const step of this.steps.splice(0)) step();
    return isValid ? undefined : coded(code, 'Parse Error');
  }

  private messageOf(head: Head, isRequest: boolean): IncomingMessage {
    const message = new this.type(this.socket);
    message.httpVersionMinor = head.minorVersion;
    message.httpVersion = `1.${head.minorVersion}`;
    message.rawHeaders = [...head.rawHeaders];
    message.headers = merged(message.rawHeaders);
    if (isRequest) [message.method, message.url] = [head.method, head.target];
    else [message.statusCode, message.statusMessage] = [head.status, head.statusText];
    return message;
  }

  private begin(message: IncomingMessage, head: Head): void {
    this.incoming = message;
    if (!message.upgrade) this.onMessage(message, head);
  }

  private handOver(rest: string): void {
    // The socket keeps further data until its new owner reads it.
    Reflect.set(this.socket, 'readableFlowing', null);
    this.upgrade.begin(this.incoming!, bufferOf(rest));
  }

  private add(bytes: string): void {
    if (!this.incoming!._dumped && !this.incoming!.push(bufferOf(bytes))) this.socket.pause();
  }

  private complete(trailers: readonly string[] = []): void {
    const message = this.incoming!;
    message.complete = true;
    message.rawTrailers = [...trailers];
    message.trailers = merged(trailers);
    message.push(null);
    if (this.socket.readable) this.socket.resume();
  }
}
