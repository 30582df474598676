/**
 * The failures of a `fail` step, which all nodes of a group share in both engines. They are an episode that repeats, because
 * each retry or redelivery of the same request may fail again.
 */

import { percentNotation } from '../../language/quantity-format.js';
import type { DeclareEpisode, Episode } from '../../model/episode.js';
import type { Request } from '../../model/message.js';
import type { SharedEpisodes } from './branches.js';
import { OTHER } from './compile.js';

/** Returns a number that all attempts of the same request share. */
type Identify = (request: Request) => number;

export class Failures {
  private readonly episode: Episode;
  /** The failures that one request has yet to have. The next request becomes that one. */
  private forced: { left: number; identity?: number } | undefined = undefined;

  /** @param step its name, such as `request/fail/1` */
  constructor(
    private readonly share: number,
    step: string,
    declare: DeclareEpisode,
    private readonly identify: Identify,
  ) {
    const [operation, nth] = step.split('/fail/') as [string, string];
    this.episode = declare({
      name: `${percentNotation(share)} failure${operation === OTHER ? '' : ` of ${operation}`}${nth === '1' ? '' : ` (${nth})`}`,
      repeats: share,
      force: (times = 1) => {
        this.forced = { left: times };
        return true;
      },
    });
  }

  /** Whether an attempt fails. The compiled tier gives no request, and forces only single failures. */
  hits(draw: number, request?: Request): boolean {
    this.episode.chanced(this.share);
    return (this.forced !== undefined && this.isForced(request)) || draw < this.share;
  }

  private isForced(request: Request | undefined): boolean {
    const forced = this.forced!;
    const identity = request === undefined ? 0 : this.identify(request);
    forced.identity ??= identity;
    if (forced.identity !== identity) return false;
    if (--forced.left === 0) this.forced = undefined;
    this.episode.occurred();
    return true;
  }
}

export const failuresOf = (
  episodes: SharedEpisodes,
  group: string,
  step: string,
  share: number,
  identify: Identify = () => 0,
): Failures =>
  episodes.sharedBy(group, `${step} ${share}`, (declare) => new Failures(share, step, declare, identify));
