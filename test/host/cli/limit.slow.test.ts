/** Compares `foretell limit` and `--surviving` with closed forms, for several kinds of design and load. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { beyondText, limitFinding } from '../../../reports/charts/limit-text.js';
import { renderLimit } from '../../../reports/pages/index.js';
import { type LimitResult, limitResult } from '../../../src/analysis/results/limit.js';
import { sizingResult } from '../../../src/analysis/results/sweep.js';
import { loadOf } from '../../../src/experiment/run/load.js';
import { openScenario } from '../../../src/host/files/scenario-file.js';
import { sumOf } from '../../../src/kernel/collect.js';
import { designs } from '../../support/designs.js';
import { effort } from '../../support/effort.js';
import { unmet } from '../../support/reasons.js';

const { write, runCommand } = designs();

function limit(text: string, ...args: string[]) {
  const { json, ...done } = runCommand('limit', text, ...args);
  return { ...limitResult.parse(json), ...done };
}

const station = (params: string, clients: string, duration = '5s', count = 1) => `
duration: ${duration}
warmUp: 1s
network: { latency: 0s }
nodes:
  api: { model: queueing/station, count: ${count}, params: { ${params} } }
clients:
  users: { target: api, operations: { get: 100% }, ${clients} }
`;

/** Expects a limit at most `share` below the true limit. It may be up to 1 % above, because confidence is only 95 %. */
function expectJustBelow(found: number | undefined, truth: number, share: number): void {
  expect(found).toBeLessThanOrEqual(1.01 * truth);
  expect(found).toBeGreaterThanOrEqual((1 - share) * truth);
}

const outcomesOf = ({ stability }: LimitResult) => [
  ...new Set(stability!.trials.map(({ outcome }) => outcome)),
];

/** The spike leaves a backlog, which drains at the spare capacity. `error` is the relative error allowed in its time. */
function expectFluidRecovery({ stability, answer }: LimitResult, capacity: number, error: number): void {
  const { load, trials } = stability!;
  const { kind, size_s, outcome, within_s } = trials[0]!;
  expect([load, kind, outcome]).toEqual([answer!.number, 'spike', expect.stringMatching(/recovers|drains/)]);
  const drain = ((2 * load - capacity) * size_s) / (capacity - load);
  expect(Math.abs(within_s / drain - 1)).toBeLessThan(error);
}

test('M/M/1 sustains mu - ln(10) / t with p90 < t, and drains an overload as the fluid model predicts', async () => {
  const found = limit(
    station('service: exponential(10ms)', 'arrivals: poisson(30/s), timeout: 1min', '60s'),
    '--slo',
    'p90(users) < 100ms',
  );
  // The tolerance is 3 % for the precision of the search, plus 3 % for the error of its estimate.
  expectJustBelow(found.answer?.number, 100 - Math.LN10 / 0.1, 0.06);
  expect(found.resources[0]!.fullAt! / 100).toBeCloseTo(1, 1);
  // The trial is one run. Its 12,600 arrivals and departures give the backlog of 1,040 a standard deviation of 11 %.
  expectFluidRecovery(found, 100, 3 * 0.11);
  expect(found.output).toMatch(/it recovers from a spike to twice the load/);
  const { files } = await renderLimit(found);
  expect(files.get('charts/limit.svg')).toMatch(/(recovers within|drains in).*Utilisation at 7\d\/s/s);
  expect(files.get('report.md')).toContain('**Busiest:**');
});

test('two servers without a queue reject 20 % at one erlang (Erlang B), even if the search starts above that load', () => {
  const text = station(
    'servers: 2, queueLimit: 0, service: 10ms',
    'arrivals: poisson(150/s), balance: random',
    '15s',
  );
  const found = limit(text, '--slo', 'error-rate(users) < 20%');
  expectJustBelow(found.answer?.number, 100, 0.06);
  // At two erlangs, 40 % are refused.
  const { windows, from_s, size_s } = found.stability!.trials[0]!;
  const spike = windows.filter(({ time_s }) => time_s >= from_s && time_s < from_s + size_s);
  expect(sumOf(spike, (each) => each.failed_per_s) / sumOf(spike, (each) => each.offered_per_s)).toBeCloseTo(
    0.4,
    1,
  );
});

test('goodput stays within the capacity, although every request of a spike succeeds in the end', () => {
  const { stability } = limit(
    station('service: 10ms', 'arrivals: constant(50/s), timeout: 60s', '15s'),
    '--slo',
    'mean(users) < 50ms',
  );
  const { windows } = stability!.trials.find(({ kind }) => kind === 'spike')!;
  const highest = (key: 'offered_per_s' | 'good_per_s') => Math.max(...windows.map((each) => each[key]));
  expect(highest('offered_per_s')).toBeGreaterThan(130);
  expect(highest('good_per_s')).toBeCloseTo(100, -1);
});

test('a closed loop sustains (R + Z) / S clients', () => {
  const found = limit(
    station('service: 10ms', 'count: 4, arrivals: closed(think=100ms)'),
    '--slo',
    'mean(users) < 55ms',
  );
  expect(found.load).toMatchObject({ unit: 'count', held: 15 });
  expect(outcomesOf(found)).toEqual(['recovers']);
});

test('without an SLO the limit is below the capacity, and retries turn an overload into a collapse', () => {
  const found = limit(
    station('service: 10ms', 'arrivals: constant(45/s), timeout: 100ms, attempts: 3'),
    '--precision',
    '20%',
  );
  expect(found.notes).toContainEqual(expect.stringContaining('no SLO'));
  expectJustBelow(found.answer?.number, 100, 0.2);
  expect(found.stability!.trials).toMatchObject([
    { outcome: 'collapses', why: expect.stringMatching(/^100 % of the operations of users fail/) },
  ]);
});

test('resources are ranked by the utilisation law', () => {
  const { resources, bottleneck, unevaluated } = limit(
    `
duration: 5s
warmUp: 1s
network: { latency: 0s }
nodes:
  api: { model: service, params: { threads: 20, operations: [ wait 20ms, call db ] }, calls: { db: { limit: pool(5) } } }
  db: { model: service, params: { cores: 1, operations: [ compute 10ms, wait 20ms ] } }
clients:
  users: { target: api, arrivals: constant(20/s), operations: { get: 100% } }
expect: [ p50(users) < 60ms, throughput(users) > 19/s ]
`,
    '--no-advice',
    '--precision',
    '30%',
  );
  expect(resources.map(({ resource, fullAt }) => [resource, Number(fullAt!.toPrecision(2))])).toEqual([
    ['cores', 100],
    ['connections to db', 170],
    ['threads', 400],
  ]);
  expect([resources[0]!.group, bottleneck]).toEqual(['db', undefined]);
  expect(unevaluated).toEqual([expect.stringMatching(/^throughput\(users\) > 19\/s: .*load/)]);
});

const THREE = station('service: 10ms', 'arrivals: poisson(30/s), balance: random, attempts: 2', '20s', 3);
const GONE = ['--slo', 'mean(users) < 15ms', '--surviving', 'crash(api/2)'];

test('--surviving: two of three M/D/1 queues sustain 50/s each, and recover without the third', () => {
  const found = limit(THREE, ...GONE);
  expectJustBelow(found.answer?.number, 100, 0.08);
  expect(found.resources[0]!.utilisation).toBeCloseTo(0.5, 1);
  expect(outcomesOf(found)).toEqual(['recovers']);
  expect(found.rerun).toMatch(/^foretell limit .* --surviving 'crash\(api\/2\)'/);
});

test('with --surviving, size needs one node more than limit --vary finds without the fault', () => {
  const vary = [
    '--vary',
    'nodes.api.count',
    '--runs',
    '5',
    '--set',
    'duration=10s',
    '--set',
    'clients.users.arrivals=poisson(70/s)',
  ];
  expect(sizingResult.parse(runCommand('size', THREE, ...GONE, ...vary).json).answer?.number).toBe(3);
  expect(limit(THREE, ...GONE.slice(0, 2), ...vary)).toMatchObject({
    answer: { number: 2 },
    stability: { load: 70 },
  });
});

test('if no load passes, the finding names the bound that fails at most loads', () => {
  const result = limit(station('service: 10ms', 'arrivals: constant(50/s)'), '--precision', '30%');
  const step = (number: number, observed: string, failsOn = 'cost < $1/month') => {
    const expectation = { ...result.variants[0]!.expectations[0]!, ...unmet(failsOn, observed).expectation };
    return {
      ...result.variants[0]!,
      number,
      verdict: 'fail' as const,
      observed,
      reasons: [{ kind: 'expectation' as const, expectation }],
      expectations: [expectation],
    };
  };
  const steps = [step(4, 'over budget'), step(2, 'over budget'), step(1, 'nothing was checked', 'lag')];
  const none = { ...result, answer: null, deciding: 'cost < $1/month', variants: steps };
  expect(limitFinding(none)).toMatch(/cost < \$1\/month fails at 2 of 3 loads$/);
  expect(beyondText(none)).toBe('2/s fails: over budget');
});

test('a design that sustains no load fails, also with two threads', () => {
  const args = [...GONE, '--set', 'clients.users.attempts=1'];
  const found = limit(THREE, ...args);
  expect(found).toMatchObject({ status: 1, answer: null });
  expect(found.stability).toBeUndefined();
  expect(new Set(found.variants.map(({ verdict }) => verdict))).toEqual(new Set(['fail']));
  expect(limit(THREE, ...args, '--jobs', '2')).toEqual(found);
});

test.runIf(effort(0, 1))(
  'the search terminates for a design that sustains any load, even beyond the default limit on requests in flight',
  () => {
    const text = station('servers: unlimited, service: 500ms', 'arrivals: poisson(7000/s)');
    const found = limit(text, '--slo', 'mean(users) < 1s', '--runs', '2', '--confidence', '70%');
    expect(found).toMatchObject({ status: 0, nextCheaper: null, resources: [] });
    expect(found.output).toContain('sustains at least');
  },
);

test('the stated load is the peak total rate of the open-loop clients, and scaling preserves its shape', async () => {
  const source = openScenario(
    write(`${station('', 'arrivals: profile(0s 10/s, 2s 50/s, 2s 20/s)')}
  jobs: { target: api, arrivals: renewal(exponential(100ms), batch=3) }
  late: { target: api, arrivals: poisson(5/s), from: 4s }
  staff: { target: api, arrivals: closed(think=1s) }`),
  );
  const load = loadOf((await source.load()).scenario)!;
  expect(load.stated).toBe(80);
  expect(load.settingsAt(160).map(({ value }) => value)).toEqual([
    'profile(0s 20/s, 2s 100/s, 2s 40/s)',
    'renewal(exponential(50ms), batch=3)',
    'poisson(10/s)',
  ]);
});

test.each([
  [['--surviving', 'api/1'], 'takes a fault such as crash(api/1)'],
  [['--surviving', 'crash(api/4)'], 'api/1 to api/3'],
  [['--goal', 'smallest'], 'needs --vary'],
  [['--set', 'clients.users.arrivals=trace([1s, 2s])'], 'has no load to scale'],
])('%j is a usage error', (args, message) => {
  expect(runCommand('limit', THREE, ...args)).toMatchObject({
    status: 64,
    output: expect.stringContaining(message),
  });
});

test.runIf(effort(0, 1))(
  'the estimated limit of the order service is 700 to 745/s, the answer is at most 3 % lower, and its threads are the busiest resource',
  () => {
    const found = limit(
      readFileSync(new URL('../../../scenarios/services/orders.yaml', import.meta.url), 'utf8'),
    );
    const estimate = found.crossing!.estimate!;
    expect(estimate).toBeGreaterThanOrEqual(700);
    expect(estimate).toBeLessThanOrEqual(745);
    expect(found.answer!.number).toBeGreaterThanOrEqual(0.97 * estimate);
    expect(found.answer!.number).toBeLessThanOrEqual(estimate);
    expect(found).toMatchObject({ resources: [{ resource: 'threads' }] });
  },
  600_000,
);

test('the initial burst of a rate limit does not count as capacity', () => {
  const text = `
duration: 20s
warmUp: 2s
nodes:
  gate: { model: traffic/gateway, params: { upstream: api, limit: 50, burst: 200 } }
  api: { model: service, params: { operations: [wait 1ms] } }
clients:
  users: { target: gate, arrivals: constant(30/s), operations: { get: 100% } }
expect: [availability(users) > 99%]
`;
  // If the burst counted, runs of 20 s would admit 60/s.
  expectJustBelow(limit(text).answer?.number, 50 / 0.99, 0.05);
});

test('recovery includes a backlog that no expectation depends on', () => {
  const text = `
duration: 20s
nodes:
  db: { model: database, params: { outbox: poll, upstream: jobs, maxBatch: 2, pollEvery: 100ms } }
  jobs: { model: messaging/queue, params: { consumers: worker } }
  worker: { model: service, params: { operations: [wait 1ms] } }
clients:
  users: { target: db, arrivals: constant(12/s), operations: { write: 100% } }
expect: [p50(users) < 100ms]
`;
  const found = limit(text);
  // A poll of two records takes 104 ms. Only 1 % of that capacity is spare, so the time is sensitive.
  expectFluidRecovery(found, 2 / 0.104, 0.3);
});
