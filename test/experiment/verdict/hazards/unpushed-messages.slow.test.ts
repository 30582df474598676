/** What runs, estimates and searches report about pushed messages that do not arrive, and about those of scheduled jobs. */

import { describe, expect, test } from 'vitest';
import { stepText } from '../../../../reports/charts/step-text.js';
import { createExperiment } from '../../../../src/experiment/experiment.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import { createSizeEvaluator } from '../../../../src/experiment/search/size/evaluate.js';
import { estimated } from '../../../generator/estimated.js';
import { measured } from '../../../sim/sessions/measured.js';
import { follow, recorded } from '../../../sim/spans/followed.js';
import { evaluated } from '../../../support/evaluated.js';
import { models, type Settings } from '../../../support/small-scenario.js';

/** A job publishes a message every second, and its consumer pushes it to 100 sessions in 5 rooms. */
const TICKER = `
duration: 20.5s
warmUp: 0s
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: gateways, balance: least-connections } }
  gateways: { model: service, count: 2, params: { cores: 1 } }
  ticker: { model: service, params: { schedule: { tick: 1s }, operations: { tick: [ publish ticks ] } } }
  ticks: { model: messaging/queue, params: { consumers: workers } }
  workers: { model: service, params: { operations: [ push viewers via redis ] } }
  redis: { model: caching/cache }
clients:
  viewers: { target: lb, sessions: 100, keys: uniform(5), connection: websocket(message=1ms) }
expect: [ mean(viewers.missed) < 10% ]
`;

const SEEDS = ['1', '2'];

function experimentOf(settings: Settings) {
  const { scenario } = evaluated(TICKER, settings);
  const experiment = createExperiment(scenario, models, { seeds: SEEDS, version: 'test', file: 'test.yaml' });
  for (const seed of SEEDS) experiment.add(runOne(scenario, models, seed));
  return experiment;
}

const fault = (action: string) => ({ faults: `[ { at: 10.5s, ${action} } ]` });
const feed = (keys: string) => ({
  'nodes.ticker.params': '{ operations: { tick: [ publish ticks ] } }',
  'clients.feed': `{ target: ticker, arrivals: constant(1/s), operations: { tick: 100% }, keys: ${keys} }`,
});

describe('a scheduled job', () => {
  test('pushes to all sessions, and a client only to those of its key', () => {
    expect(measured(TICKER).measure('delivery').count).toBe(20 * 100);
    const { operations, measure } = measured(TICKER, feed('uniform(5)'));
    expect(measure('delivery').count).toBe(operations.length * 20);
  });

  test('has the same receivers in the estimate', () => {
    const used = (settings: Settings) =>
      estimated(TICKER, settings).resources.find(({ group }) => group === 'gateways')!.used;
    // Each of the two nodes also spends 1 ms to read the message.
    expect(used({})).toBeCloseTo(0.102, 3);
    expect(used(feed('uniform(5)'))).toBeCloseTo(0.022, 3);
  });
});

test('pushes that never have a receiver make the result inconclusive', () => {
  const resultWith = (keys: string) =>
    experimentOf({ ...feed(keys), expect: '[ max(ticks.end-to-end) < 1s ]' }).result();
  expect(resultWith('own')).toMatchObject({
    verdict: 'inconclusive',
    reasons: [{ kind: 'no receiver', group: 'workers', sessions: 'viewers' }],
  });
  expect(resultWith('uniform(10)').verdict).toBe('pass');
});

describe('a message to a node that hangs', () => {
  const lostIn = (settings: Settings) => {
    const { measure } = measured(TICKER, settings);
    const missed = measure('missed');
    const delivery = measure('delivery');
    return [Math.round(missed.mean * missed.count), missed.count, delivery.unfinished, delivery.count];
  };

  test.each(['websocket', 'websocket(heartbeat=2s, heartbeatTimeout=1s)'])(
    'is missed in both measures, with %s',
    (connection) =>
      expect(lostIn({ ...fault('pause: gateways'), 'clients.viewers.connection': connection })).toEqual([
        1000, 2000, 1000, 2000,
      ]),
  );

  test('is only late if the node resumes, even after the duration', () =>
    expect(lostIn(fault('for: 15s, pause: gateways'))).toEqual([0, 2000, 0, 2000]));
});

test('messages that a broker still holds at the end leave a bound on missed messages open', () => {
  const patient = { 'nodes.workers.calls.redis.timeout': '1h' };
  const late = { faults: '[ { at: 15.5s, pause: redis } ]', expect: '[ mean(viewers.missed) < 1% ]' };
  expect(evaluated(TICKER, { ...patient, ...late }).verdicts).toEqual(['inconclusive']);
  expect(evaluated(TICKER, { ...patient, ...late, faults: '[]' }).verdicts).toEqual(['pass']);
});

describe('work that does not reach its push', () => {
  const resultsOf = (settings: Settings) =>
    experimentOf({
      'nodes.ticker.params.schedule.tick': '100ms',
      'nodes.ticks.params.ack': 'auto',
      'clients.viewers.connection': 'websocket',
      expect: '[ p90(viewers.delivery) < 1s, mean(viewers.missed) < 10% ]',
      ...settings,
    }).result().expectations;
  const verdictsOf = (settings: Settings) => resultsOf(settings).map(({ verdict }) => verdict);
  const steps = (text: string) => ({ 'nodes.workers.params.operations': `[ ${text} ]` });
  const HALF_LOST = steps('fail 50%, push viewers');

  test('leaves the bounds open if it is lost, and names the measure that counts it', () => {
    const open = {
      verdict: 'inconclusive',
      reason: { explanation: expect.stringContaining('bound ticks.end-to-end') },
    };
    expect(resultsOf(HALF_LOST)).toMatchObject([open, open]);
  });

  test('leaves them open if it stalls', () =>
    expect(
      verdictsOf({ ...fault('crash: workers'), 'nodes.ticks.params': '{ consumers: workers }' }),
    ).toEqual(['inconclusive', 'inconclusive']));

  test('leaves a bound on every window open, however little is lost', () =>
    expect(
      verdictsOf({ ...steps('fail 2%, push viewers'), expect: '[ mean(viewers.missed) < 10% in every 1s ]' }),
    ).toEqual(['inconclusive']));

  test.each([
    ['too little is lost', steps('fail 2%, push viewers')],
    ['it fails after the push', steps('push viewers, fail 50%')],
    [
      'it is repeated',
      { ...steps('fail 20%, push viewers'), 'nodes.ticks.params': '{ consumers: workers }' },
    ],
  ])('does not matter if %s', (_, settings) => expect(verdictsOf(settings)).toEqual(['pass', 'pass']));
});

test('the record shows missed messages and refused attempts to connect', () => {
  const run = (settings: Settings) => follow(evaluated(TICKER, settings).scenario);
  const missed = (action: string) => recorded(run(fault(action)), 'viewers missed mean', 11, 20);
  expect([missed('crash: redis'), missed('crash: ticker')]).toEqual([1, undefined]);
  expect(run({ 'nodes.gateways.connections.max': '20' }).edges[0]!.attemptsFailed).toBeGreaterThan(0);
});

test('with a lifecycle, a balancer stops sending sessions to a crashed node', () => {
  const pod = {
    ...fault('crash: gateways/1'),
    'nodes.lb.params.check': 'none',
    'nodes.gateways.runtime': '{ memory: { base: 100Mi } }',
  };
  const held = (settings: Settings) => measured(TICKER, { ...pod, ...settings }).connections('gateways', 20);
  expect(held({})).toEqual([0, 50]);
  expect(held({ 'nodes.gateways.lifecycle': '{ gracePeriod: 30s }' })).toEqual([0, 100]);
});

describe('a search', () => {
  function judged(settings: Settings) {
    const idle = {
      'nodes.ticker.params.operations.tick': '[ wait 1ms ]',
      'nodes.gateways.resources': '{ limits: { cpu: 500m } }',
    };
    const bound = { expect: '[ utilisation(gateways.cpu-limit) < 70% ]' };
    const { scenario } = evaluated(TICKER, { ...idle, ...bound, ...settings });
    const search = createSizeEvaluator(scenario, { seeds: SEEDS, confidence: 0.95 });
    for (const seed of SEEDS) search.add(runOne(scenario, models, seed));
    return search.evaluation();
  }

  test('does not wait for operations of sessions that only listen', () =>
    expect(judged({}).verdict).toBe('pass'));

  test('says so if no operation of a client arrived', () => {
    const { verdict, reasons, bounds } = judged({
      'clients.rare': '{ target: ticker, arrivals: poisson(0.0001/s), operations: { tick: 100% } }',
    });
    expect(verdict).toBe('inconclusive');
    expect(stepText({ reasons, expectations: bounds, observed: '' })).toBe(
      'no operation arrived in the measured time',
    );
  });
});
