/** A sweep does not present a bound as met where a growing backlog has ended its checks. */
import { expect, test } from 'vitest';
import { designs } from '../../support/designs.js';

const { runCommand } = designs();

const TEXT = `
duration: 20s
nodes:
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, params: { threads: 1, operations: [ wait 50ms ] } }
clients:
  users: { target: jobs, arrivals: poisson(30/s) }
expect: [ lag(jobs) < 1h ]`;

test.each([
  ['1,3', '· lag(jobs) < 1h holds at 2 of 2 points (1 only so far)'],
  ['3,4', '✓ lag(jobs) < 1h'],
])('with %s workers, the line is: %s', (counts, line) => {
  const { output } = runCommand('sweep', TEXT, '--vary', `nodes.worker.count=${counts}`, '--runs', '3');
  expect(output).toContain(line);
});
