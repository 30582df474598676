/** Describes a tested episode for the result: how often it comes, how long it lasts, and what clients see meanwhile. */

import { createHistogram, maxOf, mergeHistogram } from '../../../../analysis/metrics/histogram.js';
import { windowsOf } from '../../../../analysis/metrics/metrics.js';
import type { TestedEpisode } from '../../../../analysis/results/follow-up.js';
import { type Duration, MILLISECOND, SECOND } from '../../../../kernel/time.js';
import { EPISODES } from '../../constants.js';
import { goodputOf } from '../../statistics/goodput.js';
import type { Trial } from '../../trials.js';
import type { Rated } from './rates.js';

interface Described {
  readonly episode: Pick<Rated, 'group' | 'name' | 'rate' | 'lasts' | 'streak'>;
  readonly forced: Trial;
}

export function reportOf(
  { episode, forced }: Described,
  { isDeciding = false, isLasting = false } = {},
): TestedEpisode {
  const { group, name, rate, lasts, streak } = episode;
  const { plan, duration } = forced.scenario;
  const { at } = plan!.forced!;
  const { recoveredAt = duration, faults } = forced.evaluator.runs[0]!;
  // The replicas of an entry count one occurrence each.
  const nodes = plan!.forced!.action.kind === 'force' ? Math.max(1, faults.at(-1)!.affected) : 1;
  const windows = windowsAround(forced, at);
  const length =
    lasts ||
    (lengthIn(windows, forced.evaluator.merged.step) ?? Math.max(0, Math.min(duration, recoveredAt) - at));
  return {
    group,
    name,
    ...(streak && streak.times > 1 && { times: streak.times }),
    every_s: nodes / rate.value / SECOND,
    lasts_s: isLasting ? null : length / SECOND,
    ...(isDeciding && { isDeciding }),
    windows,
  };
}

/**
 * How long clients see the episode, or `undefined` if they do not. It may begin long after it was forced, as with the next
 * run of a job, and may be far shorter than a window. It then lasts as long as it holds up or fails their operations.
 */
function lengthIn(windows: TestedEpisode['windows'], step: Duration): Duration | undefined {
  const losses = windows.map(({ failed, slowest_ms }) =>
    Math.max(failed * step, (slowest_ms ?? 0) * MILLISECOND),
  );
  const usual = losses.filter((_, i) => windows[i]!.time_s * SECOND + step <= 0);
  const isCalm = (loss: number) => loss <= EPISODES.standsOut * Math.max(...usual);
  const worst = Math.max(...losses);
  if (usual.length === 0 || isCalm(worst)) return undefined;
  const peak = losses.indexOf(worst);
  const from = losses.findLastIndex((loss, i) => i < peak && isCalm(loss)) + 1;
  const to = [...losses, 0].findIndex((loss, i) => i > peak && isCalm(loss));
  // Only a part of the first and of the last window is disturbed.
  return Math.max(
    worst,
    (to - from - 2) * step + Math.min(step, losses[from]!) + Math.min(step, losses[to - 1]!),
  );
}

function windowsAround({ evaluator: { merged } }: Trial, at: number): TestedEpisode['windows'] {
  const { step, warmUp, duration, clients } = merged;
  const byClient = Array.from(clients.keys(), (name) => windowsOf(merged, name, undefined));
  return goodputOf(merged, []).flatMap(({ offered, succeeded }, i) => {
    const all = createHistogram();
    for (const each of byClient) if (each[i]) mergeHistogram(all, each[i].latency);
    const slowest = maxOf(all);
    if (offered === 0 || i * step < warmUp || (i + 1) * step > duration) return [];
    return {
      time_s: (i * step - at) / SECOND,
      failed: 1 - succeeded / offered,
      slowest_ms: slowest === undefined ? null : slowest / MILLISECOND,
    };
  });
}
