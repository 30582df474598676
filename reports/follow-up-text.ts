/** Says how long the runs were, and what was tried beyond them. The texts have no capital letter or full stop of their own. */
import {
  formatCount,
  formatDuration,
  formatNumber,
  formatRatio,
  roughTime,
  trimZeros,
} from '../src/analysis/format.js';
import { MISS_RATIO } from '../src/analysis/record/stocks.js';
import { decidingEpisode } from '../src/analysis/results/deciding-episode.js';
import type { FollowUp, RunPeriod, TestedEpisode } from '../src/analysis/results/follow-up.js';
import type { ReasonOf } from '../src/analysis/results/reason.js';
import { SECOND } from '../src/kernel/time.js';

/** A time of a run. Up to here it is in seconds, as in the table of phases. */
const SECONDS_MAX = 1000;

export const timeText = (time_s: number): string =>
  time_s < SECONDS_MAX ? `${Number(time_s.toFixed(3))} s` : trimZeros(formatDuration(time_s * SECOND));

const roughly = (time_s: number): string => timeText(Number(time_s.toPrecision(3)));

const placeText = ({ place }: NonNullable<FollowUp['leader']>): string =>
  place.includes('/') ? place : `in ${place}`;

/** The measured period, and the further runs that found nothing. */
export const periodText = (
  { warmUp_s, duration_s, isChosen }: RunPeriod,
  followUp: FollowUp = {},
): string => {
  const { extendedFrom_s, continuedTo_s, shortened, projected, faultTimes, longerDay, belowFloor } =
    lateFailureText(followUp) ? ({} as FollowUp) : followUp;
  return [
    `${timeText(duration_s - warmUp_s)}${warmUp_s > 0 ? ` from ${timeText(warmUp_s)}` : ''}${isChosen ? ' (automatic)' : ''}`,
    belowFloor &&
      `the budget allowed only ${formatCount(belowFloor.runs, 'seed')}${belowFloor.operations > 0 ? `, with ${formatCount(belowFloor.operations, 'operation')}` : ''}`,
    extendedFrom_s && `${timeText(extendedFrom_s)} did not decide`,
    continuedTo_s && `continued to ${timeText(continuedTo_s)}`,
    shortened && `${shortened.names.join(', ')} tried with a period of ${timeText(shortened.period_s)}`,
    projected && `the ${projected.resource} of ${projected.group} tried as after ${roughly(projected.at_s)}`,
    faultTimes && `faults tried at ${formatCount(faultTimes, 'other time')}`,
    longerDay && `a day of ${timeText(longerDay.day_s)} tried`,
    followUp.strained &&
      `the whole system may do worse, because the cell spares ${followUp.strained} an overload`,
  ]
    .filter(Boolean)
    .join('; ');
};

/** The size and the error of the cell that was simulated, as a clause. Of several periods, it describes the smallest cell. */
export function cellText(periods: readonly (RunPeriod | undefined)[]): string | undefined {
  const cells = periods.flatMap((period) => period?.cell ?? []);
  if (cells.length === 0) return undefined;
  const largest = (key: keyof (typeof cells)[number]) => Math.max(...cells.map((cell) => cell[key] ?? -1));
  const points = Number((100 * largest('failureError')).toPrecision(2));
  const check =
    largest('latencyError') < 0
      ? ''
      : `, which differs from short runs at full size by ${Math.ceil(100 * largest('latencyError'))} % in latency${points >= 0.001 ? ` and ${points} points in failures` : ''}`;
  const isOne = new Set(periods.map((period) => period?.cell?.factor)).size === 1;
  return `scaled up from ${isOne ? 'a cell with' : 'cells, the smallest with'} 1/${Number(largest('factor').toPrecision(3))} of the load${check}`;
}

export const rareText = (episode: TestedEpisode): string =>
  episode.name === 'collapse'
    ? `a queue at ${episode.group} that chance builds up takes the system down for good after about ${roughTime(episode.every_s)}`
    : `the ${episode.name} at ${episode.group} ${episode.times ? `hits one request ${episode.times} times in a row` : 'comes'} about every ${roughTime(episode.every_s)}${lengthText(episode)}`;

const lengthText = ({ lasts_s }: TestedEpisode): string =>
  lasts_s === null
    ? ', and the system does not recover from it'
    : lasts_s > 0
      ? `, and lasts ${roughTime(lasts_s)}`
      : '';

/** The episodes that matter without deciding the verdict, and a collapse that only an outside trigger may start. */
export function rareTexts({ episodes = [], vulnerable }: FollowUp = {}): string[] {
  const byChance = vulnerable?.atLeast_s
    ? `By chance, that takes at least ${roughTime(vulnerable.atLeast_s)}`
    : 'No time until that happens by chance could be estimated';
  return [
    ...episodes.filter(({ isDeciding }) => !isDeciding).map(rareText),
    ...(vulnerable
      ? [
          `the system is vulnerable: it stays down after ${vulnerable.group} stalls for ${roughTime(vulnerable.stall_s)}. ${byChance}`,
        ]
      : []),
  ];
}

/** Says when the expectations fail, if they hold at the times of the file. */
export function lateFailureText({
  heldUntil_s,
  leader,
  moved,
  shortened,
  projected,
  longerDay,
  episodes = [],
}: FollowUp = {}): string | undefined {
  const episode = decidingEpisode({ episodes });
  if (episode)
    return `${rareText(episode)}. ${episode.name === 'collapse' ? 'In these runs, a pause builds up that queue' : 'These runs force that'}`;
  if (longerDay?.isMissed)
    return `the expectations hold only in the compressed day. A backlog builds up at the peak and grows with the length of the day, as a day of ${timeText(longerDay.day_s)} has shown`;
  if (leader)
    return `the expectations do not hold while the leader of ${leader.group} is ${placeText(leader)}. If the leader has a fixed place, state it with the key leader`;
  if (moved)
    return `the expectations hold with the fault at ${timeText(moved.from_s)}, but not at ${timeText(moved.to_s)}. If its time is certain, add pinned: true to the fault`;
  if (!heldUntil_s) return undefined;
  if (shortened)
    return `the expectations hold until the scheduled work runs: ${shortened.names.join(', ')}. To reach it, these runs shorten its period to ${timeText(shortened.period_s)}`;
  if (projected) {
    const { group, resource, factor } = projected;
    const test = factor
      ? `. To reach that, these runs make it rise ${formatCount(Math.round(factor))} times as fast`
      : '';
    return `the use of the ${resource} of ${group} keeps rising, so the expectations fail after about ${roughly(heldUntil_s)}${test}`;
  }
  return `the expectations hold for ${timeText(heldUntil_s)} in one seed, and fail later. If later times do not matter, state a duration and continue: false`;
}

/** The same in a few words, for one of several variants. */
export function whenText({
  heldUntil_s,
  leader,
  moved,
  shortened,
  longerDay,
  episodes = [],
}: FollowUp = {}): string | undefined {
  const episode = decidingEpisode({ episodes });
  if (episode)
    return `with the ${episode.name} at ${episode.group}${episode.times ? ` ${episode.times} times in a row` : ''} ${episode.lasts_s === null ? 'after' : 'every'} ${roughTime(episode.every_s)}`;
  if (longerDay?.isMissed) return 'with a longer day';
  if (leader) return `if the leader is ${placeText(leader)}`;
  if (moved) return `with the fault at ${timeText(moved.to_s)}`;
  if (heldUntil_s && shortened) return `during ${shortened.names.join(', ')}`;
  return heldUntil_s ? `after ${timeText(heldUntil_s)} of load` : undefined;
}

/** Appends the periods of several variants to the seeds, if any period was chosen. */
export function withPeriods(basis: string, variants: readonly { readonly period?: RunPeriod }[]): string {
  const periods = variants.flatMap(({ period }) => period ?? []);
  if (!periods.some(({ isChosen }) => isChosen)) return basis;
  const lengths = periods.map(lengthOf);
  const [low, high] = [Math.min(...lengths), Math.max(...lengths)].map(timeText);
  return `${basis}, ${low === high ? low : `${low} to ${high}`} measured (automatic)`;
}

export const lengthOf = ({ warmUp_s, duration_s }: RunPeriod): number => duration_s - warmUp_s;

export function notReachedText({ notReached: [first, ...others] = [] }: FollowUp = {}): string | undefined {
  if (first === undefined) return undefined;
  const { kind, name, at_s = 0 } = first;
  const texts = {
    timer: `${name} (${roughly(at_s)})`,
    plan: `the end of the ${name}`,
    limit: `the limit of the ${name} (after about ${roughly(at_s)})`,
  };
  return `no run reached ${texts[kind]}${others.length > 0 ? `, or ${others.length} more` : ''}`;
}

export function driftText({
  group,
  resource,
  isQueue,
  level,
  rise_per_s,
  at_s,
  limit,
}: ReasonOf<'drift'>): string {
  const aspect = isQueue ? 'the queue for ' : resource === MISS_RATIO ? '' : 'the use of ';
  const stock = `${aspect}the ${resource} of ${group} still rises after ${timeText(at_s)}, where the budget of events ends`;
  if (limit === undefined)
    return `${stock}: it is ${formatNumber(level)}, and grows by ${formatNumber(rise_per_s)} a second`;
  return `${stock}: it is at ${formatRatio(level / limit.level)} of its limit, and would reach it after about ${roughly(limit.reached_s)}`;
}
