/** Checks each rule for a new event, and explains violations. */
import type { Clock, Rule, Stamp } from './clocks.js';
import type { TrueEvent, Truth } from './truth.js';

/** The earlier events against which a new event is checked. */
export interface Known {
  readonly truth: Truth;
  readonly recent: readonly TrueEvent[];
  /** The write that was acknowledged last. */
  readonly acknowledged: TrueEvent | undefined;
  /** The acknowledged write with the largest timestamp. */
  readonly maxAcknowledged: TrueEvent | undefined;
}

export interface Test {
  readonly holds: boolean;
  /** The event to compare with, and the relation that their timestamps must have. */
  readonly other: TrueEvent | undefined;
  readonly should: string;
}

type TestsOf = (clock: Clock<Stamp>, it: TrueEvent, known: Known) => readonly Test[];

const isBefore = (clock: Clock<Stamp>, a: TrueEvent, b: TrueEvent): boolean =>
  clock.isBefore(a.event.stamp, b.event.stamp);

export const TESTS: Readonly<Record<Rule, TestsOf>> = {
  // Compare only with the direct predecessors. This is enough because the order is transitive.
  'clock-condition': (clock, it) =>
    it.after.map((other) => ({
      holds: isBefore(clock, other, it),
      other,
      should: 'its timestamp should be later than that of',
    })),
  concurrency: (clock, it, { truth, recent }) =>
    recent
      .filter((other) => !truth.isBefore(other, it))
      .map((other) => ({
        holds: !isBefore(clock, other, it) && !isBefore(clock, it, other),
        other,
        should: 'its timestamp should be concurrent with that of',
      })),
  'near-clocks': (clock, it) => [
    {
      holds: clock.timeOf?.(it.event.stamp) === Math.max(0, it.clockMax),
      other: undefined,
      should: `the physical part of its timestamp should equal the latest clock reading in its causal past, ${it.clockMax}`,
    },
  ],
  'external-consistency': (clock, it, { maxAcknowledged }) =>
    it.event.cause !== undefined || maxAcknowledged === undefined
      ? []
      : [
          {
            holds: isBefore(clock, maxAcknowledged, it),
            other: maxAcknowledged,
            should: 'its timestamp should be later than that of a write that had already been acknowledged,',
          },
        ],
};
