/**
 * The parts of Node that programs can use unchanged, because they are synchronous and depend only on their arguments.
 * The runtime copies their results into its context.
 */

import assert from 'node:assert';
import { isAscii, isUtf8 } from 'node:buffer';
import { createHash, createHmac } from 'node:crypto';
import { STATUS_CODES } from 'node:http';
import { isBuiltin } from 'node:module';
import { isIP, isIPv4, isIPv6 } from 'node:net';
import { posix } from 'node:path';
import querystring from 'node:querystring';
import url from 'node:url';
import util from 'node:util';
import { brotliDecompressSync, gunzipSync, inflateRawSync, inflateSync, unzipSync } from 'node:zlib';
import { methods } from 'http-parser-js';
import { deflate, deflateRaw, gzip } from 'pako';
import { put } from '../../kernel/collect.js';
import { pow } from '../../kernel/math/pow.js';
import { quietBuiltin } from '../files/quiet-builtin.js';
import { bytesOf, dateOf, parserOf } from './http/wire.js';

const URLS_MAX = 10_000;
const urls = new Map<string, Readonly<URL>>();

/** Parses a URL, and remembers the result. Programs request the same URLs in every run. */
export function parsedUrl(text: string): Readonly<URL> {
  if (urls.size === URLS_MAX) urls.clear();
  return urls.get(text) ?? put(urls, text, new URL(text));
}

/** The declarations of Node lack the class of legacy URLs. */
export interface LegacyUrl extends url.Url {
  parse(text: string, parsesQuery?: boolean, slashesDenoteHost?: boolean): LegacyUrl;
  resolveObject(relative: LegacyUrl): LegacyUrl;
}
const { Url } = url as unknown as { Url: new () => LegacyUrl };
const parse: LegacyUrl['parse'] = (...args) => new Url().parse(...args);

/** Node's own functions would print a deprecation warning in the output of the command. */
const legacyUrl = {
  parse,
  format: (given: string | url.UrlObject) => url.format(typeof given === 'string' ? parse(given) : given),
  resolve: (from: string, to: string) =>
    url.format(parse(from, false, true).resolveObject(parse(to, false, true))),
};

export const native = {
  parsedUrl,
  http: { parserOf, bytesOf, dateOf, methods, STATUS_CODES },
  net: { isIP, isIPv4, isIPv6 },
  zlib: {
    // The output of Node's own compression depends on its version and on the processor.
    compress: { deflate, deflateRaw, gzip },
    decompress: {
      brotliDecompress: brotliDecompressSync,
      gunzip: gunzipSync,
      inflate: inflateSync,
      inflateRaw: inflateRawSync,
      unzip: unzipSync,
    },
  },
  isBuiltin,
  assert,
  path: posix,
  querystring,
  url,
  legacyUrl,
  util,
  createHash,
  createHmac,
  URL,
  URLSearchParams,
  TextDecoder,
  Buffer,
  isAscii,
  isUtf8,
  atob,
  btoa,
  pow,
  /** Describes the exports of one of Node's modules as plain data, which all contexts share. A function is `null`. */
  exportsOf: (name: string): Shape => shapes.get(name) ?? put(shapes, name, describe(name)),
};

type Shape = Readonly<Record<string, unknown>>;
const shapes = new Map<string, Shape>();

const describe = (name: string): Shape => JSON.parse(JSON.stringify(shapeOf(quietBuiltin(name), 0)));

function shapeOf(value: unknown, depth: number): unknown {
  if (depth > 0 && (typeof value === 'function' || depth > 2)) return null;
  if (depth > 0 && (typeof value !== 'object' || value === null || Array.isArray(value)))
    return typeof value === 'bigint' ? undefined : (value ?? undefined);
  const properties = Object.entries(Object.getOwnPropertyDescriptors(value)).filter(
    ([, each]) => each.enumerable,
  );
  // Most getters load another module or print a warning.
  const read = (key: string, { get, value: own }: PropertyDescriptor) =>
    get === undefined
      ? shapeOf(own, depth + 1)
      : key === 'promises'
        ? shapeOf(get.call(value), depth + 1)
        : null;
  return Object.fromEntries(properties.map(([key, each]) => [key, read(key, each)]));
}
