/** Finds the saturation that the findings and the advice of a run are about. */

import type { Diagram } from '../../src/analysis/results/diagram.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import type { TimelineEvent } from '../../src/analysis/results/system.js';
import { sumOf } from '../../src/kernel/collect.js';
import { failedBound } from '../charts/expectation.js';

/** A resource with a limited capacity, during a part of the run. */
export interface Usage {
  readonly group: string;
  readonly name: string;
  readonly utilisation: number;
  readonly isStation: boolean;
  readonly isHeld: boolean;
  /** Whether requests wait for the resource or are rejected by it. */
  readonly holdsBack: boolean;
  /** The value of the parameter that sets the size of the resource, if the two have the same name. */
  readonly setting: number | undefined;
}

/**
 * Returns the first saturation or backlog. If a per-key limit blocks the threads during that backlog, it returns the
 * saturation of the threads instead.
 */
export function saturationOf(timeline: readonly TimelineEvent[]): TimelineEvent | undefined {
  return timeline.find((event) => event.kind === 'full' || event.kind === 'backlog');
}

/** A failover both ends the errors and moves load, so a saturation can begin just before the last error. */
const MOSTLY = 0.9;

/** Whether a bound on errors fails because of a fault, and the errors were mostly over before any resource was saturated. */
export function followsFailures(data: ReportData): boolean {
  const timeline = data.result.system?.timeline ?? [];
  const saturated = saturationOf(timeline);
  const failures = timeline.filter(({ kind }) => kind === 'failed');
  return (
    saturated !== undefined &&
    Boolean(data.result.cause?.faults.length) &&
    failedBound(data)?.metric?.unit === 'ratio' &&
    failures.length > 0 &&
    failures.every(
      ({ time_s, until_s = Infinity }) => time_s + MOSTLY * (until_s - time_s) <= saturated.time_s,
    )
  );
}

/** The use of all limited resources during an event, or else during the whole run. */
export function usagesDuring({ result, diagram }: ReportData, period: TimelineEvent | undefined): Usage[] {
  return (diagram?.groups ?? []).flatMap(({ name: group, resources }) =>
    resources.flatMap(({ name, utilisation, utilisations, queue, isHeld = false, setting }) => {
      if (utilisation === null) return [];
      const totals = result.resources?.find((each) => each.group === group && each.resource === name);
      return {
        ...{ group, name, isHeld, setting },
        utilisation: (period && meanDuring(utilisations, period, diagram!)) ?? utilisation,
        isStation: totals?.isStation ?? false,
        holdsBack: queue > 0 || Boolean(totals?.rejected_per_s),
      };
    }),
  );
}

/** The mean of the diagram's time windows that overlap an event, if there are any. */
export function meanDuring(
  windows: readonly number[],
  { time_s, until_s = Infinity }: TimelineEvent,
  { step_s }: Diagram,
): number | undefined {
  const within = windows.slice(Math.floor(time_s / step_s), Math.ceil(until_s / step_s));
  return within.length === 0 ? undefined : sumOf(within, (each) => each) / within.length;
}

/** A group, and all groups that it calls directly or indirectly. */
export function reachedOver(
  edges: readonly { from: string; to: string }[],
  group: string,
): ReadonlySet<string> {
  const reached = new Set([group]);
  for (const name of reached) for (const { from, to } of edges) if (from === name) reached.add(to);
  return reached;
}
