/** `Request` and `Response`, after the Fetch Standard. */
import { Body, copy, fill, isStream, type Source, sourceOf, take } from './body.js';
import { atBorder, native, stub } from './border.js';
import { AbortController, AbortSignal } from './events.js';
import { Headers, type HeadersInit, headersFrom, listOf } from './headers.js';

export interface RequestInit {
  readonly method?: string;
  readonly headers?: HeadersInit;
  readonly body?: unknown;
  readonly signal?: AbortSignal | null | undefined;
  readonly redirect?: string;
  readonly duplex?: string;
  readonly dispatcher?: unknown;
}

const METHODS = ['DELETE', 'GET', 'HEAD', 'OPTIONS', 'POST', 'PUT'];
/** Passed to a constructor in place of its arguments, to create an object that the runtime fills. */
const BLANK = Symbol('blank');

/** Creates the request that a handler receives. */
export let incomingRequest: (
  method: string,
  url: string,
  headers: readonly string[],
  body: Source,
) => Request;
/** Aborts the signal of an incoming request. */
export let abortRequest: (request: Request) => void;
/** The signal of a request, or `undefined` if nothing can abort the request. */
export let signalOf: (request: Request) => AbortSignal | undefined;

export class Request extends Body {
  #url = '';
  #method = 'GET';
  #headers!: Headers;
  #redirect = 'follow';
  #signal: AbortSignal | undefined;
  #controller: AbortController | undefined;
  #isIncoming = false;

  static {
    incomingRequest = (method, url, headers, body) => {
      const request = new Request(BLANK);
      request.#url = url;
      request.#method = method;
      request.#headers = headersFrom(headers, false);
      request.#isIncoming = true;
      fill(request, body);
      return request;
    };
    abortRequest = (request) => request.#ownController().abort('Client connection prematurely closed.');
    signalOf = (request) => (request.#isIncoming ? request.signal : request.#signal);
  }

  constructor(input: unknown, given?: RequestInit | null) {
    super();
    if (input === BLANK) return;
    const init = given ?? {};
    const from = input instanceof Request ? input : undefined;
    this.#url = from === undefined ? absolute(String(input)) : from.#url;
    this.#method = init.method === undefined ? (from?.method ?? 'GET') : normalised(String(init.method));
    this.#headers = new Headers(init.headers ?? from?.headers);
    this.#redirect = init.redirect ?? from?.redirect ?? 'follow';
    this.#signal = init.signal === undefined ? from && signalOf(from) : (init.signal ?? undefined);
    if (this.#signal !== undefined && !(this.#signal instanceof AbortSignal))
      throw new TypeError('RequestInit: Expected signal to be an instance of AbortSignal.');
    const own = sourceOf(init.body, this.#headers);
    if (isStream(own) && init.duplex === undefined)
      throw new TypeError('RequestInit: duplex option is required when sending a body.');
    const source = own ?? (from === undefined ? null : take(from));
    if (source !== null && (this.#method === 'GET' || this.#method === 'HEAD'))
      throw new TypeError('Request with GET/HEAD method cannot have body.');
    fill(this, source);
  }

  #ownController(): AbortController {
    this.#controller ??= new AbortController();
    return this.#controller;
  }

  get url(): string {
    return this.#url;
  }

  get method(): string {
    return this.#method;
  }

  get headers(): Headers {
    return this.#headers;
  }

  get redirect(): string {
    return this.#redirect;
  }

  get duplex(): string {
    return 'half';
  }

  get signal(): AbortSignal {
    return this.#signal ?? this.#ownController().signal;
  }

  clone(): Request {
    const { url, method, headers, redirect } = this;
    const clone = new Request(url, { method, headers, redirect, signal: signalOf(this) });
    fill(clone, copy(this));
    return clone;
  }

  get [Symbol.toStringTag](): string {
    return 'Request';
  }
}

// The options that only a browser uses always have their default values.
Object.assign(Request.prototype, {
  cache: 'default',
  credentials: 'same-origin',
  destination: '',
  integrity: '',
  keepalive: false,
  mode: 'cors',
  referrer: 'about:client',
  referrerPolicy: '',
});

const normalised = (method: string): string =>
  METHODS.includes(method.toUpperCase()) ? method.toUpperCase() : method;

function absolute(text: string): string {
  let url: ReturnType<typeof native.parsedUrl>;
  try {
    url = atBorder(() => native.parsedUrl(text));
  } catch (cause) {
    throw new TypeError(`Failed to parse URL from ${text}`, { cause });
  }
  if (url.username !== '')
    throw new TypeError(`Request cannot be constructed from a URL that includes credentials: ${text}`);
  return url.href;
}

interface ResponseInit {
  readonly status?: number;
  readonly statusText?: string;
  readonly headers?: HeadersInit;
}

export const WITHOUT_BODY = [204, 205, 304];
export const REDIRECTS = [301, 302, 303, 307, 308];

interface Arrival {
  readonly status: number;
  readonly statusText: string;
  readonly headers: readonly string[];
  readonly url: string;
  readonly redirected: boolean;
}

/** Creates the response that `fetch` returns, without its body. */
export let incomingResponse: (arrival: Arrival) => Response;

export class Response extends Body {
  #status = 200;
  #statusText = '';
  #headers!: Headers;
  #url = '';
  #redirected = false;

  static {
    incomingResponse = ({ status, statusText, headers, url, redirected }) => {
      const response = new Response(BLANK);
      response.#status = status;
      response.#statusText = statusText;
      response.#headers = headersFrom(headers, url !== '');
      response.#url = url;
      response.#redirected = redirected;
      return response;
    };
  }

  static error = stub('Response.error');

  static json(data: unknown, init?: ResponseInit): Response {
    const text = JSON.stringify(data);
    if (text === undefined) throw new TypeError('Value is not JSON serializable');
    const headers = new Headers(init?.headers);
    if (!headers.has('content-type')) headers.append('content-type', 'application/json');
    return new Response(text, { status: init?.status ?? 200, statusText: init?.statusText ?? '', headers });
  }

  static redirect(url: unknown, status = 302): Response {
    if (!REDIRECTS.includes(status)) throw new RangeError(`Invalid status code ${status}`);
    return new Response(null, { status, headers: { location: absolute(String(url)) } });
  }

  constructor(body?: unknown, init?: ResponseInit | null) {
    super();
    if (body === BLANK) return;
    this.#status = Number(init?.status ?? 200);
    if (!(this.#status >= 200 && this.#status <= 599))
      throw new RangeError('init["status"] must be in the range of 200 to 599, inclusive.');
    this.#statusText = init?.statusText ?? '';
    this.#headers = new Headers(init?.headers);
    const source = sourceOf(body, this.#headers);
    if (source !== null && WITHOUT_BODY.includes(this.#status))
      throw new TypeError(`Response constructor: Invalid response status code ${this.#status}`);
    fill(this, source);
  }

  get status(): number {
    return this.#status;
  }

  get ok(): boolean {
    return this.#status < 300;
  }

  get statusText(): string {
    return this.#statusText;
  }

  get headers(): Headers {
    return this.#headers;
  }

  get url(): string {
    return this.#url;
  }

  get redirected(): boolean {
    return this.#redirected;
  }

  get type(): string {
    return this.#url === '' ? 'default' : 'basic';
  }

  clone(): Response {
    const { status, statusText, url, redirected } = this;
    const clone = incomingResponse({ status, statusText, headers: listOf(this.#headers), url, redirected });
    fill(clone, copy(this));
    return clone;
  }

  get [Symbol.toStringTag](): string {
    return 'Response';
  }
}
