/** The import finds the structure and the times of small traces whose content is known. */
import { expect, test } from 'vitest';
import {
  asJaeger,
  asOtlp,
  asZipkin,
  FORMATS,
  foundIn,
  imported,
  type Sketch,
  times,
  withMeans,
} from './imported.js';

/** A call from `api` whose server span begins 1 ms after its client span, on a clock that is ahead by `skew`. */
const call = (service: string, at: number, ms: number, more: Partial<Sketch> = {}, skew = 0): Sketch => ({
  service: 'api',
  kind: 'client',
  name: `to ${service}`,
  at,
  ms: ms + 2,
  below: [{ service, kind: 'server', at: at + 1 + skew, ms, ...more }],
});
const query = (at: number, ms: number, tags = {}): Sketch => ({
  service: 'api',
  kind: 'client',
  name: 'select',
  at,
  ms,
  tags: { 'db.system': 'mysql', 'db.statement': 'SELECT secret', ...tags },
});
const request = (ms: number, below: readonly Sketch[], more: Partial<Sketch> = {}): Sketch => ({
  service: 'api',
  kind: 'server',
  at: 0,
  ms,
  below,
  ...more,
});

const SHOP = times(40, (i) =>
  request(i % 4 === 0 ? 33 : 25, [
    call('stock', 3, 10, {}, 5000),
    call('prices', 3, 20),
    ...(i % 4 === 0 ? [query(25, 8)] : []),
  ]),
);

test.each(FORMATS)(
  '%s gives parallel calls, a branch, self times and the rate, despite clock skew',
  (_, write) => {
    const { stepsOf, tree, text, found } = imported(write(SHOP));
    expect(found.problems).toEqual([]);
    expect(stepsOf('api')).toEqual([
      'compute 3ms',
      { parallel: ['call stock', 'call prices'] },
      { 'by chance': { '25% of 40': ['call mysql'] } },
    ]);
    expect(['stock', 'prices', 'mysql'].map(stepsOf)).toEqual([
      ['compute 10ms'],
      ['compute 20ms'],
      ['wait 8ms'],
    ]);
    expect(tree.network.links[0]).toEqual({ from: 'api', to: 'stock', latency: '1ms' });
    expect(tree.clients.users.arrivals).toBe('constant(10/s)');
    expect(text).not.toContain('secret');
  },
);

test('a sequence inside a parallel branch, and a repeated call, are kept', () => {
  const calls = [
    call('a', 1, 4),
    call('b', 7, 4),
    call('c', 1, 10),
    query(13, 2),
    query(15, 2),
    query(17, 2),
  ];
  expect(imported(asOtlp(times(5, () => request(19, calls)))).stepsOf('api')).toEqual([
    'compute 1ms',
    { parallel: [['call a', 'call b'], 'call c'] },
    { 'repeat 3': ['call mysql'] },
  ]);
});

test('calls that exclude each other become branches of one step', () => {
  const traces = times(100, (i) => request(10, [call(i % 4 === 0 ? 'a' : 'b', 1, 7)]));
  expect(imported(asOtlp(traces)).stepsOf('api')[1]).toEqual({
    'by chance': [{ '75% of 100': ['call b'] }, { '25% of 100': ['call a'] }],
  });
});

test('a retry is a policy, and a span that a timeout cut short is not a sample', () => {
  const timedOut = { ...call('pay', 1, 49), ms: 50, tags: { error: true } };
  const traces = times(40, (i) =>
    i % 10 === 0 ? request(83, [timedOut, call('pay', 71, 10)]) : request(13, [call('pay', 1, 10)]),
  );
  const { tree, stepsOf, text } = imported(asOtlp(traces));
  expect(tree.nodes.api.calls.pay).toEqual({ timeout: '50ms', attempts: 3, backoff: 'constant(20ms)' });
  expect(stepsOf('api')).toEqual(['compute 1ms', 'call pay']);
  expect(text).toMatch(/mean 10\.0 ms.* 4 more cut short/);
});

test('an error is charged to the service in which it began, and a 404 is none', () => {
  const traces = times(20, (i) => {
    const tags = i === 0 ? { error: true } : i === 1 ? { error: true, 'http.status_code': 404 } : {};
    return request(13, [{ ...call('pay', 1, 10, { tags }), tags }], { tags });
  });
  const { stepsOf } = imported(asOtlp(traces));
  expect([stepsOf('api'), stepsOf('pay')]).toEqual([
    ['compute 1ms', 'call pay'],
    ['compute 10ms', 'fail 5% of 20'],
  ]);
});

test('the wait for a pool is not work, and the pool is listed until it is given', () => {
  const traces = asOtlp(
    times(20, (i) => request(9 + i, [{ ...query(1, i), name: 'pg-pool.connect' }, query(1 + i, 8)])),
  );
  const { stepsOf, scenario } = imported(traces);
  expect([stepsOf('api'), stepsOf('mysql')]).toEqual([['compute 1ms', 'call mysql'], ['wait 8ms']]);
  expect(scenario.unknown).toEqual(['nodes.api.params.cores', 'nodes.api.calls.mysql.limit']);
  expect(imported(traces, { pool: ['api.mysql=2'], cores: ['api=1'] }).scenario.unknown).toBeUndefined();
  expect(() => imported(traces, { pool: ['api.mysq=2'] })).toThrow('did you mean api.mysql?');
});

test('work that overlaps on one core without slowing down is waiting', () => {
  const traces = asOtlp(times(60, (i) => request(150, [], { at: i % 2 === 0 ? 0 : -90 })));
  expect([1, 4].map((cores) => imported(traces, { cores: [`api=${cores}`] }).stepsOf('api'))).toEqual([
    ['wait 150ms'],
    ['compute 150ms'],
  ]);
});

test('work that overlaps only with the calls of other requests is CPU time, as in an event loop', () => {
  const traces = asOtlp(times(60, () => request(120, [query(80, 40)])));
  expect(imported(traces, { cores: ['api=1'] }).stepsOf('api')).toEqual(['compute 80ms', 'call mysql']);
});

test('lost spans change neither the calls nor the services, and cause a warning', () => {
  const traces = times(40, (i) =>
    request(13, [call('pay', 1, 10, { isLost: i % 10 === 1 })], { isLost: i === 7 }),
  );
  const { tree, stepsOf, found } = imported(asOtlp(traces));
  expect(Object.keys(tree.nodes)).toEqual(['api', 'pay']);
  expect([stepsOf('api'), stepsOf('pay')]).toEqual([['compute 1ms', 'call pay'], ['compute 10ms']]);
  expect(found.warnings).toEqual([expect.stringContaining('1 trace (2.50 %) lacked a parent span')]);
});

test('sampling multiplies the rate', () => {
  const tags = { 'sampler.type': 'probabilistic', 'sampler.param': 0.1 };
  const traces = asJaeger(times(30, () => request(5, [], { tags })));
  expect(
    [undefined, 0.5].map((sampling) => imported(traces, { sampling }).tree.clients.users.arrivals),
  ).toEqual(['constant(100/s)', 'constant(20/s)']);
});

test('a recursive call becomes a wait', () => {
  const stepsWith = (below: Sketch) => imported(asOtlp([request(12, [below])])).stepsOf('api');
  expect(stepsWith(call('api', 2, 5))).toEqual([
    'compute 5ms',
    { 'by chance': { '50% of 2': ['wait 7ms'] } },
  ]);
});

test('latency that the steps do not explain becomes a wait, and too much latency a warning', () => {
  const traces = asOtlp(times(100, () => request(10, [])));
  const [low, right, high] = [7e6, 9.5e6, 13e6].map((mean) =>
    imported(traces, { simulate: withMeans(() => mean) }),
  );
  expect([low, right, high].map((each) => each!.stepsOf('api'))).toEqual([
    ['compute 10ms', 'wait 3ms'],
    ['compute 10ms'],
    ['compute 10ms'],
  ]);
  expect([low, right, high].map((each) => each!.found.warnings.length)).toEqual([1, 0, 1]);
});

test('a fast failure is decided before the rest of the work and the calls', () => {
  const traces = times(40, (i) =>
    i % 10 === 0 ? request(5, [], { tags: { error: true } }) : request(68, [query(60, 8)]),
  );
  expect(imported(asOtlp(traces)).stepsOf('api')).toEqual([
    'compute 5ms',
    'fail 10% of 40',
    'compute 55ms',
    'call mysql',
  ]);
});

test('ids in names are merged, and a lost parent does not make a service an entry', () => {
  const traces = times(80, (i) => {
    const name = `GET /users/u${100 + i}/orders`;
    return request(13, [{ ...call('orders', 1, 10, { name }), name, isLost: i === 3 }], { name });
  });
  const { tree } = imported(asJaeger(traces));
  expect(Object.keys(tree.nodes)).toEqual(['api', 'orders']);
  expect(Object.values(tree.clients)).toMatchObject([{ operations: { 'get-users-id-orders': '100%' } }]);
});

test('many rare names are merged and not copied', () => {
  const traces = times(80, (i) => request(5, [], { name: i < 40 ? 'home' : `profile/${'x'.repeat(i)}` }));
  expect(imported(asOtlp(traces)).tree.clients.users.operations).toEqual({
    home: '50%',
    miscellaneous: '50%',
  });
});

test('spans whose parents are never exported are roots', () => {
  const traces = times(20, () => request(9, [request(5, [])], { service: 'proxy', isLost: true }));
  expect(imported(asOtlp(traces)).stepsOf('api')).toEqual(['compute 5ms']);
});

test('a broken line is reported, and the other lines are read', () => {
  const lines = asOtlp(SHOP).split('\n');
  for (const broken of [0, 2]) {
    const { problems, spans } = foundIn(lines.with(broken, lines[broken]!.slice(0, 45)).join('\n'));
    expect(problems).toEqual([{ file: 'file1', line: broken + 1, reason: 'the JSON is cut off' }]);
    expect(spans.traces.size).toBe(39);
  }
});

test('the beginning of a damaged document is kept', () => {
  const lines = asJaeger(SHOP).split('\n');
  const middle = lines.findIndex((line) => line.includes('"a20"'));
  const { problems, spans } = foundIn(lines.with(middle, '<html>').join('\n'), 'hello');
  expect(problems).toEqual([
    { file: 'file1', line: middle + 1, reason: 'the JSON is invalid from here on' },
    { file: 'file2', line: undefined, reason: expect.stringContaining('the format is none of OTLP JSON') },
  ]);
  expect(spans.traces.size).toBe(20);
});

test.each([asOtlp, asJaeger, asZipkin])('a span whose service name is a number is reported', (write) => {
  const found = foundIn(write([request(5, [])]).replace(/("serviceName": ?|"stringValue":)"api"/, '$1 7'));
  expect(found.problems).toMatchObject([{ reason: 'the name of a span or of its service is not a string' }]);
  expect(found.spans.count).toBe(0);
});
