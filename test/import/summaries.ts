/** The statistics of three tests with Locust. Times are in ms. */

export const PERCENTS = [50, 66, 75, 80, 90, 95, 98, 99, 99.9] as const;

export interface Statistics {
  readonly requests: number;
  readonly seconds: number;
  readonly users: number;
  readonly mean: number;
  readonly min: number;
  readonly max: number;
  /** At {@link PERCENTS}. */
  readonly values: readonly number[];
}

const LOAD = { requests: 6000, seconds: 600, min: 40 };

export const ONE_FAST_RESPONSE: Statistics = {
  ...LOAD,
  users: 60,
  mean: 4000,
  max: 11_500,
  values: [3800, 4400, 4800, 5000, 5800, 6400, 7200, 7800, 9500],
};
export const SLOW_TAIL: Statistics = {
  ...LOAD,
  users: 100,
  mean: 6000,
  max: 52_000,
  values: [1500, 3000, 5000, 6500, 20_000, 32_000, 42_000, 45_000, 50_000],
};
export const CROWD: Statistics = { ...SLOW_TAIL, requests: 50_000, seconds: 100, users: 10_000 };

/** The history of a steady test, whose last row has its statistics. */
export function historyOf({ requests, seconds, users, mean, min, max, values }: Statistics): string {
  const titles = [
    'Request Count',
    'Failure Count',
    'Average Response Time',
    'Min Response Time',
    'Max Response Time',
  ];
  const header = [
    'Timestamp,User Count,Name',
    ...PERCENTS.map((each) => `${each}%`),
    ...titles.map((each) => `Total ${each}`),
  ];
  const rows = [0, 0.5, 1].map((share) => [
    1.8e9 + share * seconds,
    users,
    'Aggregated',
    values,
    share * requests,
    0,
    mean,
    min,
    max,
  ]);
  return [header, ...rows].join('\n');
}
