/**
 * Adds up the counts of a hunt. The totals are the same whether they are added run by run or shard by shard
 * (`--shard`).
 *
 * Lists are sorted by name, so that the output is identical.
 */

import { conditionName } from '../../analysis/format.js';
import type { ConditionCoverage, FaultCoverage, HuntResult } from '../../analysis/results/hunt.js';
import { withSqlErrors } from '../../analysis/results/sql-errors.js';
import { ascending } from '../../kernel/collect.js';
import { NO_ACTIVITY } from './activity.js';
import { sumOfSuccesses } from './successes.js';

export type Counted = Pick<
  HuntResult,
  | 'expectations'
  | 'conditions'
  | 'faults'
  | 'inconclusive'
  | 'operations'
  | 'events'
  | 'activity'
  | 'uncontrolled'
  | 'sqlErrors'
> & {
  /** Number of faults that lasted at least as long as each of the models' time parameters. */
  readonly outlasted: readonly number[];
};

type Checks = HuntResult['expectations'][number];

export interface Totals {
  add(counted: Counted): void;
  sum(): Counted;
}

/** @param place returns the position of a seed in the hunt; needed only if counts are added out of seed order */
export function createTotals(place: (seed: string) => number = () => 0): Totals {
  const expectations = new Map<string, Checks>();
  const conditions = new Map<string, ConditionCoverage>();
  const faults = new Map<string, FaultCoverage>();
  const inconclusive: HuntResult['inconclusive'][number][] = [];
  let outlasted: readonly number[] = [];
  let operations = 0;
  let events = 0;
  const uncontrolled = new Set<string>();
  let sqlErrors: string[] = [];
  const activity = { ...NO_ACTIVITY };
  const earlier = (a: string | null, b: string | null) =>
    a === null || (b !== null && place(b) < place(a)) ? b : a;
  return {
    add(counted) {
      for (const each of counted.expectations) put(expectations, each.expectation, each, withChecksOf(each));
      for (const each of counted.conditions)
        put(conditions, conditionName(each), each, (known) => ({
          ...known,
          seeds: known.seeds + each.seeds,
          first: earlier(known.first, each.first),
          during: together(known.during, each.during),
        }));
      for (const each of counted.faults)
        put(faults, each.kind, each, ({ kind, drawn, hit, count, longest_s }) => ({
          kind,
          drawn: drawn + each.drawn,
          hit: hit + each.hit,
          count: count + each.count,
          longest_s: Math.max(longest_s, each.longest_s),
        }));
      for (const name of counted.uncontrolled ?? []) uncontrolled.add(name);
      if (counted.sqlErrors) sqlErrors = withSqlErrors(sqlErrors, counted.sqlErrors);
      inconclusive.push(...counted.inconclusive);
      outlasted = counted.outlasted.map((count, i) => count + (outlasted[i] ?? 0));
      operations += counted.operations;
      events += counted.events;
      for (const key of ['periods', 'progressing', 'stuck'] as const) activity[key] += counted.activity[key];
      const { successes, firstStuck, statistics } = counted.activity;
      if (firstStuck !== undefined) activity.firstStuck = earlier(activity.firstStuck ?? null, firstStuck)!;
      if (statistics && earlier(activity.statistics?.seed ?? null, statistics.seed) === statistics.seed)
        activity.statistics = statistics;
      if (successes)
        activity.successes = sumOfSuccesses([...(activity.successes ?? []), ...successes], place);
    },
    sum: () => ({
      expectations: [...expectations.values()],
      conditions: [...conditions.values()].toSorted(
        (a, b) => ascending(a.group, b.group) || ascending(a.condition, b.condition),
      ),
      faults: [...faults.values()].toSorted(byKind),
      inconclusive: inconclusive.toSorted((a, b) => place(a.seed) - place(b.seed)),
      outlasted,
      operations,
      events,
      activity: { ...activity },
      ...(uncontrolled.size > 0 && { uncontrolled: [...uncontrolled].sort() }),
      ...(sqlErrors.length > 0 && { sqlErrors }),
    }),
  };
}

function put<T>(into: Map<string, T>, key: string, value: T, add: (known: T) => T): void {
  const known = into.get(key);
  into.set(key, known === undefined ? value : add(known));
}

type During = ConditionCoverage['during'];

function together(a: During, b: During): During {
  if (b.length === 0) return a;
  const seeds = new Map(a.map((each) => [each.kind, each.seeds]));
  for (const each of b) seeds.set(each.kind, (seeds.get(each.kind) ?? 0) + each.seeds);
  return [...seeds].map(([kind, count]) => ({ kind, seeds: count })).toSorted(byKind);
}

const byKind = (a: { readonly kind: string }, b: { readonly kind: string }): number =>
  ascending(a.kind, b.kind);

/** Keeps the first explanation in alphabetical order, so that the sum does not depend on the order of the runs. */
const withChecksOf =
  (added: Checks) =>
  (known: Checks): Checks => {
    const checked = known.checked + added.checked;
    const [tooShort] = [known, added].flatMap((each) => each.tooShort ?? []).sort(ascending);
    const skippedRuns = (known.skippedRuns ?? 0) + (added.skippedRuns ?? 0);
    return {
      expectation: known.expectation,
      checked,
      ...(checked === 0 && tooShort && { tooShort }),
      ...(skippedRuns > 0 && { skippedRuns }),
    };
  };
