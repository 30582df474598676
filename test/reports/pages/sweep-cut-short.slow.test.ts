/** A sweep presents a bound as met only where the runs have decided it. */
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { designs } from '../../support/designs.js';
import { foretellIn } from '../../support/foretell.js';

const { runCommand, write, saved } = designs();

const TEXT = `
duration: 20s
nodes:
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, params: { threads: 1, operations: [ wait 50ms ] } }
clients:
  users: { target: jobs, arrivals: poisson(30/s) }
expect: [ lag(jobs) < 1h ]`;

test.each([
  ['1,3', '1 of 2 points · p99(users) < 1s holds at 2 of 2 points (1 only so far)'],
  ['3,4', '✓ 2 expectations hold at 2 of 2 points'],
])('with %s workers, the line is: %s', (counts, line) => {
  const text = TEXT.replace('< 1h', '< 1h, p99(users) < 1s');
  const { output } = runCommand('sweep', text, '--vary', `nodes.worker.count=${counts}`, '--runs', '3');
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

test('the chart of a bound that fails only later draws the values of that time', () => {
  const file = write(`
duration: 20s
nodes:
  front: { model: traffic/gateway, params: { upstream: api, limit: 20, burst: 2000 } }
  api: { model: service, params: { operations: [ wait 1ms ] } }
clients: { users: { target: front, arrivals: poisson(40/s) } }
expect: [ availability(users) > 95% ]`);
  const limits = 'nodes.front.params.limit=20,30,50';
  foretellIn(dirname(file))('sweep', file, '--vary', limits, '--runs', '3', '--jobs', '1');
  const drawn = saved('charts/expectation.vl.json').matchAll(/"x": \d+,\s+"value": ([\d.]+)/g);
  // Once the bucket is empty, the gateway rejects all but 20 or 30 of 40 requests per second.
  const near = (percent: number) => expect.closeTo(percent, -1);
  expect([...drawn].map((match) => Number(match[1]))).toEqual([near(50), near(25), 0]);
});
