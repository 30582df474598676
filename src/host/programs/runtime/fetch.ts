/** `fetch`, with the errors of Node's implementation. The host sends the request and parses the response. */

import type { ReadableStreamDefaultController } from 'node:stream/web';
import { fill, isStream, readAll, received, type Source, streams, take } from './body.js';
import { arrayOf, countCall, stop, system, unsupported, withCode } from './border.js';
import type { AbortSignal } from './events.js';
import { Headers, listOf } from './headers.js';
import {
  incomingResponse,
  REDIRECTS,
  Request,
  type RequestInit,
  type Response,
  signalOf,
  WITHOUT_BODY,
} from './messages.js';
import { converter } from './modules/zlib.js';
import { URL } from './url.js';

interface Outgoing {
  readonly method: string;
  readonly url: string;
  readonly headers: Headers;
  readonly body: string | Uint8Array | undefined;
  readonly signal: AbortSignal | undefined;
  readonly redirected: boolean;
}

interface Exchange {
  readonly outgoing: Outgoing;
  resolve(response: Response): void;
  reject(error: unknown): void;
  abort(): void;
  /** Set once a response has arrived whose body is incomplete. */
  decompress?: ReturnType<typeof converter>;
  controller?: ReadableStreamDefaultController<Uint8Array>;
}

const REDIRECTS_MAX = 20;
const exchanges = new Map<number, Exchange>();
let nextId = 0;

const failed = (cause: unknown): TypeError => new TypeError('fetch failed', { cause });

export async function fetch(input: unknown, init?: RequestInit): Promise<Response> {
  countCall();
  if (init?.dispatcher) unsupported('the option dispatcher of fetch');
  const request = new Request(input, init);
  const { method, url, headers, redirect } = request;
  const source = take(request);
  const body = isStream(source) ? await readAll(source) : (source ?? undefined);
  let outgoing: Outgoing = { method, url, headers, body, signal: signalOf(request), redirected: false };
  try {
    for (let hops = 0; ; hops++) {
      const response = await send(outgoing);
      if (redirect === 'manual' || !REDIRECTS.includes(response.status)) return response;
      if (redirect === 'error') throw failed(new Error('unexpected redirect'));
      if (!response.headers.has('location')) return response;
      if (hops === REDIRECTS_MAX) throw failed(new Error('redirect count exceeded'));
      outgoing = redirected(outgoing, response);
    }
  } catch (error) {
    // The error was created in a network event. Capture the stack again, so that it shows the awaiting functions.
    if (error instanceof Error) Error.captureStackTrace(error);
    throw error;
  }
}

function redirected(outgoing: Outgoing, { status, headers: received }: Response): Outgoing {
  const url = new URL(received.get('location')!, outgoing.url);
  const headers = new Headers(outgoing.headers);
  if (url.origin !== new URL(outgoing.url).origin)
    for (const name of ['authorization', 'cookie']) headers.delete(name);
  const next = { ...outgoing, url: url.href, headers, redirected: true };
  const isGet = status === 303 ? outgoing.method !== 'HEAD' : status <= 302 && outgoing.method === 'POST';
  if (isGet) headers.delete('content-type');
  return isGet ? { ...next, method: 'GET', body: undefined } : next;
}

function send(outgoing: Outgoing): Promise<Response> {
  const { method, url, headers, body, signal } = outgoing;
  signal?.throwIfAborted();
  if (!url.startsWith('http')) unsupported(`fetch with the scheme ${new URL(url).protocol}`);
  const id = nextId++;
  if (!system.client.send(id, method, url, listOf(headers), body))
    stop(`connects to ${new URL(url).hostname}, which is not a node group of the scenario`);
  return new Promise((resolve, reject) => {
    const abort = () => {
      system.client.abort(id);
      end(id, signal!.reason);
    };
    exchanges.set(id, { outgoing, resolve, reject, abort });
    signal?.addEventListener('abort', abort);
  });
}

function forget(id: number): Exchange | undefined {
  const exchange = exchanges.get(id);
  exchanges.delete(id);
  exchange?.outgoing.signal?.removeEventListener('abort', exchange.abort);
  return exchange;
}

function end(id: number, error: unknown): void {
  const exchange = forget(id);
  if (exchange?.controller === undefined) exchange?.reject(error);
  else exchange.controller.error(error);
}

const CODINGS = new Map<unknown, Parameters<typeof converter>[0]>([
  ['gzip', 'gunzip'],
  ['deflate', 'inflate'],
  ['br', 'brotliDecompress'],
]);

export function fetchResponse(
  id: number,
  status: number,
  statusText: string,
  headers: readonly string[],
  bytes: string,
  isComplete: boolean,
): void {
  const coding = headers.find((_, i) => i % 2 === 1 && headers[i - 1]!.toLowerCase() === 'content-encoding');
  const format = CODINGS.get(coding);
  const isWhole = isComplete && format === undefined;
  const exchange = isWhole ? forget(id)! : exchanges.get(id)!;
  if (format !== undefined) exchange.decompress = converter(format);
  const { method, url, signal, redirected } = exchange.outgoing;
  const response = incomingResponse({
    status,
    statusText,
    headers,
    url: url.includes('#') ? url.split('#')[0]! : url,
    redirected,
  });
  const hasBody = method !== 'HEAD' && !WITHOUT_BODY.includes(status);
  fill(response, !hasBody ? null : isWhole ? received(bytes) : streamFor(id, exchange), signal);
  if (!isWhole) fetchData(id, bytes, isComplete);
  exchange.resolve(response);
}

const streamFor = (id: number, exchange: Exchange): Source =>
  new (streams().ReadableStream)({
    start(controller) {
      exchange.controller = controller;
    },
    cancel() {
      system.client.abort(id);
      forget(id);
    },
  });

export function fetchData(id: number, bytes: string, isComplete: boolean): void {
  const { controller, decompress } = (isComplete ? forget(id) : exchanges.get(id)) ?? {};
  try {
    const chunk = decompress ? new Uint8Array(decompress(arrayOf(bytes))) : arrayOf(bytes);
    if (chunk.length > 0) controller?.enqueue(chunk);
    if (isComplete) controller?.close();
  } catch (cause) {
    controller?.error(new TypeError('terminated', { cause }));
  }
}

/** The name and the message of each cause. */
const CAUSES: Readonly<Record<string, readonly [string, string]>> = {
  ECONNREFUSED: ['Error', 'connect ECONNREFUSED'],
  ECONNRESET: ['Error', 'read ECONNRESET'],
  ETIMEDOUT: ['Error', 'read ETIMEDOUT'],
  UND_ERR_SOCKET: ['SocketError', 'other side closed'],
  UND_ERR_CONNECT_TIMEOUT: ['ConnectTimeoutError', 'Connect Timeout Error'],
  UND_ERR_HEADERS_TIMEOUT: ['HeadersTimeoutError', 'Headers Timeout Error'],
  UND_ERR_BODY_TIMEOUT: ['BodyTimeoutError', 'Body Timeout Error'],
};

export function fetchError(id: number, code: string): void {
  const [name, message] = CAUSES[code] ?? [
    'HTTPParserError',
    'Response does not match the HTTP/1.1 protocol',
  ];
  const cause = withCode(new Error(message), code);
  Object.assign(cause, name === 'Error' ? { syscall: message.split(' ')[0] } : { name });
  end(
    id,
    exchanges.get(id)?.controller === undefined ? failed(cause) : new TypeError('terminated', { cause }),
  );
}
