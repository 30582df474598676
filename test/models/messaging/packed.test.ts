/** If only the lag is checked, plain messages are packed. The results equal those of whole histories. */

import { expect, test } from 'vitest';
import { unpackedFlow } from '../../../models/messaging/plugin/observer/packed.js';
import {
  CHUNK_ROWS,
  createTable,
  endRow,
  nextRowAt,
  valueAt,
} from '../../../models/messaging/plugin/observer/table.js';
import { deliveries } from '../../../models/messaging/plugin/observer.js';
import { linearizableIn } from '../../../src/analysis/check/linearizable-object.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { summarise } from '../../../src/experiment/run/summary.js';
import { numbersFrom } from '../../../src/kernel/collect.js';
import { resultOf } from '../../../src/plugin.js';
import type { MessageHistory } from '../../../src/plugin-private.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';

const SYSTEMS = {
  'a queue with dead letters': `
  jobs: { model: queue, params: { consumers: worker, maxDeliveries: 2, deadLetters: dead } }
  dead: { model: queue }
  worker: { model: service, params: { operations: [ compute 1ms, fail 30% ] } }`,
  'a queue that delivers before it confirms': `
  jobs: { model: queue, params: { consumers: worker, deliverEarly: true }, disk: { sync: exponential(1ms) } }
  worker: { model: service, params: { operations: [ compute 1ms ] } }`,
  'a queue that redelivers slow work': `
  jobs: { model: queue, params: { consumers: worker, visibilityTimeout: 20ms, onTimeout: redeliver } }
  worker: { model: service, params: { operations: [ wait exponential(10ms) ] } }`,
  'a queue whose publishes are lost and duplicated': `
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, params: { operations: [ compute 1ms ] } }
network: { latency: exponential(1ms), loss: 2%, duplicate: 5% }`,
  'a queue whose redeliveries a proxy publishes to another': `
  jobs: { model: queue, params: { consumers: proxy, backoff: 10ms } }
  proxy: { model: gateway, params: { upstream: next, limit: 55, burst: 2 } }
  next: { model: queue, params: { consumers: worker } }
  worker: { model: service, params: { operations: [ compute 1ms ] } }`,
  'a log with two subscriptions': `
  jobs: { model: log }
  worker: { model: consumer, params: { log: jobs } }
  other: { model: consumer, params: { log: jobs } }`,
};

/** Only whole histories follow the calls that cause a message, and those that it causes. */
const withoutCalls = (message: MessageHistory) => ({
  ...message,
  origin: 0,
  deliveries: message.deliveries.map((each) => ({ ...each, effects: undefined })),
});

test.each(Object.entries(SYSTEMS))('%s has the same messages and lags', (_, nodes) => {
  const read = parsed(`
duration: 6s
nodes:${nodes}
clients: { users: { target: jobs, arrivals: constant(60/s), operations: { write: 100% }, keys: uniform(9) } }
faults: [ { at: 5s, crash: worker } ]
expect: [ lag(worker) < 500ms, lag(jobs) < 1min ]`);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const [lean, whole] = (['needed', 'all'] as const).map((histories) => {
    const { record } = simulate(read.scenario, models, { seed: '1', histories });
    const flows = resultOf(record, deliveries);
    return {
      objects: flows.flatMap(({ messages }) => messages).length,
      messages: flows.map((flow) => unpackedFlow(flow).messages.map(withoutCalls)),
      evaluations: summarise(read.scenario, record, linearizableIn(new Map())).evaluations,
    };
  });
  expect(lean!.objects).toBeLessThan(whole!.objects / 2);
  expect(lean!.messages).toEqual(whole!.messages);
  expect(lean!.evaluations).toEqual(whole!.evaluations);
  expect(lean!.evaluations[0]!.verdict).toBe('fail');
});

test('a table returns every number exactly, and needs few bytes for similar ones', () => {
  const columns: ((row: number) => number)[] = [
    () => Number.NaN,
    ...[200, 60_000, 2 ** 24, 2 ** 32].map(
      (range) => (row: number) => 2 ** 40 + ((row * 2_654_435_761) % range),
    ),
    (row) => -1 - row,
    (row) => (row % 2) * 2 ** 32,
    (row) => row / 3,
    (row) => [0, -0, Number.NaN, Infinity][row % 4]!,
  ];
  const table = createTable(columns.length);
  const rows = numbersFrom(0, 2.5 * CHUNK_ROWS).map((row) => columns.map((of) => of(row)));
  for (const row of rows) {
    for (const [i, value] of row.entries()) table.open[nextRowAt(table) + i] = value;
    endRow(table);
  }
  const copy = structuredClone(table);
  expect(rows.map((row, i) => row.map((_, column) => valueAt(copy, i, column)))).toEqual(rows);
  expect(Math.floor(table.chunks[0]!.view.byteLength / CHUNK_ROWS)).toBe(0 + 1 + 2 + 3 + 4 + 2 + 3 * 8);
});

test('a delivery that lasts for minutes keeps its exact lag', () => {
  const read = parsed(`
duration: 5min
nodes:
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, params: { operations: [ wait 200s ] } }
clients: { users: { target: jobs, arrivals: constant(1/min), operations: { write: 100% } } }
expect: [ lag(worker) < 1min ]`);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const [lean, whole] = (['needed', 'all'] as const).map((histories) => {
    const { record } = simulate(read.scenario, models, { seed: '1', histories });
    return summarise(read.scenario, record, linearizableIn(new Map())).evaluations[0]!.value;
  });
  expect(lean).toBe(whole);
  expect(lean! / 1e9).toBeCloseTo(200, 1);
});
