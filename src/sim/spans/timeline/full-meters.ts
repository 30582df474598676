/** Periods in which a resource that a model reports with `ctx.meter` is full, so that work is rejected or waits. */
import { formatCount, formatRate, formatRatio } from '../../../analysis/format.js';
import { type ResourceMetrics, utilisationOf } from '../../../analysis/metrics/resource.js';
import { sumOf } from '../../../kernel/collect.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import { SLOTS } from '../../world/listener.js';
import { type Period, ratio } from '../series.js';
import { type Backlog, rangesAbove, resourcePhrase } from './backlogs.js';

/** The smallest share of rejected work that is reported. */
const REJECTED_MIN = 0.01;
/** Contention is reported if it lasts for this share of the run, at this utilisation. */
const LASTING_MIN = 0.1;
const UTILISATION_MIN = 0.9;

/** Returns the periods in which a resource without a queue rejects work. */
export function rejectionsOf(resource: ResourceMetrics, step: Duration, end: Instant): readonly Backlog[] {
  const { capacity, isRate, waiting, rejected } = resource;
  if (capacity === Infinity || waiting > 0 || rejected === 0) return [];
  const windows = resource.windows.slice(0, Math.ceil(end / step));
  // A request may try to connect many times or not at all, so this share says nothing about requests.
  const items = resource.name === SLOTS ? 'attempts to connect' : 'requests';
  const shareIn = (some: typeof windows) => {
    const offered = sumOf(some, (each) => each.offered ?? 0);
    return ratio(offered - sumOf(some, (each) => each.completed ?? 0), offered);
  };
  return rangesAbove(
    windows.map((each) => shareIn([each])),
    REJECTED_MIN,
  ).map(({ first, last }) => {
    const share = formatRatio(shareIn(windows.slice(first, last + 1)), 2);
    return {
      from: first * step,
      to: last === windows.length - 1 ? Infinity : (last + 1) * step,
      text: `The limit of ${isRate ? formatRate(capacity) : formatCount(capacity)} for ${resourcePhrase(resource)} is reached, and ${share} of the ${items} are rejected there.`,
    };
  });
}

/** Returns the periods in which work keeps waiting for a busy resource, even if its callers keep the queue short. */
export function contentionOf(resource: ResourceMetrics, step: Duration, period: Period): readonly Backlog[] {
  const utilisation = utilisationOf(resource);
  // Batchers have their own gauges, which tell a full batch from one that is filling.
  if (utilisation === undefined || resource.filling !== undefined) return [];
  const windows = resource.windows.slice(0, Math.ceil(period.duration / step));
  const meanOf = (some: typeof windows, field: 'busy' | 'waiting') =>
    ratio(
      sumOf(some, (window) => window[field]),
      some.length * step,
    );
  const usual = meanOf(windows.slice(Math.floor(period.warmUp / step)), 'busy');
  const lengths = windows.map(({ waiting }) => waiting / step);
  return rangesAbove(lengths, 1).flatMap(({ first, last }) => {
    const within = windows.slice(first, last + 1);
    const busy = Math.min(1, utilisation * ratio(meanOf(within, 'busy'), usual));
    if (within.length < LASTING_MIN * windows.length || busy < UTILISATION_MIN) return [];
    const usage = { utilisation: Number(busy.toFixed(2)) };
    const waiting = formatCount(Math.round(meanOf(within, 'waiting')));
    return {
      from: first * step,
      to: last === windows.length - 1 ? Infinity : (last + 1) * step,
      text: `Requests queue for ${resourcePhrase(resource)}, with ${waiting} waiting on average. Its utilisation is ${formatRatio(usage.utilisation, 2)}.`,
      usage,
    };
  });
}
