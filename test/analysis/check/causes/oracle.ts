/**
 * Brute-force checkers for sequential and causal consistency, which try every order. They need short histories with
 * distinct written values. They share no code with the real checkers.
 */
import type { Json, Operation } from '../../../../src/analysis/history/history.js';

const isRead = ({ f }: Operation) => f === 'read';
const pair = ({ input }: Operation) => input as readonly Json[];
const written = (one: Operation): Json => (one.f === 'cas' ? pair(one)[1]! : one.input);
const same = (a: Json, b: Json) => JSON.stringify(a ?? []) === JSON.stringify(b ?? []) || a === b;

/** The value of the key after the operation; `undefined` if the operation is impossible. */
function after(value: Json, one: Operation, isList: boolean): Json | undefined {
  if (one.f === 'append') return [...((value ?? []) as readonly Json[]), one.input];
  if (one.f === 'write') return one.input;
  if (one.f === 'cas') return value === pair(one)[0] ? pair(one)[1]! : undefined;
  if (one.outcome !== 'ok') return value;
  return (isList ? same(value, one.output) : value === one.output) ? value : undefined;
}

/** Whether some total order explains all results. An operation without a response may take effect late or never. */
export function isSequential(operations: readonly Operation[], isList: boolean): boolean {
  const all = operations.filter(({ outcome }) => outcome !== 'fail');
  const follows = (a: Operation, b: Operation) =>
    a.process === b.process && a.outcome === 'ok' && a.start < b.start;
  const go = (done: ReadonlySet<Operation>, state: ReadonlyMap<Json, Json>): boolean => {
    if (all.every((one) => done.has(one) || one.outcome === 'info')) return true;
    return all.some((one) => {
      if (done.has(one) || all.some((other) => follows(other, one) && !done.has(other))) return false;
      const next = after(state.get(one.key ?? 0) ?? null, one, isList);
      if (next === undefined) return false;
      return go(new Set([...done, one]), new Map([...state, [one.key ?? 0, next]]));
    });
  };
  return go(new Set(), new Map());
}

/** Whether each result is explained by some order of its causal past. */
export function isCausal(operations: readonly Operation[], isList: boolean): boolean {
  const writer = (key: Operation['key'], value: Json) =>
    operations.find(
      (one) => !isRead(one) && one.outcome !== 'fail' && one.key === key && written(one) === value,
    );
  const shown = (one: Operation): readonly Json[] => {
    if (one.f === 'cas') return [pair(one)[0]!];
    if (!isRead(one) || one.outcome !== 'ok') return [];
    return isList ? ((one.output ?? []) as readonly Json[]) : [one.output];
  };
  const causes = (one: Operation): (Operation | undefined)[] => [
    ...operations.filter(
      (other) => other.process === one.process && other.outcome === 'ok' && other.start < one.start,
    ),
    ...shown(one)
      .filter((value) => value !== null)
      .map((value) => writer(one.key, value)),
  ];
  const past = (one: Operation, found = new Set<Operation>()): ReadonlySet<Operation> => {
    for (const cause of causes(one))
      if (cause !== undefined && !found.has(cause)) {
        found.add(cause);
        past(cause, found);
      }
    return found;
  };
  const acknowledgedReads = operations.filter(
    (one) => one.outcome === 'ok' && (isRead(one) || one.f === 'cas'),
  );
  const counted = operations.filter(
    (one) => one.outcome === 'ok' || acknowledgedReads.some((read) => past(read).has(one)),
  );
  // If the value of a compare-and-set was read, it succeeded, even though its client got no response.
  const reads = counted.filter((one) => isRead(one) || one.f === 'cas');
  if (counted.some((one) => past(one).has(one) || causes(one).includes(undefined))) return false;
  return reads.every((read) => {
    const writes = [...past(read)].filter((one) => !isRead(one) && one.key === read.key);
    return orders(writes, (a, b) => past(b).has(a)).some((order) => {
      // Only this result must be explained. Other results are checked against their own causal pasts.
      const held = order.reduce<Json>(
        (value, one) => (isList ? [...((value ?? []) as readonly Json[]), one.input] : written(one)),
        null,
      );
      return after(held, read, isList) !== undefined;
    });
  });
}

function orders<T>(items: readonly T[], before: (a: T, b: T) => boolean): (readonly T[])[] {
  if (items.length === 0) return [[]];
  return items
    .filter((first) => !items.some((other) => before(other, first)))
    .flatMap((first) =>
      orders(
        items.filter((each) => each !== first),
        before,
      ).map((rest) => [first, ...rest]),
    );
}
