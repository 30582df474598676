/**
 * The steady state of one key at one node: formulas for its mean behaviour, and a random sample of its history.
 *
 * The capacity enters as the characteristic time, after which an unused entry is evicted (Che, Tung and Wang,
 * "Hierarchical Web Caching Systems", IEEE JSAC 2002). Times are in ns, and rates are per ns.
 */

import { exp, log } from '../../../../src/model/index.js';
import { sumOf } from '../../../../src/plugin-private.js';

/**
 * A stream of lookups in which each gap is a dead time plus an exponential wait. The misses of a cache in front of this
 * one have this form (Fofack, Nain, Neglia and Towsley, "Analysis of TTL-based Cache Networks", VALUETOOLS 2012).
 * Lookups that come directly from clients have no dead time.
 */
export interface Lookups {
  readonly rate: number;
  readonly dead: number;
  readonly wait: number;
  /** The rate of the writes that also invalidate the cache in front, and so end the dead time. */
  readonly cutShort: number;
}

export interface KeyLoad {
  readonly lookups: readonly Lookups[];
  readonly deletes: number;
  readonly writes: number;
  /** The time after a delete or a write in which lookups store nothing. */
  readonly holdOff: number;
}

export interface Lifetime {
  readonly ttl: number;
  readonly jitter: number;
  readonly refreshAhead: number;
  /** The time after which an unused entry is gone. */
  readonly idleMax: number;
}

/** Limits how far back a key's history is sampled. The limit is between this many lookups and twice as many. */
const LOOKUPS_BACK = 24;

export const lookupRate = ({ lookups }: KeyLoad): number => sumOf(lookups, ({ rate }) => rate);

/** The mean time from storing an entry until the next lookup would fetch it again. */
export function meanLife(load: KeyLoad, { ttl, jitter, refreshAhead, idleMax }: Lifetime): number {
  const rate = lookupRate(load);
  const hazard = load.deletes + load.writes;
  const fresh = Math.max(0, ttl * (1 - jitter / 2) - refreshAhead);
  if (fresh <= idleMax || rate === 0) return survival(hazard, Math.min(fresh, idleMax));
  // An entry that has been used once is evicted at about a constant rate. Its mean life is (e^(rate idleMax) - 1) / rate.
  const used = rate * survival(rate, idleMax);
  const evictions = used / Math.max(survival(-rate, idleMax) - idleMax, Number.MIN_VALUE);
  return (
    survival(hazard, idleMax) + exp(-hazard * idleMax) * used * survival(hazard + evictions, fresh - idleMax)
  );
}

/**
 * The share of the time that is not in the hold-off after a delete. Changes are Poisson, so the rest of the time is distributed as
 * all of it would be without a hold-off. A write stores an entry, which is taken to outlast its hold-off.
 */
const fillable = ({ deletes, writes, holdOff }: KeyLoad): number =>
  1 - deletes * survival(deletes + writes, holdOff);

/** The share of the lookups that fetch the key. It equals the share of the time in which the key is not cached. */
export function missRatio(load: KeyLoad, lifetime: Lifetime): number {
  const life = meanLife(load, lifetime);
  const missing = life === Infinity ? 0 : Math.max(0, 1 - load.writes * life) / (1 + lookupRate(load) * life);
  return missing + (1 - missing) * (1 - fillable(load));
}

/** The probability that the key was used within `time` and not deleted since. */
export function usedWithin(load: KeyLoad, time: number): number {
  const { lookups, deletes, writes } = load;
  const uses = lookupRate(load) + writes;
  if (uses === 0) return 0;
  let unused = 1 - (deletes + writes) * survival(deletes + writes, time);
  for (const each of lookups) unused *= idleBeyond(each, time);
  return (fillable(load) * (1 - unused) * uses) / (uses + deletes);
}

/**
 * The probability that the key is cached, if an entry stays for `time` on average however it is used. FIFO and random
 * eviction both behave so (Martina, Garetto and Leonardi, "A Unified Approach to the Performance Analysis of Caching Systems", 2014).
 */
export function storedWithin(load: KeyLoad, time: number): number {
  const uses = lookupRate(load) + load.writes;
  return (fillable(load) * uses) / (uses + load.deletes + 1 / time);
}

/** What the sample of one key draws on, and the times of its entry. */
export interface History {
  storedAt: number;
  usedAt: number;
  expiresAt: number;
  /** The last delete or write, which is set even if there is no entry. */
  changedAt: number;
  /** The next uniform number. */
  draw(): number;
  /** Whether an entry with this idle time at time 0 has been evicted since. */
  isEvicted(idle: number): boolean;
}

const exponential = (mean: number, history: History) =>
  mean === Infinity ? mean : -mean * log(1 - history.draw());

/**
 * Samples the entry that the first lookup of a run finds at time `now`. It goes back in time to the last write or to a
 * lookup that must have missed, and then follows the entry forward. Returns whether there is one, and sets its times in `history`.
 */
export function sampleEntry(load: KeyLoad, lifetime: Lifetime, now: number, history: History): boolean {
  const { lookups, deletes, writes, holdOff } = load;
  if (lifetime.ttl < Infinity || lookups.length !== 1 || lookups[0]!.dead > 0)
    return followEntry(load, lifetime, now, history);
  // Without expiry, the last of the Poisson lookups and the last change decide. The draws are those of the general case.
  history.draw();
  const lookedUpAt = -exponential(lookups[0]!.wait, history);
  const changedAt = -exponential(1 / (deletes + writes), history);
  history.changedAt = changedAt;
  if (lookedUpAt <= changedAt + holdOff && history.draw() * (deletes + writes) >= writes) return false;
  const usedAt = Math.max(lookedUpAt, changedAt);
  history.storedAt = history.usedAt = Math.floor(usedAt);
  history.expiresAt = Infinity;
  return !history.isEvicted(-usedAt);
}

function followEntry(
  { lookups, deletes, writes, holdOff }: KeyLoad,
  { ttl, jitter, refreshAhead, idleMax }: Lifetime,
  now: number,
  history: History,
): boolean {
  const draw = () => history.draw();
  const life = () => (jitter === 0 ? ttl : ttl * (1 - jitter * draw()));
  const arriving = pick(lookups, (each) => each.rate * gapBeyond(each, now), draw());
  const previous = lookups.map((each) => {
    // Each stream is conditioned on having had no lookup since time 0.
    const inDeadTime = Math.max(0, each.dead - now);
    if (each === arriving) return -inDeadTime - exponential(each.wait, history);
    const at = draw() * (inDeadTime + each.wait);
    return at < inDeadTime ? -at : -inDeadTime - exponential(each.wait, history);
  });
  const changes = deletes + writes;
  let changedAt = -exponential(1 / changes, history);
  const quiet = arriving === undefined ? 0 : arriving.dead - now;
  if (-changedAt < quiet && draw() * changes < arriving!.cutShort)
    changedAt = -quiet - exponential(1 / changes, history);
  history.changedAt = changedAt;
  const fillsFrom = changedAt + holdOff;
  const usedAt = Math.max(changedAt, ...previous);

  const times: number[] = [];
  const limit = ttl === Infinity ? 1 : LOOKUPS_BACK * (1 + draw());
  let begins: 'change' | 'miss' | 'unknown' = 'unknown';
  while (begins === 'unknown' && times.length < limit) {
    const at = Math.max(...previous);
    if (at <= fillsFrom) begins = 'change';
    else if (times.length > 0 && times.at(-1)! - at >= Math.min(ttl, idleMax)) begins = 'miss';
    else {
      times.push(at);
      const i = previous.indexOf(at);
      previous[i] = at - lookups[i]!.dead - exponential(lookups[i]!.wait, history);
    }
  }
  if (begins === 'change' && draw() * changes < writes) times.push(changedAt);
  if (times.length === 0 || history.isEvicted(-usedAt)) return false;
  let storedAt = times.at(-1)!;
  let expiresAt = storedAt + life();
  if (begins === 'unknown' && ttl < Infinity) {
    // A popular key is refetched as soon as it expires, so its age is uniformly distributed unless a write reset it.
    const longer = Math.max(expiresAt - storedAt, draw() < jitter / 3 ? life() : 0);
    const cycle = Math.max(1, longer - refreshAhead);
    storedAt -= changedAt > -Infinity ? (storedAt - fillsFrom) % cycle : draw() * cycle;
    expiresAt = storedAt + longer;
  }
  for (let i = times.length - 2; i >= 0; i--)
    if (times[i]! >= expiresAt - refreshAhead || times[i]! - times[i + 1]! >= idleMax) {
      storedAt = times[i]!;
      expiresAt = storedAt + life();
    }
  history.storedAt = Math.floor(storedAt);
  history.usedAt = Math.floor(usedAt);
  history.expiresAt = Math.floor(expiresAt);
  return true;
}

/** The integral of e^(-rate t) from 0 to `time`. */
function survival(rate: number, time: number): number {
  if (rate === 0) return time;
  const exponent = rate * time;
  return Math.abs(exponent) < 1e-5 ? time * (1 - exponent / 2) : (1 - exp(-exponent)) / rate;
}

const gapBeyond = ({ dead, wait }: Lookups, time: number): number =>
  time <= dead ? 1 : exp((dead - time) / wait);

/** The probability that a stream had no lookup in a period of length `time`. */
function idleBeyond(lookups: Lookups, time: number): number {
  const { rate, wait } = lookups;
  const dead = Math.max(0, 1 / rate - wait);
  return time <= dead ? 1 - rate * time : rate * wait * exp((dead - time) / wait);
}

/** Picks an item with a probability proportional to its weight. `uniform` is a random number from 0 to 1. */
function pick<T>(items: readonly T[], weightOf: (item: T) => number, uniform: number): T | undefined {
  if (items.length <= 1) return items[0];
  let left = uniform * sumOf(items, weightOf);
  for (const item of items) {
    left -= weightOf(item);
    if (left < 0) return item;
  }
  return items[0];
}
