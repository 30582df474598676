/** The findings and the charts of a run are about its expectations. */
import { expect, test } from 'vitest';
import { chooseCharts } from '../../../reports/charts/index.js';
import { service, users } from '../../sim/spans/followed.js';
import { meanIn } from '../../support/findings.js';
import { valuesOf } from '../../support/phases.js';
import { diagnose } from './diagnose.js';

const worker = () => service(['wait 100ms'], {}, { threads: 1 });

test('a run that passes reports its backlog, and names no bottleneck', async () => {
  const nodes = { a: { model: 'messaging/queue', params: { consumers: 'w', prefetch: 1 } }, w: worker() };
  const load = { arrivals: 'constant(200/s)', maxOperations: 200, operations: { job: '100%' } };
  const { result, lines } = await diagnose(['1'], nodes, load, { expect: ['throughput(w) > 5/s'] });
  expect(valuesOf(result, 'w threads busiest')![0]).toBeGreaterThan(0.9);
  expect(valuesOf(result, 'a queue queue-max')![0]).toBeGreaterThan(180);
  expect(lines).not.toHaveProperty('Bottleneck');
});

test('a delay that breaks no bound is shown with its fault and its recovery', async () => {
  const faults = [{ at: '3s', for: '2s', slow: 'a', by: 5 }];
  const rest = { faults, expect: ['p50(users) < 1s'] };
  const { result, lines } = await diagnose(
    ['1'],
    { a: service(['compute 5ms']) },
    { arrivals: 'constant(50/s)' },
    rest,
  );
  expect(lines.Events).toContain('slow a by 5');
  expect(valuesOf(result, 'users operations p50')!.map((ms) => Math.round(ms!))).toEqual([7, 27, 7]);
});

test.each([
  ['caching/cache', { stampede: 'single-flight' }],
  ['caching/http-proxy', { collapse: true, timeout: 'unlimited' }],
])('%s counts reads that never finish as misses', async (model, params) => {
  const calls = model === 'caching/cache' ? { calls: { db: { timeout: 'unlimited' } } } : {};
  const nodes = {
    a: { model, params: { upstream: 'db', ttl: '1s', start: 'cold', ...params }, ...calls },
    db: service(['wait 1ms'], {}, { kind: 'store' }),
  };
  const rest = { warmUp: '0s', faults: [{ at: '2s', pause: 'db' }] };
  const { report } = await diagnose(['1'], nodes, { keys: 'uniform(1)' }, rest);
  expect(report.result.rows.find(({ measured }) => measured === 'hit')!.value).toBeLessThan(0.4);
});

test('false failovers are explained by the elections, in a counter and in the first chart', async () => {
  const nodes = {
    a: service([{ 'if leader(etcd)': ['compute 5ms'] }], { count: 2 }),
    etcd: { model: 'coordination/locks', count: 3, params: { like: 'etcd@3.4', lease: '2s' } },
  };
  const faults = [{ at: '5s', degrade: 'random(follower(etcd))', to: 'etcd', loss: '100%', flapping: '3s' }];
  const rest = { duration: '2min', faults, expect: ['mean(a.false-failovers) < 1'] };
  const { report } = await diagnose(['1'], nodes, { arrivals: 'constant(1/s)' }, rest);
  expect(meanIn(report.result, 'elections-won')).toBeGreaterThan(2);
  expect(chooseCharts(report, undefined, []).drawn[0]!.name).toBe('leadership');
});

test('the dashboard begins with the clients whose bound fails', async () => {
  const clients = {
    users: users({ arrivals: 'constant(110/s)' }),
    others: users({ target: 'b', arrivals: 'constant(200/s)' }),
  };
  const rest = { clients, warmUp: '0s', expect: ['p99(users) < 50ms', 'p50(others) < 1s'] };
  const { report } = await diagnose(
    ['1'],
    { a: service(['wait 100ms']), b: service(['wait 1ms']) },
    {},
    rest,
  );
  expect(report.dashboard!.panels[0]!.series[0]).toMatchObject({ of: 'users', statistic: 'p99' });
});
