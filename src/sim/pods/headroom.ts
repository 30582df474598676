/** Records how close the nodes of a group come to their memory limit, counted in pieces of concurrent work. */
import type { PodUse } from '../../analysis/results/pods.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import type { Timing } from '../world/meters.js';

/** With room for this many more pieces, one piece is so small that the spread of the peaks describes the risk. */
export const NEAR = 16;

export class Headroom {
  private readonly arrivals = Array.from({ length: NEAR }, () => 0);
  private fits = Infinity;
  private most = 0;
  private margin: Duration = Infinity;

  constructor(private readonly timing: Timing) {}

  /**
   * Work has arrived at a node, which now holds `held` pieces and has room for `spare` more.
   * @param margin the time since so much work has left the node that it would otherwise be killed now
   */
  arrived(held: number, spare: number, margin: Duration): void {
    if (!this.isMeasured(this.timing.clock.now)) return;
    this.fits = Math.min(this.fits, Math.max(0, held + spare));
    if (spare >= NEAR) return;
    this.arrivals[Math.max(0, spare)]!++;
    this.margin = Math.min(this.margin, margin);
  }

  /** A node has held this much work for some time. Work that it rejects on arrival takes none. */
  holds(held: number): void {
    if (held > this.most && this.isMeasured(this.timing.clock.now)) this.most = held;
  }

  private isMeasured(at: Instant): boolean {
    return at >= this.timing.warmUp && at <= this.timing.duration;
  }

  record(): NonNullable<PodUse['memory']>['room'] {
    const { fits, most, arrivals, margin } = this;
    if (fits === Infinity) return undefined;
    return {
      fits,
      held: most,
      arrivals: [...arrivals],
      margin_s: margin < Infinity ? margin / SECOND : null,
    };
  }
}
