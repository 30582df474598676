/** Compares error budgets with direct simulations of hundreds of failures, which include all their overlaps. */

import { expect, test } from 'vitest';
import { measure } from '../../../src/analysis/metrics/measure.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { metricsOfRun } from '../../../src/experiment/run/summary.js';
import { numbersFrom } from '../../../src/kernel/collect.js';
import { createStreams, shuffleFront } from '../../../src/kernel/random.js';
import { sourceOfText } from '../../support/advice.js';
import { budgetOf } from './budget.js';

/** Times are in seconds. */
type Rate = readonly [kind: string, group: string, nodes: number, mtbf: number, mttr: number];

const DESIGNS: Readonly<Record<string, readonly [design: string, rates: readonly Rate[]]>> = {
  'survivors that shed load': [
    `
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 3, params: { threads: 2, queueLimit: 4, operations: [ wait exponential(350ms) ] } }
clients: { users: { target: lb, arrivals: poisson(10/s) } }`,
    [['crash', 'api', 3, 600, 40]],
  ],
  'a database that fails over': [
    `
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 2, params: { operations: [ wait 5ms, call db ] }, calls: { db: { timeout: 1s } } }
  db: { model: postgres, count: 2, params: { cores: 2, service: 3ms, failoverAfter: 15s } }
clients: { users: { target: lb, arrivals: poisson(5/s), operations: { read: 80%, write: 20% }, timeout: 2s } }`,
    [
      ['outage', 'api', 2, 1200, 20],
      ['crash', 'db', 2, 1200, 30],
    ],
  ],
  'a cache with retries': [
    `
nodes:
  api:
    model: service
    params: { operations: { read: [ call cache.read, if missing: [ call db.read, call cache.fill ] ] } }
    calls:
      cache: { timeout: 50ms, fallback: value(null) }
      db: { timeout: 2s, attempts: 3, backoff: constant(200ms) }
  cache: { model: redis, params: { capacity: 350 } }
  db: { model: postgres, params: { cores: 1, service: 200ms, maxConnections: 8 } }
clients: { users: { target: api, arrivals: poisson(12/s), operations: { read: 100% }, keys: uniform(400) } }`,
    [['crash', 'cache', 1, 1200, 20]],
  ],
};

const DURATION = 120_000;

/** Exponential times at evenly spread quantiles, in random order, so that the sample has the right mean. */
function timesOf(mean: number, count: number, name: string): number[] {
  const times = numbersFrom(0, count).map((i) => -mean * Math.log((i + 0.5) / count));
  shuffleFront(times, count, createStreams('direct').named(name));
  return times;
}

async function simulatedDirectly(design: string, rates: readonly Rate[]): Promise<number> {
  const faults = rates.flatMap(([kind, group, nodes, mtbf, mttr]) =>
    numbersFrom(1, nodes).flatMap((node) => {
      const count = Math.floor(DURATION / (mtbf + mttr));
      const repairs = timesOf(mttr, count, `repairs ${group} ${node}`);
      let end = 0;
      return timesOf(mtbf, count, `failures ${group} ${node}`).map((uptime, i) => {
        end += uptime + repairs[i]!;
        return `{ at: ${(end - repairs[i]!).toFixed(3)}s, for: ${repairs[i]!.toFixed(3)}s, ${kind}: ${group}/${node} }`;
      });
    }),
  );
  const { scenario, models } = await sourceOfText(
    `${design}\nduration: ${DURATION}s\nfaults: [ ${faults} ]`,
  ).load();
  const { record } = simulate(scenario, models, { seed: '1', histories: 'needed', isShown: false });
  expect(record.stopped).toBeUndefined();
  const errors = measure(metricsOfRun(scenario, record), {
    metric: { kind: 'errors' },
    of: 'users',
    operation: undefined,
    during: 'always',
    station: undefined,
  });
  return errors.kind === 'measured' ? errors.value : Number.NaN;
}

test.each(Object.entries(DESIGNS))(
  'the unavailability agrees within a tenth: %s',
  async (name, [design, rates]) => {
    const faults = rates.map(
      ([kind, group, , mtbf, mttr]) => `{ ${kind}: ${group}, mtbf: ${mtbf}s, mttr: ${mttr}s }`,
    );
    const { lost } = await budgetOf(
      `${design}\nfaults: [ ${faults} ]\nexpect: [ availability(users) > 90% ]`,
    );
    const truth = await simulatedDirectly(design, rates);
    console.log(`${name}: ${lost.toPrecision(4)} from episodes, ${truth.toPrecision(4)} directly`);
    expect(Math.abs(lost / truth - 1)).toBeLessThan(0.1);
  },
);
