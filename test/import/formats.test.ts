/** The files of JMeter, Locust and Prometheus, and the reasons for which a file is not used. */
import { expect, test } from 'vitest';
import { Found } from '../../src/import/found.js';
import { FileReader } from '../../src/import/read-file.js';
import { numbersFrom } from '../../src/kernel/collect.js';
import { asOtlp, foundIn, imported } from './imported.js';

const HEADER =
  'timeStamp,elapsed,label,responseCode,responseMessage,threadName,dataType,success,bytes,grpThreads,allThreads,Latency';
const TOTAL = '"Number of samples in transaction : 2, number of failing samples : 0"';
type Step = readonly [at: number, elapsed: number, label: string, message?: string];
const LIST: Step = [0, 400, 'list'];
const ITEM: Step = [400, 600, 'item'];
const BROWSE: Step = [0, 1000, 'browse', TOTAL];

const rowOf = (start: number, thread: number, [at, elapsed, label, message = 'OK']: Step) =>
  `${1.8e12 + start + at},${elapsed},${label},200,${message},users 1-${thread},text,true,900,2,2,1`;

/** Two iterations begin in each of ten seconds. */
const jmeter = (steps: readonly Step[], threads = 2) =>
  [
    HEADER,
    ...numbersFrom(0, 20).flatMap((i) =>
      steps.map((step) => rowOf(1000 * (i >> 1) + 37 * (i % 2), i % threads, step)),
    ),
  ].join('\n');

test.each<[string, Step[], number, number]>([
  ['totals after their requests', [LIST, ITEM, BROWSE], 40, 500],
  ['totals before their requests', [BROWSE, LIST, ITEM], 40, 500],
  [
    'requests that are named after their total',
    [BROWSE, [0, 400, 'browse-0'], [400, 600, 'browse-1']],
    40,
    500,
  ],
  ['redirects', [LIST, [0, 100, 'list-0'], [100, 300, 'list-1'], ITEM], 40, 500],
  ['a message of several lines', [[0, 400, 'list', '"a,""b""\n\nc"'], ITEM], 40, 500],
  ['only totals', [BROWSE], 20, 1000],
  ['a total beside another request', [LIST, [400, 600, 'pay', TOTAL]], 40, 500],
])('JMeter with %s counts the work once', (_, steps, requests, ms) => {
  const { measurements, problems, account } = foundIn(jmeter(steps));
  expect(problems).toEqual([]);
  expect(measurements).toMatchObject([{ requests, mean: ms * 1e6, closed: { clients: 2, think: 0 } }]);
  expect(measurements[0]!.rate).toBeCloseTo(requests / 10, 1);
  expect(account[0]).toContain(`${requests} of ${20 * steps.length}`);
});

test('threads that repeat are a closed loop, and threads that run once are not', () => {
  expect(imported(jmeter([LIST])).tree.clients.users).toMatchObject({
    count: 2,
    arrivals: 'closed(think=600ms)',
    responseSize: '900B',
  });
  expect(foundIn(jmeter([LIST, ITEM], 20)).measurements[0]!.closed).toBeUndefined();
});

test('threads that start throughout the test give a profile', () => {
  const rows = numbersFrom(0, 40).flatMap((thread) =>
    numbersFrom(thread, 40 - thread).map((i) => rowOf(1000 * i + thread, thread, LIST)),
  );
  expect(imported([HEADER, ...rows].join('\n')).tree.clients.users.arrivals).toMatch(/^profile/);
});

test('a failed assertion counts in every dialect of JMeter', () => {
  const text = jmeter([LIST, ITEM]).replace('true', 'false');
  const dated = text.replace(/^\d+/gm, (ms) =>
    new Date(Number(ms)).toISOString().replaceAll('-', '/').replace(/[TZ]/g, ' '),
  );
  const body = text.slice(HEADER.length);
  const xml = body.replace(
    /^(\d+),(\d+),(\w+),200,OK,(.*),text,(\w+).*/gm,
    '<httpSample ts="$1" t="$2"\nlb="$3" tn="$4" s="$5" by="900"><httpSample t="1"/></httpSample>',
  );
  const { measurements } = foundIn(text);
  expect(measurements[0]!.failed).toBe(1);
  for (const each of [
    text.replaceAll(',', ';'),
    text.replaceAll(',', '\t'),
    body,
    `${text}\n${HEADER}`,
    dated,
    `<testResults>${xml}`,
  ])
    expect(foundIn(each)).toMatchObject({ measurements, problems: [] });
});

const STATS = `Type,Name,Request Count,Failure Count,Median Response Time,Average Response Time,Min Response Time,Max Response Time,Average Content Size,Requests/s,Failures/s,50%,90%,99%,100%
GET,/items,6000,60,40,50,8,420,900,20,0.2,40,93,185,420
GET,/unused,0,0,0,0,0,0,0,0,0,N/A,N/A,N/A,N/A
,Aggregated,6000,60,40,50,8,420,900,20,0.2,40,93,185,420`;
const TOTALS = { requests: 6000, rate: 20, failed: 60, mean: 50e6, sizes: { responseSize: '900B' } };

const history = (names: readonly string[]) =>
  [
    'Timestamp,User Count,Type,Name,Requests/s,50%,99%,Total Request Count,Total Median Response Time,Total Average Response Time',
    ...numbersFrom(0, 60).flatMap((i) =>
      names.map((name) => `${1.8e9 + 5 * i},10,,${name},1,7,9,${100 * i},40,50`),
    ),
  ].join('\n');

test('the statistics of Locust give its totals, in the old and the new format', () => {
  const old = STATS.replace('Request Count,Failure Count', '"# requests","# failures"').replace(
    'Aggregated',
    '"Total"',
  );
  const json = {
    num_requests: 6000,
    num_failures: 60,
    start_time: 100,
    last_request_timestamp: 400,
    total_response_time: 3e5,
    total_content_length: 54e5,
    response_times: { 40: 5600, 185: 400 },
  };
  for (const text of [STATS, old, JSON.stringify([json])]) {
    const { measurements } = foundIn(text);
    expect(measurements).toMatchObject([TOTALS]);
    expect(measurements[0]!.quantiles).toContainEqual({ quantile: 0.99, value: 185e6 });
  }
});

test('the history of Locust adds the closed loop to the statistics of the same test', () => {
  const read = (prefix: string) => {
    const found = new Found();
    for (const [file, text] of Object.entries({
      'a_stats.csv': STATS,
      [`${prefix}_stats_history.csv`]: history(['Aggregated']),
    })) {
      const reader = new FileReader(file, found);
      for (const line of text.split('\n')) reader.line(line);
      reader.end();
    }
    return found.measurements;
  };
  expect(read('a')).toMatchObject([{ ...TOTALS, closed: { clients: 10, think: 450e6 } }]);
  expect(read('b')).toHaveLength(2);
});

test('the percentiles of a full history are not taken for those of the test', () => {
  const valuesOf = (...names: string[]) =>
    foundIn(history(names)).measurements[0]!.quantiles.map(({ value }) => value / 1e6);
  expect(valuesOf('Aggregated')).toEqual([7, 9]);
  expect(valuesOf('/items', 'Aggregated')).toEqual([40]);
});

const histogram = (name: string, sum: number, labels = 'a="b"', count = 1000) =>
  `${name}_bucket{le="1",${labels}} ${count / 2}\n${name}_bucket{le="+Inf",${labels}} ${count}\n${name}_sum{${labels}} ${sum}\n${name}_count{${labels}} ${count}\n`;

test.each([
  ['a colon', histogram('llm:request_latency_seconds', 1400)],
  [
    'a quoted name',
    `# TYPE "a.seconds" histogram\n${histogram('a.seconds', 1400).replace(/^(.+)\{/gm, '{"$1",')}`,
  ],
  [
    'the parts of a request',
    histogram('vllm:request_queue_time_seconds', 1, undefined, 1010) +
      histogram('vllm:request_decode_time_seconds', 9) +
      histogram('vllm:e2e_request_latency_seconds', 1400),
  ],
  [
    'both reporters of Istio',
    histogram('istio_request_duration_milliseconds', 2e6, 'reporter="source"') +
      histogram('istio_request_duration_milliseconds', 1.4e6, 'reporter="destination"'),
  ],
])('a scrape with %s gives the latency of whole requests', (_, text) => {
  expect(foundIn(text)).toMatchObject({ problems: [], measurements: [{ requests: 1000, mean: 1.4e9 }] });
});

test.each(['envoy_http_downstream_rq_time', 'envoy_cluster_upstream_rq_time'])(
  '%s is in milliseconds, and is chosen over the lifetimes of connections',
  (name) => {
    const text =
      histogram('envoy_http_downstream_cx_length_ms', 9e6, undefined, 2000) + histogram(name, 19_000);
    expect(foundIn(text).measurements).toMatchObject([{ requests: 1000, mean: 19e6 }]);
  },
);

test('a likelier histogram without a unit is named', () => {
  const { warnings } = foundIn(histogram('gc_pause_seconds', 1) + histogram('http_request_duration', 1));
  expect(warnings).toContainEqual(expect.stringContaining('http_request_duration is more likely'));
});

test('billions of requests give a valid scenario', () => {
  expect(imported(histogram('http_request_duration_seconds', 1e8, undefined, 2e9)).text).toContain(
    'n=2000000000',
  );
});

test('a scrape gives only the sizes that belong to its latency histogram', () => {
  const text =
    histogram('http_request_duration_seconds', 1) +
    histogram('http_response_size_bytes', 5e6) +
    histogram('db_request_size_bytes', 1e6);
  expect(foundIn(text).measurements[0]!.sizes).toEqual({ responseSize: '5kB' });
});

const TRACE = asOtlp([{ service: 'api', kind: 'server', at: 0, ms: 1 }]);

test.each([
  ['no unit', histogram('request_time', 1)],
  ['summaries are not read', '# TYPE a_seconds summary\na_seconds_sum 1'],
  ['counted no requests', histogram('a_seconds', 0, undefined, 0)],
  ['+Inf', 'a_seconds_bucket{le="1"} 5'],
  ['labels and a value', `${histogram('a_seconds', 1)}a_seconds_bucket{le="`],
  ['lack the row Aggregated', STATS.replace(/,Aggregated.*/, '')],
  ['errors in a Locust test', 'Method,Name,Error,Occurrences'],
  ['console output of Locust', '[2026-01-01] Starting\nType Name  # reqs'],
  ['test plan', '<jmeterTestPlan>'],
  ['report of JMeter', 'Label,# Samples,Average'],
  ['expected 12 fields, found 2', `${jmeter([LIST])}\n1800000000000,4`],
  ['success is "WAHR"', jmeter([LIST]).replaceAll('true', 'WAHR')],
  ['1.200 can mean 1.2 or 1200', 'start_ms;latency_ms\n1800000000000;1.200'],
  ['the row is a total', `${jmeter([LIST])}\nTotal,8000,,,,,,,,,,`],
  ['the row has no timeStamp', `${jmeter([LIST])}\n,8000,,,,,,,,,,`],
  ['quote in line 22 is not closed', `${jmeter([LIST])}\n1,2,"a\nb`],
  ['no readable requests', HEADER + '\na,b'.repeat(20)],
  ['grpc_req_duration', '{"metrics":{"data_sent":{},"grpc_req_duration":{}}}'],
  ['Helm template', '{{- if .Values.on }}\napiVersion: v1'],
  ['no kind', 'apiVersion: v1\nspec: {}'],
  ['holds no data', '{"data":[]}'],
  ['UTF-16', 'a\0b\0'],
  ['export of logs', `${TRACE}\n{"resourceLogs":[]}`],
])('what is left out gets the reason "%s"', (reason, text) => {
  const { problems, warnings } = foundIn(text);
  expect([...problems.map((each) => each.reason), ...warnings].join()).toContain(reason);
});

test('traces are read after a line of metrics', () => {
  expect(foundIn(`{"resourceMetrics":[]}\n${TRACE}`).spans.count).toBe(1);
});

test('JMeter writes whole milliseconds, so a point in them separates thousands', () => {
  const text = jmeter([[0, 1200, 'list']]);
  const saved = text.replaceAll(',', ';').replaceAll(';1200;', ';1.200;');
  expect(foundIn(saved)).toMatchObject({ problems: [], measurements: [{ requests: 20, mean: 1200e6 }] });
});

test('a row of totals does not change the mean of JMeter', () => {
  const { measurements } = foundIn(`${jmeter([LIST])}\nTotal,8000,,,,,,,,,,`);
  expect(measurements).toMatchObject([{ requests: 20, mean: 400e6 }]);
});

test('a cell of Locust that is no number is reported, and times may be in milliseconds', () => {
  expect(foundIn(STATS.replaceAll(',50,', ',50 ms,')).problems[0]!.reason).toContain(
    '"50 ms", and not a number',
  );
  const inMilliseconds = history(['Aggregated']).replace(/^\d+/gm, '$&000');
  expect(foundIn(inMilliseconds).measurements[0]!.closed).toEqual({ clients: 10, think: 450e6 });
});

test('a status may have a decimal point, and a column in which nothing succeeds is named', () => {
  expect(foundIn('latency_ms,status\n5,200.0\n6,503.0').measurements[0]!.failed).toBe(1);
  expect(foundIn('latency_ms,success\n5,WAHR\n6,FALSCH').warnings.join()).toContain('the column success');
});

test.each([
  ['code="200"', 'code="503"', 200],
  ['status="2xx"', 'status="5xx"', 200],
  ['rpc_status_code="OK"', 'error_type="UNAVAILABLE",rpc_status_code="UNAVAILABLE"', 200],
  ['grpc_code="OK"', 'grpc_code="DeadlineExceeded"', 200],
  ['rpc_grpc_status_code="0"', 'rpc_grpc_status_code="14"', 200],
  ['response_code="200"', 'response_code="200",grpc_response_status="13"', 200],
  ['a="b"', 'error_type="timeout"', 200],
  ['rpc_status_code="OK"', 'error_type="NOT_FOUND",rpc_status_code="NOT_FOUND"', 0],
  ['exit_code="0"', 'exit_code="2"', undefined],
])('of 800 requests with %s and 200 with %s, %s have failed', (usual, other, failed) => {
  const text = histogram('rpc_seconds', 900, usual, 800) + histogram('rpc_seconds', 200, other, 200);
  expect(foundIn(text).measurements).toMatchObject([{ requests: 1000, failed }]);
});

test.each([
  [
    'its unit in a line of its own',
    `# TYPE "a.duration" histogram\n# UNIT "a.duration" seconds\n${histogram('a.duration', 1400).replace(/^(.+)\{/gm, '{"$1",')}`,
  ],
  [
    'one line',
    '# TYPE a_seconds histogram\na_seconds{a="b"} {count:1000,sum:1.4e3,bucket:[1:500,+Inf:1000]} st@1.6e9\n# EOF',
  ],
])('a histogram with %s is read', (_, text) => {
  const { measurements } = foundIn(histogram('a_seconds', 1400));
  expect(foundIn(text)).toMatchObject({ problems: [], measurements });
});

test.each([
  'a_seconds_bucket{le="+Inf"} 1000\na_seconds_sum 40\na_seconds_count 1000',
  '# TYPE a_seconds histogram\na_seconds {count:1000,sum:40,schema:0,zero_threshold:1e-4,zero_count:1000}',
])('a histogram without buckets gets an exponential tail, as a guess (case %#)', (text) => {
  const { stepsOf, guessed } = imported(text);
  expect(stepsOf('service')).toEqual(['wait measured(exponential(40ms), n=1000)']);
  expect(guessed).toContain('nodes.service.params.operations.0');
});

test.each([
  ['numbers', (value: number): unknown => value],
  ['quoted numbers', String],
])('the machine-readable summary of k6 is read with %s', (_, write) => {
  const metrics = Object.entries({
    http_req_duration: { avg: 21, min: 5, med: 18, max: 90, 'p(90)': 35, p95: 44 },
    http_reqs: { count: 3000 },
    http_req_failed: { matches: 3, total: 3000, rate: 0.001 },
  }).map(([name, values]) => ({ name, values }));
  const text = JSON.stringify({ config: { duration: 60 }, results: { metrics } }, (_, value) =>
    typeof value === 'number' ? write(value) : value,
  );
  const quantiles = [18e6, 35e6, 44e6].map((value) => ({ value }));
  expect(foundIn(text).measurements).toMatchObject([
    { requests: 3000, rate: 50, failed: 3, mean: 21e6, quantiles },
  ]);
});
