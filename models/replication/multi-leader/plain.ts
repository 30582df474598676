/**
 * Applies operations to plain JSON values, and merges concurrent values. It is used by the conflict resolution
 * methods that replicate whole values.
 */
import type { Json, RequestSpec } from '../../../src/model/index.js';
import type { Prepared } from './resolution.js';
import type { Params } from './types.js';

type ObjectName = Params['object'];

const EMPTY: Readonly<Record<ObjectName, Json>> = { register: null, counter: 0, set: [], 'list-append': [] };

export const emptyOf = (object: ObjectName): Json => EMPTY[object];

/** Returns the whole value after an operation. `chance` supplies the random number for the position of an insertion. */
export function changed(
  object: ObjectName,
  value: Json,
  request: RequestSpec,
  chance: () => number,
): Prepared<Json> {
  const given = request.value ?? null;
  const list = listOf(value);
  switch (`${object} ${request.f}`) {
    case 'register write':
      return { effect: given };
    case 'counter add':
    case 'counter inc':
    case 'counter dec': {
      const amount = amountOf(request);
      return amount === undefined
        ? { refused: `${request.f} needs a number` }
        : { effect: Number(value) + amount };
    }
    case 'set add':
      return { effect: union([list, [given]]) };
    case 'set remove':
      return { effect: list.filter((element) => !same(element, given)) };
    case 'list-append append':
      return { effect: [...list, given] };
    case 'list-append insert': {
      const place = placeFor(list.length, chance);
      return { effect: [...list.slice(0, place), given, ...list.slice(place)] };
    }
    case 'list-append remove': {
      const at = list.findIndex((element) => same(element, given));
      return { effect: list.filter((_, index) => index !== at) };
    }
    default:
      return refusal(object, request);
  }
}

/**
 * Merges concurrent values, independent of their order. Registers and counters keep the maximum, so a counter loses
 * increments. Sets are merged by union, so removed elements may reappear. Lists are merged by taking the first list,
 * and appending the elements that only the other lists have.
 */
export function mergedValue(object: ObjectName, values: readonly Json[]): Json {
  if (values.length === 0) return emptyOf(object);
  if (values.length === 1) return values[0]!;
  const inOrder = [...values].sort(compare);
  if (object === 'set') return union(inOrder.map(listOf));
  if (object !== 'list-append') return inOrder.at(-1)!;
  return inOrder.map(listOf).reduce((list, other) => list.concat(without(other, list)));
}

/** The amount that `add`, `inc` or `dec` adds to a counter; `undefined` if it is not a number. */
export function amountOf({ f, value }: RequestSpec): number | undefined {
  const amount = value ?? (f === 'add' ? undefined : 1);
  if (typeof amount !== 'number') return undefined;
  return f === 'dec' ? -amount : amount;
}

/** A random position for an insertion. */
export const placeFor = (length: number, chance: () => number): number => Math.floor(chance() * (length + 1));

export const refusal = (object: ObjectName, { f }: RequestSpec): { readonly refused: string } => ({
  refused: `a ${object} has no operation ${f}`,
});

/** The union, sorted by JSON text. */
function union(lists: readonly (readonly Json[])[]): readonly Json[] {
  const all = lists.flat().sort(compare);
  return all.filter((element, index) => index === 0 || !same(element, all[index - 1]!));
}

const without = (list: readonly Json[], those: readonly Json[]): readonly Json[] =>
  list.filter((element) => !those.some((each) => same(each, element)));

const listOf = (value: Json): readonly Json[] => (Array.isArray(value) ? value : []);
const same = (a: Json, b: Json): boolean => a === b || JSON.stringify(a) === JSON.stringify(b);

function compare(a: Json, b: Json): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  const left = JSON.stringify(a);
  const right = JSON.stringify(b);
  return left < right ? -1 : left > right ? 1 : 0;
}
