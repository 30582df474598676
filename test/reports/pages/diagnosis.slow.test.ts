/** The overview of a run names the resource that explains the result, and omits what is unrelated to it. */
import { describe, expect, test } from 'vitest';
import { leadBound } from '../../../reports/charts/expectation.js';
import { chooseCharts } from '../../../reports/charts/index.js';
import { service } from '../../sim/spans/followed.js';
import { reasonTexts } from '../../support/reasons.js';
import { diagnose } from './diagnose.js';

const load = { arrivals: 'constant(15/s)' };
const workers = {
  a: service(['publish q']),
  q: { model: 'messaging/queue', params: { consumers: 'w', prefetch: 1 } },
  w: service(['wait 100ms'], { count: 2 }, { threads: 1 }),
};
const crash = (group: string) => ({ duration: '12s', faults: [{ at: '2s', for: '5s', crash: group }] });

test('a missed bound on lag is explained by the saturated consumers', async () => {
  const { report, lines, table, diagram } = await diagnose(['1'], workers, load, {
    ...crash('w/1'),
    expect: ['lag(w) < 1s'],
  });
  expect(lines.Bottleneck).toMatch(
    /threads of w .* arrive there at 1[45]\.\d\/s and complete at 9\.\d+\/s\.$/,
  );
  expect(lines.Next).toContain('nodes.w.count=4');
  expect(lines).not.toHaveProperty('Evidence');
  expect(table).not.toContain('Longest outage');
  expect(diagram).toContain('w saturates');
  expect(
    chooseCharts(report, undefined, [])
      .drawn.slice(0, 3)
      .map(({ name }) => name),
  ).not.toContain('operations');
});

test('a resource that merely waits for another is not the busiest', async () => {
  const { report, lines, diagram } = await diagnose(['1'], workers, load);
  const [threads, slots] = report.result.resources!;
  expect(slots!.utilisation).toBeGreaterThan(threads!.utilisation!); // negative control
  expect(lines.Busiest).toMatch(/^threads of w/i);
  expect(diagram).toContain('w is busiest');
});

test('latency is blamed on what saturates, not on calls that fail earlier, and one run is labelled', async () => {
  const nodes = {
    a: service(['call b', { 'if failed': ['call c'] }]),
    b: service(['wait 1ms']),
    c: service(['wait 80ms'], {}, { threads: 1 }),
  };
  const { lines, diagram } = await diagnose(['1', '2'], nodes, load, {
    ...crash('b'),
    expect: ['p90(users) < 200ms'],
  });
  expect(diagram).toContain('c saturates');
  expect(lines.Bottleneck).toMatch(/threads of c .*\(seed 1\)\.$/);
});

test('the measures of a group are shown only if the result concerns that group', async () => {
  const light = { arrivals: 'constant(5/s)' };
  expect((await diagnose(['1'], workers, light)).lines).not.toHaveProperty('Measured');
  expect((await diagnose(['1'], workers, light, crash('q'))).lines).toHaveProperty('Measured');
});

test('the hit ratio of a cache is not repeated as a measure', async () => {
  const nodes = { a: service(['call c', { 'if failed': ['wait 1ms'] }]), c: { model: 'caching/cache' } };
  const { lines } = await diagnose(['1'], nodes, load, crash('c'));
  expect(lines).toHaveProperty('Hit ratio');
  expect(lines).not.toHaveProperty('Measured');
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
  expect(Object.keys(lines).slice(0, 3)).toEqual(['Cause', 'Measured', 'Evidence']);
});

test('a prefetch limit that starves idle consumers is the first thing to raise', async () => {
  const starved = { ...workers, w: service(['wait 200ms'], { count: 2 }, { threads: 8 }) };
  const { lines } = await diagnose(['1'], starved, load, { duration: '12s', expect: ['lag(w) < 1s'] });
  expect(lines.Next).toMatch(
    /prefetch slots of q are all in use, while the threads of w are only at 1[23] %/,
  );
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
    const { lines, table } = await run({
      faults: [{ at: '2s', crash: 'primary(db)' }],
      expect: ['availability(users) > 99.9%'],
    });
    // The heartbeat (100 ms) and the election wait (300 ms) spread a failover evenly around `failoverAfter`.
    expect(Math.abs(Number(/([\d.]+) s \(write\)/.exec(table)?.[1]) - 3)).toBeLessThan(0.2);
    expect(lines.Later).toContain('cores of db');
    expect(lines).not.toHaveProperty('Bottleneck');
    expect(lines.Next).toContain('how the design handles the fault');
  });

  test('more nodes are suggested if several replicas are saturated, but not if only the primary is', async () => {
    const next = async (operations: object) =>
      (
        await diagnose(
          ['1'],
          nodes,
          { ...clients, arrivals: 'constant(260/s)', operations },
          { duration: '10s', expect: ['p99(users) < 100ms'] },
        )
      ).lines;
    expect((await next({ read: '100%' })).Next).toContain('nodes.db.count=6');
    expect((await next({ write: '100%' })).Next).toContain('more nodes may not help');
    expect(await next({ write: '100%' })).not.toHaveProperty('Evidence');
  });
});

describe('an overload that a fault makes worse', () => {
  const overload = (steps: unknown[], params: object, fault: object, client: object = {}) =>
    diagnose(
      ['1'],
      {
        a: { model: 'traffic/load-balancer', params: { upstream: 'b', attempts: 2 } },
        b: service(steps, { count: 2 }, { threads: 10, ...params }),
      },
      { arrivals: 'constant(30/s)', ...client },
      { faults: [{ at: '3s', ...fault }], expect: ['p90(users) < 500ms'] },
    );
  const down = { crash: 'b/1' };

  test('threads that are held for another reason are the bottleneck', async () => {
    const { lines } = await overload(['compute 20ms', 'wait 400ms'], { cores: 1 }, down);
    expect(lines.Bottleneck).toContain('the threads of b are exhausted');
  });
});

describe('threads that wait for a lock', () => {
  const system = (step: object, threads: number) => ({
    a: service([step as never], {}, { threads }),
    locks: { model: 'coordination/locks' },
  });
  const bound = { duration: '12s', expect: ['availability(users) > 99%'] };

  test('a saturated lock is the bottleneck', async () => {
    const { lines } = await diagnose(
      ['1'],
      system({ 'with lock(locks, name=x)': 'wait 100ms' }, 4),
      load,
      bound,
    );
    expect(lines.Bottleneck).toContain('lock of locks');
  });

  test('negative control: the threads are the bottleneck if the lock is mostly free', async () => {
    const steps = [{ 'with lock(locks, name=x)': 'wait 1ms' }, 'wait 100ms'];
    expect((await diagnose(['1'], system(steps, 1), load, bound)).lines.Bottleneck).toContain('threads of a');
  });
});

test('more nodes are suggested for replicas, but not for shards that all receive each request', async () => {
  const b = service(['compute 250ms'], { count: 2 }, { cores: 1 });
  const next = async (call: string) =>
    (await diagnose(['1'], { a: service([call]), b }, load, { expect: ['p50(users) < 300ms'] })).lines.Next;
  expect(await next('call b')).toMatch(/nodes\.b\.count=4/);
  expect(await next('call every b')).toMatch(/more nodes do not share that load/);
});

test('a run that passes describes the clients that have a bound, and does not lead with its cost', async () => {
  const client = { target: 'a', arrivals: 'constant(50/s)' };
  const { report, lines } = await diagnose(
    ['1'],
    { a: service(['call b'], { price: { node: '$99/month' } }), b: service(['wait 10ms']) },
    {},
    {
      clients: { others: client, users: client },
      expect: ['cost < $100/month', 'p50(users) < 1s'],
    },
  );
  expect(lines).toMatchObject({ Slowest: expect.stringContaining('operations of users') });
  expect(leadBound(report)!.text).toBe('p50(users) < 1s');
});

describe('consumers with a limit per key', () => {
  const nodes = {
    a: { model: 'messaging/queue', params: { consumers: 'w', prefetch: 4 } },
    w: service(['call b'], { calls: { b: { keyLimit: 'pool(1)' } } }, { threads: 4 }),
    b: service(['wait 100ms']),
  };
  const linesWith = async (keys: string) =>
    (await diagnose(['1'], nodes, { arrivals: 'constant(60/s)', keys }, { expect: ['throughput(w) > 50/s'] }))
      .lines;

  test('the limit is the bottleneck if its waiters hold the threads', async () => {
    const lines = await linesWith('hot(1000, 1, 80%)');
    expect(lines.Bottleneck).toContain('limit per key to b');
  });

  test('negative control: without a hot key, more consumers help', async () => {
    expect((await linesWith('uniform(1000)')).Next).toContain('nodes.w.count=2');
  });
});

test('bursts from a schedule have a bottleneck, with the rates of one burst, and need no steady state', async () => {
  const a = service([{ 'repeat 60': ['publish q'] }], {}, { schedule: { tick: '5s' } });
  const rest = { clients: undefined, duration: '24s', expect: ['mean(q.wait) < 100ms'] };
  const { report, lines } = await diagnose(['1'], { ...workers, a }, {}, rest);
  expect(lines.Bottleneck).toMatch(/threads of w .* Until 5(\.\d+)? s, items arrive/);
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
        regions: { us: { rtt: { eu: '80ms' } }, eu: {} },
        stacks: { site: { groups: ['b'], in: ['us', 'eu'] } },
        faults: [{ at: '8s', outage: 'region(us)' }],
        expect: [bound],
      },
    );

  test('cores at which requests time out are exhausted', async () => {
    expect((await run('70ms', 'availability(users) > 99%')).lines.Bottleneck).toContain(
      'cores of b-eu are exhausted',
    );
  });
});
