/**
 * A resource of a service whose queue is not plain FIFO, as with priorities, fair queueing or CoDel.
 *
 * It keeps the station of the general engine, and uses it as `world/processes.ts` does.
 */

import type { Duration, Ticket, WorkOptions } from '../../../src/model/index.js';
import type { Job, Request, Server } from '../../../src/sim/compiled/index.js';
import { threadOptionsOf } from '../../kit/service.js';

export class OrderedStation {
  constructor(
    private readonly server: Server,
    private readonly name: 'threads' | 'cores',
  ) {}

  /** Runs the steps of a request on a thread, or else calls `reject` in a later event. */
  hold(request: Request, reject: () => void): void {
    const station = this.stationFor(request);
    const begin = (ticket: Ticket) => {
      const job = this.server.jobs.take(request);
      job.held = {
        free() {
          job.held = undefined;
          station.release(ticket, 'finished');
        },
      };
      job.proceed(true);
    };
    const options = this.optionsOf(request);
    if (station.hasFreeServer()) {
      begin(station.serve(Infinity, undefined, options)!);
      return;
    }
    const started = (how?: 'shed') => (how === 'shed' ? reject() : begin(ticket!));
    const ticket = station.serve(Infinity, undefined, options, started);
    if (ticket === undefined) this.server.later(0, reject);
  }

  /** Like `Station.work`. */
  work(work: Duration, job: Job): void {
    const { priority: _, ...turn } = this.optionsOf(job.request);
    this.stationFor(job.request).serve(work, () => job.proceed(false), turn);
  }

  private stationFor(request: Request) {
    const { node, tier } = this.server;
    tier.world.spans?.requests.serves(node, request.shared);
    return tier.world.stations.of(node, this.name);
  }

  /** Scheduled work has neither a priority nor a key. */
  private optionsOf(request: Request): WorkOptions {
    const { id, node } = this.server;
    const { jobClass } = request.op;
    return {
      ...(jobClass !== undefined && { class: jobClass }),
      ...(request.extras?.origin?.from !== id && threadOptionsOf(request.shared, node.ctx)),
    };
  }
}
