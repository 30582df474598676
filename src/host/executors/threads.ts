/** Decides which threads execute the runs of a command. The outcomes do not depend on it. */

import { availableParallelism } from 'node:os';
import type { RunOptions } from '../../experiment/run/job.js';
import { dropped, type Executor, type Runner } from '../../experiment/run/runs.js';
import { put } from '../../kernel/collect.js';
import type { InProcess } from './in-process.js';
import { claim, createTicket, type Ticket } from './ticket.js';
import { createAssisted } from './two-threads.js';
import type { WorkerPool } from './worker-pool.js';
import { createWorkerPool } from './worker-pool.js';

/** If the cost of a run is unknown, threads are started for this many runs. */
const RUNS_MIN = 4;
/** A new thread takes about as long to load and compile the simulator as a warm one takes for this many events. */
const START_EVENTS = 1_500_000;
/** The same as a time, for programs, whose events are few and slow. */
const START_MS = 20_000;
/** With more cores, one worker beside this thread would leave some idle. */
const ASSISTED_CORES_MAX = 2;

/** @param jobs the number of threads, if the user has chosen it */
export function createThreads(
  here: InProcess,
  options: RunOptions,
  jobs: number | undefined,
): Pick<Runner, 'executor' | 'spare'> & Pick<Executor, 'end'> {
  const cores = jobs ?? availableParallelism();
  let workers: WorkerPool | undefined;
  let assisted: Executor | undefined;
  let areWorkersAlone = jobs !== undefined;
  let hasEnded = false;
  const ahead: Promise<unknown>[] = [];
  const tickets = new Map<string, Ticket>();
  const spare: Executor['run'] = async (job, isOver) => {
    const { seed } = job;
    workers ??= createWorkerPool(options, cores);
    if (tickets.has(seed)) claim(tickets.get(seed)!);
    const ticket = put(tickets, seed, createTicket());
    const outcome = workers.offer(job, ticket, () => hasEnded || isOver?.() === true, undefined, seed);
    ahead.push(outcome);
    return (await outcome) ?? dropped(job);
  };
  return {
    ...(jobs === undefined && cores > 1 && { spare }),
    async executor(runs = Infinity, isPart = false) {
      const { lastEvents, events, cpuMs } = here.cost;
      const isLongStep = (runs - 1) * lastEvents > START_EVENTS;
      const isLong =
        isLongStep || (lastEvents < START_EVENTS && (events > START_EVENTS / 5 || cpuMs > START_MS));
      areWorkersAlone ||= isPart ? isLong && runs > 2 && cores > ASSISTED_CORES_MAX : runs >= RUNS_MIN;
      // The first runs of an experiment stay here, where the report can keep them.
      if (
        cores === 1 ||
        (jobs === undefined && !(isPart ? isLong || workers : runs >= RUNS_MIN || isLongStep))
      )
        return here;

      workers ??= createWorkerPool(options, cores);
      if (areWorkersAlone) return workers;
      assisted ??= createAssisted(here, workers, !isLongStep && ahead.length === 0);
      return assisted;
    },
    async end() {
      hasEnded = true;
      await Promise.allSettled(ahead);
      await assisted?.end();
      await workers?.end();
    },
  };
}
