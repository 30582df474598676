/** Notes in results about steadiness, with recommendations. */
import { formatCount, formatDuration, formatNumber } from '../../analysis/format.js';
import type { SteadinessResult } from '../../analysis/results/result.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Queue, Steadiness } from '../steadiness.js';

const NS_PER_S = 1e9;
const MANY = 10_000 * NS_PER_S;

export function describeSteadiness(
  found: Steadiness,
  { duration }: Pick<Scenario, 'duration'>,
  runs: number,
): SteadinessResult {
  const { kind } = found;
  switch (found.kind) {
    case 'steady':
      return { kind, text: '' };
    case 'too short': {
      const needs = found.needs / NS_PER_S;
      const [lasts, each] = runs === 1 ? ['The run lasts', 'It'] : ['Each run lasts', 'Each'];
      const { resource, group } = found.slowest;
      const text =
        `${lasts} ${seconds(duration)}, too short to tell how long operations take in the long run: the busiest ` +
        `queue (${resource} of ${group}) changes too slowly. ${each} would have to last ${seconds(found.needs)}: --set duration=${needs}s`;
      return { kind, text, needs_s: needs };
    }
    case 'growing': {
      const { of, from, to, perSecond, why } = found;
      const seen = perSecond > 0 ? `, from ${formatNumber(from)} to ${formatNumber(to)} in the runs` : '';
      const grows = `The backlog of ${of} grows without end${seen}: ${found.allBusy ? `${busy(found)}, and ` : ''}more comes than it can serve.`;
      const times =
        why === undefined
          ? 'Times depend on how long one looks, so there are none.'
          : `Times are about ${runs === 1 ? 'this run' : 'runs like these'} alone: ${why}.`;
      return { kind, text: `${grows} ${times}` };
    }
    case 'changing':
      return {
        kind,
        text: `Figures are about ${runs === 1 ? 'this run' : 'runs like these'}, not about a steady state: ${found.why}.`,
      };
  }
}

/** `all of its 96 threads are busy`. */
function busy({ resource, servers }: Pick<Queue, 'resource' | 'servers'>): string {
  const one = resource.replace(/s$/, '');
  return servers === 1 ? `its ${one} is always busy` : `all of its ${formatCount(servers)} ${one}s are busy`;
}

/** A duration in seconds as on the command line, or in days if it is very long. */
const seconds = (time: number): string =>
  time < MANY ? `${formatNumber(time / NS_PER_S, 4).replace(/\.0+$/, '')} s` : formatDuration(time);
