/**
 * The time that a pool of workers needs for a list of jobs, if each job goes to the first worker that is free.
 *
 * Source: R. L. Graham, "Bounds for certain multiprocessing anomalies", Bell System Technical Journal 45 (1966).
 */

export function makespan(times: readonly number[], workers: number): number {
  const ends = times.slice(0, workers);
  for (const time of times.slice(workers))
    ends[ends.reduce((first, end, i) => (end < ends[first]! ? i : first), 0)]! += time;
  return ends.reduce((last, end) => Math.max(last, end), 0);
}
