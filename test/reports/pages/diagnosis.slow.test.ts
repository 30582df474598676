/** The overview of a run reports what it observed, and omits what is unrelated to the result. */
import { describe, expect, test } from 'vitest';
import { leadBound } from '../../../reports/charts/expectation.js';
import { chooseCharts } from '../../../reports/charts/index.js';
import { resourceAt, service } from '../../sim/spans/followed.js';
import { valuesOf } from '../../support/phases.js';
import { reasonTexts } from '../../support/reasons.js';
import { diagnose } from './diagnose.js';

const load = { arrivals: 'constant(15/s)' };
const workers = {
  a: service(['publish q']),
  q: { model: 'messaging/queue', params: { consumers: 'w', prefetch: 1 } },
  w: service(['wait 100ms'], { count: 2 }, { threads: 1 }),
};
const crash = (group: string) => ({ duration: '12s', faults: [{ at: '2s', for: '5s', crash: group }] });

test('a missed bound on lag shows the saturated consumers, and no operations', async () => {
  const { report, result, lines } = await diagnose(['1'], workers, load, {
    ...crash('w/1'),
    expect: ['lag(w) < 1s'],
  });
  expect(valuesOf(result, 'w threads busiest')!.map((share) => share! > 0.95)).toEqual([false, true, true]);
  expect(lines).toHaveProperty('Evidence', expect.stringContaining('longest lag'));
  // The crash ends one job, and no operation of a client.
  expect(result.phases!.failures).toMatchObject([{ of: 'w', name: 'jobs', failed: 1 }]);

  expect(
    chooseCharts(report, undefined, [])
      .drawn.slice(0, 3)
      .map(({ name }) => name),
  ).not.toContain('operations');
});

test('an observation from one of several runs is labelled with its seed', async () => {
  const nodes = {
    a: service(['call b', { 'if failed': ['call c'] }]),
    b: service(['wait 1ms']),
    c: service(['wait 80ms'], {}, { threads: 1 }),
  };
  const { lines, screen } = await diagnose(['1', '2'], nodes, load, {
    ...crash('b'),
    expect: ['p90(users) < 200ms'],
  });

  expect(screen).toMatch(/^ +Seed 1 +before +fault +recovery +after$/m);
  expect(screen).toMatch(/^ +c +threads \(1\) used +0 % +100 %/m);
  // The name of a group is not an article.
  expect(lines.Failed).toMatch(/^a → b, /);
});

test('the hit ratio of a cache is measured', async () => {
  const nodes = { a: service(['call c', { 'if failed': ['wait 1ms'] }]), c: { model: 'caching/cache' } };
  const { report } = await diagnose(['1'], nodes, load, crash('c'));
  expect(report.result.rows.map(({ measured }) => measured)).toContain('hit');
});

test('a stale read is not said to happen during a fault that has ended', async () => {
  const nodes = { a: { model: 'replication/leader-follower', count: 3, params: { replication: 'async' } } };
  const clients = {
    count: 6,
    history: true,
    arrivals: 'poisson(60/s)',
    operations: { read: '50%', write: '50%' },
    keys: 'uniform(20)',
    timeout: '500ms',
  };
  const faults = [{ at: '2s', for: '5s', partition: 'isolate(leader(a))' }];
  const { report, lines } = await diagnose(['1'], nodes, clients, {
    duration: '10s',
    faults,
    expect: ['linearizable(users)'],
  });
  expect(lines.Evidence).toContain('No fault was active');
  expect(reasonTexts(report.result)[0]).toMatch(/, after partition .* \(which ended at 7 s\)/);
  expect(Object.keys(lines).slice(0, 3)).toEqual(['Evidence', 'Events', 'Cause']);
});

describe('a failover that leaves one replica', () => {
  const nodes = {
    a: service(['call db'], { calls: { db: { balance: 'read-replicas' } } }),
    db: { model: 'database', count: 3, params: { cores: 1, service: '10ms', failoverAfter: '3s' } },
  };
  const clients = {
    arrivals: 'constant(130/s)',
    operations: { read: '80%', write: '20%' },
    keys: 'uniform(100k)',
    // With `history: false`, outages are not measured.
    history: undefined,
  };
  const run = (more: object) => diagnose(['1'], nodes, clients, { duration: '20s', ...more });

  test('the outage of the writes is shown, and the later saturation is not blamed for it', async () => {
    const { result, lines, screen } = await run({
      faults: [{ at: '2s', crash: 'primary(db)' }],
      expect: ['availability(users) > 99.9%'],
    });
    // The heartbeat (100 ms) and the election wait (300 ms) spread a failover evenly around `failoverAfter`.
    expect(
      Math.abs(Number(/until writes succeed again, p99 +– +([\d.]+) s/.exec(screen)?.[1]) - 3),
    ).toBeLessThan(0.2);
    expect(valuesOf(result, 'db cores busiest')![1]).toBeGreaterThan(0.9);
    expect(lines).not.toHaveProperty('Bottleneck');
  });
});

test('a run that passes describes the clients that have a bound, and does not lead with its cost', async () => {
  const client = { target: 'a', arrivals: 'constant(50/s)' };
  const { report, result } = await diagnose(
    ['1'],
    { a: service(['call b'], { price: { node: '$99/month' } }), b: service(['wait 10ms']) },
    {},
    {
      clients: { others: client, users: client },
      expect: ['cost < $100/month', 'p50(users) < 1s'],
    },
  );
  expect(result.phases!.rows.map(({ of, statistic }) => `${of} ${statistic}`)).toEqual([
    'users p50',
    'users p99',
    'users rate',
  ]);
  expect(leadBound(report)!.text).toBe('p50(users) < 1s');
});

test('bursts from a schedule saturate their consumers, and need no steady state', async () => {
  const a = service([{ 'repeat 60': ['publish q'] }], {}, { schedule: { tick: '5s' } });
  const rest = { clients: undefined, duration: '24s', expect: ['mean(q.wait) < 100ms'] };
  const { report } = await diagnose(['1'], { ...workers, a }, {}, rest);
  expect(resourceAt(report.result.system!, 'w', 'threads').utilisation).toBeGreaterThan(0.2);
  expect(report.result.steadiness.kind).toBe('changing');
});

test('a real failure is explained before an expectation that had nothing to check', async () => {
  const nodes = { ...workers, a: service(['wait 1ms']) };
  const explained = (...bounds: string[]) =>
    diagnose(['1'], nodes, load, { ...crash('a'), expect: ['at-least-once(q)', ...bounds] });
  const { report, lines } = await explained('availability(users) > 99%');
  expect(report.detail.failure?.expectation).toBe('availability(users) > 99%');
  expect(lines.Cause).toContain('crash a');
  expect((await explained()).report.detail.failure?.expectation).toBe('at-least-once(q)'); // negative control
});

describe('a region that takes over after a DNS failover', () => {
  const run = (work: string, bound: string) =>
    diagnose(
      ['1'],
      {
        a: {
          model: 'regions/dns',
          params: {
            upstream: 'b',
            routing: 'latency',
            ttl: '10s',
            checkInterval: '1s',
            checkTimeout: '500ms',
            fall: 1,
          },
        },
        b: service([`compute ${work}`], { count: 2 }, { cores: 1 }),
      },
      { count: 20, placement: { us: '50%', eu: '50%' }, arrivals: 'poisson(40/s)', timeout: '1s' },
      {
        duration: '30s',
        warmUp: '0s',
        regions: { us: { rtt: { eu: '80ms' } }, eu: {} },
        stacks: { site: { groups: ['b'], in: ['us', 'eu'] } },
        faults: [{ at: '8s', outage: 'region(us)' }],
        expect: [bound],
      },
    );

  test('cores at which requests time out are exhausted', async () => {
    const { result, lines } = await run('70ms', 'availability(users) > 99%');
    expect(valuesOf(result, 'b-eu cores busiest')!.at(-1)).toBeCloseTo(1);
    expect(lines.Time).toMatch(/^The failed operations of users take 1.00 s: \d+ % queue for cores at b-eu/);
  });
});
