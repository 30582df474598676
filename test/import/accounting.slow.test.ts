/** The import loses no span and no time silently. */
import { expect, test } from 'vitest';
import { analyse } from '../../src/import/traces/analyse.js';
import { createStreams } from '../../src/kernel/random.js';
import { effort } from '../support/effort.js';
import {
  asJaeger,
  asOtlp,
  asZipkin,
  FORMATS,
  foundIn,
  imported,
  type Sketch,
  simulate,
  times,
  withMeans,
} from './imported.js';

const NONE = Number.NaN;
const web = (at: number, ms: number, more: Partial<Sketch> = {}): Sketch => ({
  service: 'web',
  at,
  ms,
  ...more,
});
const request = (ms: number, ...below: Sketch[]) => web(0, ms, { kind: 'server', below });
const stock = (at: number, ms: number): Sketch => ({ service: 'stock', kind: 'server', at, ms });
const call = (at: number, ms: number, ...below: Sketch[]) =>
  web(at, ms, { kind: 'client', name: 'call', below });
const query = (at: number, ms: number) =>
  web(at, ms, { kind: 'client', name: 'select', tags: { 'db.system': 'db' } });
const workOf = (trace: Sketch, write = asOtlp) => {
  const { tree, stepsOf } = imported(write(times(30, () => trace)));
  return Object.fromEntries(Object.keys(tree.nodes).map((group) => [group, stepsOf(group)]));
};

test.each(FORMATS)('%s: a span without a duration keeps its children', (_, write) => {
  const trace = request(41, web(1, NONE, { name: 'dispatch', below: [call(2, 30, stock(2.5, 29))] }));
  const { found, stepsOf } = imported(write(times(30, () => trace)), { simulate });
  expect([stepsOf('web'), stepsOf('stock')]).toEqual([['compute 11ms', 'call stock'], ['compute 29ms']]);
  expect(found.comparisons).toEqual([{ name: 'web.get', samples: 30, measured: 41e6, simulated: 41e6 }]);
  expect([found.problems, found.warnings]).toEqual([[], []]);
});

test.each([
  ['a client span without a duration', call(2, NONE, stock(2, 30))],
  ['a server span without a duration', call(2, 30, stock(2, NONE))],
  ['a server below a detail of the call', call(2, 30, web(2, 30, { below: [stock(2, 30)] }))],
  ['a parent that is never exported', web(1, 35, { isLost: true, below: [call(2, 30, stock(2, 30))] })],
  ['a proxy that exports nothing', call(2, 30, { ...stock(2, 30), isLost: true, below: [stock(2, 29.999)] })],
])('%s loses no time', (_, below) => {
  expect(workOf(request(40, below))).toEqual({
    web: ['compute 10ms', 'call stock'],
    stock: ['compute 30ms'],
  });
});

test('a call in the callback of another call is a second call', () => {
  expect(workOf(request(40, { ...query(1, 10), below: [call(12, 20, stock(12, 20))] }))).toEqual({
    web: ['compute 10ms', 'call db', 'call stock'],
    db: ['wait 10ms'],
    stock: ['compute 20ms'],
  });
});

test('work that continues after the response is kept, and is not awaited', () => {
  expect(workOf(request(10, web(9, 80, { name: 'resize' }))).web).toEqual({
    get: ['compute 10ms', { 'first 1 of': ['call web.resize', 'wait 0s'] }],
    resize: ['compute 80ms'],
  });
});

test('a call that only failed requests make is kept', () => {
  const traces = times(40, (i) =>
    i % 10 ? request(9) : { ...request(14, query(9, 5)), tags: { error: true } },
  );
  expect(imported(asOtlp(traces)).stepsOf('web')).toContainEqual({
    'by chance': { '10% of 40': ['call db'] },
  });
});

test('a job with one call keeps its own work, and a load generator is no service', () => {
  expect(workOf(web(0, 90, { below: [query(80, 10)] })).web).toEqual(['compute 80ms', 'call db']);
  expect(Object.keys(workOf(web(0, 30, { below: [call(0, 30, stock(0, 30))] })))).toEqual(['stock']);
});

test('traces without any time are an error', () => {
  for (const ms of [NONE, 0]) expect(() => workOf(request(ms, call(0, ms)), asZipkin)).toThrow('no work');
});

test('each trace has its own sampling rate', () => {
  const sampled = (name: string, share: number) => ({
    ...request(5),
    name,
    tags: { 'sampler.type': 'probabilistic', 'sampler.param': share },
  });
  const { tree, guessed } = imported(
    asJaeger(times(40, (i) => (i % 2 ? sampled('a', 1) : sampled('b', 1 / 9)))),
  );
  expect(tree.clients.users).toMatchObject({
    arrivals: 'constant(50/s)',
    operations: { a: '10%', b: '90%' },
  });
  expect(guessed).toEqual(['expect', 'clients.users.timeout']);
});

test('a large difference in a few traces is a warning and a guess, and a small one is not', () => {
  const traces = asOtlp(times(30, () => request(10)));
  const [near, far] = [9e6, 5e6].map((mean) => imported(traces, { simulate: withMeans(() => mean) }));
  expect([near!.found.warnings.length, far!.found.warnings.length]).toEqual([0, 1]);
  expect(far!.guessed).toEqual(['nodes.web.params.operations.0', ...near!.guessed]);
});

test('spans that are left out are counted by reason', () => {
  const spans = JSON.parse(asZipkin(times(20, (i) => ({ ...request(9, query(1, 5)), isLost: i === 3 }))));
  const cycle = [1, 2].map((id) => ({ ...spans[0], id: `c${id}`, parentId: `c${3 - id}` }));
  const part = { traceId: spans[0].traceId, id: spans[0].id, localEndpoint: spans[0].localEndpoint };
  const { spans: store } = foundIn(
    JSON.stringify([part, ...spans, spans[1], ...cycle, { traceId: 'a1', id: 7 }]),
  );
  expect(store.unreadable).toBe(1);
  expect(analyse(store).spans).toEqual({
    used: 38,
    duplicate: 2,
    incomplete: 1,
    abandoned: 0,
    polling: 0,
    unreachable: 2,
  });
});

test.each(FORMATS)(
  '%s: the counts add up, and the scenario is valid, for random trees of spans',
  (name, write) => {
    const uniform = createStreams(name).named('trees');
    const pick = <T>(...items: T[]) => items[Math.floor(uniform() * items.length)]!;
    const tree = (depth: number, at: number): Sketch => {
      const kind = pick<Sketch['kind']>('server', 'client', 'producer', 'consumer', undefined);
      return {
        service: pick('a', 'a', 'b', 'kafka'),
        ...(kind && { kind }),
        name: pick('get', 'poll', 'pool.connect'),
        at,
        ms: pick(NONE, 0, 1, 10, 50),
        isLost: uniform() < 0.05,
        label: pick('x', 'y'),
        links: pick([], [], ['x']),
        tags: pick(
          {},
          {},
          { error: true },
          { 'kafka.topic': pick('a', 't') },
          { 'messaging.batch.message_count': pick(0, 3) },
        ),
        below: times(depth < 3 ? pick(0, 1, 2, 3) : 0, () => tree(depth + 1, at + pick(0, 1, 20))),
      };
    };
    for (let round = 0; round < effort(3, 60); round++) {
      const { found } = imported(write([request(5), ...times(pick(2, 12), () => tree(0, 0))]));
      const counts = Object.values(analyse(found.spans).spans);
      expect(counts.reduce((sum, count) => sum + count)).toBe(found.spans.count);
    }
  },
);

test('the exports of Jaeger API v3 and lists of Jaeger spans are read, and Zipkin v1 is refused', () => {
  const [{ spans, processes }] = JSON.parse(asJaeger([request(5)])).data;
  const bare = JSON.stringify([{ ...spans[0], process: processes.web }]);
  expect([`{"result":${asOtlp([request(5)])}}`, bare].map((text) => foundIn(text).spans.count)).toEqual([
    1, 1,
  ]);
  expect(foundIn('[{"traceId":"1","id":"1","binaryAnnotations":[]}]').problems).toHaveLength(1);
});
