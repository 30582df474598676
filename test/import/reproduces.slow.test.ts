/** A run of an imported scenario agrees with the traces, and the import says what differs if it does not. */
import { expect, test } from 'vitest';
import { asOtlp, imported, type Sketch, simulate, times } from './imported.js';
import { CROWD, historyOf, ONE_FAST_RESPONSE, SLOW_TAIL } from './summaries.js';

const call = (at: number, ms: number, error = false): Sketch => ({
  service: 'api',
  kind: 'client',
  at,
  ms,
  tags: { 'db.system': 'db', ...(error && { error }) },
});

function request(below: readonly Sketch[], error = false): Sketch {
  const ms = 1 + Math.max(...below.map(({ at, ms }) => at + ms));
  return { service: 'api', kind: 'server', at: 0, ms, below, tags: error ? { error } : {} };
}

/** Makes calls of these durations with a pool of workers. */
function pooled(durations: readonly number[], workers: number): Sketch {
  const free = Array<number>(workers).fill(1);
  return request(
    durations.map((ms) => {
      const at = free.sort((a, b) => a - b)[0]!;
      free[0] = at + ms + 0.05;
      return call(at, ms);
    }),
  );
}

const durationsOf = (trace: number, count: number) =>
  Array.from({ length: count }, (_, i) => 40 + ((7 * trace + 13 * i * i) % 21));
const differencesIn = ({ found }: ReturnType<typeof imported>) =>
  found.warnings.filter((warning) => warning.startsWith('The imported scenario'));
/** Runs a scenario that differs from the imported one. */
const changed = (from: string | RegExp, to: string) => ({
  simulate: (text: string) => simulate(text.replace(from, to)),
});
const keywordsOf = (traces: readonly Sketch[]) => Object.keys(imported(asOtlp(traces)).stepsOf('api')[1]);

/** Two of five calls fail once. Their retries succeed. */
const RETRIED = asOtlp(
  times(20, (trace) =>
    request(
      [true, false, false, true, false, false, false].map((error, i) =>
        call(10 * i, error ? 4 : 5 + ((trace + i) % 5), error),
      ),
    ),
  ),
);

test('requests whose retries all succeeded hardly ever fail, and the attempts are a guess', () => {
  const result = imported(RETRIED, { simulate });
  const { part, count } = simulate(result.text)!.of({ target: 'api' })!.failures!;
  expect(part / count).toBeLessThan(0.01);
  expect(result.guessed).toContain('nodes.api.calls.db.attempts');
  expect(differencesIn(result)).toEqual([]);
  expect(result.found.agreeing).toEqual(['error rate', 'percentiles', 'calls per request']);
});

test('a call that gave up shows the limit of the attempts', () => {
  const traces = times(20, (i) => request([call(0, 5, true), call(6, 5 + i, i < 10)], i < 10));
  const { tree, guessed } = imported(asOtlp(traces));
  expect(tree.nodes.api.calls.db.attempts).toBe(2);
  expect(guessed).not.toContain('nodes.api.calls.db.attempts');
});

test('an error rate that the traces rule out is a warning and a guess', () => {
  const result = imported(RETRIED, { simulate, attempts: ['api.db=2'] });
  expect(differencesIn(result)).toContainEqual(
    expect.stringMatching(/api\.get an error rate of 3\d\.\d %, but 0/),
  );
  expect(result.guessed).toContain('nodes.api.params.operations.0');
  expect(result.found.agreeing).not.toContain('error rate');
});

const plain = (count: number) => asOtlp(times(count, () => request([call(0, 9)])));

test.each([
  ['an error rate', 'wait 9ms', 'wait 9ms\n        - fail 5%', 'an error rate of'],
  ['a tail', 'wait 9ms', 'wait mixture(95% 8ms, 5% 28ms)', 'a p99 of 29'],
])('%s that few traces cannot show is a difference only with many', (_, from, to, text) => {
  const [few, many] = [15, 600].map((count) => differencesIn(imported(plain(count), changed(from, to))));
  expect([few, many]).toEqual([[], [expect.stringContaining(text)]]);
});

test('a median that differs is reported although the mean agrees', () => {
  const result = imported(plain(60), changed('wait 9ms', 'wait mixture(80% 1ms, 20% 41ms)'));
  expect(differencesIn(result)).toEqual([expect.stringMatching(/a p50 of 2\.0\d ms and a p99 of 42/)]);
});

test('calls that differ are reported although the latency agrees', () => {
  const result = imported(plain(20), changed('- call db', '- parallel: [ call db, call db ]'));
  expect(differencesIn(result)).toEqual([expect.stringMatching(/api 2(\.00)? calls to db per request/)]);
});

test('a load test is compared too', () => {
  const rows = Array.from({ length: 200 }, (_, i) => `${100 * i + 0.5},20,${i % 5 ? 200 : 500}`);
  const result = imported(
    ['start_ms,latency_ms,status', ...rows].join('\n'),
    changed(/fail 20%/g, 'fail 1%'),
  );
  expect(differencesIn(result)).toEqual([expect.stringContaining('but 20.0 % was measured')]);
});

test.each([
  [9, 3],
  [20, 2],
  [5, 4],
])('%i calls by %i workers keep their limit and their latency', (calls, workers) => {
  const { stepsOf, found } = imported(asOtlp(times(15, (i) => pooled(durationsOf(i, calls), workers))), {
    simulate,
  });
  expect(stepsOf('api')[1]).toEqual({ [`parallel(limit=${workers})`]: Array(calls).fill('call db') });
  expect(found.comparisons[0]!.simulated! / found.comparisons[0]!.measured).toBeCloseTo(1, 1);
});

test('a pool limits only the requests that have more calls than it has workers', () => {
  const { text } = imported(asOtlp(times(20, (i) => pooled(durationsOf(i, i % 2 ? 2 : 7), 3))));
  expect(text.match(/parallel.*?:/g)!.sort()).toEqual(['parallel(limit=3):', 'parallel:']);
});

test('calls that all overlap, or of which only two do, are no pool', () => {
  expect(keywordsOf(times(15, (i) => pooled(durationsOf(i, 9), 9)))).toEqual(['parallel']);
  const starts = [0, 0, 10, 20, 30, 40, 50, 60];
  expect(keywordsOf(times(15, () => request(starts.map((at) => call(at, 9)))))).toEqual(['repeat 8']);
});

test.each([
  ['one fast response', ONE_FAST_RESPONSE],
  ['a slow tail', SLOW_TAIL],
  ['more users than a short run has requests', CROWD],
])('a load test with %s reproduces itself, without a failure', (_, statistics) => {
  let errors: number | undefined;
  const result = imported(historyOf(statistics), {
    simulate(text) {
      const simulation = simulate(text);
      errors = simulation?.of({ target: 'service' })?.failures?.part;
      return simulation;
    },
  });
  const { simulated, measured } = result.found.comparisons[0]!;
  expect([differencesIn(result), errors]).toEqual([[], 0]);
  expect(result.found.agreeing).toEqual(['error rate', 'percentiles']);
  expect(Math.abs(simulated! / measured - 1)).toBeLessThan(0.1);
});

test('the unknown threads of a load test are enough for its rate', () => {
  const boundWith = (count: number) => {
    const { scenario } = imported(historyOf(SLOW_TAIL), { count: [`service=${count}`] });
    const watch = scenario.unstated!.find(({ path }) => path.at(-1) === 'threads')!.watch;
    return watch?.kind === 'fact' && watch.unfavourable;
  };
  // 10 requests per second take 6 s each.
  expect([1, 4, 100].map(boundWith)).toEqual([60, 15, 1]);
});

test('slow traced requests at a high rate do not count as errors', () => {
  const traces = asOtlp(times(40, () => ({ service: 'api', kind: 'server', at: 0, ms: 40_000 })));
  const result = imported(traces, { simulate, sampling: 0.05, cores: ['api=unlimited'] });
  expect(differencesIn(result)).toEqual([]);
  expect(result.found.comparisons[0]!.simulated! / 40e9).toBeCloseTo(1, 2);
});
