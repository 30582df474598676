/** Tests that the examples in the guide run, and that the scenarios behave as their comments describe. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { verboseForetellIn } from '../../../support/foretell.js';
import { pointOf } from '../../../support/small-scenario.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-queue-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('the examples are valid, and print and write their deliveries', () => {
  const guide = readFileSync(new URL('../../../../docs/how-to/queues.md', import.meta.url), 'utf8');
  const ran = [...guide.matchAll(/```yaml\n([^`]*)/g)].map(([, text], i) => {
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
