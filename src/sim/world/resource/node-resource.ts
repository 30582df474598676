/** A resource as its node sees it. Implemented in `station.ts`. */
import type { Gauge } from '../../../analysis/record/gauge.js';
import type { Duration } from '../../../kernel/time.js';
import type { ResourceUsage } from '../../../model/control-plane.js';
import type { Occupancy, ServeOptions, Ticket } from '../../../model/job.js';
import type { Message } from '../../../model/message.js';
import type { JobCompletion } from './job.js';

export type JobOptions = ServeOptions<Message>;

export interface NodeResource {
  readonly name: string;
  readonly gauge: Gauge;

  // ---- called by models; see the methods of `Context` with the same names

  /** The argument `started` takes precedence over `options.started`. */
  serve(
    work: Duration,
    done: JobCompletion | undefined,
    options: JobOptions | undefined,
    started?: JobCompletion,
  ): Ticket | undefined;
  release(ticket: Ticket, how: 'finished' | 'cancelled'): boolean;
  recordRejection(why: string): void;
  occupancy(): Occupancy;
  usage(): ResourceUsage;
  /** Brings the gauge up to now, and returns it. This is not for use during a reading of the record. */
  settle(): Gauge;
  /** The number of waiting jobs. In a queue that a model manages itself, all jobs wait. */
  queueLength(): number;
  /** The number of requests without a running server of their own, whether they queue, share one or are throttled. */
  backlog(): number;
  /** Whether a new job would begin its service immediately. */
  hasFreeServer(): boolean;

  // ---- events

  /** The timer of its servers fired. */
  onTimer(): void;
  /** The node resumes after a pause. */
  thaw(): void;
  /** The speed of the node has changed: moves the completions of jobs in service. */
  changeSpeed(): void;
  /** The node crashed: drops all jobs. */
  crash(): void;
}
