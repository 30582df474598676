/** Tests that the first example of the guide runs, that deliveries are printed, and that the scenarios behave as their comments describe. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { verboseForetellIn } from '../../../support/foretell.js';
import { pointOf } from '../../../support/small-scenario.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-queue-'));
afterAll(() => rmSync(folder, { recursive: true }));

const DYING_CONSUMER = `
name: A consumer dies with ten messages
duration: 3s
nodes:
  jobs:
    model: messaging/queue
    params: { like: rabbitmq@3.10, consumers: [x, y], prefetchByGroup: [10, 0] }
  x: { model: service, params: { operations: [wait 10h] } }
  y: { model: service }
clients:
  app: { target: jobs, arrivals: constant(1000/s), maxOperations: 100, operations: { publish: 100% } }
faults:
  - { at: 0s, for: 1s, crash: y }
  - { at: 2s, crash: x }
report: [deliveries]
`;

const SILENT_CONSUMER = `
name: A consumer that never acknowledges
duration: 10s
nodes:
  stream:
    model: messaging/queue
    params: { like: nats-jetstream@2.9, consumers: x, maxDeliveries: 4, visibilityTimeouts: [1s, 2s] }
  x: { model: service, params: { operations: [wait 10h] } }
clients:
  app: { target: stream, arrivals: 'trace([1s])', operations: { publish: 100% } }
report: [deliveries] # at 1, 2, 4 and 6 s
`;

test('the examples are valid, and print and write their deliveries', () => {
  const guide = readFileSync(new URL('../../../../docs/components/queues.md', import.meta.url), 'utf8');
  const [, first] = /```yaml\n([^`]*)/.exec(guide)!;
  const ran = [first, DYING_CONSUMER, SILENT_CONSUMER].map((text, i) => {
    writeFileSync(join(folder, `example-${i}.yaml`), text!);
    return verboseForetellIn(folder)('run', `example-${i}.yaml`, '--jobs', '1', '--no-report');
  });
  expect(ran.map(({ status }) => status)).toEqual([0, 0, 0]);
  expect(ran[2]!.stdout.replace(/\s+/g, ' ')).toContain('Delivered at 1.002, 2.002, 4.002, 6.002 s.');
  expect(ran[1]!.stdout).toMatch(/to y\/1 +100 +11\.\.100 1\*\.\.10\*/);
  const rows = readFileSync(join(folder, 'out/example-1/latest/deliveries.csv'), 'utf8');
  expect(rows.match(/,delivered,y\/1,true,ok,/g)).toHaveLength(10);
});

test.each([
  ['poison-message', 'nodes.orders.params.maxDeliveries', 'unlimited', 'lag(billing) < 20s unless dropped'],
  ['prefetch', 'nodes.jobs.params.prefetch', '50', 'lag(jobs) < 2.4s'],
  ['killed-workers', 'nodes.jobs.params.ack', 'auto', 'at-least-once(jobs)'],
  ['killed-workers', 'nodes.jobs.params.like', 'bullmq', 'lag(jobs) < 30s'],
  ['daily-import', 'nodes.jobs.params.prefetch', '200', 'max(jobs.done) < 5s'],
])('%s with %s=%s breaks %s', (name, path, value, expectation) => {
  expect(
    pointOf(`messaging/${name}.yaml`, { [path]: value }, { runs: 1, expect: [expectation] }).verdict,
  ).toBe('fail');
});
