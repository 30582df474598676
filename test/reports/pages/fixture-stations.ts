/** Data of runs with stations: latencies with their theory. */
import type { ReportData } from '../../../src/analysis/results/result.js';
import { round } from './fixture-parts.js';
import { noise, sojournMs, stationRows } from './fixture-sweeps.js';
import { emptyRun } from './fixtures.js';

const QUANTILES = [10, 100, 1000, 10_000].flatMap((n) =>
  [9, 8, 7, 6, 5, 4, 3, 2, 1].map((beyond) => (n - beyond) / n),
);

/** M/M/1 at 80 %, with everything that a run of it has: 20 runs, a slow-down from 20 s to 30 s. */
export function stationRun(): ReportData {
  const empty = emptyRun();
  const station = { client: 'app', station: 'server', arrivals: 80, rate: 100, servers: 1, runs: 20 };
  const latencyPercentiles = QUANTILES.map((quantile, i) => {
    const exact = sojournMs(quantile, 80, 100, 1);
    const spread = 0.01 + 0.2 * Math.max(0, quantile - 0.9);
    const latency_ms = round(exact * noise(3 * i, spread / 2), 4);
    const ends = {
      ciLow_ms: round(latency_ms * (1 - spread), 4),
      ciHigh_ms: round(latency_ms * (1 + spread), 4),
    };
    return { client: 'app', operation: 'all', quantile, latency_ms, ...ends, theory_ms: round(exact, 4) };
  });
  return {
    ...empty,
    result: {
      ...empty.result,
      scenario: 'One server at 80 % load',
      question: 'How long do customers wait at 80 % load?',
      version: '0.2.0',
      seeds: Array.from({ length: 20 }, (_, i) => String(i + 1)),
      verdict: 'pass',
      reasons: [],
      expectations: [],
      rows: stationRows({ ...station, seed: 1, theory: true, upTo: 1 }),
    },
    detail: {
      ...empty.detail,
      seed: '1',
      duration_s: 60,
      faults: [
        {
          text: 'slow server by 3 at 20s for 10s',
          kind: 'slow',
          from_s: 20,
          to_s: 30,
          nodes: ['server/1'],
          affected: 812,
          unit: 'jobs slowed',
        },
      ],
    },
    theories: [
      { of: 'server', name: 'M/M/1', exact: true, source: 'Kleinrock, Queueing Systems I (1975), §3.2' },
    ],
    latencyPercentiles: latencyPercentiles.map((row) => ({ ...row })),
  };
}

/** An ad server whose p99 has to stay below 60 ms. */
export function fastRun(): ReportData {
  const run = stationRun();
  const faster = (ms: number): number => round(ms * 0.21, 4);
  const latencyPercentiles = run.latencyPercentiles.map(({ theory_ms: _, ...row }) => ({
    ...row,
    latency_ms: faster(row.latency_ms),
    ciLow_ms: faster(row.ciLow_ms!),
    ciHigh_ms: faster(row.ciHigh_ms!),
  }));
  return { ...run, result: { ...run.result, scenario: 'An ad within 60 ms' }, latencyPercentiles };
}
