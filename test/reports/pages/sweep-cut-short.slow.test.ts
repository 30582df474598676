/** A sweep presents a bound as met only where the runs have decided it. */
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

test.each([
  ['mean', /holds at both points/],
  ['p99', /The p99 latency of users .*97 per s/s],
])(
  'a bound on the %s that short runs have decided shows its value, without a warning',
  (statistic, answer) => {
    const text = `
duration: 30s
continue: false
nodes: { api: { model: service, params: { cores: 1, operations: [ compute exponential(10ms) ] } } }
clients: { users: { target: api, arrivals: poisson(50/s), timeout: 10min } }
expect: [ ${statistic}(users) < 20s ]`;
    const loads = 'clients.users.arrivals=poisson(50/s),poisson(97/s)';
    const { output } = runCommand('sweep', text, '--vary', loads, '--runs', '3');
    expect(output).toMatch(/poisson\(97\/s\) +[\d.]+ m?s/);
    expect(output).toMatch(answer);
    expect(output).not.toContain('Warning');
  },
);
