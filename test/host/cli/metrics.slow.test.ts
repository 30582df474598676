/** Every command that accepts a bound also supports metrics other than client latency. */

import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { remedyText } from '../../../reports/advice-text.js';
import { chooseSweepCharts } from '../../../reports/charts/index.js';
import { MAXIMUM_REPORTED } from '../../../reports/charts/text.js';
import { composeComparison } from '../../../reports/pages/comparison-page.js';
import { renderComparison, renderSweep } from '../../../reports/pages/index.js';
import { limitResult } from '../../../src/analysis/results/limit.js';
import { result } from '../../../src/analysis/results/result.js';
import { comparisonResult, sizingResult, sweepResult } from '../../../src/analysis/results/sweep.js';
import { advised } from '../../support/advice.js';
import { leadOf } from '../../support/blocks.js';
import { designs } from '../../support/designs.js';

const { runCommand, report, write } = designs();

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

/** Matches the reason of a verdict for an expectation that fails. */
const failing = (text: string) =>
  expect.objectContaining({ expectation: expect.objectContaining({ text, verdict: 'fail' }) });

function size(text: string, ...args: string[]) {
  const { json, ...done } = runCommand('size', text, ...args);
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
    runCommand('run', queue(15, ...bounds, 'no-duplicates(worker)'), '--runs', '3').json,
  );
  expect(expectations[0]).toMatchObject({
    reason: { explanation: expect.stringContaining('longest lag 101 ms') },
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
  expect(found.answer!.resource).toBe('jobs consumer slots');
  expect(found.answer!.load).toBeCloseTo(0.9, 1);
});

test('size: the offered load includes the backlog of a queue in front of the bottleneck', () => {
  const { variants: steps, output } = size(
    queue(45, 'lag(worker) < 500ms'),
    '--vary',
    'nodes.worker.count=1..5',
    ...FEW,
  );
  expect(steps.find(({ number }) => number === 1)!.load).toBeCloseTo(4.5, 0);
  expect(output).toContain('Offered');
});

test.each(['500ms', '1min'])('size shows the bound that a growing backlog affects (%s)', (bound) => {
  const found = size(queue(45, 'p50(users) < 1s', `lag(worker) < ${bound}`), ...WORKERS);
  expect(found).toMatchObject({ deciding: `lag(worker) < ${bound}`, nextCheaper: { missing: 'growing' } });
  expect(found.output).toContain(MAXIMUM_REPORTED);
});

/** A scenario with 100 operations per run. Its runs cannot be lengthened, because that would dilute the fault. */
const paused = (bound: string) => `
duration: 2s
nodes:
  api: { model: service, params: { threads: 4, operations: [ wait 1ms ] } }
clients:
  users: { target: api, arrivals: constant(50/s), operations: { get: 100% } }
faults: [ { at: 1s, pause: api, for: 1ms } ]
expect: [ ${bound} ]
`;
const ADVICE = /Next: 5 runs have too few operations to decide [^-]* use --runs (\d+)/;

test.each(['availability(users) > 99.9%', 'p99.9(users) < 1s'])(
  'size with a timed fault says how many runs %s needs',
  (bound) => {
    const withRuns = (runs: string) => size(paused(bound), '--vary', 'nodes.api.count=1..2', '--runs', runs);
    const few = withRuns('5');
    expect(few.answer).toBeNull();
    const enough = withRuns(ADVICE.exec(few.output)![1]!);
    expect(enough.answer?.number).toBe(1);
    expect(enough.output).not.toContain('too few operations to decide');
  },
);

test('limit with a timed fault says how many runs are needed', () => {
  const text = paused('availability(users) > 99.999%');
  expect(runCommand('limit', text, '--vary', 'nodes.api.count=1..2', '--runs', '5').output).toMatch(ADVICE);
});

test('limit: a load at which no operation arrives does not fail', () => {
  const text = paused('availability(users) > 99.99%').replace('constant(50/s)', 'poisson(5/s)');
  const { output, status, json } = runCommand(
    'limit',
    text,
    '--runs',
    '5',
    '--set',
    'nodes.api.params.threads=1',
  );
  const empty = limitResult.parse(json).variants.filter(({ observed }) => observed.includes('no operation'));
  expect(new Set(empty.map(({ verdict }) => verdict))).toEqual(new Set(['inconclusive']));
  expect(output).toContain('runs are needed');
  expect(status).toBe(2);
});

test('a percentile of a measure says how many values it needs', () => {
  const observedOf = (rate: number) =>
    result.parse(runCommand('run', queue(rate, 'p95(jobs.done) < 1s'), '--runs', '1').json).expectations[0]!;
  expect(observedOf(9)).toMatchObject({
    verdict: 'inconclusive',
    metric: { value: null, population: 89 },
    observed: expect.stringMatching(/too few .*\(89\) .*p95.* needs 100/),
  });
  expect(observedOf(11).verdict).toBe('pass');
});

/** Compares a file that expects `p90(jobs.done) < 300ms` with another one. */
function compareWith(other: string) {
  const file = `${write(other)}.other.yaml`;
  writeFileSync(file, other);
  const { json, ...done } = runCommand('compare', queue(15, 'p90(jobs.done) < 300ms'), file, '--runs', '3');
  return { ...comparisonResult.parse(json), ...done };
}

test('compare checks both designs against a bound on a measure that only one states', () => {
  const slower = queue(15, 'p50(users) < 1s').replace('compute 100ms', 'compute 400ms');
  const { output, a, b, rows, status } = compareWith(slower.replace('count: 2', 'count: 8'));
  const bound = 'p90(jobs.done) < 300ms';
  const verdicts = [a, b].map(
    ({ expectations }) => expectations!.find(({ text }) => text === bound)?.verdict,
  );
  expect([verdicts, b.borrowed]).toEqual([['pass', 'fail'], [bound]]);
  const row = rows.find(({ metric }) => metric === 'p90(jobs.done)')!;
  expect([row.verdict, row.pairs.length]).toEqual(['higher', 3]);
  expect(output).toContain('not among the expectations');
  expect(output).not.toContain('Not evaluated');
  expect([b.verdict, status]).toEqual(['pass', 0]);
});

test('compare does not check a design against a measure that it does not record', () => {
  const { output, b } = compareWith(paused('p50(users) < 1s'));
  expect(b.expectations?.map(({ text }) => text)).toEqual(['p50(users) < 1s']);
  expect(output).not.toContain('fails in B');
  expect(output).toMatch(/Not evaluated for B.*: p90\(jobs\.done\) < 300ms/);
});

test.each(['p50(users) < 1s', 'max(users) < 9s'])(
  'compare checks a borrowed bound in a design that has a fault and expects %s',
  (own) => {
    const { b } = compareWith(`${queue(15, own)}faults: [ { at: 4s, for: 3s, pause: worker } ]`);
    expect(b.expectations!.at(-1)).toMatchObject({ text: 'p90(jobs.done) < 300ms', verdict: 'fail' });
  },
);

test('size: the bounds of the file apply in addition to --slo', () => {
  const found = size(queue(45, 'lag(worker) < 500ms'), ...WORKERS, '--slo', 'p50(users) < 1s');
  expect(found).toMatchObject({ answer: { number: 5 }, expected: ['lag(worker) < 500ms'] });
});

test('size: a candidate that violates a correctness expectation fails', () => {
  const args = ['--vary', 'nodes.db.count=1..3', '--goal', 'largest', '--slo', 'p50(users) < 1s', ...FEW];
  expect(size(replicas(''), ...args).answer?.number).toBe(3);
  const found = size(replicas('expect: [ read-your-writes(users) ]'), ...args);
  expect(found.answer?.number).toBe(1);
  expect(found.nextCheaper).toMatchObject({ number: 2, reasons: [failing('read-your-writes(users)')] });
});

test('size: the answer lists the expectations that were not evaluated', () => {
  const { output, unevaluated } = size(
    queue(45, 'lag(worker) < 500ms', 'recovers(users) within 1s', 'p50(users) > 1s'),
    ...WORKERS,
  );
  expect(unevaluated!.toSorted()).toEqual([
    expect.stringMatching(/^p50\(users\) > 1s: .*better design/),
    expect.stringMatching(/^recovers\(users\) within 1s: .*no fault/),
  ]);
  for (const text of unevaluated!) expect(output).toContain(`Not evaluated: ${text}`);
});

test('size needs a bound', () => {
  expect(runCommand('size', queue(45, 'no-duplicates(worker)'), ...WORKERS).status).toBe(64);
  expect(runCommand('size', queue(45), ...WORKERS, '--slo', 'no-duplicates(worker)').status).toBe(64);
});

test('limit: two workers sustain 20 jobs a second, and recover when the backlog has drained', () => {
  const text = queue(12, 'p50(users) < 1s', 'lag(worker) < 300ms');
  const { answer, stability } = limitResult.parse(
    runCommand('limit', text, ...FEW, '--precision', '10%').json,
  );
  expect(answer!.number).toBeGreaterThanOrEqual(18);
  expect(answer!.number).toBeLessThanOrEqual(20.4);
  const { load, trials } = stability!;
  const { size_s, outcome, within_s } = trials[0]!;
  const drain = ((2 * load - 20) * size_s) / (20 - load);
  expect(['recovers', 'drains']).toContain(outcome);
  expect(within_s).toBeGreaterThan(0.95 * drain);
  expect(within_s).toBeLessThan(2 * drain);
});

test('limit keeps the history for a correctness expectation', () => {
  const text = replicas('expect: [ p50(users) < 1s, read-your-writes(users) ]');
  const { json, status } = runCommand('limit', text, ...FEW);
  expect(status).toBe(1);
  expect(limitResult.parse(json).variants.at(-1)!.reasons).toContainEqual(failing('read-your-writes(users)'));
});

test.each([
  ['1s', /Answer: lag\(worker\) < 1s passes in A and fails in B\. .* B fails: lag\(worker\) < 1s: /],
  ['1min', /Answer: .*B, worker count 1, has the higher lag\(worker\)/],
])('compare leads with the bound that differs (%s)', (bound, headline) => {
  const text = queue(15, 'p50(users) < 1s', `lag(worker) < ${bound}`);
  const { output, json } = runCommand('compare', text, '--set', 'nodes.worker.count=1', '--runs', '3');
  expect(output).toMatch(headline);
  expect(
    comparisonResult.parse(json).rows.find(({ metric }) => metric === 'lag(worker)')?.pairs,
  ).toHaveLength(3);
});

test('compare leads with a correctness expectation that differs', () => {
  const text = replicas('expect: [ p50(users) < 1s, read-your-writes(users) ]');
  const { output } = runCommand('compare', text, '--set', 'nodes.db.count=1', '--runs', '2');
  expect(output).toContain('Answer: read-your-writes(users) fails in A and passes in B');
});

test.each(['nodes.worker.count=1,2,3', 'clients.users.arrivals=constant(30/s),poisson(1/s),constant(2/s)'])(
  'sweep leads with the bound that fails, over %s',
  async (swept) => {
    const text = queue(15, 'p50(users) < 1s', 'lag(worker) < 1s');
    const { output, json } = runCommand('sweep', text, '--set', swept, '--runs', '2');
    expect(output).toMatch(
      /^FAIL design [^✗]*(lag\(worker\) < 1s fails at 1 of 3 points: at [\w ]+ (1|30\/s)\.|“constant\(30\/s\)” fails lag\(worker\) < 1s)/,
    );
    const sweep = sweepResult.parse(json);
    expect(chooseSweepCharts(sweep, undefined, []).drawn[0]!.name).toBe('expectation');
    const chart = (await renderSweep(sweep)).files.get('charts/expectation.svg');
    expect(chart).toMatch(/>lag\(worker\)( \(s\)(, log scale)?)?</);
  },
);

test('--sensitivity ranks by the bound that fails', () => {
  const text = queue(15, 'p50(users) < 1s', 'lag(worker) < 50ms');
  const { sensitivity } = result.parse(runCommand('run', text, '--sensitivity', '--runs', '2').json);
  expect(sensitivity).toMatchObject({ metric: { name: 'lag(worker)', unit: 'ms' }, bound: 50, savings: [] });
  expect(sensitivity!.gains[0]!.set).toEqual({ 'nodes.worker.params.operations.0': 'compute 50ms' });
});

test.each(['lag(worker) < 50ms', 'p90(jobs.done) < 50ms', 'availability(users) < 50%'])(
  'the first chart of a run that fails %s is the dashboard',
  (bound) => {
    report(queue(15, 'p50(users) < 1s', bound));
    const page = readFileSync(join(dirname(write('')), 'out/design/latest/report.html'), 'utf8');
    expect(/<figure id="([\w-]+)"/.exec(page)![1]).toBe('dashboard');
    expect(page.split('<figure id="dashboard"')).toHaveLength(2);
  },
);

test('the dashboard shows the bound on the lag, and its title says whether the lag is above it', () => {
  const chartOf = (bound: string) => {
    report(queue(15, `lag(worker) < ${bound}`));
    return readFileSync(join(dirname(write('')), 'out/design/latest/charts/dashboard.svg'), 'utf8');
  };
  const failing = chartOf('50ms');
  const holding = chartOf('150ms');
  expect(failing).toContain('>lag(worker) &lt; 50ms<');
  expect(failing).toContain('above the bound');
  expect(holding).toContain('>lag(worker) &lt; 150ms<');
  expect(holding).not.toContain('above the bound');
});

test('compare gives a design that passes the floor of seeds, and suggests --runs after a single one', () => {
  const compare = (...args: string[]) =>
    runCommand(
      'compare',
      queue(15, 'lag(worker) < 700ms').replace(/^runs: .*$/m, ''),
      '--set',
      'nodes.worker.count=1',
      ...args,
    );
  const stepsOf = (json: unknown) =>
    leadOf(composeComparison(comparisonResult.parse(json), { charts: [], missing: [] }))
      .steps.map(({ text }) => text)
      .join();
  const { json } = compare();
  expect(comparisonResult.parse(json).seeds.length).toBeGreaterThanOrEqual(10);
  expect(stepsOf(json)).toBe('');
  expect(stepsOf(compare('--runs', '1').json)).toContain('--runs 3 or more');
});

test('the chart of a comparison shows the bound', async () => {
  const { json } = runCommand('compare', queue(15, 'lag(worker) < 700ms'), '--set', 'nodes.worker.count=1');
  const chart = (await renderComparison(comparisonResult.parse(json))).files.get('charts/comparison.svg');
  expect(chart).toContain('bound &lt; 700 ms');
  expect(chart).toContain('stroke-dasharray');
});

test('a counterexample is printed under the expectation that it violates', () => {
  const sections = report(
    replicas('expect: [ p50(users) < 1ms ]\nobserve: [ read-your-writes(users) ]'),
  ).split('\n## ');
  const shown = (title: string) =>
    sections.find((each) => each.startsWith(title))!.includes('No order of these');
  expect(shown('Failure: p50(users)')).toBe(false);
  expect(shown('Observed violation: read-your-writes(users)')).toBe(true);
});

test('size: a small sample without a miss does not prove a high hit ratio', () => {
  const cached = `
duration: 2s
warmUp: 1s
nodes:
  cache: { model: caching/cache, params: { upstream: db } }
  db: { model: service }
clients:
  users: { target: cache, arrivals: constant(50/s), keys: uniform(1), operations: { read: 100% } }
faults: [ { at: 1s, pause: db, for: 1ms } ]
`;
  const verdictOf = (bound: string) =>
    size(cached, '--vary', 'nodes.db.count=1..2', '--slo', `mean(cache.hit) > ${bound}`, ...FEW).status;
  expect([verdictOf('90%'), verdictOf('99.99%')]).toEqual([0, 2]);
});

/** With a prefetch of 1, the burst takes 15 s, so messages still wait when the run ends. The searches are unaffected. */
const BURST = `
duration: 10s
nodes:
  jobs: { model: messaging/queue, params: { consumers: worker, prefetch: 1 } }
  worker: { model: service, params: { operations: [ wait 500ms ] } }
  search: { model: service, params: { operations: [ wait 5ms ] } }
clients:
  searchers: { target: search, arrivals: constant(20/s), history: false }
  nightly: { target: jobs, arrivals: constant(100/s), maxOperations: 30, operations: { job: 100% } }
expect: [ lag(worker) < 4s ]
`;
const PREFETCH = 'nodes.jobs.params.prefetch';

test.each([
  ['run', []],
  ['sweep', ['--set', `${PREFETCH}=1,8`]],
  ['compare', ['--set', `${PREFETCH}=8`]],
  ['size', ['--vary', `${PREFETCH}=1..2`]],
])('%s marks every value that is only a lower bound', (command, args) => {
  const { output } = runCommand(command, BURST, '--runs', '2', ...args);
  expect(output).toContain('at least 9.81 s');
  // The ends of an interval are not the value.
  expect(output.replace(/(at least|≥|9\.81 to) 9\.81 s/g, '')).not.toContain('9.81 s');
});

test('a remedy marks a value that is only a lower bound', async () => {
  const [remedy] = (await advised(BURST)).result.advice!;
  expect(remedyText(remedy!)).toContain('falls from at least 9.81 s');
});

test('compare does not call a lower bound the lower value', () => {
  const { json } = runCommand('compare', BURST, '--runs', '3', '--set', 'duration=20s');
  expect(comparisonResult.parse(json).rows.find(({ metric }) => metric === 'lag(worker)')).toMatchObject({
    a_isLowerBound: true,
    difference: null,
    verdict: 'no difference shown',
  });
});

test('the findings of a failing sweep omit a latency that is the same at all points', () => {
  const { output } = runCommand('sweep', BURST, '--set', `${PREFETCH}=1,2,8`);
  expect(output).toContain('Finding: Time from publishing');
  expect(output).not.toMatch(/Finding: The p\d+ latency/);
});
