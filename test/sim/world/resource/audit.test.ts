/** The audit of a station accepts correct counters and detects broken resources. */

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { auditProblems } from '../../../../src/analysis/metrics/of-record.js';
import type { Job, JobQueue } from '../../../../src/sim/world/resource/job.js';
import type { Servers } from '../../../../src/sim/world/resource/servers.js';
import { drive } from './drive.js';

/** The internals of a station that a test may tamper with. */
interface Parts {
  waiting: JobQueue;
  servers: Servers;
  readonly counters: Counters;
  inService: number;
}

const JOBS = Array.from({ length: 20 }, (_, n) => ({ at: 5 * n, work: 8 }));

/** Runs twenty jobs at a station after `breakIt` has tampered with it. */
const tampered = (breakIt: (parts: Parts) => void, until = 1000) =>
  drive({ servers: 1, queueLimit: Number.POSITIVE_INFINITY }, JOBS, {
    until,
    events: [[1, ({ world, db }) => breakIt(world.stations.of(db, 'cpu') as unknown as Parts)]],
  });

test('correct counters pass for any end time and warm-up', () => {
  fc.assert(
    fc.property(
      fc.nat(40).map((n) => 5 * n + 1),
      fc.nat(200),
      (warmUp, until) => {
        const { world, metrics } = drive({ servers: 1, queueLimit: 2 }, JOBS, { warmUp, until });
        const [audit] = world.stations.audits();
        expect(audit!.arrivals).toBe(
          until < warmUp ? 0 : JOBS.filter(({ at }) => at > warmUp && at <= until).length,
        );
        expect([metrics.arrivals, metrics.completed]).toEqual([audit!.arrivals, audit!.completed]);
      },
    ),
    { numRuns: 100, seed: 7 },
  );
});

test('L and lambda W match a hand calculation with two completed jobs, one unfinished and one from the warm-up', () => {
  const jobs = [
    { at: 0, work: 30 },
    { at: 20, work: 20 },
    { at: 40, work: 40 },
    { at: 60, work: 40 },
  ];
  const { world } = drive({ servers: 1, queueLimit: 9 }, jobs, { warmUp: 10, until: 110 });
  expect(world.stations.audits()).toEqual([
    {
      node: 'db/1',
      resource: 'cpu',
      from: 10,
      to: 110,
      arrivals: 3,
      completed: 2,
      dropped: 0,
      inSystem: 1,
      present: 1.5,
      busy: 1,
      numberInSystem: (30 + 50) / 100,
      lambdaTimesW: (30 + 50) / 100,
    },
  ]);
});

describe('a resource that', () => {
  test('is not tampered with passes', () => {
    expect(tampered(() => {}).metrics.completed).toBe(20);
  });

  test('loses a customer is caught', () => {
    const lose = ({ waiting }: Parts) => {
      const next = waiting.next.bind(waiting);
      let calls = 0;
      waiting.next = () => {
        if (++calls === 5) next();
        return next();
      };
    };
    expect(() => tampered(lose)).toThrow(
      '20 arrived, but 19 completed, 0 were dropped and 0 are still present',
    );
  });

  test('does not record a departure is caught', () => {
    const forget = ({ counters }: Parts) => {
      const left = counters.left.bind(counters);
      let calls = 0;
      counters.left = (job, served) => (++calls === 5 ? undefined : left(job, served));
    };
    expect(() => tampered(forget)).toThrow(/L is .*, but lambda W is/);
  });

  test('counts a customer twice is caught', () => {
    const twice = ({ counters }: Parts) => {
      const left = counters.left.bind(counters);
      let calls = 0;
      counters.left = (job, served) => {
        left(job, served);
        if (++calls === 5) left(job, served);
      };
    };
    expect(() => tampered(twice)).toThrow('20 arrived, but 21 completed');
    const admit = ({ counters }: Parts) => {
      counters.arrivals++;
    };
    expect(() => tampered(admit)).toThrow('21 arrived, but 20 completed');
  });

  test('gives a customer a wrong timestamp is caught, even if it is off by one ns', () => {
    const stamp = ({ waiting }: Parts) => {
      const push = waiting.push.bind(waiting);
      waiting.push = (job: Job) => {
        if (job.arrivedAt === 35) job.arrivedAt--;
        push(job);
      };
    };
    expect(() => tampered(stamp)).toThrow(/L is .*, but lambda W is/);
  });

  test('serves too early is caught', () => {
    const hurry = ({ servers }: Parts) => {
      const begin = servers.begin.bind(servers);
      servers.begin = (job: Job) => {
        job.left = 1;
        begin(job);
      };
    };
    expect(() =>
      drive({ servers: 1, queueLimit: 9 }, [{ at: 5, work: 8 }], {
        events: [[1, ({ world, db }) => hurry(world.stations.of(db, 'cpu') as unknown as Parts)]],
      }),
    ).toThrow('a job takes at least its service time');
  });

  test('serves more jobs concurrently than it has servers is caught', () => {
    const crowd = (parts: Parts) => {
      const { servers } = parts;
      const begin = servers.begin.bind(servers);
      servers.begin = (job: Job) => {
        begin(job);
        parts.inService--;
      };
    };
    expect(() => tampered(crowd)).toThrow('the servers hold exactly the jobs in service');
  });
});

test('problems are described in text, including values that are not numbers', () => {
  const sound: StationAudit = {
    node: 'web/1',
    resource: 'cpu',
    from: 0,
    to: 100,
    arrivals: 5,
    completed: 3,
    dropped: 1,
    inSystem: 1,
    present: 0.7,
    busy: 0.7,
    numberInSystem: 0.7,
    lambdaTimesW: 0.7,
  };
  expect(auditProblems(sound)).toEqual([]);
  expect(auditProblems({ ...sound, lambdaTimesW: 0.7 * (1 + 5e-10) })).toEqual([]);
  expect(auditProblems({ ...sound, numberInSystem: 0, lambdaTimesW: 0 })).toEqual([]);
  expect(auditProblems({ ...sound, arrivals: 6 })).toEqual([
    "web/1's cpu: 6 arrived, but 3 completed, 1 were dropped and 1 are still present",
  ]);
  expect(auditProblems({ ...sound, lambdaTimesW: 0.7 * (1 + 2e-9) })).toHaveLength(1);
  expect(auditProblems({ ...sound, lambdaTimesW: Number.NaN })).toHaveLength(1);
});
