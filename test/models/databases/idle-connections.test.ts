/** The idle connections of callers' pools count towards the connection limit of a database. */
import { expect, test } from 'vitest';
import { evaluated } from '../../support/evaluated.js';
import { metered } from '../../support/metered.js';

/** At 1 s, the service `a` makes three concurrent queries. At 3 s, `b` does the same. The limit is four connections. */
function system({
  pool = 3,
  database = {},
  faults = [],
}: {
  pool?: number;
  database?: object;
  faults?: readonly object[];
}) {
  const service = {
    model: 'service',
    params: { operations: 'call db' },
    ...(pool > 0 && { calls: { db: { limit: `pool(${pool})` } } }),
  };
  const burst = (target: string, from: string) => ({
    target,
    from,
    count: 3,
    arrivals: 'closed(think=0s)',
    maxOperations: 3,
    operations: { read: '100%' },
  });
  return JSON.stringify({
    duration: '6s',
    nodes: {
      a: service,
      b: service,
      db: { model: 'database', params: { service: '100ms', maxConnections: 4, ...database } },
    },
    clients: { first: burst('a', '1s'), second: burst('b', '3s'), again: burst('a', '5s') },
    faults,
  });
}

const failures = (text: string) =>
  evaluated(text).record.clients.map(
    ({ operations }) => operations.filter(({ outcome }) => outcome !== 'ok').length,
  );

test('a pool keeps its connections while it is idle, and other callers are refused', () => {
  expect(failures(system({}))).toEqual([0, 2, 0]);
  expect(metered(system({}))['db open connections']!.rejected).toBeCloseTo(2 / 6);
});

test('negative controls: callers without pools, small pools, and a pooler', () => {
  for (const settings of [{ pool: 0 }, { pool: 2 }, { database: { queueLimit: 1 } }]) {
    expect(failures(system(settings))).toEqual([0, 0, 0]);
    expect(metered(system(settings))).not.toHaveProperty('db open connections');
  }
});

test.each(['a', 'db'])('a crash of %s closes the connections', (crash) => {
  expect(failures(system({ faults: [{ at: '2s', crash, for: '100ms' }] }))).toEqual([0, 0, 2]);
});
