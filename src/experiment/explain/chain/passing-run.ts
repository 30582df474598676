/**
 * Marks steps by experiment: finds the nearest run that passes, and the steps at which the failing run first differs.
 *
 * Shrinking has shown that a minimal case passes without any one of its faults. Such a run is repeated here with a journal,
 * so that a replay of the file gets the same marks as the hunt.
 */
import { formatStepTime } from '../../../analysis/format.js';
import type { RunRecord } from '../../../analysis/run-record.js';
import { greatest } from '../../../kernel/collect.js';
import { type Instant, MILLISECOND } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { withoutFaults } from '../../../sim/faults/schedule.js';
import { scheduled } from '../../../sim/workload/schedule.js';
import type { Subject } from '../../run/job.js';
import { byProcesses } from '../../run/node-names.js';
import { type Action, comparable, type Entry } from './entry.js';

/** A scenario with one change. */
export interface Neighbour {
  /** The change, as the beginning of a sentence. */
  readonly change: string;
  readonly scenario: Scenario;
}

const RUNS_MAX = 3;

/**
 * Returns a sentence for the first step that the passing run lacks, and for the first that has another outcome in it.
 *
 * @param actionsIfPassing runs a scenario, and returns `undefined` unless it passes
 */
export function differencesOf(
  entries: readonly Entry[],
  neighbours: readonly Neighbour[],
  actionsIfPassing: (scenario: Scenario) => readonly Action[] | undefined,
): ReadonlyMap<Entry, string> {
  for (const { change, scenario } of neighbours.slice(0, RUNS_MAX)) {
    const passing = actionsIfPassing(scenario);
    const found = passing ? firstDifferences(entries, passing) : [];
    if (found.length === 0) continue;
    return new Map(
      found.map(({ entry, outcomes }, i) => {
        const there = outcomes
          ? differenceText(...outcomes)
          : 'There, this step does not occur in this form.';
        return [entry, i === 0 ? `${change}, the run passes. ${there}` : there];
      }),
    );
  }
  return new Map();
}

type Outcomes = readonly [failing: Action['outcome'], passing: Action['outcome']];

function differenceText(...[failing, passing]: Outcomes): string {
  const only = (own: Action['outcome'], other: Action['outcome']) =>
    own.filter((part) => !other.map(comparable).includes(comparable(part))).join(', ');
  const extra = only(passing, failing);
  if (extra === '') return `There, this step lacks: ${only(failing, passing)}.`;
  return `There, this step has ${only(failing, passing) ? 'instead' : 'in addition'}: ${extra}.`;
}

function firstDifferences(entries: readonly Entry[], passing: readonly Action[]) {
  const byEvent = Map.groupBy(passing, ({ event }) => comparable(event));
  const matched = new Set<Action | undefined>();
  const found: { readonly entry: Entry; readonly outcomes?: Outcomes }[] = [];
  for (const entry of entries)
    for (const { at, event, outcome } of entry.actions()) {
      const alike = (byEvent.get(comparable(event)) ?? []).filter((each) => !matched.has(each));
      const same = alike.find(
        (each) => comparable(each.outcome.toSorted().join()) === comparable(outcome.toSorted().join()),
      );
      matched.add(same);
      if (same !== undefined) continue;
      const other = greatest(alike, (each) => -Math.abs(each.at - at));
      if (other !== undefined)
        return [
          ...found.filter((each) => each.entry !== entry),
          { entry, outcomes: [outcome, other.outcome] as const },
        ];
      if (found.length === 0) found.push({ entry });
    }
  return found;
}

/**
 * The scenarios without one fault, and then those in which an operation waits for the concurrent ones. The later the
 * change, the longer both runs are equal, so later changes come first.
 */
export function neighboursOf(
  scenario: Scenario,
  record: RunRecord,
  { to, aftermathTo: end = to, violation }: Subject,
): Neighbour[] {
  const faults = [...scenario.faults.entries()]
    .filter(([i, { at }]) => at <= end && !record.faults[i]?.incidental)
    .sort(([, a], [, b]) => b.at - a.at)
    .map(([i, { text }]) => ({
      change: `Without ${violation ? text : byProcesses(text, record)}`,
      scenario: { ...scenario, faults: withoutFaults(scenario.faults, new Set([i])) },
    }));
  if (!scenario.clients.every(({ schedule }) => schedule)) return faults;
  const operations = record.clients.flatMap((group) => group.operations);
  const starts = [...new Set(operations.map(({ invokedAt }) => invokedAt))].sort((a, b) => b - a);
  const waiting = starts.flatMap((start) => {
    const begun = operations.filter(({ invokedAt }) => invokedAt <= start);
    const running = begun.filter(({ completedAt = 0 }) => completedAt > start);
    if (start > end || running.length < 2) return [];
    const until = Math.max(...running.map(({ completedAt }) => completedAt!)) + MILLISECOND;
    const [early, late] = [start, until].map((at) => formatStepTime(at / 1e9));
    return {
      change: `If one operation at ${early} starts at ${late}, after the concurrent ones`,
      scenario: postponed(scenario, start, until - start),
    };
  });
  return [...faults, ...waiting];
}

/** Delays the last operation that starts at `start`, and all later ones. */
function postponed(scenario: Scenario, start: Instant, delay: Instant): Scenario {
  const first = scenario.clients.flatMap(({ schedule }) => schedule!).findLast(({ at }) => at === start);
  const duration = scenario.duration + delay;
  const clients = scenario.clients.map((group) =>
    scheduled(
      { ...group, until: duration },
      group.schedule!.map((each) =>
        each === first || each.at > start ? { ...each, at: each.at + delay } : each,
      ),
    ),
  );
  return { ...scenario, duration, clients };
}
