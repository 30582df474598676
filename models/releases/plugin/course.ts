/** The course of the releases and the alerts of each run, for the first screen of `run` and for charts. */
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
  /** The group of the rollout. */
  readonly by: string;
  /** The first is that the release begins. */
  readonly events: readonly (ReleaseEvent & { readonly at: Instant })[];
  /** Absent if the controller was down when the run ended. */
  readonly totals?: ReleaseTotals;
}

/** A period in which an alert was firing. `to` is absent if it still was when the run ended. */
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
    // A run goes on until its last operations have ended, but the measures do not cover that time.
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

/** The last event of this kind. */
export const eventIn = ({ events }: Released, what: ReleaseEvent['what']) =>
  events.findLast((each) => each.what === what);

export const isInProgress = ({ totals }: Released): boolean => totals?.isInProgress === true;

/** What both charts need. They show one run, and the notes describe all runs. */
export const COURSE = {
  needs: [releaseEvents, releaseTotals, alertEvents],
  collect: ({ record }: { readonly record: RunRecord }) => courseIn(record),
};
