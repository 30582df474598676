/** The audit of a station accepts correct counters and detects broken resources. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { meanOf } from '../../../../src/analysis/metrics/histogram.js';
import { auditProblems } from '../../../../src/analysis/metrics/of-record.js';
import type { Gauge } from '../../../../src/analysis/record/gauge.js';
import type { VisitRecorder } from '../../../../src/analysis/record/visits.js';
import type { Job, JobQueue } from '../../../../src/sim/world/resource/job.js';
import type { Servers } from '../../../../src/sim/world/resource/servers.js';
import { jobsIn, recordOf, stationsOf, useOfNodes } from '../../../support/record.js';
import { drive } from './drive.js';

/** The internals of a station that a test may tamper with. */
interface Parts {
  waiting: JobQueue;
  servers: Servers;
  readonly gauge: Gauge;
  readonly visits: readonly [VisitRecorder];
  inService: number;
}

const JOBS = Array.from({ length: 20 }, (_, n) => ({ at: 5 * n, work: 8 }));

/** Runs twenty jobs at a station after `breakIt` has tampered with it. */
const tampered = (breakIt: (parts: Parts) => void, until = 1000) =>
  drive({ servers: 1, queueLimit: Number.POSITIVE_INFINITY }, JOBS, {
    until,
    events: [[1, ({ world, db }) => breakIt(world.stations.of(db, 'cpu') as unknown as Parts)]],
  });

test('correct counters pass for any end time and warm-up', async () => {
  await fc.assert(
    fc.property(
      fc.nat(40).map((n) => 5 * n + 1),
      fc.nat(200),
      (warmUp, until) => {
        const { fates, metrics } = drive({ servers: 1, queueLimit: 2 }, JOBS, { warmUp, until });
        const measured = fates.filter((_, n) => JOBS[n]!.at > warmUp && JOBS[n]!.at < until);
        expect(metrics.arrivals).toBe(measured.length);
        expect(metrics.completed).toBe(measured.filter(([how]) => how === 'done').length);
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
  const { world, metrics } = drive({ servers: 1, queueLimit: 9 }, jobs, { warmUp: 10, until: 110 });
  expect(metrics).toMatchObject({ time: 100, arrivals: 3, completed: 2, areas: { present: 150, busy: 100 } });
  expect(meanOf(metrics.all.sojourn)).toBe((30 + 50) / 2);
  // The audit covers the whole run.
  const record = recordOf(world);
  expect(jobsIn(record)).toEqual([
    { group: 'db', resource: 'cpu', arrivals: 4, completed: 3, dropped: 0, inSystem: 1 },
  ]);
  expect(useOfNodes(record, 'db', 'cpu')).toMatchObject([{ node: 'db/1', present: 30 + 30 + 50 + 50 }]);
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
    const forget = ({ visits: [visits] }: Parts) => {
      const served = visits.served.bind(visits);
      let calls = 0;
      visits.served = (job) => (++calls === 5 ? undefined : served(job));
    };
    expect(() => tampered(forget)).toThrow("Little's law is violated");
  });

  test('misses a change in the number of jobs is caught', () => {
    expect(() => tampered(({ gauge }) => gauge.shift(0, 0, 1))).toThrow("Little's law is violated");
  });

  test('counts a customer twice is caught', () => {
    const twice = ({ visits: [visits] }: Parts) => {
      const served = visits.served.bind(visits);
      let calls = 0;
      visits.served = (job) => {
        served(job);
        if (++calls === 5) served(job);
      };
    };
    expect(() => tampered(twice)).toThrow('20 arrived, but 21 completed');
    const admit = ({ gauge }: Parts) => {
      gauge.current().offered++;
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
    expect(() => tampered(stamp)).toThrow("Little's law is violated");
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
  const problems = (slip: { offered?: number; present?: number }, work = 10) => {
    const jobs = [0, 5, 20, 40, 90].map((at) => ({ at, work: at === 90 ? 2 * work : work }));
    const record = recordOf(drive({ servers: 1, queueLimit: 0 }, jobs, { until: 100 }).world);
    const [station] = stationsOf(record);
    const cells = [{ ...useOfNodes(record, 'db', 'cpu')[0]!, ...slip }];
    return auditProblems(record, { ...station!, members: [{ ...station!.members[0]!, cells }] });
  };
  expect(problems({})).toEqual([]);
  expect(problems({ present: 40 * (1 + 5e-10) })).toEqual([]);
  expect(problems({ present: 0 }, 0)).toEqual([]);
  expect(problems({ offered: 6 })).toEqual([
    "db's cpu: 6 arrived, but 3 completed, 1 were dropped and 1 are still present",
  ]);
  expect(problems({ present: 40 * (1 + 2e-9) })).toHaveLength(1);
  expect(problems({ present: Number.NaN })).toHaveLength(1);
});
