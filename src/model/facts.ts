/** How a parameter declares that it is a fact about the machine or the product, and not a design choice. */

/**
 * A capacity or a time that a file may leave out. No verdict rests on its default: a pass must also hold at the unfavourable end
 * of its range, and a failure at the favourable end.
 */
export interface Fact {
  /** The lowest and the highest ordinary value, in scenario notation. */
  readonly range: readonly [low: string | number, high: string | number];
  /** Where the range comes from. */
  readonly source: string;
  /**
   * For a capacity, the resource that it limits. For a time, the resource or the measure that records each use of it, or the
   * name that the model gives to `ctx.countUse`. A fact that is hardly used then costs no run.
   */
  readonly seenIn?: string;
  /** The values of other parameters with which the model also spends the time where `seenIn` does not show it. It is then always tested. */
  readonly unseenWith?: Readonly<Record<string, readonly string[]>>;
  /** What a question calls it, as in `the service time of db`. The default is its name. */
  readonly noun?: string;
}

/** A fact that is a key within a structured parameter. Its value must have the same path in what the parameter's `read` returns. */
export interface InnerFact {
  /** A `speed` is a whole number of operations per second, and `memory` is a size of which more is favourable. */
  readonly kind: 'count' | 'speed' | 'bandwidth' | 'memory' | 'duration';
  /** As `read` returns it. */
  readonly default: number;
  readonly fact: Fact;
}

/** Adds a fact to the definition of a count, a bandwidth, a size, a duration, a delay, or steps whose default is one `compute`. */
export const asFact = <const S extends object>(spec: S, fact: Fact): S => ({ ...spec, fact });

/** The cores of a node. */
export const CORES_FACT: Fact = {
  range: [1, 192],
  source: 'From a container with one CPU to a large machine, such as m7i.48xlarge of Amazon EC2',
  seenIn: 'cores',
};
