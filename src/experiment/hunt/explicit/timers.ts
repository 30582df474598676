/**
 * Pins the timers that have random durations, such as election timeouts, to the times at which they fired before.
 *
 * A node draws a new duration whenever it resets such a timer. Without pins, removing one message would therefore change
 * all later timeouts. No scenario can express pins, so shrinking must find a seed that makes them unnecessary.
 */

import { put } from '../../../kernel/collect.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import type { World } from '../../../sim/world/world.js';

/** A node set a timer. */
export interface Armed {
  /** The name of the node and the kind of the timer. */
  readonly timer: string;
  /** The name of the node's group and the kind of the timer. */
  readonly family: string;
  readonly at: Instant;
  /** The duration on the node's clock. */
  readonly after: Duration;
  readonly due: Instant;
  hasFired: boolean;
}

export interface Pins {
  /** The shortest and the longest duration of each family of random timers. Pins stay within this range. */
  readonly ranges: ReadonlyMap<string, readonly [Duration, Duration]>;
  /** For each timer, the ascending times at which it fired. */
  readonly fired: ReadonlyMap<string, readonly Instant[]>;
}

/** Timers count as random if nearly all their durations differ, but not by more than this factor. */
const SPREAD_MAX = 10;
const DISTINCT_MIN = 0.9;

/** Returns the pins that repeat a run, or `undefined` if it has no random timers. */
export function pinsOf(armed: readonly Armed[], ranges = rangesOf(armed)): Pins | undefined {
  const random = armed.filter(({ family, hasFired }) => hasFired && ranges.has(family));
  const fired = [...Map.groupBy(random, ({ timer }) => timer)].map(
    ([timer, all]) => [timer, all.map(({ due }) => due)] as const,
  );
  return ranges.size === 0 ? undefined : { ranges, fired: new Map(fired) };
}

function rangesOf(armed: readonly Armed[]): Pins['ranges'] {
  const ranges = new Map<string, readonly [Duration, Duration]>();
  for (const [family, all] of Map.groupBy(armed, (each) => each.family)) {
    const lengths = [...new Set(all.map(({ after }) => after))].sort((a, b) => a - b);
    const least = lengths[0]!;
    const most = lengths.at(-1)!;
    if (least < most && lengths.length >= DISTINCT_MIN * all.length && most <= SPREAD_MAX * least)
      ranges.set(family, [least, most]);
  }
  return ranges;
}

/** Moves both ends of each range towards its middle, because more seeds produce typical durations than extreme ones. */
export function narrowed({ ranges, fired }: Pins): Pins {
  const inner = [...ranges].map(([family, [least, most]]) => {
    const margin = Math.floor((most - least) / 8);
    return [family, [least + margin, most - margin]] as const;
  });
  return { ranges: new Map(inner), fired };
}

/** Applies the pins to the run of `world`, and appends the timers that nodes set to `log`. */
export function pin({ kernel, nodes }: World, pins: Pins | undefined, log: Armed[]): void {
  for (const { name, group, clock, ctx } of nodes) {
    if (group.model === undefined) continue;
    const latest = new Map<string, Armed>();
    ctx.timers.steering = {
      set(kind, drawn) {
        const family = `${group.name} ${kind}`;
        const timer = `${name} ${kind}`;
        const at = kernel.now;
        let after = drawn;
        if (pins !== undefined) {
          const [least, most] = pins.ranges.get(family) ?? [];
          if (least === undefined || most === undefined) return drawn;
          const next = pins.fired.get(timer)?.find((time) => time > at) ?? Infinity;
          after = Math.max(
            least,
            Math.min(most, Math.round((next - at) * (most / clock.inVirtualTime(most)))),
          );
        }
        log.push(
          put(latest, kind, {
            timer,
            family,
            at,
            after,
            due: at + clock.inVirtualTime(after),
            hasFired: false,
          }),
        );
        return after;
      },
      fired(kind) {
        const armed = latest.get(kind);
        if (armed !== undefined) armed.hasFired = true;
      },
    };
  }
}
