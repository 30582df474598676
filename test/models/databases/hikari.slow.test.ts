/**
 * Replays our measurements of HikariCP 4.0.3 and 6.0.0 with pgjdbc 42.5.5 and PostgreSQL 18.6, from December 2026. Counts
 * agree within 15 %, and times within 0.7 s. Times are in seconds from the fault.
 */
import { describe, expect, test } from 'vitest';
import { burst, isNearCount, observed, type System, steady } from './pools.js';

/** The pool is full and idle by this time. */
const START = 10;
const at = (time: number) => `${Math.round(1000 * (START + time))}ms`;
const down = (time: number) => ({ at: at(0), crash: 'db', for: `${time}s` });
const CLOSED = { at: at(-0.05), crash: 'db', for: '1ms' };
/** Only the ten old connections are silent. */
const SILENT = Array(10).fill({ at: at(-1), 'drop-next': 'db', message: 'connection test' });
const inTurn = (calls: number) => ({ ...burst(START, 1), maxOperations: calls });
const load = (rate: number, from: number, until: number) =>
  steady(rate, { from: at(from), until: at(until) });
const connectionTimeout = (time: number, more = '') => ({
  limit: `pool(queueTimeout=${time}s)`,
  connection: `postgres(connectTimeout=${time}s${more})`,
});

const expectTime = (time: number | undefined, measured: number) =>
  expect(Math.abs(time! - measured), `${time} for ${measured}`).toBeLessThanOrEqual(0.7);
const expectCount = (count: number, measured: number) =>
  expect(isNearCount(count, measured), `${count} for ${measured}`).toBe(true);

function replayed(
  like: string,
  app: object,
  { policy, clients = { first: burst(1, 1) }, ...rest }: Partial<System>,
) {
  const run = observed({ duration: 65, policy: { like, ...policy }, clients: { ...clients, app }, ...rest });
  const all = run.operations('app');
  return {
    logins: run.openedBy('api/1'),
    ends: all.map(({ end }) => end - START),
    longest: Math.max(...all.map(({ start, end }) => end - start)),
    failed: all.filter(({ isOk }) => !isOk).length,
    firstSuccess: (all.find(({ isOk, end }) => isOk && end > START + 0.05)?.end ?? Infinity) - START,
  };
}

/** A refused login took about 25 ms: the last of A1 came 0.3 s after the sum of the eleven pauses. */
const RELAY = [{ from: 'api', to: 'db', latency: '12ms' }];
const outage = (like: string, time: number, policy = {}) =>
  replayed(like, load(5, -1, 40), { faults: [down(time)], links: RELAY, policy });

describe('the pauses between logins', () => {
  test('A1: those of version 4 grow from 0.25 s to 10 s', () => {
    const loginsBy = (time: number) =>
      replayed('hikari@4', inTurn(1), {
        faults: [
          { ...down(60), at: at(-1) },
          { at: at(time), crash: 'api' },
        ],
      }).logins - 10;
    const times = [0, 0.3, 0.7, 1.3, 2.1, 3.4, 5.4, 8.2, 12.5, 18.9, 28.6, 38.6];
    for (const [before, time] of times.entries()) {
      expect(loginsBy(time - 0.7)).toBeLessThanOrEqual(before);
      expect(loginsBy(time + 0.7)).toBeGreaterThan(before);
    }
  });

  test.each([
    ['A2', 'hikari@4', 2, 2.4, 1],
    ['A2', 'hikari@4', 20, 29.3, 1],
    ['A3', 'hikari@4', 30, 39.2, 45],
    ['A4', 'hikari@6', 30, 30.6, 3],
  ])('%s: %s recovers from %d s after %d s, and %d queries fail', (_, like, time, recovery, failures) => {
    const { firstSuccess, failed } = outage(like, time);
    expectTime(firstSuccess, recovery);
    expectCount(failed, failures);
  });

  test('connectionTimeout limits those of version 4 only', () => {
    expect(outage('hikari@4', 21, connectionTimeout(1)).firstSuccess).toBeLessThan(22.3);
    expect(outage('hikari@6', 21, connectionTimeout(1)).firstSuccess).toBeGreaterThan(25);
  });
});

describe.each([
  ['hikari@4', 3.1],
  ['hikari@6', 3.5],
])('%s', (like, longestInA6) => {
  test('A5: an empty pool opens its connections one after another', () => {
    const ends = (keepTrying: boolean) =>
      replayed(like, burst(START, 10), {
        clients: {},
        db: { service: '6s', cores: 20 },
        policy: { connection: `postgres(cpu=575ms, keepTrying=${keepTrying})` },
      }).ends;
    expectTime(ends(true)[0], 6.6);
    expectTime(ends(true)[9], 12.2);
    expect(ends(false)[9]).toBeLessThan(7); // negative control
  });

  test('A6: queries wait while closed connections are replaced', () => {
    const system = { db: { service: '1s', cores: 20 }, policy: { connection: 'postgres(cpu=525ms)' } };
    expectTime(replayed(like, load(8, 0, 15), { ...system, faults: [CLOSED] }).longest, longestInA6);
  });

  test('A7: a closed connection fails a query only if it was used within 0.5 s', () => {
    const failed = (idle: number) =>
      replayed(like, inTurn(20), {
        clients: { first: burst(1, 1), busy: burst(START - idle, 10) },
        faults: [CLOSED],
      }).failed;
    expect([failed(1), failed(0.1)]).toEqual([0, 10]);
  });

  test('A8: a caller tests all silent connections before it uses a replacement', () => {
    const { ends, failed, firstSuccess } = replayed(like, inTurn(2), { faults: SILENT });
    expect(failed).toBe(1);
    expectTime(ends[0], 30);
    expectTime(firstSuccess, 50);
  });

  test('A9: a test takes 5 s even if connectionTimeout is 1 s', () =>
    expect(replayed(like, inTurn(3), { faults: SILENT, policy: connectionTimeout(1) })).toMatchObject({
      failed: 3,
      ends: [5, 10, 15].map((time) => expect.closeTo(time, 1)),
    }));

  test('A10: one slow login holds up all others, unless loginTimeout ends it', () => {
    const faults = [CLOSED, { at: at(0), 'hold-next': 'db', message: 'handshake', for: '20s' }];
    const run = (more = '') => replayed(like, load(2, 0, 25), { faults, policy: connectionTimeout(3, more) });
    expectTime(run().firstSuccess, 20.2);
    expectCount(run().failed, 35);
    expect(run(', loginTimeout=2s').failed).toBe(0);
  });

  test('A11: 76 of 160 queries fail at twice the capacity', () => {
    const policy = { ...connectionTimeout(1, ', min=2'), limit: 'pool(2, queueTimeout=1s)' };
    expectCount(replayed(like, load(8, 0, 20), { db: { service: '500ms' }, policy }).failed, 76);
  });
});

describe('cases that were not measured', () => {
  test.each([0, 2])('a login survives the loss of its message %d', (skip) => {
    const faults = [
      CLOSED,
      { at: at(0), 'drop-next': 'db', message: 'handshake', ...(skip > 0 && { skip }) },
    ];
    expect(replayed('hikari@6', inTurn(1), { faults }).firstSuccess).toBeCloseTo(1, 1);
  });

  test.each([{ crash: 'db/1' }, { partition: 'isolate(db/1)' }])(
    'writes wait for the new primary after %o',
    (fault) => {
      const { failed, firstSuccess } = replayed(
        'hikari@6',
        { ...load(2, 0.1, 20), operations: { write: '100%' } },
        {
          clients: {},
          nodes: { db: { model: 'database', count: 3, params: { failoverAfter: '2s' } } },
          faults: [{ at: at(0), ...fault }],
        },
      );
      expect(failed).toBe(0);
      expect(firstSuccess).toBeLessThan(12);
    },
  );
});
