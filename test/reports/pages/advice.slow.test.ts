/** The next step after a failed run is a change that can work. Where it names a setting, a second run confirms it. */
import { describe, expect, test } from 'vitest';
import { service } from '../../sim/spans/followed.js';
import { diagnose } from './diagnose.js';

async function run(nodes: object, client: object, more: object = {}) {
  const { lines, report } = await diagnose(['1'], nodes, client, { expect: ['p90(users) < 300ms'], ...more });
  return report.result.verdict === 'pass' ? 'pass' : lines.Next;
}

const load = { arrivals: 'constant(60/s)', keys: 'uniform(1000)' };

describe('saturated cores', () => {
  const behind = (db: object) => run({ a: service(['call db']), db }, load);
  const store = (model: string, count: number, cores = 1) => ({
    ...{ model, count },
    params: { cores, service: '40ms' },
  });

  test('of a single database need more cores, because a second node is only a replica', async () => {
    expect(await behind(store('database', 1))).toContain('--set nodes.db.params.cores=2');
    expect(await behind(store('database', 1, 4))).toBe('pass');
    expect(await behind(store('database', 4))).not.toBe('pass');
  });

  test('negative control: those of a service need more nodes', async () => {
    expect(await behind(service(['compute 40ms'], {}, { cores: 1 }))).toContain('nodes.db.count=2');
  });

  test('of a sharded store need more nodes, unless a key is hot', async () => {
    const nodes = { a: service(['call db']), db: store('partitioning/sharded-store', 3) };
    expect(await run(nodes, load)).toContain('nodes.db.count=6');
    expect(await run(nodes, { ...load, arrivals: 'constant(35/s)', keys: 'hot(1000, 1, 80%)' })).toContain(
      'loaded unevenly',
    );
  });

  test('need more nodes only if the clients are not sticky', async () => {
    const nodes = { a: service(['compute 25ms', 'call b'], {}, { cores: 1 }), b: service(['wait 1ms']) };
    expect(await run(nodes, { ...load, count: 1 })).toContain('nodes.a.params.cores=2');
    expect(await run(nodes, { ...load, count: 1, balance: 'round-robin' })).toContain('nodes.a.count=2');
  });
});

describe('exhausted threads', () => {
  const withThreads = (threads: number, compute = '2ms') =>
    run(
      {
        a: service([`compute ${compute}`, 'call db'], {}, { threads, cores: 1 }),
        db: service(['wait 30ms']),
      },
      { ...load, balance: 'round-robin' },
    );

  test('are raised first if the cores and the callees have spare capacity', async () => {
    expect(await withThreads(1)).toContain('--set nodes.a.params.threads=4');
    expect(await withThreads(4)).toBe('pass');
  });

  test('negative control: they are not raised if the cores are busy too', async () => {
    expect(await withThreads(4, '20ms')).toContain('nodes.a.count=2');
  });
});

test('exhausted handlers are raised if the partitions allow more', async () => {
  const withHandlers = (handlers: number) =>
    run(
      {
        a: service(['publish log']),
        log: { model: 'streaming/log', params: { partitions: 8 } },
        w: { model: 'streaming/consumer', params: { log: 'log', handlers, operations: ['wait 30ms'] } },
      },
      load,
      { duration: '20s', warmUp: '5s', expect: ['lag(w) < 2s'] },
    );
  expect(await withHandlers(1)).toMatch(/raise handlers|params\.handlers=4/);
  expect(await withHandlers(4)).toBe('pass');
});

describe('workers that fill up while a fault makes their calls fail', () => {
  const during = (fault: object, attempts: number, threads = 30) =>
    run(
      {
        a: service(['publish q']),
        q: { model: 'messaging/queue', params: { consumers: 'w', prefetch: 10, backoff: '1s' } },
        w: service(['call b'], { calls: { b: { timeout: '500ms', attempts } } }, { threads: 10 }),
        b: service(['wait 200ms'], {}, { threads }),
      },
      { arrivals: 'constant(30/s)' },
      { duration: '25s', faults: [{ at: '5s', for: '5s', ...fault }], expect: ['p99(q.done) < 2s'] },
    );

  test.each([1, 3])(
    'need neither protection from retries nor more nodes (attempts: %d)',
    async (attempts) => {
      expect(await during({ fail: 'b' }, attempts)).toMatch(/^The fault makes the calls from w to b fail/);
    },
  );

  test('negative control: the retries are blamed if the callee is saturated', async () => {
    expect(await during({ slow: 'b', by: 4 }, 3, 8)).toContain('add to the overload');
  });
});

describe('retries to a saturated group', () => {
  const PEAK = 'profile(0s 35/s, 4s 35/s, 4s 90/s, 6s 90/s, 6s 35/s)';
  const retrying = (arrivals: string, policy: object = {}) =>
    run(
      { a: service(['compute 20ms'], {}, { cores: 1 }) },
      { arrivals, balance: 'round-robin', timeout: '300ms', attempts: 3, ...policy },
      { duration: '20s' },
    );

  test('are not blamed if the first attempts alone overload it', async () => {
    expect(await retrying('constant(60/s)')).toContain('nodes.a.count=2');
  });

  test('negative control: they are blamed if they sustain the overload after a peak', async () => {
    expect(await retrying(PEAK)).toContain('Try a retry budget or a circuit breaker there');
  });

  test.each([
    [{ budget: 'share(90%)' }, 'a circuit breaker'],
    [{ breaker: 'failures(1000, open=1s)' }, 'a retry budget'],
    [{ budget: 'share(90%)', breaker: 'failures(1000, open=1s)' }, 'fewer attempts'],
  ])('get only the protection that they lack: %o', async (policy, advised) => {
    expect(await retrying(PEAK, policy)).toContain(`Try ${advised} there`);
  });
});
