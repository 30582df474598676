/** Builds the closed loops of `measured-loops.ts` as scenarios, and compares a run with the measurement. */
import { evaluated } from '../../support/evaluated.js';
import { S } from '../../support/scenario.js';
import { LOOPS } from './measured-loops.js';

/** The load from each time on, in requests per second. */
export type Load = readonly (readonly [from: number, rate: number])[];

export const DURATION = 870;

/** Evenly spaced arrivals, because the measured load had no noise. */
export const clientsOf = (target: string, load: Load) =>
  Object.fromEntries(
    load.map(([from, rate], i) => [
      `load${i}`,
      {
        target,
        arrivals: `constant(${rate}/s)`,
        operations: { write: '100%' },
        history: false,
        from: `${from}s`,
        until: `${load[i + 1]?.[0] ?? DURATION}s`,
        ...(target === 'api' && { balance: 'round-robin' }),
      },
    ]),
  );

/** A request takes 50 ms of CPU, so a load of 100 % is 20 requests per second. */
export const percent = (load: Load): Load => load.map(([from, value]) => [from, value / 5]);

export const pods = (count: number, lifecycle: object, cores?: number) => ({
  model: 'service',
  count,
  lifecycle: { discovery: '0s', preStop: '0s', ...lifecycle },
  params: { operations: 'compute 50ms', ...(cores && { cores, threads: cores, queueLimit: 2 }) },
});

export const hpa = (params: object) => ({
  model: 'scaling/autoscaler',
  params: { like: 'kubernetes@1.34', group: 'api', min: 2, max: 60, ...params },
});

/** The measures of agreement that the tolerance refers to. */
export function compared(name: keyof typeof LOOPS, scenario: object) {
  const { times, replicas } = LOOPS[name];
  const { changes } = evaluated(JSON.stringify({ duration: `${DURATION}s`, ...scenario })).record
    .deployments![0]!;
  // Each row is compared with the size just after the time of its sync.
  const ours = times.map((time) => changes.findLast(({ at }) => at <= (time + 5) * S)!.desired);
  const isClose = (real: number, sync: number) =>
    ours
      .slice(Math.max(0, sync - 1), sync + 2)
      .some((each) => Math.abs(each - real) <= Math.max(1, 0.1 * real));
  const sum = (all: readonly number[]) => all.reduce((total, each) => total + each, 0);
  const close = replicas.filter(isClose).length / replicas.length;
  const peak = Math.max(...ours) / Math.max(...replicas);
  const total = sum(ours) / sum(replicas);
  const isWithinTolerance = close >= 0.95 && Math.abs(peak - 1) <= 0.12 && Math.abs(total - 1) <= 0.1;
  return { isWithinTolerance, close, peak, total, ours: ours.join(), real: replicas.join() };
}
