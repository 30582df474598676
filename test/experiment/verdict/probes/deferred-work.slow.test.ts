/** Work that a timer has put off is load that is still to come. A pass waits for it, unless it is too little to matter. */
import { describe, expect, test } from 'vitest';
import { simulate } from '../../../../src/experiment/run/simulate.js';
import { SECOND } from '../../../../src/kernel/time.js';
import { decided } from '../../../support/decided.js';
import { parsed } from '../../../support/evaluated.js';
import { models } from '../../../support/small-scenario.js';

function scenarioOf(text: string) {
  const read = parsed(`duration: 30s\nwarmUp: 2s\n${text}`);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

const decisionOf = (text: string) => decided(scenarioOf(text), 3);

/** The first attempts use 50 % of the cores. */
const worker = (failing: string) =>
  `model: service, params: { cores: 4, threads: 8, operations: [ compute 100ms, fail ${failing} ] }`;

const queue = (params: string, failing = '50%', bound = 'utilisation(worker.cores) < 70%') => `
nodes:
  jobs: { model: queue, params: { consumers: worker, ${params} } }
  worker: { ${worker(failing)} }
clients: { users: { target: jobs, arrivals: constant(20/s) } }
expect: [ ${bound} ]`;

const RETRIES = `
nodes: { api: { ${worker('60%')} } }
clients: { sync: { target: api, arrivals: constant(20/s), attempts: 2, backoff: constant(2min), timeout: 30s, deadline: 1h } }
expect: [ utilisation(api.cores) < 70% ]`;

const RETRY_TOPIC = `
nodes:
  log: { model: streaming/log, params: { topics: { orders: 8, later: 8, dead: 1 } } }
  worker:
    model: streaming/consumer
    count: 4
    params: { log: log, cores: 1, maxDeliveries: 1, retryTopics: [ later ], retryDelays: [ 2min ], deadLetterTopic: dead, operations: [ compute 100ms, fail 70% ] }
clients: { users: { target: log, arrivals: constant(20/s), operations: { orders: 100% }, keys: uniform(10000) } }
expect: [ utilisation(worker.cores) < 70% ]`;

const OUTAGE = `
nodes:
  jobs: { model: queue, params: { consumers: worker, backoff: 5min } }
  worker: { model: service, params: { threads: 100, operations: [ call tax, call db ] } }
  tax: { model: service, params: { operations: [ wait 5ms ] } }
  db: { model: service, params: { cores: 1, operations: [ compute 20ms ] } }
clients:
  orders: { target: jobs, arrivals: constant(30/s) }
  users: { target: db, arrivals: constant(5/s), timeout: 10s }
faults: [ { at: 10s, for: 3s, fail: tax } ]
expect: [ max(users) < 200ms ]`;

const RARE_AND_HEAVY = `
nodes:
  jobs: { model: queue, params: { consumers: worker, backoff: 2min } }
  worker: { model: service, params: { cores: 4, threads: 8, operations: { mail: [ compute 1ms ], export: [ compute 1s, fail 70% ] } } }
clients:
  mails: { target: jobs, arrivals: constant(100/s), operations: { mail: 100% } }
  exports: { target: jobs, arrivals: constant(2/s), operations: { export: 100% } }
expect: [ utilisation(worker.cores) < 70% ]`;

test.each([
  ['a redelivery after a backoff', queue('backoff: 10min'), 600],
  ['a visibility timeout', queue('like: sqs, visibilityTimeout: 5min', '70%', 'max(jobs.wait) < 1s'), 300],
  [
    'the later rounds of an exponential backoff',
    queue('backoff: 1min, backoffFactor: 2', '35%', 'utilisation(worker.cores) < 72%'),
    180,
  ],
  ['the retries of a client', RETRIES, 120],
  ['a retry topic', RETRY_TOPIC, 120],
  ['what a short outage has put off', OUTAGE, 300],
  ['a rare operation that is most of the work', RARE_AND_HEAVY, 120],
])('the load of %s fails a bound', (_, text, after_s) => {
  const { verdict, followUp } = decisionOf(text);
  expect(verdict).toBe('fail');
  expect(followUp.continuedTo_s).toBeGreaterThan(after_s);
});

test('delayed messages that overload their consumers fail, although no bound is on them', () => {
  const text = queue('deliveryDelay: 20min', '0%', 'availability(users) > 90%').replace('20/s', '44/s');
  expect(decisionOf(`${text}\neffort: 0.03`).reasons).toMatchObject([{ kind: 'growing backlog' }]);
});

test('work that comes back without harm passes after it', () => {
  const { verdict, followUp } = decisionOf(queue('backoff: 2min, maxDeliveries: 2', '30%'));
  expect(verdict).toBe('pass');
  expect(followUp.continuedTo_s).toBeGreaterThan(120);
});

describe('work that no run can reach', () => {
  const far = (failing: string) => `${queue('backoff: 10min', failing)}\neffort: 0.001`;

  test('is inconclusive if it could break a bound, and the duration that it names decides', () => {
    const { verdict, reasons } = decisionOf(far('50%'));
    expect([verdict, reasons]).toEqual([
      'inconclusive',
      [{ kind: 'deferred work', group: 'worker', delay_s: 600, needs_s: expect.any(Number) }],
    ]);
    const { needs_s } = reasons.find((each) => each.kind === 'deferred work')!;
    const longer = parsed(`duration: ${needs_s}s\n${far('50%')}`);
    expect(longer.ok && decided(longer.scenario, 3).verdict).toBe('fail');
  });

  test('is only named if it is far from doing so', () => {
    const { verdict, followUp } = decisionOf(far('10%'));
    expect([verdict, followUp.notReached]).toMatchObject(['pass', [{ name: 'the deferred work of worker' }]]);
  });
});

test('too little work costs no run', () => {
  const { verdict, followUp } = decisionOf(queue('backoff: 10min', '1%'));
  expect([verdict, followUp.continuedTo_s, followUp.notReached]).toEqual(['pass', undefined, undefined]);
});

test.each([
  ['a backoff', queue('backoff: 5s'), 5],
  ['a visibility timeout', queue('like: sqs, visibilityTimeout: 8s'), 8],
  ['a delivery delay', queue('deliveryDelay: 5s', '0%'), 5],
  ['retries', RETRIES, 120],
])('both engines count %s alike', (_, text, delay_s) => {
  const [auto, general] = (['auto', 'general'] as const).map(
    (engine) => simulate(scenarioOf(text), models, { seed: '1', engine }).record,
  );
  expect([auto!.engine.name, auto!.deferred]).toEqual(['compiled', general!.deferred]);
  expect(auto!.deferred![0]!.delay / SECOND).toBeCloseTo(delay_s, 0);
});
