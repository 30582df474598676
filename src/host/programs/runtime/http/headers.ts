/** The headers of an `http.OutgoingMessage`, until they are sent. */
import { coded, Stream } from '../net/shared.js';

export type HeaderValue = string | number | readonly string[];
export type GivenHeaders = Readonly<Record<string, HeaderValue>> | readonly HeaderValue[];
export type Field = readonly [name: string, value: HeaderValue];

export const isValidHeaderName = (name: unknown): boolean =>
  typeof name === 'string' && /^[\^_`a-zA-Z\-0-9!#$%&'*+.|~]+$/.test(name);

export const isValidHeaderValue = (value: unknown): boolean =>
  value !== undefined && typeof value !== 'symbol' && !/[^\t\x20-\x7e\x80-\xff]/.test(String(value));

export function validateHeaderName(name: unknown): void {
  if (!isValidHeaderName(name))
    throw coded('ERR_INVALID_HTTP_TOKEN', `Header name must be a valid HTTP token ["${name}"]`, TypeError);
}

export function validateHeaderValue(name: string, value: unknown): void {
  if (value === undefined)
    throw coded('ERR_HTTP_INVALID_HEADER_VALUE', `Invalid value "undefined" for header "${name}"`, TypeError);
  if (!isValidHeaderValue(value))
    throw coded('ERR_INVALID_CHAR', `Invalid character in header content ["${name}"]`, TypeError);
}

/** Accepts an object, a list of pairs, or a flat list of names and values. */
export function fieldsOf(given: GivenHeaders | undefined): readonly Field[] {
  const fields: readonly Field[] = !Array.isArray(given)
    ? Object.entries(given ?? {})
    : Array.isArray(given[0])
      ? given
      : given.flatMap((name, i) => (i % 2 === 0 ? [[name, given[i + 1]] as const] : []));
  for (const [name, value] of fields) {
    validateHeaderName(name);
    validateHeaderValue(name, value);
  }
  return fields;
}

export function linesOf(fields: Iterable<Field>): string {
  let lines = '';
  for (const [name, value] of fields)
    if (!Array.isArray(value)) lines += `${name}: ${value}\r\n`;
    else if (name.toLowerCase() === 'cookie') lines += `${name}: ${value.join('; ')}\r\n`;
    else for (const each of value) lines += `${name}: ${each}\r\n`;
  return lines;
}

export class WithHeaders extends Stream {
  /** The whole head, once it is fixed. */
  _header: string | null = null;
  /** By the name in lower case. */
  readonly _fields = new Map<string, Field>();
  /** The headers that the program has removed. Node does not add these by itself. */
  _removed: readonly string[] = [];

  get headersSent(): boolean {
    return this._header !== null;
  }

  _assertUnsent(verb: string): void {
    if (this._header !== null)
      throw coded('ERR_HTTP_HEADERS_SENT', `Cannot ${verb} headers after they are sent to the client`);
  }

  setHeader(name: string, value: HeaderValue): this {
    this._assertUnsent('set');
    validateHeaderName(name);
    validateHeaderValue(name, value);
    this._fields.set(name.toLowerCase(), [name, value]);
    return this;
  }

  setHeaders(headers: Iterable<Field>): this {
    for (const [name, value] of headers)
      this[name === 'set-cookie' ? 'appendHeader' : 'setHeader'](name, value);
    return this;
  }

  appendHeader(name: string, value: HeaderValue): this {
    const known = this._fields.get(name.toLowerCase());
    return known
      ? this.setHeader(known[0], [known[1], value].flat() as string[])
      : this.setHeader(name, value);
  }

  getHeader(name: string): HeaderValue | undefined {
    return this._fields.get(name.toLowerCase())?.[1];
  }

  hasHeader(name: string): boolean {
    return this._fields.has(name.toLowerCase());
  }

  getHeaderNames(): string[] {
    return [...this._fields.keys()];
  }

  getRawHeaderNames(): string[] {
    return [...this._fields.values()].map(([name]) => name);
  }

  getHeaders(): Record<string, HeaderValue> {
    const headers = Object.create(null);
    for (const [key, [, value]] of this._fields) headers[key] = value;
    return headers;
  }

  removeHeader(name: string): void {
    this._assertUnsent('remove');
    this._fields.delete(name.toLowerCase());
    this._removed = [...this._removed, name.toLowerCase()];
  }
}
