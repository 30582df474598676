import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseScenario } from '../../src/host/builtin.js';
import { readMeasurements } from '../../src/host/files/measurements.js';
import { Draft } from '../../src/import/draft.js';
import { Found } from '../../src/import/found.js';
import { applyLoadTests } from '../../src/import/load-tests/apply.js';
import { applyManifests } from '../../src/import/manifests.js';
import { FileReader } from '../../src/import/read-file.js';
import { models } from '../support/small-scenario.js';
import { MANIFESTS } from './imported.js';

const pathOf = (name: string) => new URL(`data/${name}`, import.meta.url).pathname;
const measured = async (name: string) => (await readMeasurements([pathOf(name)])).measurements[0]!;
const SUMMARY = readFileSync(pathOf('k6-summary.txt'), 'utf8');

function read(...texts: string[]): Found {
  const found = new Found();
  for (const [i, text] of texts.entries()) {
    const reader = new FileReader(`file-${i}`, found);
    for (const line of text.split('\n')) reader.line(line);
    reader.end();
  }
  return found;
}

/** Returns the scenario that the files give, after checking that it is valid. */
function imported(found: Found): string {
  const draft = new Draft();
  draft.set(['name'], 'test');
  draft.set(['duration'], '1min');
  applyManifests(draft, found);
  applyLoadTests(draft, found);
  const text = draft.text();
  const released = text.replace(/# (\S+-rollout:)/, '$1').replace(/# (versions:.*)\n(.*)/, '\n$2\n    $1');
  for (const each of [text, released])
    expect(parseScenario(each, { file: 'test.yaml', models })).not.toHaveProperty('problems');
  return text;
}

const summaryWith = (metrics: object) =>
  read(JSON.stringify({ metrics: { ...JSON.parse(SUMMARY).metrics, ...metrics } }));

test('the summary and the points of one k6 run agree', async () => {
  const summary = await measured('k6-summary.txt');
  const csv = await measured('k6.csv.gz');
  for (const each of [summary, csv]) {
    expect(each).toMatchObject({ requests: 1351, failed: 1, spacing: 'constant', includesFailures: true });
    expect(each.rate).toBeCloseTo(30, 0);
    expect(each.mean! / 1e6).toBeCloseTo(46.215, 2);
    expect(each.quantiles.find(({ quantile }) => quantile === 0.5)!.value / 1e6).toBeCloseTo(32.34, 1);
  }
  const metrics = Object.entries(JSON.parse(SUMMARY).metrics).map(([name, values]) => [name, { values }]);
  expect(summaryWith(Object.fromEntries(metrics)).measurements[0]).toEqual({ ...summary, source: 'file-0' });
});

test('start times show whether arrivals were even or random', async () => {
  expect((await measured('k6.jsonl.gz')).spacing).toBe('constant');
  expect((await measured('requests.csv.gz')).spacing).toBe('poisson');
});

test.each([
  [{ dropped_iterations: { count: 49 } }, 'dropped 49 of 1,400'],
  [{ checks: { passes: 80, fails: 20 } }, '20 of 100 checks failed'],
  [{ http_req_blocked: { avg: 400 } }, 'http_req_blocked'],
  [{ vus: { value: 41, max: 50 } }, 'gracefulStop'],
  [{ vus: { value: 1, max: 1 } }, 'closed loop'],
  [{ http_req_duration: { med: 30, max: 1000.6 } }, 'looks like a timeout'],
  [{ http_req_duration: { med: 30, max: 4321 } }, 'real rate may be higher'],
])('k6 with %j gives a warning that a clean run does not', (metrics, warning) => {
  expect(summaryWith(metrics).warnings.join()).toContain(warning);
  expect(summaryWith({}).warnings.join()).not.toContain(warning);
});

test('the points of k6 show failed checks and the wait for connections', () => {
  const points = [0, 1, 2, 3, 4].flatMap((i) =>
    Object.entries({ http_req_duration: 20, http_req_blocked: 400, checks: Math.sign(i) }).map(
      ([metric, value]) =>
        JSON.stringify({ type: 'Point', metric, data: { time: `2026-01-01T00:00:0${i}Z`, value } }),
    ),
  );
  expect(read(points.join('\n')).warnings.join()).toMatch(/1 of 5 checks failed.*waited 400 ms/);
});

test('JMeter threads of one name are several users only if their requests overlap', () => {
  const closedOf = (rows: (i: number) => number[][]) => {
    const lines = Array.from({ length: 200 }, (_, i) =>
      rows(i).map(([at, ms]) => `${1.8e12 + at!},${ms},a,t,1`),
    );
    return read(['timeStamp,elapsed,label,threadName,allThreads', ...lines.flat()].join('\n'))
      .measurements[0]!.closed!;
  };
  const two = closedOf((i) => [
    [200 * i, 100],
    [200 * i + 30, 100],
  ]);
  expect(two.clients).toBe(2);
  expect(two.think / 1e6).toBeCloseTo(100, 0);
  // These times are the ends of the requests.
  expect(
    closedOf((i) => [
      [200 * i + 150, 150],
      [200 * i + 200, 10],
    ]).clients,
  ).toBe(1);
});

const RAMP = {
  http_req_duration: { avg: 500, min: 20, med: 350, max: 4000, 'p(90)': 1100 },
  http_reqs: { count: 30_000, rate: 100 },
  iterations: { count: 30_000 },
  iteration_duration: { avg: 1500 },
  vus: { value: 2, min: 1, max: 300 },
  vus_max: { max: 300 },
};

test.each([
  ['a ramp from 1 to 300 users', {}, 'profile(0s 0.667/s, 300s 200/s)'],
  ['a ramp that holds its peak', { vus: { min: 0, max: 200 } }, 'profile(0s 0/s, 150s 133/s, 300s 133/s)'],
  ['users that vary by chance', { vus: { min: 130, max: 175 } }, 'constant(100/s)'],
])('a k6 summary of %s gives arrivals with its mean rate', (_, metrics, arrivals) => {
  const found = summaryWith({ ...RAMP, ...metrics });
  expect(parse(imported(found)).clients.users.arrivals).toBe(arrivals);
  expect(found.warnings.some((each) => each.includes('load changed'))).toBe(arrivals.startsWith('profile'));
});

test('start times that become denser give a rising profile', () => {
  // The rate is 10 requests per second for each second of the test.
  const rows = Array.from({ length: 2000 }, (_, i) => `${Math.sqrt(i / 5)},5`);
  const found = read(['start_s,latency_ms', ...rows].join('\n'));
  for (const { seconds, rate } of found.measurements[0]!.profile!.slice(1, -1))
    expect(Math.abs(rate - 10 * seconds)).toBeLessThan(1);
  expect(parse(imported(found)).clients.users.arrivals).toMatch(/^profile/);
});

test('an HdrHistogram log decodes to the values that the library prints', async () => {
  for (const name of ['hdrhistogram-js.hlog', 'hdrhistogram-percentiles-us.txt']) {
    const { requests, mean, quantiles } = await measured(name);
    expect(requests).toBe(5000);
    expect(mean! / 1e6).toBeCloseTo(40.19, 2);
    expect(quantiles[2]!.value / 1e6).toBeCloseTo(20.35, 1);
  }
});

const scrape = (at: number, [fast, all, sum]: number[]) =>
  [`_bucket{code="200",le="0.1"} ${fast}`, `_bucket{code="200",le="+Inf"} ${all}`, `_sum{code="200"} ${sum}`]
    .map((rest) => `http_request_duration_seconds${rest} ${1.7e12 + at * 1000}`)
    .join('\n');

test('two scrapes give their difference, and a restart is reported', () => {
  const first = scrape(0, [100, 1000, 500]);
  const second = scrape(10, [1000, 2000, 550]);
  for (const found of [read(first, second), read(`${first}\n${second}`)])
    expect(found.measurements).toMatchObject([
      { requests: 1000, rate: 100, mean: 50e6, quantiles: [{ quantile: 0.9, value: 100e6 }] },
    ]);
  expect(read(second, first).problems[0]!.reason).toContain('restarted');
});

test('a load test alone gives a valid scenario with even arrivals and an unknown capacity', () => {
  expect(imported(read(SUMMARY))).toMatch(
    /unknown:\s+- nodes.service.params.threads[\s\S]*constant\(30\/s\)/,
  );
  expect(imported(summaryWith({ vus: { value: 1, max: 1 } }))).toContain('closed(think=');
});

test('manifests give a valid scenario with their settings and without their secrets', () => {
  const found = read(MANIFESTS);
  const text = imported(found);
  for (const part of [
    'count: 3',
    'requests: { cpu: 250m }',
    'limits: { cpu: 1500m }',
    'maxReplicas: 9',
    'preStop: 7s',
    'minReady: 5s',
  ])
    expect(text).toContain(part);
  expect(text).not.toContain('SECRET');
  expect(text).toMatch(/params.cores.*count\s+guess: 3\s.*leaves out memory/s);
  expect(found.problems).toMatchObject([{ line: 27, reason: 'the YAML is invalid' }]);
  expect(imported(read(MANIFESTS, SUMMARY))).toContain('target: shop-api');
});

test.each([
  ['api', 3],
  ['billing', undefined],
])('a traced group %s gets the replicas only if a label matches', (group, count) => {
  const found = read(MANIFESTS);
  const draft = new Draft();
  found.spans.count = 1;
  draft.set(['nodes', group], { model: 'service' });
  applyManifests(draft, found);
  expect(draft.get(['nodes', group, 'count'])).toBe(count);
  expect(found.warnings.join().includes('match no service')).toBe(count === undefined);
});

test.each([
  ['0', 'containers: expected the type array'],
  ['[null]', 'containers.0: expected the type object'],
  ['[{ resources: { limits: { cpu: [SECRET] } } }]', 'limits.cpu: expected a number or a string'],
])('a Deployment whose containers are %s is reported and ignored', (containers, reason) => {
  const found = read(
    `apiVersion: v1\n---\nkind: Deployment\nspec: { template: { spec: { containers: ${containers} } } }`,
  );
  expect(found.problems).toEqual([{ file: 'file-0', line: 3, reason: expect.stringContaining(reason) }]);
  expect(found.manifests).toEqual([]);
});

test('null in a manifest is an absent value', () => {
  const found = read('apiVersion: v1\nkind: Deployment\nspec: { replicas: 2, strategy: null }');
  expect(imported(found)).toContain('count: 2');
});

test('a no-break space does not make another thread of JMeter', () => {
  const rows = ['a 1', 'a\u00a01', 'a 1'].map((thread, i) => `${1.8e12 + 200 * i},100,a,${thread}`);
  const closedOf = (text: string) =>
    read(`timeStamp,elapsed,label,threadName\n${text}`).measurements[0]!.closed;
  expect(closedOf(rows.join('\n'))).toEqual(closedOf(rows.join('\n').replace('\u00a0', ' ')));
  expect(closedOf(rows.join('\n'))).toMatchObject({ clients: 1 });
});
