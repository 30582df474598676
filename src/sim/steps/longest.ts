/**
 * The longest time that a step takes in the life of a system. It is an episode if it outlasts a timer that a run does not
 * reach, because a retry or an expired lease may then break a property.
 */

import type { Duration, Instant } from '../../kernel/time.js';
import type { Law } from '../../language/distributions/law.js';
import type { DeclareEpisode, Episode } from '../../model/episode.js';
import type { Draw } from '../../model/params.js';
import { OTHER } from './compile.js';
import type { StepDraw } from './step.js';

/** A time that is expected this often in a period comes at least once with a probability of 95 %. */
const TIMES = 3;

interface Tail {
  /** The name of the step, such as `request/wait/1`. */
  readonly step: string;
  readonly law: Law;
  readonly timers: readonly Duration[];
  /** The time for which a verdict holds. */
  readonly life: Duration;
}

/** All nodes of a group share it. */
export class LongestTime {
  private readonly episode: Episode;
  private draws = 0;
  private hasWrites = false;
  private isForced = false;

  constructor(
    private readonly tail: Tail,
    private readonly clock: { readonly now: Instant },
    declare: DeclareEpisode,
  ) {
    const [operation, kind, nth, part] = tail.step.split('/') as [string, string, string, string?];
    const name = ['longest', kind, part, operation !== OTHER && `of ${operation}`, nth !== '1' && `(${nth})`];
    this.episode = declare({
      name: name.filter(Boolean).join(' '),
      repeats: 0,
      rate: () => (this.outlastsTimer() ? TIMES / this.tail.life : 0),
      force: () => {
        this.isForced = this.draws > 0;
        return this.isForced;
      },
    });
  }

  /** The same draws, apart from a forced one. That is of a write if there are any, because a repeated read does no harm. */
  watching(draw: Draw): StepDraw {
    return (execution) => {
      const drawn = draw();
      const isWrite = execution !== undefined && !execution.ctx.kinds.isRead(execution.request.f);
      this.draws++;
      this.hasWrites ||= isWrite;
      if (!this.isForced || (this.hasWrites && !isWrite)) return drawn;
      this.isForced = false;
      const longest = this.longestWithin(this.tail.life);
      this.episode.occurred(longest);
      return longest;
    };
  }

  private longestWithin(period: number): Duration {
    const draws = (this.draws * period) / Math.max(1, this.clock.now);
    return Math.round(this.tail.law.quantile(Math.max(0, 1 - TIMES / draws)));
  }

  private outlastsTimer(): boolean {
    const reached = this.longestWithin(this.clock.now);
    const longest = this.longestWithin(this.tail.life);
    return this.tail.timers.some((timer) => reached < timer && timer < longest);
  }
}
