/** What a change must survive before it is called a remedy, and what its line says about the evidence. */
import { describe, expect, test } from 'vitest';
import { remedyText } from '../../../../reports/advice-text.js';
import { adviceRemarks } from '../../../../reports/pages/advice.js';
import type { Remedy } from '../../../../src/analysis/results/advice.js';
import type { HuntResult } from '../../../../src/analysis/results/hunt.js';
import { improvedMetric } from '../../../../src/experiment/explain/interventions/advise.js';
import { createBench } from '../../../../src/experiment/explain/interventions/bench.js';
import { caseOf, runSeries, seedsFrom } from '../../../../src/experiment/hunt/remedies/cases.js';
import { evidenceOf } from '../../../../src/experiment/hunt/remedies/evidence.js';
import { adviseHunt, shortHuntOf } from '../../../../src/experiment/hunt/remedies.js';
import { advised, remedyPaths, sourceOfText } from '../../../support/advice.js';
import { effort } from '../../../support/effort.js';
import { runnerOf } from '../../../support/runner.js';

/** The worker pauses after its write, and the message is delivered again. */
const PAUSED = `
duration: 2s
nodes:
  jobs: { model: messaging/queue, params: { consumers: workers, visibilityTimeout: 200ms } }
  workers: { model: service, count: 2, params: { operations: [ call db.write, wait 100ms ] } }
  db: { model: database }
clients:
  app: { target: jobs, arrivals: constant(10/s), until: 600ms, operations: { publish: 100% } }
faults: [ { at: 350ms, for: 400ms, pause: workers } ]
expect: [ no-duplicates(workers) ]`;
const INBOX = [{ path: 'nodes.db.params.inbox', value: 'true' }];
const LONGER = [{ path: 'nodes.jobs.params.visibilityTimeout', value: '700ms' }];

/** billing crashes while its transaction is open. */
const pipeline = (steps: string, isolation: string, expected: string) => `
duration: 2s
nodes:
  kafka: { model: streaming/log, params: { topics: { orders: 1, invoices: 1 }, linger: 0ms, flushInterval: 0s } }
  billing:
    model: streaming/consumer
    params: { log: kafka, commitOffsets: in-transaction, sessionTimeout: 300ms, heartbeat: 100ms, operations: [ ${steps}, wait 50ms ] }
  ledger:
    model: streaming/consumer
    params: { log: kafka, subscribe: invoices, isolationLevel: ${isolation}, operations: [ call books.write ] }
  db: { model: database }
  books: { model: database }
clients:
  shop: { target: kafka, arrivals: constant(10/s), until: 1s, operations: { orders: 100% } }
faults: [ { at: 530ms, for: 200ms, crash: billing } ]
expect: [ ${expected} ]`;

async function checksOf(text: string) {
  const design = { source: sourceOfText(text), settings: [] };
  const runner = runnerOf();
  await design.source.load();
  const bench = createBench(design, 'test', runner);
  const clues = { scenario: bench.load([])!.scenario, failed: [0], isOfSafety: true };
  return { design, clues, bench, runner, ...shortHuntOf(design, runner)(bench, clues, '1') };
}

describe('a guarantee that the file does not expect', () => {
  test('is named if the remedy breaks it', async () => {
    const text = pipeline('call db.write, call kafka.invoices', 'read-committed', 'no-duplicates(billing)');
    const remedy = (await advised(text)).result.advice!.find(({ set }) => INBOX[0]!.path in set)!;
    expect(remedyText(remedy)).toContain(
      'to true, but at-least-once(ledger) from kafka then fails: 1 of 9 messages lost.',
    );
  });

  test('is not named if the change keeps it', async () => {
    const text = pipeline('call kafka.invoices', 'read-uncommitted', 'no-duplicates(ledger)');
    expect(
      await (await checksOf(text)).costsOf([{ path: 'nodes.books.params.inbox', value: 'true' }]),
    ).toEqual({});
  });
});

test('a change that a hunt refutes leads to a guarantee of another group', async () => {
  const report = await advised(pipeline('call kafka.invoices', 'read-uncommitted', 'no-duplicates(ledger)'));
  expect(remedyPaths(report)[0]).toEqual(['nodes.books.params.inbox']);
  expect(remedyText(report.result.advice![0]!)).toMatch(
    /a hunt of \d+ runs passes \(without the change, (1 run in \d+|nearly every run) fails\), as do 21 variations of the failing run \(without it, \d+ fails?\)/,
  );
  expect(remedyText(report.result.advice![0]!)).toMatch(/fewer than 1 run in \d+ can remain\.$/);
  // The refuted change repeats no value of the file, and its line names the violation.
  expect(report.result.diagnosis!.closest!.set).toEqual({
    'nodes.ledger.params.isolationLevel': 'read-committed',
  });
  expect(JSON.stringify(adviceRemarks(report.result))).toMatch(
    /still finds a violation of no-duplicates\(ledger\): \d+ of/,
  );
});

test.each([
  [null, 7, '21 variations of the failing run pass (without the change, 7 fail).'],
  [null, 0, 'the failing run passes, but no other run fails without the change.'],
  [
    5,
    0,
    'a hunt of 50 runs passes (without the change, 1 run in 5 fails). A flaw that fails fewer than 1 run in 16 can remain.',
  ],
])('a remedy quotes only the tests that fail without it (%s, %i)', (runsPerFailure, failing, text) => {
  const evidence = { runsPerFailure, variations: 21, failing };
  const remedy = { label: 'fix', givesUp: [], huntRuns: 50, evidence } as unknown as Remedy;
  expect(remedyText(remedy)).toBe(`Fix: ${text}`);
});

test('a timeout that outlasts only the fault in the file fails a variation of it', async () => {
  const { bench, test: hunt } = await checksOf(PAUSED);
  const [before, after] = await bench.observe([[], LONGER], ['1']);
  expect([before!.verdict, after!.verdict]).toEqual(['fail', 'pass']);
  expect(await hunt(LONGER)).toMatchObject({ shortfall: 'hunt', counterexample: { seed: '1' } });
});

test.each([
  ['a duration', 8, 0, 80, undefined, LONGER],
  ['a duration', 200, 21, undefined, 'rare', LONGER],
  ['a switch', 12, 0, 60, undefined, INBOX],
  ['a switch', Infinity, 3, 50, undefined, INBOX],
  ['a switch', Infinity, 1, 50, 'rare', INBOX],
])(
  'for %s, if 1 of %d random runs and %i variations failed, %s runs leave the shortfall %s',
  async (_, runsPerFailure, failing, huntRuns, shortfall, changes) => {
    const { bench, runner } = await checksOf(PAUSED);
    const hunter = { file: 'test', loaded: bench.load([])!, runner, eventsMax: Infinity, runs: 0 };
    const passing = caseOf({ ...hunter.loaded.scenario, faults: [] }, hunter);
    const variations = { ...(await runSeries(hunter, [passing], 1)), failed: Array(failing).fill(passing) };
    const random = (count: number) => seedsFrom('1', count).map((seed) => ({ ...passing, seed }));
    const found = await evidenceOf(
      hunter,
      { runsPerFailure, variations },
      { changes, variations: [passing], random },
    );
    expect([found.effect?.huntRuns, found.shortfall]).toEqual([huntRuns, shortfall]);
  },
);

test('a remedy names the other expectations that its hunt still violates', async () => {
  const { bench, runner } = await checksOf(PAUSED);
  const hunter = { file: 'test', loaded: bench.load([])!, runner, eventsMax: Infinity, runs: 0 };
  const failing = caseOf(hunter.loaded.scenario, hunter);
  const baseline = { runsPerFailure: 1, variations: await runSeries(hunter, [failing], 1) };
  const random = () => [failing];
  const challenge = { changes: INBOX, variations: [failing], random, counts: () => false };
  const { effect } = await evidenceOf(hunter, baseline, challenge);
  const remedy = { label: 'change it', givesUp: [], ...effect } as unknown as Parameters<
    typeof remedyText
  >[0];
  expect(remedyText(remedy)).toContain('Those runs still violate no-duplicates(workers)');
});

test('a change that only keeps a job from succeeding is no cause of its duplicates', async () => {
  const { result } = await advised(`
duration: 5s
nodes:
  locks: { model: coordination/locks }
  store: { model: consensus/raft, count: 3 }
  biller:
    model: service
    count: 3
    clock: { offset: "uniform(0ms, 200ms)" }
    params:
      schedule: { billing: 2s }
      operations: { billing: [ "with lock(locks, wait=0s)": [ compute 20ms, call store.write ] ] }
expect: [ at-most-once-per-period(biller.billing) ]`);
  const { causes, closest } = result.diagnosis!;
  expect(causes[0]![0]!.subject).toBe('the clock offset of biller');
  expect(JSON.stringify([causes, closest])).not.toContain('electionTimeout');
});

test('a backoff that moves a duplicate beyond the end of the run is no cause', async () => {
  const { result } = await advised(`
duration: 4s
nodes:
  jobs: { model: messaging/queue, params: { consumers: render, maxDeliveries: 4, backoff: 100ms } }
  render: { model: service, params: { operations: [ call printer.print ] }, calls: { printer: { timeout: 600ms } } }
  printer: { model: service, params: { operations: [ wait 80ms ] } }
clients: { users: { target: jobs, arrivals: constant(5/s), operations: { order: 100% } } }
faults: [ { at: 1s, for: 1200ms, pause: printer } ]
expect: [ no-duplicates(render) ]`);
  expect(result.diagnosis!.tried).toContain('the backoff of jobs');
  expect(JSON.stringify(result.diagnosis!.causes)).not.toContain('backoff');
});

test.runIf(effort(false, true))(
  'retries that leave the data loss as it is are no partial remedy',
  async () => {
    const { result } = await advised(`
duration: 20s
regions: { us: { rtt: { eu: 80ms } }, eu: {} }
nodes:
  ingest: { model: regions/dns, params: { upstream: [api-us, api-eu], ttl: 2s, checkInterval: 1s, checkTimeout: 1s } }
  api-us: { model: service, placement: us, params: { operations: [ call db ] } }
  api-eu: { model: service, placement: eu, params: { operations: [ call db ] } }
  db: { model: database, count: 2, placement: [us, eu], params: { failoverAfter: 5s, applyTime: 1ms } }
clients:
  scorer: { target: ingest, placement: us, arrivals: poisson(60/s), operations: { write: 100% }, keys: uniform(50), timeout: 1s }
faults:
  - { at: 4s, for: 2s, partition: isolate(region(eu)) }
  - { at: 5.9s, outage: region(us) }
expect:
  - rpo(db) < 1s
  - rto(scorer) < 10s`);
    expect(result.diagnosis!.tried).toContain('the attempts of scorer → ingest');
    expect(JSON.stringify(result.diagnosis!.closest ?? {})).not.toContain('attempts');
  },
);

describe('the evidence for a partial remedy', () => {
  const TWO_FAILURES = `
duration: 10s
warmUp: 0s
nodes:
  broken: { model: service, params: { operations: [ fail ] } }
  api: { model: service, params: { operations: [ wait 500ms ] } }
clients:
  staff: { target: broken, arrivals: constant(1/s) }
  users: { target: api, arrivals: constant(10/s) }
expect: [ availability(staff) > 50%, p50(users) < 10ms ]`;

  test('is the metric that improves, although another expectation failed first', async () => {
    const { closest } = (await advised(TWO_FAILURES)).result.diagnosis!;
    expect(remedyText(closest!)).toContain('p50(users) falls from 502 ms to');
  });

  test('is the share of failed operations if the percentile falls on a failure in both cases', async () => {
    const { bench } = await checksOf(TWO_FAILURES.replace('p50(users)', 'p50(staff)'));
    const failing = [{ path: 'nodes.api.params.operations', value: '[ fail ]' }];
    const [before, after] = await bench.observe([failing, []], ['1']);
    const metric = improvedMetric(before!, after!, 0, [0, 1])!;
    expect(metric).toMatchObject({ name: 'the share of operations that fail or are too slow', before: 1 });
    expect(metric.after).toBeCloseTo(1 / 11, 1);
  });
});

test('the advice of a hunt changes no group that shrinking has removed', async () => {
  const { design, runner } = await checksOf(PAUSED);
  const triedWithout = async (removed: readonly string[]) => {
    const failures = [{ seeds: ['1'], minimal: { removed, finished: true } }];
    const result = { failures, seeds: { first: '1', done: 1 } } as unknown as HuntResult;
    const request = { settings: [], asIs: true };
    return (await adviseHunt(design.source, request, result, runner))!.diagnosis.tried.join();
  };
  expect(await triedWithout(['jobs'])).toContain('the inbox of db');
  expect(await triedWithout(['jobs', 'db'])).not.toContain('of db');
});

test('transactions that always time out get a timeout with a margin, because no hunt has to pass', async () => {
  const { result } = await advised(
    pipeline('call kafka.invoices', 'read-committed', 'at-least-once(billing)'),
    {
      duration: '12s',
      faults: '[]',
      'clients.shop.arrivals': 'constant(2/s)',
      'clients.shop.until': '6s',
      'nodes.kafka.params.heartbeat': '50ms',
      'nodes.billing.params.operations.1': 'wait 400ms',
      'nodes.billing.params.transactionTimeout': '100ms',
    },
  );
  expect(result.advice![0]!.set).toEqual({ 'nodes.billing.params.transactionTimeout': '600ms' });
});

describe('a lag that is long in only some runs', () => {
  /** The one message takes 3 s in about 40 % of the runs. */
  const SOMETIMES = `
duration: 6s
warmUp: 0s
nodes:
  jobs: { model: messaging/queue, params: { consumers: workers } }
  workers: { model: service, params: { operations: [ by chance: { 40%: [ wait 3s ] } ] } }
clients:
  app: { target: jobs, arrivals: constant(2/s), maxOperations: 1, operations: { publish: 100% } }
expect: [ lag(workers) < 2500ms ]`;

  test('is not repaired by a change that leaves it long in some runs', async () => {
    const { bench } = await checksOf(SOMETIMES);
    const changed = (path: string, value: string) => [{ path: `nodes.workers.${path}`, value }];
    const variants = [[], changed('count', '2'), changed('params.operations', '[ wait 2s ]')];
    const observed = await bench.observe(variants, seedsFrom('1', 30));
    expect(observed.map((each) => each!.verdict)).toEqual(['fail', 'fail', 'pass']);
    // In few runs the share is not significant, but it prevents a pass.
    const few = await bench.observe(variants, seedsFrom('1', 4));
    expect(few.map((each) => each!.verdict === 'pass')).toEqual([false, false, true]);
  });

  test('is compared on the same seeds with and without a remedy', async () => {
    const { bench } = await checksOf(SOMETIMES);
    const single = await Promise.all(seedsFrom('1', 8).map((seed) => bench.observe([[]], [seed])));
    const [seed] = single.flat().find((each) => each!.verdict === 'fail')!.seeds;
    const { result } = await advised(SOMETIMES, {}, { runs: 1, seed: seed! });
    const { metric, seeds } = result.advice![0] ?? result.diagnosis!.closest!;
    const [before] = await bench.observe([[]], seeds);
    expect(metric).toMatchObject({ before: before!.expectations[0]!.metric!.value, runs: seeds.length });
    expect(seeds).not.toContain(seed);
  });
});
