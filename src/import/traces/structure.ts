/**
 * Arranges the calls of an operation as steps, which are sequential or parallel, and unconditional or probabilistic.
 */
import { sumOf } from '../../kernel/collect.js';
import type { Written } from '../draft.js';
import type { Operation, Slot } from './system.js';
import { limitOf } from './worker-pool.js';

/** A combination of calls: the number of calls in each slot, and the number of visits that made this combination. */
interface Pattern {
  readonly counts: readonly number[];
  readonly visits: number;
}

/** A set of slots whose calls are arranged together. */
interface Unit {
  readonly slots: readonly Slot[];
  readonly steps: readonly Written[];
}

/** The maximum number of branches in one `by chance` step. */
const BRANCHES_MAX = 6;
/** Two calls depend on each other if their correlation is this many standard errors from 0. */
const SIGNIFICANT = 4;
/** A branch that occurs in a smaller share of the visits is attributed to lost spans. */
const RARE = 0.002;

/** `stepsOf` returns the steps of one call. */
export function callSteps(
  operation: Operation,
  stepsOf: (slot: Slot) => readonly Written[],
): readonly Written[] {
  const missing = new Set(operation.slots);
  const usual = usualSteps(operation, (slot) => {
    missing.delete(slot);
    return stepsOf(slot);
  });
  // Calls that are very rare, or that only failed visits made, are still work for their callee.
  const rare = Array.from(missing, (slot) => {
    const percent = Number((100 * Math.min(1, slot.calls / operation.visits)).toPrecision(3));
    return { 'by chance': { [`${percent}% of ${operation.visits}`]: stepsOf(slot) } };
  });
  return [...usual, ...rare];
}

function usualSteps(
  { slots, patterns }: Operation,
  stepsOf: (slot: Slot) => readonly Written[],
): readonly Written[] {
  const all = Array.from(patterns, ([key, visits]) => {
    const counts = key.split(',');
    return { counts: slots.map(({ index }) => Number(counts[index] ?? 0)), visits };
  });
  const total = sumOf(all, ({ visits }) => visits);
  const stepsFor = (own: readonly Slot[], { counts }: Pattern) =>
    arranged(
      own.flatMap((slot) => (counts[slot.index] ? repeated(slot, counts[slot.index]!, stepsOf(slot)) : [])),
    );
  // If every visit failed, assume that each call is made once.
  if (total === 0) return stepsFor(slots, { counts: slots.map(() => 1), visits: 0 });
  const units = components(slots, (a, b) => areDependent(a, b, all)).map((own): Unit => {
    const branches = branchesOf(own, all);
    const taken = branches.filter(({ counts }) => counts.some((count) => count > 0));
    if (branches[0]!.visits >= (1 - RARE) * total && taken.includes(branches[0]!))
      return { slots: own, steps: stepsFor(own, branches[0]!) };
    // Shares are rounded down, so that their sum is at most 100 %.
    const ways = taken.map((each) => ({
      [`${Math.floor((1e4 * each.visits) / total) / 100}% of ${total}`]: stepsFor(own, each),
    }));
    return {
      slots: own,
      steps: ways.length === 0 ? [] : [{ 'by chance': ways.length === 1 ? ways[0] : ways }],
    };
  });
  return arranged(units.filter(({ steps }) => steps.length > 0));
}

function repeated(slot: Slot, count: number, steps: readonly Written[]): Unit {
  if (count === 1) return { slots: [slot], steps };
  const limit = limitOf(slot);
  const keyword = limit !== undefined && limit < count ? `parallel(limit=${limit})` : 'parallel';
  const step =
    limit !== undefined || isParallel([slot], [slot])
      ? { [keyword]: Array.from({ length: count }, () => asOne(steps)) }
      : { [`repeat ${count}`]: steps };
  return { slots: [slot], steps: [step] };
}

const asOne = (steps: readonly Written[]): Written => (steps.length === 1 ? steps[0] : steps);

function areDependent(a: Slot, b: Slot, all: readonly Pattern[]): boolean {
  const total = sumOf(all, ({ visits }) => visits);
  const average = (of: (counts: readonly number[]) => number) =>
    sumOf(all, ({ counts, visits }) => visits * of(counts)) / total;
  const covariance = ({ index: i }: Slot, { index: k }: Slot) =>
    average((counts) => counts[i]! * counts[k]!) -
    average((counts) => counts[i]!) * average((counts) => counts[k]!);
  const ofA = covariance(a, a);
  const ofB = covariance(b, b);
  return (
    Math.min(ofA, ofB) > RARE && Math.abs(covariance(a, b)) * Math.sqrt(total / (ofA * ofB)) > SIGNIFICANT
  );
}

/**
 * Lists the call patterns of these slots, most frequent first. If there are too many, merges patterns with similar
 * totals.
 */
function branchesOf(own: readonly Slot[], all: readonly Pattern[]): readonly Pattern[] {
  const byKey = new Map<string, Pattern>();
  const add = (counts: readonly number[], visits: number) =>
    byKey.set(counts.join(), { counts, visits: visits + (byKey.get(counts.join())?.visits ?? 0) });
  for (const { counts, visits } of all)
    add(
      counts.map((count, i) => (own.some(({ index }) => index === i) ? count : 0)),
      visits,
    );
  if (byKey.size > BRANCHES_MAX) {
    const callsOf = ({ counts }: Pattern) => sumOf(counts);
    const sorted = [...byKey.values()].sort((a, b) => callsOf(a) - callsOf(b));
    const total = sumOf(sorted, ({ visits }) => visits);
    const bins = Array.from({ length: BRANCHES_MAX }, (): Pattern[] => []);
    let before = 0;
    for (const each of sorted) {
      bins[Math.floor((BRANCHES_MAX * before) / total)]!.push(each);
      before += each.visits;
    }
    byKey.clear();
    // The remainders are carried over, so that the mean number of calls stays the same.
    const carried = sorted[0]!.counts.map(() => 0);
    for (const bin of bins.filter(({ length }) => length > 0).reverse()) {
      const visits = sumOf(bin, (each) => each.visits);
      const counts = carried.map((rest, i) => {
        const calls = rest + sumOf(bin, (each) => each.visits * each.counts[i]!);
        const count = Math.max(0, Math.round(calls / visits));
        carried[i] = calls - count * visits;
        return count;
      });
      add(counts, visits);
    }
  }
  return [...byKey.values()].sort((a, b) => b.visits - a.visits);
}

const votes = (kind: 'before' | 'during', from: readonly Slot[], to: readonly Slot[]): number =>
  sumOf(from, (a) => sumOf(to, (b) => a[kind][b.index] ?? 0));

const inSequence = (a: readonly Slot[], b: readonly Slot[]) => votes('before', a, b) + votes('before', b, a);

/**
 * Calls count as parallel if they overlap in a third of the visits, because short parallel calls do not always overlap.
 */
const isParallel = (a: readonly Slot[], b: readonly Slot[]): boolean =>
  2 * (votes('during', a, b) + votes('during', b, a)) > inSequence(a, b);

/** Recursively splits the units into sequential stages, and each stage into parallel branches. */
function arranged(units: readonly Unit[]): readonly Written[] {
  if (units.length <= 1) return units.flatMap(({ steps }) => steps);
  const stages = components(units, (a, b) => isParallel(a.slots, b.slots));
  if (stages.length > 1) {
    const slotsOf = (stage: readonly Unit[]) => stage.flatMap(({ slots }) => slots);
    const precedes = (a: readonly Unit[], b: readonly Unit[]) =>
      votes('before', slotsOf(a), slotsOf(b)) > votes('before', slotsOf(b), slotsOf(a));
    const rankOf = (stage: readonly Unit[]) => stages.filter((other) => precedes(other, stage)).length;
    return stages.toSorted((a, b) => rankOf(a) - rankOf(b)).flatMap(arranged);
  }
  const branches = components(
    units,
    (a, b) => !isParallel(a.slots, b.slots) && inSequence(a.slots, b.slots) > 0,
  );
  const split = branches.length > 1 ? branches : units.map((unit) => [unit]);
  return [{ parallel: split.map((branch) => asOne(arranged(branch))) }];
}

/** The connected components of a graph. */
function components<T>(items: readonly T[], areLinked: (a: T, b: T) => boolean): readonly (readonly T[])[] {
  let groups: T[][] = [];
  for (const item of items) {
    const linked = groups.filter((group) => group.some((other) => areLinked(other, item)));
    groups = [...groups.filter((group) => !linked.includes(group)), [...linked.flat(), item]];
  }
  return groups.sort((a, b) => items.indexOf(a[0]!) - items.indexOf(b[0]!));
}
