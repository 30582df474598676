/** HTTP/1.1 on the wire. Bytes are strings with one character per byte, and headers are lists of names and values. */

import { STATUS_CODES } from 'node:http';
import { HTTPParser, methods } from 'http-parser-js';
import type { LogLine } from '../../../model/program.js';

/** Names in lower case, each followed by its value. */
export type HeaderList = readonly string[];

export interface Head {
  readonly method: string;
  /** The path with its query. */
  readonly target: string;
  readonly status: number;
  readonly statusText: string;
  readonly headers: HeaderList;
  /** The same list with the names as they were sent. */
  readonly rawHeaders: readonly string[];
  readonly minorVersion: number;
  readonly isKeptAlive: boolean;
  readonly isUpgrade: boolean;
}

/** Receives the parts of a message. */
export interface Receiver {
  head(head: Head): void;
  body(bytes: string): void;
  complete(trailers?: readonly string[]): void;
  readonly upgrade?: Upgrade | undefined;
}

/** Takes over a connection that changes to another protocol. */
export interface Upgrade {
  /** Whether HTTP ends after this head. It is asked before the receiver gets the head. */
  accepts(head: Head): boolean;
  /** Receives the bytes that arrived together with that head. The parser must not be used again. */
  begin(rest: string): void;
}

export interface Parser {
  /** Returns false if the bytes are not valid HTTP. */
  read(bytes: string): boolean;
  /**
   * Call this when the connection ends. It completes a response that has no length, and returns false if any other
   * message is incomplete.
   */
  finish(): boolean;
}

// The default, `ascii`, would clear the highest bit of each byte in a header.
(HTTPParser as { encoding: string }).encoding = 'latin1';

// The parser counts the body towards this limit if it arrives together with the head.
(HTTPParser as { maxHeaderSize: number }).maxHeaderSize = Infinity;

type Kind = 'REQUEST' | 'RESPONSE';

const HEADS_MAX = 10_000;
/** A cache of the parsed heads of complete messages. Most heads recur, and a look-up is much faster than parsing. */
const heads = new Map<string, { readonly head: Head; readonly length: number }>();

export function parserOf(type: Kind, receiver: Receiver, hasNoBody = false): Parser {
  let parser: InstanceType<typeof HTTPParser> | undefined;
  let head: Head | undefined;
  let isUpgraded = false;
  return {
    read(bytes) {
      const isFirst = parser === undefined && !hasNoBody;
      const text = isFirst ? bytes.slice(0, bytes.indexOf('\r\n\r\n') + 4) : '';
      const known = isFirst ? heads.get(text) : undefined;
      if (known?.length === bytes.length && !known.head.isUpgrade && !receiver.upgrade?.accepts(known.head)) {
        receiver.head(known.head);
        receiver.body(bytes.slice(text.length));
        receiver.complete();
        return true;
      }
      parser ??= httpParser(type, receiver, hasNoBody, (parsed) => {
        head ??= parsed;
        isUpgraded = receiver.upgrade?.accepts(parsed) ?? false;
        return isUpgraded;
      });
      const used = parser.execute(Buffer.from(bytes, 'latin1'));
      if (typeof used !== 'number') return false;
      if (isUpgraded) receiver.upgrade!.begin(bytes.slice(used));
      const length =
        head &&
        (headerOf(head.headers, 'content-length') ??
          (head.method === 'GET' && !headerOf(head.headers, 'transfer-encoding') ? 0 : undefined));
      if (heads.size === HEADS_MAX) heads.clear();
      if (isFirst && length !== undefined)
        heads.set(text, { head: head!, length: text.length + Number(length) });
      return true;
    },
    finish: () => parser?.finish() === undefined,
  };
}

/** `onHead` returns true to stop after the head. */
function httpParser(type: Kind, receiver: Receiver, hasNoBody: boolean, onHead: (head: Head) => boolean) {
  const parser = new HTTPParser(type);
  let trailers: string[] = [];
  parser[HTTPParser.kOnHeaders] = (received) => {
    trailers = received;
  };
  parser[HTTPParser.kOnHeadersComplete] = (info) => {
    const { method, url, statusCode, statusMessage, headers } = info;
    const head = {
      method: methods[method]!,
      target: url,
      status: statusCode,
      statusText: statusMessage,
      headers: headers.map((each, i) => (i % 2 === 0 ? each.toLowerCase() : each)),
      rawHeaders: headers,
      minorVersion: info.versionMinor,
      isKeptAlive: info.shouldKeepAlive,
      isUpgrade: info.upgrade,
    };
    const isLast = onHead(head);
    receiver.head(head);
    return isLast ? 2 : hasNoBody ? 1 : 0;
  };
  parser[HTTPParser.kOnBody] = (chunk) => receiver.body(chunk.toString('latin1'));
  parser[HTTPParser.kOnMessageComplete] = () => receiver.complete(trailers.splice(0));
  return parser;
}

/** A parser that passes on whole messages. */
export function messageParser(
  type: Kind,
  receive: (head: Head, body: string) => void,
  hasNoBody = false,
  upgrade?: Upgrade,
): Parser {
  let head: Head;
  let body = '';
  const receiver: Receiver = {
    head(received) {
      [head, body] = [received, ''];
    },
    body(bytes) {
      body += bytes;
    },
    complete: () => receive(head, body),
    upgrade,
  };
  return parserOf(type, receiver, hasNoBody);
}

export function headerOf(headers: HeaderList, name: string): string | undefined {
  for (let i = 0; i < headers.length; i += 2) if (headers[i] === name) return headers[i + 1];
  return undefined;
}

/** Headers that describe one connection or the framing of one message. The writers below set their own. */
const FRAMING = ['connection', 'content-length', 'keep-alive', 'transfer-encoding'];

function linesOf(headers: HeaderList): string {
  let lines = '';
  for (let i = 0; i < headers.length; i += 2)
    if (!FRAMING.includes(headers[i]!)) lines += `${headers[i]}: ${headers[i + 1]}\r\n`;
  return lines;
}

export function requestBytes(method: string, target: string, headers: HeaderList, body: string): string {
  const length =
    body !== '' || ['POST', 'PUT', 'PATCH'].includes(method) ? `content-length: ${body.length}\r\n` : '';
  return `${method} ${target} HTTP/1.1\r\n${linesOf(headers)}connection: keep-alive\r\n${length}\r\n${body}`;
}

/** The head of a response. Without a `length`, the body must follow in chunks. */
export function responseHead(status: number, headers: HeaderList, length: number | undefined): string {
  const framing = length === undefined ? 'transfer-encoding: chunked\r\n' : `content-length: ${length}\r\n`;
  const start = `HTTP/1.1 ${status} ${STATUS_CODES[status] ?? 'unknown'}\r\n`;
  const connection = 'connection: keep-alive\r\nkeep-alive: timeout=5\r\n';
  return `${start}${linesOf(headers)}${connection}${status === 204 || status === 304 ? '' : framing}\r\n`;
}

let lastDate = { second: NaN, text: '' };

export function dateOf(ms: number): string {
  const second = Math.floor(ms / 1000);
  if (second !== lastDate.second) lastDate = { second, text: new Date(ms).toUTCString() };
  return lastDate.text;
}

/** An empty chunk ends the body. */
export const chunkOf = (bytes: string): string => `${bytes.length.toString(16)}\r\n${bytes}\r\n`;

const ASCII = /^[\0-\x7f]*$/;

/** Encodes text as UTF-8, or takes the bytes of an array from any context. */
export function bytesOf(data: string | Uint8Array | undefined): string {
  if (data === undefined) return '';
  if (typeof data !== 'string')
    return Buffer.from(data.buffer, data.byteOffset, data.byteLength).toString('latin1');
  return ASCII.test(data) ? data : Buffer.from(data).toString('latin1');
}

export const textOf = (bytes: string): string =>
  ASCII.test(bytes) ? bytes : Buffer.from(bytes, 'latin1').toString();

const SHOWN_MAX = 120;

/** Shortens a text to one line for the log. */
export function clipped(text: string): string {
  const line = text.replace(/\s+/g, ' ').trim();
  return line.length > SHOWN_MAX ? `${line.slice(0, SHOWN_MAX)}…` : line;
}

/** The texts of a log line that quotes some content. */
export const quoting = (
  verb: string,
  content: string,
  rest: string,
): Pick<LogLine, 'text' | 'wholeText'> => ({
  text: `${verb} ${clipped(content)} ${rest}`,
  wholeText: `${verb} ${content.replace(/\s+/g, ' ').trim()} ${rest}`,
});

/** A body for the log, with a leading space unless it is empty. */
export const bodyForLog = (bytes: string): string => (bytes === '' ? '' : ` ${clipped(textOf(bytes))}`);
