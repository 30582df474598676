/** The globals that Node shares with browsers, and dates. */
import { each, suite } from './suite.mjs';

const URL_TEXT = 'http://a.example/b';
const post = (body, init) => new Request(URL_TEXT, { method: 'POST', body, ...init });
const typed = async (message) => [message.headers.get('content-type'), await message.text()];

/** Members that Node has. Those that are not simulated must exist too, so that their use ends the run. */
const MEMBERS = {
  console: 'clear count dirxml groupCollapsed profile profileEnd table timeStamp',
  performance: 'clearMarks clearMeasures eventLoopUtilization getEntriesByName getEntriesByType timerify',
  process: 'execPath getuid getgid setUncaughtExceptionCaptureCallback setSourceMapsEnabled',
  Response: 'error json redirect',
  URL: 'canParse createObjectURL',
};

export const read = suite({
  globals: () => Object.getOwnPropertyNames(globalThis).sort(),
  navigator: () => [navigator.userAgent, process.versions.node.split('.')[0]],
  textStream: () =>
    Promise.all(
      [post('é'), new Response(), new Blob(['é'])].map((each) => Array.fromAsync(each.textStream())),
    ),
  Temporal() {
    const { Now, Instant } = Temporal;
    const zoned = Instant.from('2025-09-28T02:50Z').toZonedDateTimeISO('UTC');
    const values = [
      zoned,
      zoned.toInstant(),
      zoned.toPlainDateTime(),
      zoned.toPlainDate(),
      zoned.toPlainTime(),
    ];
    return each(
      () => [Now.timeZoneId(), Now.zonedDateTimeISO().offset, Now.zonedDateTimeISO('Asia/Tokyo').offset],
      () =>
        [Now.instant(), Now.plainDateTimeISO(), Now.plainDateISO(), Now.plainTimeISO()].map(
          (now) => now.constructor.name,
        ),
      () => values.map((value) => value.toLocaleString()),
      () => zoned.toInstant().toLocaleString('de', { timeZone: 'Asia/Tokyo' }),
      () => Temporal.Duration.from({ hours: 1234 }).toLocaleString(),
      () => new Date(5).toTemporalInstant() instanceof Instant,
      () => Now.plainDateISO('nowhere'),
    );
  },
  members: () =>
    Object.entries(MEMBERS).flatMap(([owner, names]) =>
      names.split(/\s+/).filter((name) => globalThis[owner][name] === undefined),
    ),
  'members of instances': () =>
    Object.entries({
      Request: 'cache credentials destination integrity keepalive mode referrer referrerPolicy',
      Event: 'bubbles cancelable composed defaultPrevented isTrusted',
      TextDecoder: 'encoding fatal ignoreBOM',
    }).map(([name, keys]) =>
      keys.split(' ').map((key) => new globalThis[name](name === 'TextDecoder' ? 'utf8' : URL_TEXT)[key]),
    ),
  Headers() {
    const headers = new Headers([
      ['B', ' 1 '],
      ['a', '2'],
      ['b', '3'],
      ['Set-Cookie', 'x'],
      ['set-cookie', 'y'],
    ]);
    const copy = new Headers(headers);
    copy.set('b', 4);
    copy.delete('A');
    return each(
      () => [
        [...headers],
        [...copy.keys()],
        headers.getSetCookie(),
        headers.get('c'),
        Object.fromEntries(copy),
      ],
      () => [...new Headers({ a: undefined, b: ['x', 'y'], c: '' })],
      () => [...new Headers(new Map([['a', 'é']]))],
      ...[{ 'a b': 1 }, { a: 'x\ny' }, { a: '€' }, [['a']], null].map((init) => () => new Headers(init)),
    );
  },
  Request: () =>
    each(
      ...[
        'text',
        new URLSearchParams({ a: 'b c' }),
        new Blob(['x'], { type: 'A/b' }),
        Buffer.from('é'),
        { a: 1 },
        5,
      ].map((body) => () => typed(post(body))),
      () => ['put', 'Delete', 'PATCH'].map((method) => post(null, { method }).method),
      () => new Request('/relative'),
      () => new Request(URL_TEXT, { body: 'x' }),
      () => post(new Blob(['x']).stream()),
      () => typed(new Request('http://other.example', post('moved'))),
      async () => {
        const first = post('x');
        const clone = first.clone();
        const second = new Request(first, { headers: { a: '1' } });
        return [
          first.bodyUsed,
          await typed(clone),
          await typed(second),
          await each(
            () => first.text(),
            () => first.clone(),
          ),
        ];
      },
    ),
  Response: () =>
    each(
      () => typed(Response.json({ a: [1] }, { status: 201 })),
      () => [
        Response.redirect(URL_TEXT, 307).headers.get('location'),
        new Response().body,
        new Response().type,
      ],
      () => new Response('x', { status: 204 }),
      () => new Response('x', { status: 99 }),
      () => new Response('').json(),
      () => new Response('\ufeff{"a":1}').json(),
      () => new Response(new Uint8Array([0xff, 65]).buffer).text(),
      async () => [
        ...new Uint8Array(await new Response(new Uint16Array([1, 2, 3]).subarray(1)).arrayBuffer()),
      ],
      async () => [...(await new Response(new URLSearchParams('a=1&a=%C3%A9+x')).formData())],
      () => new Response('a=1').formData(),
      async () => {
        const response = new Response('abc');
        const reader = response.body.getReader();
        const before = [response.bodyUsed, await each(() => response.text())];
        return [before, [...(await reader.read()).value], response.bodyUsed];
      },
      async () => {
        const response = new Response('abc');
        await response.body.cancel();
        return [response.bodyUsed, await each(() => response.text())];
      },
      async () => (await new Response('héllo').blob()).slice(1, 3).text(),
    ),
  URL() {
    const url = new URL('../c d?x=1&x=2#h', 'https://u:p@Example.com:443/a/b/');
    url.searchParams.append('y', 'é &');
    url.port = 8;
    return each(
      () => [
        url,
        url.origin,
        url.searchParams.getAll('x'),
        [...url.searchParams],
        url.searchParams.size,
        `${new URL(url)}`,
      ],
      () => [new URLSearchParams(url.searchParams), new URLSearchParams([['a', 1]])].map(String),
      () => [URL.canParse('x'), url.searchParams.getAll('x').constructor === Array],
      () => new URL('x'),
    );
  },
  signals() {
    const seen = [];
    const controller = new AbortController();
    const any = AbortSignal.any([controller.signal, new AbortController().signal]);
    any.onabort = ({ type, target }) => seen.push(['any', type, target === any]);
    controller.signal.addEventListener('abort', () => seen.push('source'), { once: true });
    controller.signal.addEventListener('abort', () => seen.push('removed'), { signal: AbortSignal.abort() });
    controller.abort('why');
    controller.abort('again');
    const { reason } = AbortSignal.abort();
    return each(
      () => [
        seen,
        any.reason,
        reason instanceof DOMException,
        reason.message,
        AbortSignal.any([any]).aborted,
      ],
      () => any.throwIfAborted(),
      () => AbortSignal.abort().throwIfAborted(),
    );
  },
  async streams() {
    const bytes = new TextEncoder().encode('é€😀');
    const source = ReadableStream.from([...bytes].map((byte) => Uint8Array.of(byte)));
    const [a, b] = source.pipeThrough(new TextDecoderStream()).tee();
    const parts = [];
    await a.pipeTo(new WritableStream({ write: (part) => void parts.push(part) }));
    return [
      parts,
      await new Response(b.pipeThrough(new TextEncoderStream())).text(),
      bytes instanceof Uint8Array,
    ];
  },
  text: () =>
    each(
      () => [btoa('é'), atob('6Q=='), new TextDecoder('utf-16le').decode(Uint8Array.of(65, 0))],
      () => atob('*'),
      () => new TextDecoder('utf-8', { fatal: true }).decode(Uint8Array.of(255)),
    ),
  structuredClone() {
    const value = {
      map: new Map([[1, new Set([2n])]]),
      date: new Date(5),
      pattern: /a/g,
      none: undefined,
      zero: -0,
    };
    value.self = value;
    const copy = structuredClone(value);
    class Own extends Error {
      name = 'Own';
    }
    return each(
      () => [
        copy.self === copy,
        copy.map.get(1).has(2n),
        copy.date instanceof Date,
        `${copy.pattern}`,
        Object.keys(copy),
      ],
      () => [Object.is(copy.zero, -0), structuredClone(undefined), structuredClone(NaN)].map(String),
      () => [
        ...structuredClone(Buffer.from('abc').subarray(1)),
        structuredClone(new ArrayBuffer(2)).byteLength,
      ],
      () => [new RangeError('x'), new Own('y')].map((error) => `${structuredClone(error)}`),
      () => structuredClone(new Date(NaN)).getTime(),
      () =>
        structuredClone(
          new (class {
            a = 1;
            toJSON() {
              return 2;
            }
          })(),
        ),
      () => structuredClone({ f() {} }),
    );
  },
  Date() {
    const texts = [
      '2025-03-01',
      '2025-03-01T10:00',
      '2025-03-01 10:00:00',
      '2025-03-01T10:00:00.5+02:00',
      'March 1, 2025',
    ];
    const more = [
      'Sat, 01 Mar 2025 10:00:00 GMT',
      '2025/03/01',
      '1 Mar 2025 10:00 PM',
      '2025-03-01 10:00Z',
      '',
      'x',
    ];
    const date = new Date(2024, 1, 29, 23, 59);
    date.setMonth(12);
    class Own extends Date {}
    return [
      [...texts, ...more].map(Date.parse),
      [
        `${date}`,
        date.toDateString(),
        date.getDay(),
        date.getHours(),
        new Date(date),
        new Date(`${date}`),
        `${new Date(NaN)}`,
      ],
      [
        date.toLocaleString(),
        date.toLocaleTimeString([], { hour: '2-digit' }),
        new Intl.DateTimeFormat().format(date),
      ],
      [
        new Own(0) instanceof Own,
        date.constructor === Date,
        typeof Date(),
        new Date(null),
        (1234.5).toLocaleString(),
      ],
    ];
  },
  powers: () => [2 ** 10, 10 ** 15, 10 ** -2, (-8) ** 3, 4 ** 0.5, String(2n ** 70n)],
});
