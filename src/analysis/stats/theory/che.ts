/**
 * Che's approximation of an LRU cache in the steady state, for requests that are independent of each other.
 *
 * H. Che, Y. Tung & Z. Wang, "Hierarchical Web caching systems", IEEE JSAC 20 (2002); with sizes: C. Fricker, P. Robert
 * & J. Roberts, "A versatile and accurate approximation for LRU cache performance", ITC 24 (2012).
 */
import { sumOf } from '../../../kernel/collect.js';
import { exp, expm1, pow } from '../../../kernel/math.js';
import { rootBetween } from './root.js';

/** Keys that are equally popular, and about equally large. */
export interface KeyClass {
  readonly keys: number;
  /** The share of all requests that each key of the class receives. Must be above 0. */
  readonly share: number;
  /** Total size of these keys, in the unit of the capacity. */
  readonly size: number;
}

/** The miss ratio. Keys that are larger than the cache always miss. */
export function che(classes: readonly KeyClass[], capacity: number): number {
  const fits = ({ keys, size }: KeyClass) => size <= keys * capacity;
  const tooLarge = sumOf(classes, (each) => (fits(each) ? 0 : each.keys * each.share));
  return Math.min(1, tooLarge + missing(classes.filter(fits), capacity));
}

/** Assumes that a key stays cached for T requests after its last use, and solves for the T at which the cache is full. */
function missing(classes: readonly KeyClass[], capacity: number): number {
  if (sumOf(classes, ({ size }) => size) <= capacity) return 0;
  const excess = (time: number) =>
    sumOf(classes, ({ share, size }) => -size * expm1(-share * time)) - capacity;
  let high = 1;
  while (excess(high) < 0 && high < 1e300) high *= 16;
  if (excess(high) < 0) return 0;
  const time = rootBetween(excess, 0, high);
  return sumOf(classes, ({ keys, share }) => keys * share * exp(-share * time));
}

/** Keys of size 1 whose popularity is proportional to rank^-exponent. Ranks within 0.1 % of each other form a class. */
export function zipfClasses(count: number, exponent: number): KeyClass[] {
  const classes: KeyClass[] = [];
  for (let rank = 1; rank <= count; rank += classes.at(-1)!.keys) {
    const keys = Math.min(Math.ceil(rank / 1000), count - rank + 1);
    classes.push({ keys, share: pow(rank + (keys - 1) / 2, -exponent), size: keys });
  }
  const total = sumOf(classes, ({ keys, share }) => keys * share);
  return classes.map((each) => ({ ...each, share: each.share / total }));
}
