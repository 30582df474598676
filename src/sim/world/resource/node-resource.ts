/** A resource as its node sees it. Implemented in `station.ts`. */
import type { Duration } from '../../../kernel/time.js';
import type { Occupancy, ServeOptions, Ticket } from '../../../model/job.js';
import type { Message } from '../../../model/message.js';
import type { Done } from './job.js';

export type Jobbing = ServeOptions<Message>;

export interface NodeResource {
  readonly name: string;

  // ---- what a model asks for; see the methods of `Context` with the same names

  /** `started` is used in addition to that of the options, and first. */
  serve(
    work: Duration,
    done: Done | undefined,
    options: Jobbing | undefined,
    started?: Done,
  ): Ticket | undefined;
  release(ticket: Ticket, how: 'finished' | 'cancelled'): boolean;
  turnAway(why: string): void;
  occupancy(): Occupancy;

  // ---- what happens to it

  /** The timer of its servers fired. */
  timerUp(): void;
  /** The node resumes after a pause. */
  thaw(): void;
  /** The speed of the node has changed: moves the completions of jobs in service. */
  changeSpeed(): void;
  /** The node crashed: drops all jobs. */
  crash(): void;
}
