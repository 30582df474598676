/** Fork-join latency is that of the slowest required leaf. Also hedging, cancellation, refusals and timeouts. */
import { describe, expect, test } from 'vitest';
import { arrivalsByNode, jobsIn, recordOf, useOfNodes } from '../../support/record.js';
import { average, metrics, misfits, share, simulated } from './simulated.js';

const tree = (params: string, leaf: string, count: number, pause = 'exponential(1ms)') => `
  users: { model: queueing/source, params: { interarrival: ${pause}, upstream: [root] } }
  root: { model: queueing/fork-join, params: { upstream: [leaf], ${params} } }
  leaf: { model: queueing/station, count: ${count}, params: { ${leaf} } }`;

const harmonic = (n: number): number =>
  Array.from({ length: n }, (_, i) => 1 / (i + 1)).reduce((a, b) => a + b, 0);
const endless = 'servers: unlimited, service: exponential(1ms)';

test('two queues: Nelson and Tantawi 1988, equation 6', () => {
  const of = metrics(
    tree('', 'service: exponential(0.6ms)', 2),
    { warmUp: 0.2, duration: 10 },
    (outcome) => ({
      joinMs: average(outcome('root.join').sojourns) * 1e3,
    }),
  );
  const alone = 0.6 / (1 - 0.6);
  const truth = ((12 - 0.6) / 8) * alone;
  expect(misfits(of, { joinMs: truth })).toEqual([]);
  expect(misfits(of, { joinMs: 1.5 * alone }).length).toBe(1); // control: the value for independent queues
});

describe('leaves without queues: order statistics of exponentials', () => {
  const joinMs = (params: string, leaves: number, duration = 1) =>
    metrics(tree(params, endless, leaves), { warmUp: 0.01, duration }, (outcome) => ({
      joinMs: average(outcome('root.join').sojourns) * 1e3,
    }));

  test('all of ten, three of ten, and three of five drawn from ten', () => {
    const all = joinMs('', 10);
    expect(misfits(all, { joinMs: harmonic(10) })).toEqual([]);
    expect(misfits(all, { joinMs: harmonic(9) }).length).toBe(1);
    expect(misfits(joinMs('quorum: 3', 10), { joinMs: harmonic(10) - harmonic(7) })).toEqual([]);
    expect(misfits(joinMs('fanOut: 5, quorum: 3', 10), { joinMs: harmonic(5) - harmonic(2) })).toEqual([]);
  });

  test('all of two thousand', () => {
    const wide = tree('', endless, 2000, 'exponential(20ms)');
    const of = metrics(wide, { warmUp: 0.01, duration: 0.2, runs: 5 }, (outcome) => ({
      joinMs: average(outcome('root.join').sojourns) * 1e3,
    }));
    expect(misfits(of, { joinMs: harmonic(2000) })).toEqual([]);
  });

  test('leaves are chosen uniformly', () => {
    const nodes = tree('fanOut: 3', endless, 4);
    const drawn = simulated(nodes, { seed: '1', warmUp: 0, duration: 2 }, (world) => {
      const arrivals = arrivalsByNode(recordOf(world), 'leaf', 'servers');
      const each = arrivals.reduce((a, b) => a + b, 0) / 4;
      // Three of four, without replacement: the variance of each count is n * 3/4 * 1/4; 4.4 sigma for one in 1e5.
      for (const n of arrivals) expect(Math.abs(n - each)).toBeLessThan(4.4 * Math.sqrt(each / 4));
    });
    expect(drawn('leaf.servers').arrivals).toBe(3 * drawn('root.join').arrivals);
  });
});

describe('hedging', () => {
  const AFTER = 2;
  /** P(a leaf has responded by t), in ms, if a hedge is sent after the given delay. */
  const byThen = (t: number, after: number): number =>
    1 - Math.exp(-t) * (t > after ? Math.exp(-(t - after)) : 1);
  const late = (t: number, after: number): number => 1 - byThen(t, after) ** 20;
  /** Integral of P(not yet) from 0, by Simpson's rule on both sides of the kink. */
  const meanOf = (after: number): number => {
    const simpson = (from: number, to: number) => {
      const n = 2000;
      const h = (to - from) / n;
      const weight = (i: number) => (i === 0 || i === n ? 1 : i % 2 === 1 ? 4 : 2);
      let sum = 0;
      for (let i = 0; i <= n; i++) sum += weight(i) * late(from + i * h, after);
      return (sum * h) / 3;
    };
    return simpson(0, after) + simpson(after, after + 60);
  };

  const of = (params: string) =>
    metrics(tree(params, endless, 20), { warmUp: 0.01, duration: 1 }, (outcome) => {
      const { sojourns } = outcome('root.join');
      return { meanMs: average(sojourns) * 1e3, late: share(sojourns.map((s) => s > 6e-3)) };
    });

  test('reduces tail latency as theory predicts', () => {
    const hedged = of(`hedgeAfter: ${AFTER}ms`);
    expect(misfits(hedged, { meanMs: meanOf(AFTER), late: late(6, AFTER) })).toEqual([]);
    const plain = of('');
    expect(misfits(plain, { meanMs: harmonic(20), late: late(6, 100) })).toEqual([]);
    expect(misfits(plain, { meanMs: meanOf(AFTER), late: late(6, AFTER) }).length).toBe(2);
    expect(average(hedged.late!)).toBeLessThan(average(plain.late!) / 4);
  });

  test('hedges only the late requests', () => {
    const nodes = `
  users: { model: queueing/source, params: { interarrival: 10ms, upstream: [root] } }
  root: { model: queueing/fork-join, params: { upstream: [quick, slow], hedgeAfter: 2ms } }
  quick: { model: queueing/station, count: 3, params: { service: 1ms } }
  slow: { model: queueing/station, params: { service: 5ms } }`;
    const outcome = simulated(nodes, { seed: '1', warmUp: 0, duration: 1, freeze: true }, (world) => {
      const root = world.nodes.find(({ name }) => name === 'root/1')!;
      expect(Array.from(root.counters, ([name, track]) => [name, track.total().sum])).toEqual([
        ['hedges', 99],
      ]);
    });
    expect(new Set(outcome('root.join').sojourns)).toEqual(new Set([0.003])); // by the hedge
  });

  test('calls another leaf once, and cancels the request that is no longer needed', () => {
    const nodes = (cancel: boolean) =>
      tree(`hedgeAfter: 2ms, fanOut: 1, cancelLosers: ${cancel}`, 'service: 5ms', 2, '10ms');
    const run = (cancel: boolean) => {
      const seen: Record<string, number> = {};
      const outcome = simulated(
        nodes(cancel),
        { seed: '1', warmUp: 0, duration: 1, freeze: true },
        (world) => {
          for (const { name, counters } of world.nodes)
            for (const [counter, value] of counters) seen[`${name} ${counter}`] = value.total().sum;
        },
      );
      const leaf = outcome('leaf.servers');
      return [seen['root/1 hedges'], leaf.arrivals, leaf.sojourns.length, leaf.dropped.get('cancelled') ?? 0];
    };
    // The last request is still out when the run ends.
    expect(run(false)).toEqual([99, 199, 198, 0]);
    expect(run(true)).toEqual([99, 199, 99, 99]);
  });
});

test('the root and the leaves free completed requests', () => {
  const nodes = tree(
    'hedgeAfter: 2ms, cancelLosers: true, quorum: 2',
    'service: exponential(1.5ms)',
    3,
    '4ms',
  );
  simulated(nodes, { seed: '1', warmUp: 0, duration: 4 }, (world) => {
    const record = recordOf(world);
    const waiting = jobsIn(record).find(({ group }) => group === 'leaf')!.inSystem;
    expect(world.callers.held()).toEqual({ underWay: waiting, revocable: waiting });
    for (const { offered, completed } of useOfNodes(record, 'leaf', 'servers')) {
      expect(completed).toBeGreaterThan(600);
      // At least this many jobs were dropped.
      expect(offered - completed - waiting).toBeGreaterThan(100);
    }
  });
});

describe('failures', () => {
  const run = (params: string, leaf: string, leaves: number) => {
    const nodes = tree(params, leaf, leaves, '10ms');
    const outcome = simulated(nodes, { seed: '1', warmUp: 0, duration: 1, freeze: true });
    const { sojourns, dropped } = outcome('root.join');
    return { joined: sojourns.length, lost: dropped.get('cancelled') ?? 0 };
  };

  test('leaves that refuse fail the request, unless enough others respond', () => {
    // One leaf stays busy after the first request. The others are not overloaded.
    const oneShot = 'service: 1h, queueLimit: 0';
    expect(run('', oneShot, 2)).toEqual({ joined: 0, lost: 99 });
    expect(run('', 'service: 1ms, queueLimit: 0', 2)).toEqual({ joined: 99, lost: 0 });
    const mixed = `
  users: { model: test/caller, params: { pause: 10ms, targets: [root] } }
  root: { model: queueing/fork-join, params: { upstream: [good, bad], quorum: NEED } }
  good: { model: queueing/station, count: 2, params: { service: 1ms } }
  bad: { model: queueing/station, params: { ${oneShot} } }`;
    const joined = (need: string) =>
      simulated(mixed.replace('NEED', need), { seed: '1', warmUp: 0, duration: 1, freeze: true });
    const succeeded = (need: string) => joined(need)('users.requests').sojourns.length;
    expect([succeeded('2'), succeeded('3')]).toEqual([99, 0]);
    // The first request went to the stuck leaf, and never completes.
    expect(joined('3')('users.requests').dropped.get('cancelled')).toBe(99);
  });

  test('leaves that do not respond in time cause a timeout', () => {
    expect(run('timeout: 50ms', 'service: 60ms, servers: 9', 3)).toEqual({ joined: 0, lost: 95 });
    expect(run('timeout: 70ms', 'service: 60ms, servers: 9', 3)).toEqual({ joined: 94, lost: 0 });
  });
});
