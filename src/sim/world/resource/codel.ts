/** CoDel (RFC 8289 §5), which decides whether to drop the job at the head of a queue. Each job counts as one packet. */
import type { Duration, Instant } from '../../../kernel/time.js';

/** If dropping resumes within this many intervals, it starts at its previous rate (§5.5). */
const MEMORY = 16;

export class Codel {
  /** The time at which waiting times will have stayed above the target for a whole interval. */
  private persistsAt: Instant = Infinity;
  private dropping = false;
  private dropAt: Instant = 0;
  private count = 0;
  private firstCount = 0;

  constructor(
    private readonly target: Duration,
    private readonly interval: Duration,
  ) {}

  /** Called before a job is taken. `waited` returns the head job's waiting time, or 0 if at most one job is behind it. */
  control(now: Instant, waited: () => Duration, drop: () => void): void {
    const persists = () => {
      this.persistsAt = waited() < this.target ? Infinity : Math.min(this.persistsAt, now + this.interval);
      return now >= this.persistsAt;
    };
    if (!persists()) this.dropping = false;
    else if (this.dropping)
      while (this.dropping && now >= this.dropAt) {
        drop();
        this.count++;
        this.dropping = persists();
        if (this.dropping) this.dropAt += this.pause();
      }
    else {
      drop();
      persists();
      this.dropping = true;
      this.count = now - this.dropAt < MEMORY * this.interval ? Math.max(1, this.count - this.firstCount) : 1;
      this.firstCount = this.count;
      this.dropAt = now + this.pause();
    }
  }

  private pause(): Duration {
    return this.interval / Math.sqrt(this.count);
  }
}
