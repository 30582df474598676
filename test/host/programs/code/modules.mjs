/** Node's modules. */
import assert from 'node:assert';
import { AsyncLocalStorage } from 'node:async_hooks';
import { isLatin1 } from 'node:buffer';
import crypto from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import net from 'node:net';
import path from 'node:path';
import querystring from 'node:querystring';
import Stream, { PassThrough, Readable, Transform, Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { ReadableStreamTee } from 'node:stream/web';
import { StringDecoder } from 'node:string_decoder';
import url from 'node:url';
import util from 'node:util';
import { isMainThread, parentPort } from 'node:worker_threads';
import zlib, { gzipSync } from 'node:zlib';
import { each, suite } from './suite.mjs';

const ENCODINGS = ['utf8', 'hex', 'base64', 'base64url', 'latin1', 'utf16le'];

export const read = suite({
  Buffer() {
    const buffer = Buffer.from('é?>~😀');
    const numbers = Buffer.alloc(12);
    numbers.writeBigUInt64BE(2n ** 40n);
    numbers.writeInt32LE(-2, 8);
    const plain = Uint8Array.of(63, 62);
    return each(
      () => ENCODINGS.map((name) => [buffer.toString(name), Buffer.from(buffer.toString(name), name)]),
      () => [
        numbers,
        Buffer.concat([buffer, plain]).length,
        Buffer.byteLength('€'),
        buffer.subarray(2, 4).toString(),
      ],
      () => [
        Buffer.isBuffer(plain),
        buffer instanceof Uint8Array,
        Buffer.compare(buffer, plain),
        buffer.compare(plain),
      ],
      () => Buffer.from('?>').equals(plain),
      () => [buffer.indexOf(plain), buffer.includes(plain), buffer.lastIndexOf('~')],
      () => [buffer.copy(plain), [...plain]],
      () => numbers.readBigUInt64BE(8),
    );
  },
  events() {
    const emitter = new EventEmitter();
    const seen = [];
    emitter.on('x', (n) => seen.push(['on', n])).prependOnceListener('x', (n) => seen.push(['once', n]));
    const soon = (...args) => setImmediate(() => emitter.emit(...args));
    return each(
      () => [emitter.emit('x', 1), emitter.emit('x', 2), emitter.emit('y'), seen, emitter.eventNames()],
      () => emitter.emit('error', new RangeError('x')),
      () => soon('y', 1, 2) && once(emitter, 'y'),
      () => soon('error', new TypeError('x')) && once(emitter, 'y'),
    );
  },
  'events.once with a signal'() {
    const emitter = new EventEmitter();
    const outcome = (signal) =>
      once(emitter, 'y', { signal })
        .catch(({ name, code, cause }) => [name, code, cause?.name])
        .then((result) => [result, emitter.eventNames()]);
    return each(
      () => setImmediate(() => emitter.emit('y', 1, 2)) && outcome(new AbortController().signal),
      () =>
        setImmediate(() => emitter.emit('error', new TypeError('x'))) &&
        outcome(new AbortController().signal),
      () => outcome(AbortSignal.abort()),
      () => {
        const controller = new AbortController();
        setImmediate(() => controller.abort(new RangeError('x')));
        return Promise.all([
          outcome(controller.signal),
          once(controller.signal, 'abort').then(([e]) => e.type),
        ]);
      },
    );
  },
  'zlib, imported but not called': () =>
    each(() => [typeof gzipSync, typeof util.promisify(zlib.gzip), zlib.constants.Z_SYNC_FLUSH]),
  'util.inherits and util.deprecate'() {
    function Child() {}
    Child.prototype.own = 1;
    util.inherits(Child, EventEmitter);
    return each(() => [
      new Child().own,
      new Child() instanceof EventEmitter,
      Child.super_ === EventEmitter,
      util.deprecate(Child, 'x') === Child,
    ]);
  },
  streams() {
    const seen = [];
    const doubled = () =>
      new Transform({ transform: (part, _, done) => setImmediate(done, null, `${part}${part}`) });
    const sink = (error) => new Writable({ write: (part, _, done) => seen.push(`${part}`) && done(error) });
    return each(
      () => pipeline(Readable.from(['a', 'b']), doubled(), sink()).then(() => [...seen]),
      () => pipeline(Readable.from(['c']), sink(new RangeError('x'))),
      // The package has the streams of Node 18, in which this error has no cause.
      () => pipeline(new PassThrough(), sink(), { signal: AbortSignal.timeout(1) }).catch(({ code }) => code),
      () =>
        Readable.from([1, 2, 3])
          .map((n) => n * 2)
          .toArray(),
      () => [new PassThrough().writableHighWaterMark, new net.Socket().readableHighWaterMark],
      () => new PassThrough({ highWaterMark: 2 }).write('abc'),
      () =>
        new PassThrough()
          .end(Uint8Array.of(65))
          .toArray()
          .then(([part]) => Buffer.isBuffer(part)),
      () => new Response(Readable.from([Buffer.from('a'), Buffer.from('b')])).text(),
      () =>
        [0xe2, 0x82, 0xac].map(function (byte) {
          return this.write(Buffer.of(byte));
        }, new StringDecoder()),
    );
  },
  'a stream class that extends Stream, as those of readable-stream 2 do'() {
    function Objects() {
      this._readableState = { objectMode: true };
      Stream.call(this);
    }
    util.inherits(Objects, Stream);
    return each(() => [new Objects()._readableState.objectMode, new Objects() instanceof Readable]);
  },
  'classes and threads': () =>
    each(
      () => [http.createServer() instanceof https.Server, https.createServer() instanceof http.Server],
      () => [new net.Socket().constructor === net.Socket, new Writable() instanceof Stream],
      () => new (class extends https.Server {})().setTimeout(5).timeout,
      () => [isMainThread, parentPort],
    ),
  'events.errorMonitor'() {
    const seen = [];
    const emitter = new EventEmitter().on(EventEmitter.errorMonitor, ({ name }) => seen.push(name));
    return each(
      () => emitter.emit('error', new RangeError('x')),
      () => emitter.on('error', () => seen.push('handled')).emit('error', new TypeError('x')),
      () => seen,
    );
  },
  util: () =>
    each(
      () => [
        util.format('%s %d %j', 'a', 1, { b: 2 }, [3]),
        util.inspect({ a: new Map([[1, Buffer.of(2)]]), d: new Date(0) }),
      ],
      () => [
        util.isDeepStrictEqual({ a: [1] }, { a: [1] }),
        util.types.isPromise(Promise.resolve()),
        util.types.isDate(1),
      ],
      () => util.promisify((a, done) => done(null, a))(1),
      () => util.promisify((done) => done(new RangeError('x')))(),
      () => util.promisify(setTimeout)(1, 'value'),
      () => new Promise((resolve) => util.callbackify(async () => 2)((...args) => resolve(args))),
      () => [path.join('a', '../b', 'c.ts'), path.parse('/a/b.c'), path.sep, querystring.parse('a=1&a=2&b')],
    ),
  'functions that libraries use if they exist': () =>
    each(
      () => {
        const key = Buffer.of(1, 2, 4, 8);
        const output = Buffer.alloc(8);
        http.websocketMask(Buffer.from('abcdefg'), key, output, 2, 5);
        const masked = [...output];
        http.websocketUnmask(output.subarray(2), key);
        return [masked, output];
      },
      () => ['a', 'a b', '', 1].map(http.isValidHeaderName),
      () => ['a', 'a\n', undefined, 1].map((value) => http.isValidHeaderValue(value)),
      () => ['é', '€'].map(isLatin1),
      () => new net.Socket().setTypeOfService(8).getTypeOfService(),
      () => util.markPromiseAsHandled(Promise.reject(new Error('x'))),
      function named() {
        return util.getCallSites(1).map(({ functionName }) => functionName);
      },
      async () => {
        const branches = ReadableStreamTee(ReadableStream.from([Uint8Array.of(1)]), true);
        const [[a], [b]] = await Promise.all(branches.map((branch) => Array.fromAsync(branch)));
        return [a === b, [...a], [...b]];
      },
      () => {
        using timer = setTimeout(() => assert.fail(), 1);
        process.unref(timer);
        return timer.hasRef();
      },
    ),
  'the default value and the scopes of AsyncLocalStorage'() {
    const storage = new AsyncLocalStorage({ name: 'own', defaultValue: 'usual' });
    const seen = [storage.name, storage.getStore(), storage.exit(() => storage.getStore())];
    {
      using _ = storage.withScope('inner');
      seen.push(storage.getStore());
    }
    return [...seen, storage.getStore()];
  },
  'legacy URLs': () => [
    url.parse('http://a:b@c:1/d?e=1#f', true),
    url.resolve('http://a/b/c?d', '../e'),
    url.format('http://a/b c'),
  ],
  assert: () =>
    each(
      () => assert(1),
      () => assert.ok(0),
      () => assert(false, new RangeError('own')),
      () => assert.equal(1, 2, new RangeError('own')),
      () => assert.strict.equal(1, '1'),
      () => assert.deepStrictEqual({ a: [new Set([1])] }, { a: [new Set([1])] }),
      () => assert.deepStrictEqual([1], [2]),
      () => assert.partialDeepStrictEqual({ a: 1, b: [2] }, { b: [2] }),
      () => assert.partialDeepStrictEqual({ a: 1 }, { a: 2 }),
      () => assert.match('abc', /b/),
      () =>
        (async () => assert(0, 'text'))().catch((error) => [
          error.message,
          error instanceof assert.AssertionError,
        ]),
    ),
  crypto: () =>
    each(
      () =>
        ['md5', 'sha1', 'sha256'].map((name) =>
          crypto.createHash(name).update('é').update(Buffer.of(1)).digest('hex'),
        ),
      () =>
        crypto.createHmac('sha256', Buffer.from('key')).update('00', 'hex').digest().toString('base64url'),
      async () =>
        Buffer.from(await crypto.subtle.digest('SHA-256', new TextEncoder().encode('a'))).toString('hex'),
      () => crypto.createHash('none'),
      () => {
        const [, high, low] = /^(\w{8})-(\w{4})-7\w{3}-[89ab]\w{3}-\w{12}$/.exec(crypto.randomUUIDv7());
        return Math.abs(Date.now() - Number.parseInt(high + low, 16)) < 60_000;
      },
      () => [
        crypto.randomBytes(5).length,
        /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab]/.test(crypto.randomUUID()),
      ],
      () => [crypto.randomInt(3, 4), crypto.randomInt(1), crypto.timingSafeEqual(Buffer.of(1), Buffer.of(1))],
    ),
});
