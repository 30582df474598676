/** Declares that a breaker may open by chance, and reports how close its failures come to that. */

import type { Trip } from '../../../kernel/threshold.js';
import type { Instant } from '../../../kernel/time.js';
import type { DeclareEpisode, Episode } from '../../../model/episode.js';
import type { Breaker } from '../../../model/policy.js';
import { callsMin, type Window } from './windows.js';

type Settings = Exclude<Breaker, { readonly kind: 'none' }>;

const tripOf = (data: Settings): Trip =>
  data.kind === 'failures'
    ? { kind: 'in a row', count: data.inRow }
    : { kind: 'sliding', share: data.share, min: callsMin(data), last: data.last, within: data.within };

export class Trips {
  private readonly episode: Episode;
  private readonly trip: Trip;
  /** The first attempt since the breaker closed, and the number of attempts. */
  private since: Instant | undefined = undefined;
  private attempts = 0;
  /** The attempts of the present run of failures or window, and the fewest failures that it has lacked. */
  private length = 0;
  private lacking = Infinity;

  constructor(
    data: Settings,
    private readonly window: Window,
    name: string,
    declare: DeclareEpisode,
    force: () => boolean,
  ) {
    const trials = { count: data.probes, tolerated: Math.floor((data.tolerate ?? 0) * data.probes) };
    this.trip = tripOf(data);
    this.episode = declare({ name, force, threshold: { trip: this.trip, lasts: data.open, trials } });
  }

  /** The window of the closed breaker has counted an attempt. */
  counted(isOk: boolean, isTooMany: boolean, now: Instant): void {
    const { trip, window } = this;
    this.episode.attempted(isOk);
    this.since ??= now;
    // A window that is still filling comes close more easily than that of an established system.
    if (trip.kind === 'sliding' && ++this.attempts < trip.last && now - this.since < trip.within) return;
    if (!isOk) this.lacking = Math.min(this.lacking, Math.max(1, window.lacking()));
    const isOver = isTooMany || (++this.length >= window.calls() && isOk);
    if (!isOver) return;
    if (this.lacking < Infinity) this.episode.peaked(isTooMany ? 0 : this.lacking);
    this.length = 0;
    this.lacking = Infinity;
  }

  opened(): void {
    this.episode.occurred();
    this.since = undefined;
    this.attempts = this.length = 0;
    this.lacking = Infinity;
  }
}
