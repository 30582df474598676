/** `foretell report` with a scenario file, on a system whose failure modes follow from arithmetic. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { designChapters } from '../../../reports/pages/design.js';
import { failureTable, worstFailureText } from '../../../reports/pages/failure-modes.js';
import { blocksOf } from '../../../reports/pages/page.js';
import { type DesignResult, designResult } from '../../../src/analysis/results/design.js';
import { foretellIn } from '../../support/foretell.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-design-'));
const foretell = foretellIn(folder);
afterAll(() => rmSync(folder, { recursive: true }));

writeFileSync(
  join(folder, 'shop.yaml'),
  `
duration: 60s
nodes:
  api:
    model: service
    count: 2
    price: { node: $50/month }
    params: { cores: 1, operations: [ compute 100ms, call db.write, call tips ] }
    calls: { db: { timeout: 200ms }, tips: { timeout: 50ms, fallback: value(null) } }
  tips: { model: service, params: { operations: [ wait 10ms ] } }
  db: { model: database, count: 2, params: { service: 2ms, failoverAfter: 20s } }
clients:
  users: { target: api, arrivals: poisson(8/s), balance: round-robin, timeout: 2s }
expect: [ "p90(users) < 400ms" ]
`,
);

let design: DesignResult;
beforeAll(() => {
  design = designResult.parse(
    JSON.parse(foretell('report', 'shop.yaml', '--json', '--no-advice', '--jobs', '2').stdout),
  );
}, 300_000);

const mode = (name: string) => design.failureModes.find(({ text }) => text === name)!;

test('without health checks, one of two nodes takes half of the requests with it', () => {
  const { errors, recovery_s, isCritical } = mode('one node of api lost');
  expect(errors.value).toBeCloseTo(0.5, 1);
  expect(Math.abs(recovery_s!.value! - 30)).toBeLessThan(2.5);
  expect(isCritical).toBe(true);
  expect(mode('one node of api lost').error).toBe('connection refused');
});

test('the loss of a primary lasts twice its failover, which restores the SLO', () => {
  const { length_s, errors, recovery_s, isCritical, verdict } = mode('the primary of db lost');
  expect([length_s, verdict, isCritical]).toEqual([40, 'fail', false]);
  expect(errors.value).toBeCloseTo(0.5, 1);
  expect(Math.abs(recovery_s!.value! - 20)).toBeLessThan(2.5);
});

test('a group with a fallback is no hard dependency, and its rows are folded', () => {
  const markdown = readFileSync(join(folder, design.files.markdown!), 'utf8');
  expect(design.failureModes).toHaveLength(11);
  expect(design.failureModes[0]!.kind).toBe('group unreachable');
  // The last requests of the outage succeed after a retransmission.
  expect(markdown).toMatch(/Hard dependencies:\*\* db \(100\s% errors\) and api \(9\d\s% errors\)\./);
  expect(markdown).toMatch(/\*\*Harmless:\*\*.*tips unreachable/);
  expect(markdown).toContain('p90 latency of users below 400 ms');
});

test('an objective that the intact design misses makes no part a single point of failure', () => {
  const objectives = 'expect=["p90(users) < 400ms", "p50(users) < 50ms"]';
  const fault = 'faults=[{ at: 20s, for: 1s, pause: tips }]';
  const options = ['--set', objectives, '--set', fault, '--json', '--no-advice', '--out', 'slow'];
  const slow = designResult.parse(JSON.parse(foretell('report', 'shop.yaml', ...options).stdout));
  const criticalIn = ({ failureModes }: DesignResult) =>
    failureModes.flatMap(({ text, isCritical }) => (isCritical ? text : [])).sort();
  expect([design.missedAnyway, slow.missedAnyway]).toEqual([undefined, ['p50(users) < 50ms']]);
  expect(criticalIn(slow)).toEqual(criticalIn(design));
  expect(readFileSync(join(folder, slow.files.markdown!), 'utf8')).toMatch(
    /Missed without any failure:\*\* p50 latency of users/,
  );
}, 300_000);

test('failures are counted against the rest of the SLO only if there is a rest', () => {
  const all = design.failureModes[0]!.expectations.map(({ text }) => text);
  expect(worstFailureText({ ...design, missedAnyway: ['p50(users) < 50ms'] })).toMatch(
    /The rest of the SLO is missed in \d+ of 11/,
  );
  expect(worstFailureText({ ...design, missedAnyway: all })).toMatch(/missed even without a failure$/);
});

test('the worst failure of the summary is the first row of the table, even below the outage of a whole group', () => {
  const blocks = designChapters(design, { charts: [], assumptions: [] }).flatMap((chapter) => chapter.blocks);
  const { rows } = blocksOf(blocks, 'table').find(({ columns }) => columns[0]!.title === 'Failure')!;
  const first = rows[0]![0]!.text.replace(/ \(.*/, '');
  expect(first).not.toBe(design.failureModes[0]!.text);
  expect(worstFailureText(design)).toContain(`If ${first.replace(/ (\S+)$/, ' is $1')} for`);
});

test('an interrupted search claims neither a headroom nor a bottleneck', () => {
  const { bottleneck: _, ...limit } = design.limit!;
  const stopped = { ...limit, interrupted: true as const, load: { ...limit.load!, held: 8 } };
  const unmeasuredIn = (result: DesignResult) =>
    designChapters(result, { charts: [], assumptions: [] })[0]!.blocks.flatMap((block) =>
      block.kind === 'remark' && block.text.startsWith('Not measured') ? block.label : [],
    );
  expect(unmeasuredIn({ ...design, limit: stopped })).toEqual(['Headroom', 'Bottleneck']);
  expect(unmeasuredIn(design)).toEqual([]);
});

test('the errors of a nearly complete outage do not look like an availability', () => {
  const errors = { value: 0.999954, ciLow: 0.99991, ciHigh: 0.99999 };
  const table = JSON.stringify(failureTable([{ ...mode('db unreachable'), errors }], design));
  expect([table.includes('> 99.9'), table.includes('99.99')]).toEqual([true, false]);
});

test('the capacity chart names its bounds in words', () => {
  const chart = readFileSync(join(folder, 'out/report/charts/limit.svg'), 'utf8');
  expect(chart).toContain('p90 latency of users');
  expect(chart).not.toContain('p90(users)');
});

test('without clients, a scheduler is a single point of failure because its work stops', () => {
  writeFileSync(
    join(folder, 'jobs.yaml'),
    `
nodes:
  cron: { model: service, params: { schedule: { tick: 1s }, operations: { tick: [ repeat 3: [ publish jobs ] ] } } }
  jobs: { model: queue, params: { consumers: workers } }
  workers: { model: service, count: 2, params: { threads: 2, operations: [ wait 100ms ] } }
expect: [ "lag(workers) < 5s" ]
`,
  );
  const { failureModes } = designResult.parse(
    JSON.parse(foretell('report', 'jobs.yaml', '--json', '--runs', '3', '--out', 'jobs').stdout),
  );
  const [cron, workers] = ['cron', 'workers'].map(
    (group) => failureModes.find(({ kind, of }) => kind === 'node lost' && of === group)!,
  );
  expect(cron!.goodput!.value).toBeLessThan(0.05);
  expect([cron!.isCritical, workers!.isCritical]).toEqual([true, false]);
  expect(readFileSync(join(folder, 'jobs/report.md'), 'utf8')).toMatch(/Lag of workers.*Work done/);
});

test('the command of a row repeats its verdict, and with as many runs its result', () => {
  const { replay, verdict, runs, expectations, period } = mode('db unreachable');
  const args = replay.match(/'[^']*'|\S+/g)!.map((word) => word.replaceAll("'", ''));
  const resultWith = (...more: string[]) =>
    JSON.parse(foretell(...args.slice(1), ...more, '--json', '--no-advice', '--no-report').stdout);
  // A row has at least three runs for the intervals of its effects, whereas `run` stops at a clear failure.
  expect(resultWith().verdict).toBe(verdict);
  const replayed = resultWith('--runs', String(runs));
  expect([replayed.period, replayed.expectations]).toEqual([period, expectations]);
});

test('the capacity curve goes from a light load to beyond the 20/s of two cores', () => {
  const curve = design.limit!.curve!;
  expect(curve.length).toBeGreaterThanOrEqual(8);
  expect(curve[0]!.number).toBeLessThan(5);
  expect(curve.at(-1)!.number).toBeGreaterThan(20);
  for (const { number, rows } of curve)
    expect(rows.find(({ of }) => of === 'api cores')!.value).toBeCloseTo(Math.min(1, number / 20), 1);
});

test('a design that just misses its SLO gets a point of the curve at the planned load, and a printed remedy', () => {
  writeFileSync(
    join(folder, 'full.yaml'),
    `
nodes: { api: { model: service, params: { cores: 1, operations: [ compute 10ms ] } } }
clients: { users: { target: api, arrivals: constant(102/s) } }
expect: [ "p99(users) < 100ms" ]`,
  );
  const advising = foretellIn(folder, { ...process.env, FORETELL_NO_ADVICE: undefined });
  const { stdout } = advising('report', 'full.yaml', '--out', 'full');
  expect(stdout).toContain('--set nodes.api.params.cores=2');
  const { limit } = designResult.parse(JSON.parse(readFileSync(join(folder, 'full/result.json'), 'utf8')));
  expect(limit!.answer!.number).toBeGreaterThan(96);
  expect(limit!.curve!.map(({ number }) => number)).toContain(102);
});

test('size measures the cost on both sides of its answer, but only for a report', () => {
  const size = (...more: string[]) =>
    JSON.parse(
      foretell('size', 'shop.yaml', '--vary', 'nodes.api.count=1..3', '--json', '--no-advice', ...more)
        .stdout,
    );
  const [drawn, plain] = [[], ['--no-report']].map((more) => size(...more));
  expect(drawn.variants).toEqual(plain.variants);
  expect(plain.curve).toBeUndefined();
  const curve: NonNullable<DesignResult['limit']>['curve'] = drawn.curve;
  expect(curve!.map(({ rows }) => Math.round(rows.find(({ metric }) => metric === 'cost')!.value!))).toEqual([
    50, 100, 150, 200,
  ]);
});

test('after the time limit, the document names what is missing', () => {
  const { status, stdout } = foretell(
    'report',
    'shop.yaml',
    '--json',
    '--for',
    '3s',
    '--runs',
    '200',
    '--out',
    'part',
  );
  expect(status).toBe(2);
  expect(designResult.parse(JSON.parse(stdout)).missing).toContain('db unreachable');
  expect(readFileSync(join(folder, 'part/report.md'), 'utf8')).toMatch(
    /These parts are missing: .*db unreachable/,
  );
});
