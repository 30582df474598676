/** Collects the timeline of releases and alerts in each run, for charts. */
import type { Instant } from '../../../src/model/index.js';
import { eventsOf, type RunRecord } from '../../../src/plugin.js';
import {
  alertEvents,
  type ReleaseEvent,
  type ReleaseTotals,
  releaseEvents,
  releaseTotals,
} from '../channels.js';

export interface Released {
  /** The name of the rollout controller's group. */
  readonly by: string;
  /** The events of the release. The first event is always its start. */
  readonly events: readonly (ReleaseEvent & { readonly at: Instant })[];
  /** Absent if the controller was down when the run ended. */
  readonly totals?: ReleaseTotals;
}

/** A period in which an alert was firing. `to` is absent if the alert was still firing when the run ended. */
export interface Page {
  readonly alert: string;
  readonly from: Instant;
  readonly to: Instant | undefined;
}

export interface Course {
  readonly seed: string;
  readonly releases: readonly Released[];
  readonly pages: readonly Page[];
}

export function courseIn(record: RunRecord): Course {
  const all = eventsOf(record, releaseEvents);
  const releases = all.flatMap(({ group: by, event }, i) => {
    if (event.what !== 'begins') return [];
    const later = all.slice(i).filter(({ group }) => group === by);
    const next = later.findIndex((each, j) => j > 0 && each.event.what === 'begins');
    const earlier = all.slice(0, i).filter((each) => each.group === by && each.event.what === 'begins');
    const totals = eventsOf(record, releaseTotals).filter(({ group }) => group === by)[earlier.length];
    // A run continues until its last operations have ended. Omit the events in that time, as the measures do.
    const own = later.slice(0, next < 0 ? undefined : next).filter(({ at }) => at <= (totals?.at ?? at));
    return {
      by,
      events: own.map(({ at, event }) => ({ ...event, at })),
      ...(totals && { totals: totals.event }),
    };
  });
  const changes = eventsOf(record, alertEvents);
  const pages = changes.flatMap(({ at: from, group, event: { alert, isFiring } }, i) => {
    if (!isFiring) return [];
    const end = changes.find((each, j) => j > i && each.group === group && each.event.alert === alert);
    return { alert, from, to: end?.at };
  });
  return { seed: record.seed, releases, pages };
}

/** Returns the release's last event of the given kind. */
export const eventIn = ({ events }: Released, what: ReleaseEvent['what']) =>
  events.findLast((each) => each.what === what);

/**
 * The data collection that the rollout and dashboard charts share.
 */
export const COURSE = {
  needs: [releaseEvents, releaseTotals, alertEvents],
};
