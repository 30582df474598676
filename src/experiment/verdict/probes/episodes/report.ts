/** Describes a tested episode for the result: how often it comes, how long it lasts, and what clients see meanwhile. */

import { createHistogram, maxOf, mergeHistogram } from '../../../../analysis/metrics/histogram.js';
import { windowsOf } from '../../../../analysis/metrics/metrics.js';
import type { TestedEpisode } from '../../../../analysis/results/follow-up.js';
import { MILLISECOND, SECOND } from '../../../../kernel/time.js';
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
  return {
    group,
    name,
    ...(streak && streak.times > 1 && { times: streak.times }),
    every_s: nodes / rate.value / SECOND,
    lasts_s: isLasting ? null : (lasts || Math.max(0, Math.min(duration, recoveredAt) - at)) / SECOND,
    ...(isDeciding && { isDeciding }),
    windows: windowsAround(forced, at),
  };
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
