/** Records how close the nodes of a group come to their memory limit, counted in pieces of concurrent work. */

import type { Period } from '../../analysis/record/grid.js';
import { numbers, SUMS, type Timeline, Track } from '../../analysis/record/track.js';
import type { PodUse } from '../../analysis/results/pods.js';
import { type Duration, SECOND } from '../../kernel/time.js';

/** With room for this many more pieces, one piece is so small that the spread of the peaks describes the risk. */
export const NEAR = 16;

const ROOM = numbers(() => ({ fits: Infinity, most: 0, margin: Infinity }), {
  fits: Math.min,
  most: Math.max,
  margin: Math.min,
});

export class Headroom extends Track<ReturnType<typeof ROOM.create>> {
  private readonly arrivals = new Track(this.timeline, {
    ...SUMS,
    create: () => new Array<number>(NEAR).fill(0),
  });

  constructor(timeline: Timeline) {
    super(timeline, ROOM);
  }

  /**
   * Work has arrived at a node, which now holds `held` pieces and has room for `spare` more.
   * @param margin the time since so much work has left the node that it would otherwise be killed now
   */
  arrived(held: number, spare: number, margin: Duration): void {
    const cell = this.at(this.clock.now);
    cell.fits = Math.min(cell.fits, Math.max(0, held + spare));
    if (spare >= NEAR) return;
    this.arrivals.at(this.clock.now)[Math.max(0, spare)]!++;
    cell.margin = Math.min(cell.margin, margin);
  }

  /** A node has held this much work for some time. Work that it rejects on arrival takes none. */
  holds(held: number): void {
    const cell = this.at(this.clock.now - 1);
    cell.most = Math.max(cell.most, held);
  }

  record(period: Period): NonNullable<PodUse['memory']>['room'] {
    const { fits, most, margin } = this.total(period);
    if (fits === Infinity) return undefined;
    return {
      fits,
      held: most,
      arrivals: this.arrivals.total(period),
      margin_s: margin < Infinity ? margin / SECOND : null,
    };
  }
}
