/** The circuit breaker: what opens it, what closes it, and what it does not count. */
import { describe, expect, test } from 'vitest';
import { readVariant } from '../../../src/language/variants.js';
import type { Breaker as Data } from '../../../src/model/policy.js';
import { BREAKERS, createBreaker } from '../../../src/sim/calls/breaker.js';
import { misfits, share } from '../../models/queueing/simulated.js';
import { over, passing, run, server } from './running.js';

const S = 1e9;
const of = (text: string) => {
  const read = readVariant<Data>(text, BREAKERS, 'a breaker');
  if (!read.ok) throw new Error(read.problem.expected);
  return createBreaker(read.value)!;
};

/** Offers attempts to the breaker and completes each immediately. Returns which attempts were admitted. */
function feed(breaker: ReturnType<typeof of>, outcomes: string, at = 0): string {
  return [...outcomes]
    .map((outcome, i) => {
      const period = breaker.admits(at + i);
      if (period === undefined) return '-';
      breaker.ended(period, outcome === 'y', at + i);
      return outcome;
    })
    .join('');
}

test('opens after the configured number of consecutive failures; a success resets the count', () => {
  expect(feed(of('failures(3)'), 'nnynnynnnyyy')).toBe('nnynnynnn---');
});

test('opens at a failure ratio over recent calls, once the minimum number of calls is reached', () => {
  expect(feed(of('share(50%, last=10, min=4)'), 'nnnyy')).toBe('nnny-');
  expect(feed(of('share(50%, last=4, min=4)'), 'yyyynnnn')).toBe('yyyynn--');
  // Successes older than 5 ns have left the window.
  expect(feed(of('share(50%, within=5ns, min=4)'), 'yyyyyyynnnn')).toBe('yyyyyyynnn-');
});

test('when half-open, admits the configured number of probes and closes if all succeed', () => {
  const breaker = of('failures(1, open=1s, probes=2)');
  feed(breaker, 'n');
  expect(breaker.admits(S - 1)).toBeUndefined();
  const probes = [breaker.admits(S), breaker.admits(S)];
  expect(breaker.admits(S)).toBeUndefined();
  breaker.ended(probes[0]!, true, S);
  expect(breaker.admits(S)).toBeUndefined();
  breaker.ended(probes[1]!, true, S);
  expect(breaker.admits(S)).toBeDefined();
});

test('a failed probe reopens the breaker for the same duration', () => {
  const breaker = of('failures(1, open=1s)');
  feed(breaker, 'n');
  feed(breaker, 'n', S);
  expect(breaker.admits(2 * S - 1)).toBeUndefined();
  expect(breaker.admits(2 * S)).toBeDefined();
});

test('ignores results of calls that began before it opened', () => {
  const breaker = of('failures(1, open=1s)');
  const early = breaker.admits(0)!;
  feed(breaker, 'n');
  const probe = breaker.admits(S)!;
  breaker.ended(early, true, S);
  expect(breaker.admits(S)).toBeUndefined(); // still half-open
  breaker.ended(probe, true, S);
  breaker.ended(early, false, S); // a late failure does not open it again
  expect(breaker.admits(S)).toBeDefined();
});

describe('in a service', () => {
  const system = (breaker: string) => `
duration: 10s
network: { latency: 0s }
nodes:
  api: { model: pass, params: { next: db }, calls: { db: { timeout: 10ms, breaker: "${breaker}" } } }
  db: { model: db }
clients: { app: { target: api, arrivals: constant(100/s), operations: { read: 100% } } }`;
  const errors = (breaker: string, respond: Parameters<typeof server>[0]) => {
    const db = server(respond);
    const { operations } = run(system(breaker), { pass: passing, db });
    return { received: db.got.length, errors: new Set(operations.map(({ error }) => error)) };
  };

  test('a failing callee gets no requests, and callers fail fast', () => {
    const { received, errors: reported } = errors('failures(5, open=1s)', (request, ctx) =>
      ctx.fail(request, 'broken'),
    );
    expect(received).toBe(5 + 9);
    expect(reported).toEqual(new Set(['broken', 'the circuit to db is open']));
  });

  test('timeouts count as failures unless the timeout is outside the breaker', () => {
    expect(errors('failures(5, open=1s)', () => undefined).received).toBeLessThan(20);
    expect(errors('failures(5, open=1s, timeouts=false)', () => undefined).received).toBeGreaterThan(950);
  });

  test('slow responses count as failures if so configured', () => {
    const slow = (request: never, ctx: { after(delay: number, message: unknown): void }) =>
      ctx.after(5e6, { kind: 'answer', request });
    expect(errors('failures(5, open=1s)', slow as never).received).toBeGreaterThan(950);
    expect(errors('failures(5, open=1s, slow=4ms)', slow as never).received).toBeLessThan(20);
  });
});

/**
 * The callee fails each call immediately with probability f. On average, n consecutive failures take (1 - f^n) / ((1
 * - f) f^n) calls (W. Feller, volume 1, §XIII.7). The breaker then stays open for 1 / (1 - f) periods on average,
 * because each probe fails with probability f.
 */
describe('the share of rejected calls matches theory', () => {
  const rate = 500;
  const open = 0.1;
  const refused = (f: number, inRow: number) => {
    const opened = 1 / (1 - f);
    const calls = (1 - f ** inRow) / ((1 - f) * f ** inRow) + opened;
    return { refused: (rate * open * opened) / (rate * open * opened + calls) };
  };
  const seen = (f: number, breaker: string) => {
    const db = server((request, ctx) =>
      ctx.random() < f ? ctx.fail(request, 'broken') : ctx.ok(request, 1),
    );
    const text = `
duration: 20s
network: { latency: 0s }
nodes: { db: { model: db } }
clients: { app: { target: db, arrivals: poisson(${rate}/s), operations: { read: 100% }, breaker: "${breaker}" } }`;
    return over(8, text, { db }, ({ operations }) => ({
      refused: share(operations.map(({ error }) => error === 'the circuit to db is open')),
    }));
  };

  test.each(['failures(3, open=100ms)', 'share(100%, last=3, min=3, open=100ms)'])('%s', (breaker) => {
    const metrics = seen(0.3, breaker);
    expect(misfits(metrics, refused(0.3, 3))).toEqual([]);
    expect(misfits(metrics, refused(0.3, 4))).toHaveLength(1);
    expect(misfits(metrics, refused(0.25, 3))).toHaveLength(1);
  });
});
