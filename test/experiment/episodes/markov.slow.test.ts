/** Compares error budgets with Markov chains and with arithmetic. Times are in seconds. */

import { expect, test } from 'vitest';
import { neverRecoversTexts } from '../../../reports/pages/error-budget.js';
import { numbersFrom, sumOf } from '../../../src/kernel/collect.js';
import { dailyRate } from '../../../src/language/arrivals/daily.js';
import { dailyIn } from '../../../src/scenario/time-of-day.js';
import { advised, sourceOfText } from '../../support/advice.js';
import { budgetOf, oneNode } from './budget.js';

const DAY = 86_400;

/** The stationary distribution of a chain with these transition rates, by Gauss-Seidel iteration. */
function stationary(rates: readonly (readonly number[])[]): number[] {
  const weights = rates.map(() => 1);
  for (let i = 0; i < 1000; i++)
    for (const to of rates.keys())
      weights[to] =
        sumOf([...rates.keys()], (from) => weights[from]! * rates[from]![to]!) / sumOf(rates[to]!);
  return weights.map((each) => each / sumOf(weights));
}

function expectWithin(share: number, value: number, truth: number): void {
  console.log(
    `${expect.getState().currentTestName}: ${value.toPrecision(4)} against ${truth.toPrecision(4)}`,
  );
  expect(Math.abs(value / truth - 1)).toBeLessThan(share);
}

const [fails, repairs] = [1 / DAY, 1 / 900];
const RATES = 'mtbf: 1d, mttr: 15min';

test('one node', async () => {
  const [, down] = stationary([
    [0, fails],
    [repairs, 0],
  ]);
  expectWithin(0.02, (await budgetOf(oneNode(`{ crash: api, ${RATES} }`), 3)).lost, down!);
});

const store = (db: string, bound = '99.9%') => `
nodes: { db: ${db} }
clients: { users: { target: db, arrivals: poisson(20/s), operations: { write: 100% }, timeout: 1s } }
faults: [ { crash: db, ${RATES} } ]
expect: [ availability(users) > ${bound} ]`;
const PAIR = '{ model: postgres, count: 2, params: { cores: 2, service: 3ms, failoverAfter: 30s } }';

test('a pair with a failover time', async () => {
  // The states are: both up, failing over, one up, and none up.
  const [, failingOver, , none] = stationary([
    [0, fails, fails, 0],
    [repairs, 0, 1 / 30, fails],
    [repairs, 0, 0, fails],
    [0, 0, 2 * repairs, 0],
  ]);
  const { lost, causes } = await budgetOf(store(PAIR), 5);
  expectWithin(0.05, lost, failingOver! + none!);
  expect(causes[0]!.name).toBe('crash db (primary)');
});

test('two of three', async () => {
  const [, , two, three] = stationary([
    [0, 3 * fails, 0, 0],
    [repairs, 0, 2 * fails, 0],
    [0, 2 * repairs, 0, fails],
    [0, 0, 3 * repairs, 0],
  ]);
  const text = store('{ model: raft, count: 3 }').replace('timeout: 1s', 'timeout: 1s, attempts: 3');
  expectWithin(0.05, (await budgetOf(text, 3)).lost, two! + three!);
});

test.each([60, 3600])(
  'two unlike nodes are down together as often and as long as theory says (%i s)',
  async (short) => {
    const faults = `{ crash: api/1, mtbf: 2d, mttr: ${short}s }, { crash: api/2, mtbf: 5d, mttr: 1h }`;
    const { causes } = await budgetOf(
      oneNode(faults).replace('service,', 'service, count: 2,').replace('api, arr', 'api, attempts: 2, arr'),
      3,
    );
    const together = (short / (2 * DAY + short) / 121) * 30 * DAY;
    expectWithin(0.05, 60 * causes[0]!.minutes.value, together);
    expectWithin(0.05, causes[0]!.episodes, together * (1 / short + 1 / 3600));
  },
);

test('the remedy of a slow failover is a faster one', async () => {
  const { result } = await advised(store(PAIR, '99.99%').replace(RATES, 'mtbf: 3d, mttr: 5min'));
  expect(result.verdict).toBe('fail');
  expect(result.advice!.flatMap(({ set }) => Object.keys(set))).toContain('nodes.db.params.failoverAfter');
});

test('survivors that are overloaded only around the peak lose the excess of those hours', async () => {
  const text = `
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 2, params: { threads: 1, queueLimit: 40, operations: [ wait 25ms ] } }
clients: { users: { target: lb, arrivals: "daily(30/s, peak=2)" } }
faults: [ { crash: api, mtbf: 100d, mttr: 1h } ]
expect: [ availability(users) > 99% ]`;
  const [daily] = dailyIn((await sourceOfText(text).load()).scenario.clients);
  const rates = numbersFrom(0, 1440).map((minute) => dailyRate(daily!, minute * 60e9));
  const excess = sumOf(rates, (rate) => Math.max(0, rate - 40)) / sumOf(rates);
  expectWithin(0.1, (await budgetOf(text, 20)).lost, (excess * 2) / 2400);
});

test('a backlog that grows during the whole repair takes as much longer to drain', async () => {
  // At half its capacity, a node that serves a quarter needs half the length of the fault to catch up.
  const text = oneNode('{ slow: api, by: 4, mtbf: 10d, mttr: constant(1h) }')
    .replace('operations: [ wait 5ms ]', 'cores: 1, operations: [ compute 25ms ]')
    .replace('20/s)', '20/s), timeout: 1s');
  expectWithin(0.1, (await budgetOf(text, 10)).lost, 1.5 / 241);
});

const storm = (queueLimit: string) => `
nodes: { api: { model: service, params: { threads: 4, queueLimit: ${queueLimit}, operations: [ wait 100ms ] } } }
clients: { users: { target: api, arrivals: poisson(25/s), timeout: 1s, attempts: 3 } }
faults: [ { pause: api, mtbf: 1y, mttr: constant(20s) } ]
expect: [ availability(users) > 99.9% ]`;

test('a collapse once a year is named and fails, unless a queue limit ends it', async () => {
  const collapsing = await budgetOf(storm('unlimited'), 3);
  expect(collapsing).toMatchObject({ verdict: 'fail', causes: [{ neverRecovers: true }] });
  expect(neverRecoversTexts(collapsing.report.result).join()).toContain('pause api');
  const limited = await budgetOf(storm('20'), 3);
  expect([limited.verdict, limited.causes[0]!.neverRecovers]).toEqual(['pass', undefined]);
});

test('a failure is not extrapolated before a timer that the budget of work cannot reach', async () => {
  const text = store(PAIR.replace('30s', '10min'), '99.3%').replace('1d', '30h');
  expect(await budgetOf(`${text}\neffort: 0.002`, 3)).toMatchObject({ verdict: 'inconclusive' });
  expect(await budgetOf(text, 3)).toMatchObject({ verdict: 'pass' });
});
