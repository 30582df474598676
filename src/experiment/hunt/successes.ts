/**
 * Counts the successes of each operation in a scenario with programs, because a program that always fails would pass
 * every check.
 */
import type { Success } from '../../analysis/results/hunt.js';
import type { HuntReason } from '../../analysis/results/reason.js';
import type { RunRecord } from '../../analysis/run-record.js';

export const successesOf = ({ clients, seed }: RunRecord): readonly Success[] =>
  clients.flatMap(({ name: client, operations }) =>
    [...Map.groupBy(operations, ({ name, f }) => name ?? f)].map(([f, all]) => {
      const errors = Map.groupBy(all, ({ error }) => String(error ?? 'no response'));
      const [error] = [...errors].sort((a, b) => b[1].length - a[1].length)[0]!;
      const count = all.filter(({ outcome }) => outcome === 'ok').length;
      return { operation: `${client}.${f}`, count, seed, error: count > 0 ? null : error };
    }),
  );

/** Adds up counts, and keeps the error from the earliest seed. `place` returns the position of a seed. */
export const sumOfSuccesses = (
  all: readonly Success[],
  place: (seed: string) => number,
): readonly Success[] =>
  [...Map.groupBy(all, ({ operation }) => operation).values()]
    .map((same) => {
      const count = same.reduce((sum, each) => sum + each.count, 0);
      const first = same.toSorted((a, b) => place(a.seed) - place(b.seed))[0]!;
      return { ...first, count, error: count > 0 ? null : first.error };
    })
    .sort((a, b) => (a.operation < b.operation ? -1 : 1));

export const neverSucceeded = (successes: readonly Success[] = []): readonly HuntReason[] =>
  successes
    .filter(({ count }) => count === 0)
    .map(({ operation, seed, error }) => ({ kind: 'never succeeded', operation, seed, error }));
