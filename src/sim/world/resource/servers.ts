/** The servers of a station, which do the work of jobs. Implemented in `plain.ts`, `shared.ts` and `on-cpu.ts`. */
import type { Job } from './job.js';

export interface Servers {
  /** Starts or continues a job, with `job.left` work remaining. */
  begin(job: Job): void;
  /** Returns a job in service that this more urgent job may preempt, if there is one. */
  weaker(job: Job): Job | undefined;
  /** Interrupts a job; sets `job.left` to the remaining work. */
  stop(job: Job): void;
  /** The job's event occurred. Returns true if the job is complete. */
  onEvent(job: Job): boolean;
  /** The timer of the servers fired: returns the completed job, if any. */
  onTimer(): Job | undefined;
  /** Continues a job whose event occurred during a pause. */
  catchUp(job: Job): void;
  /** The node resumes after a pause. */
  thaw(): void;
  /** Called when the speed of the node has changed. `present` lists all jobs, whether or not they are in service. */
  changeSpeed(present: readonly Job[]): void;
  /** The node crashed. */
  clear(): void;
  /** All jobs in service; `undefined` if the servers keep no list. */
  jobs(): readonly Job[] | undefined;
}
