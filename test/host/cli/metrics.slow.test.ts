/** Metrics other than the latency of clients, in every command that takes a bound. */
import { expect, test } from 'vitest';
import { chooseSweepCharts } from '../../../reports/charts/index.js';
import { renderSweep } from '../../../reports/pages/index.js';
import { limitResult } from '../../../src/analysis/results/limit.js';
import { result } from '../../../src/analysis/results/result.js';
import { comparisonResult, sizingResult, sweepResult } from '../../../src/analysis/results/sweep.js';
import { designs } from '../../support/designs.js';

const { ask, report } = designs();

/** Each worker completes 10 jobs a second. */
const queue = (rate: number, ...expected: string[]) => `
duration: 10s
network: { latency: 0s }
nodes:
  jobs: { model: messaging/queue, params: { consumers: worker } }
  worker: { model: service, count: 2, params: { threads: 1, operations: [ compute 100ms ] } }
clients:
  users: { target: jobs, arrivals: constant(${rate}/s), operations: { job: 100% } }
expect: ${JSON.stringify(expected)}
`;

/** Followers lag by the latency of their link, so reads from them are stale. */
const replicas = (rest: string) => `
duration: 2s
nodes:
  db: { model: replication/leader-follower, count: 2, params: { replication: async, reads: any } }
network: { latency: 1ms, links: [ { from: db, to: db, latency: 50ms } ] }
clients:
  users: { target: db, balance: random, arrivals: closed(think=5ms), keys: uniform(1) }
${rest}
`;

const FEW = ['--runs', '5', '--confidence', '80%'];
const WORKERS = ['--vary', 'nodes.worker.count=1..8', ...FEW];

function size(text: string, ...args: string[]) {
  const { json, ...done } = ask('size', text, ...args);
  return { ...sizingResult.parse(json), ...done };
}

test('every bound has a metric and a row, and only a failing expectation has a reason', () => {
  const bounds = [
    'lag(worker) < 50ms',
    'p90(jobs.done) < 1s',
    'p95(users) < 1s',
    'availability(users) > 50%',
  ];
  const { expectations, rows } = result.parse(
    ask('run', queue(15, ...bounds, 'no-duplicates(worker)'), '--runs', '3').json,
  );
  expect(expectations[0]).toMatchObject({
    reason: expect.stringContaining('longest lag 101 ms'),
    metric: { name: 'lag(worker)', unit: 'ms', better: 'lower', bound: 50, maximum: true },
  });
  // The broker takes 1 ms to store a message.
  expect(expectations.map(({ metric }) => metric && Math.round(metric.value!))).toEqual([
    101,
    101,
    1,
    1,
    undefined,
  ]);
  expect(expectations[3]!.metric).toMatchObject({ better: 'higher', row: { metric: 'availability' } });
  expect(expectations.filter(({ reason }) => reason !== undefined)).toHaveLength(1);
  for (const { metric } of expectations.slice(0, 4)) {
    const { row, value, ciLow, ciHigh, population } = metric!;
    expect(ciLow).not.toBeNull();
    expect(population).toBeGreaterThan(400);
    expect(rows).toContainEqual(expect.objectContaining({ ...row, value, ciLow, ciHigh }));
  }
});

test.each([
  'lag(worker) < 500ms',
  'p90(jobs.done) < 300ms',
  'mean(jobs.done) < 200ms',
  'max(jobs.done) < 500ms',
])('size: 45 jobs a second of 100 ms need five workers for %s', (bound) => {
  const found = size(queue(45, bound), ...WORKERS);
  expect(found).toMatchObject({ slo: bound, answer: { number: 5, ciLow: expect.any(Number) } });
  expect(found.nextCheaper).toMatchObject({ number: 4, verdict: 'fail' });
  expect(found.answer!.resource).toBe('worker threads');
  expect(found.answer!.load).toBeCloseTo(0.9, 1);
});

test('size: the bounds of the file apply beside --slo', () => {
  const found = size(queue(45, 'lag(worker) < 500ms'), ...WORKERS, '--slo', 'p50(users) < 1s');
  expect(found).toMatchObject({ answer: { number: 5 }, expected: ['lag(worker) < 500ms'] });
});

test('size: a candidate that violates a correctness expectation fails', () => {
  const args = ['--vary', 'nodes.db.count=1..3', '--goal', 'largest', '--slo', 'p50(users) < 1s', ...FEW];
  expect(size(replicas(''), ...args).answer?.number).toBe(3);
  const found = size(replicas('expect: [ read-your-writes(users) ]'), ...args);
  expect(found.answer?.number).toBe(1);
  expect(found.said).toContain('2, the next larger, fails: read-your-writes(users): ');
});

test('size: the answer names an expectation that has no verdict', () => {
  const { said } = size(
    queue(45, 'lag(worker) < 500ms', 'recovers(users) within 1s', 'p50(users) > 1s'),
    ...WORKERS,
  );
  expect(said).toContain('Not evaluated: p50(users) > 1s: it describes the design');
  expect(said).toContain('Not evaluated: recovers(users) within 1s: no fault');
});

test('size needs a bound', () => {
  expect(ask('size', queue(45, 'no-duplicates(worker)'), ...WORKERS).status).toBe(64);
  expect(ask('size', queue(45), ...WORKERS, '--slo', 'no-duplicates(worker)').status).toBe(64);
});

test('limit: two workers hold 20 jobs a second, and recover when the backlog has drained', () => {
  const text = queue(12, 'p50(users) < 1s', 'lag(worker) < 300ms');
  const { answer, overloads } = limitResult.parse(ask('limit', text, ...FEW, '--precision', '10%').json);
  expect(answer!.number).toBeGreaterThanOrEqual(18);
  expect(answer!.number).toBeLessThanOrEqual(20.4);
  const { load, usual, from_s, to_s, after, within_s } = overloads[1]!;
  const drain = ((load - 20) * (to_s - from_s)) / (20 - usual);
  expect(after).toBe('recovers');
  expect(within_s).toBeGreaterThan(0.95 * drain);
  expect(within_s).toBeLessThan(2 * drain);
});

test('limit keeps the history for a correctness expectation', () => {
  const text = replicas('expect: [ p50(users) < 1s, read-your-writes(users) ]');
  const { said, status } = ask('limit', text, ...FEW);
  expect(status).toBe(1);
  expect(said).toContain('fails: read-your-writes(users): ');
});

test.each([
  ['1s', /Answer - lag\(worker\) < 1s passes in A and fails in B\. .* B fails: lag\(worker\) < 1s: /],
  ['1min', /Answer - .*B, worker count 1, has the higher lag\(worker\)/],
])('compare leads with the bound that differs (%s)', (bound, headline) => {
  const text = queue(15, 'p50(users) < 1s', `lag(worker) < ${bound}`);
  const { said, json } = ask('compare', text, '--set', 'nodes.worker.count=1', '--runs', '3');
  expect(said).toMatch(headline);
  expect(
    comparisonResult.parse(json).rows.find(({ metric }) => metric === 'lag(worker)')?.pairs,
  ).toHaveLength(3);
});

test('compare leads with a correctness expectation that differs', () => {
  const text = replicas('expect: [ p50(users) < 1s, read-your-writes(users) ]');
  const { said } = ask('compare', text, '--set', 'nodes.db.count=1', '--runs', '2');
  expect(said).toContain('Answer - read-your-writes(users) fails in A and passes in B');
});

test.each(['nodes.worker.count=1,2,3', 'clients.users.arrivals=constant(30/s),poisson(1/s),constant(2/s)'])(
  'sweep leads with the bound that fails, over %s',
  async (swept) => {
    const text = queue(15, 'p50(users) < 1s', 'lag(worker) < 1s');
    const { said, json } = ask('sweep', text, '--set', swept, '--runs', '2');
    expect(said).toContain('Answer - lag(worker) < 1s holds at 2 of 3 points');
    const sweep = sweepResult.parse(json);
    expect(chooseSweepCharts(sweep, undefined, []).drawn[0]!.name).toBe('expectation');
    expect((await renderSweep(sweep)).files.get('charts/expectation.svg')).toContain('lag(worker) (ms)');
  },
);

test('--sensitivity ranks by the bound that fails', () => {
  const text = queue(15, 'p50(users) < 1s', 'lag(worker) < 50ms');
  const { sensitivity } = result.parse(ask('run', text, '--sensitivity', '--runs', '2').json);
  expect(sensitivity).toMatchObject({ figure: 'lag(worker)', unit: 'ms', base: { value: 101 } });
  expect(sensitivity!.guesses[0]!.path).toBe('nodes.worker.count');
});

test.each([
  ['lag(worker) < 50ms', 'backlog'],
  ['p90(jobs.done) < 50ms', 'expectation'],
  ['availability(users) < 50%', 'throughput'],
])('the first chart of a run that fails %s is %s', (bound, chart) => {
  const charts = report(queue(15, 'p50(users) < 1s', bound)).split('## Charts')[1]!;
  expect(/charts\/([\w-]+)\.svg/.exec(charts)![1]).toBe(chart);
});

test('a witness stands under its own expectation', () => {
  const sections = report(replicas('expect: [ p50(users) < 1ms ]\njudge: [ read-your-writes(users) ]')).split(
    '\n## ',
  );
  const shown = (title: string) =>
    sections.find((each) => each.startsWith(title))!.includes('No order of these');
  expect(shown('What went wrong: p50(users)')).toBe(false);
  expect(shown('What was violated: read-your-writes(users)')).toBe(true);
});

test('size: a few values without a miss do not prove a hit ratio', () => {
  const cached = `
duration: 2s
warmUp: 1s
nodes:
  cache: { model: caching/cache, params: { store: db } }
  db: { model: service }
clients:
  users: { target: cache, arrivals: constant(50/s), keys: uniform(1), operations: { read: 100% } }
faults: [ { at: 1s, pause: db, for: 1ms } ]
`;
  const verdictOf = (bound: string) =>
    size(cached, '--vary', 'nodes.db.count=1..2', '--slo', `mean(cache.hit) > ${bound}`, ...FEW).status;
  expect([verdictOf('90%'), verdictOf('99.99%')]).toEqual([0, 2]);
});
