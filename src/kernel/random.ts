/**
 * Named random streams: an independent generator for each purpose, derived from one seed.
 *
 * A stream depends only on the run's seed and its own name, so adding a component, or a draw within one, never changes
 * the draws of others. The generator is Alea (J. Baagøe, "Better random numbers for javascript", 2010: a multiply-with-carry
 * generator of period about 2^116) of the package seedrandom.
 */
import alea from 'seedrandom/lib/alea.js';

/** Draws a uniform variate: a multiple of 2^-53 in [0, 1). */
export type Stream = (() => number) & {
  /** Set if the stream may change its seed, so that its numbers must not be drawn in advance. */
  readonly isBranching?: true;
};

export interface Streams {
  /**
   * The stream for this purpose, such as `net/n1->n2` or `workload/app/3`. Repeated calls return the same stream, with
   * its current state.
   */
  named(purpose: string): Stream;
}

/** Creates the streams of one run. Each is created on first use, which takes one or two microseconds. */
export function createStreams(seed: string): Streams {
  const byPurpose = new Map<string, Stream>();
  // The length makes the seed unambiguous: ('a', 'b/c') and ('a/b', 'c') are different streams.
  const prefix = `${seed.length}:${seed}/`;
  return {
    named(purpose) {
      const known = byPurpose.get(purpose);
      if (known !== undefined) return known;
      const stream: Stream = alea(prefix + purpose).double;
      byPurpose.set(purpose, stream);
      return stream;
    },
  };
}

/** Creates streams that all continue from a new seed when `branch` is called. */
export function createBranchingStreams(seed: string): Streams & { branch(seed: string): void } {
  let current = createStreams(seed);
  return {
    named(purpose) {
      let source: Streams | undefined;
      let stream: Stream;
      const draw = () => {
        if (source !== current) [source, stream] = [current, current.named(purpose)];
        return stream();
      };
      return Object.assign(draw, { isBranching: true } as const);
    },
    branch(next) {
      current = createStreams(next);
    },
  };
}

/** A stream that is created when it is first drawn from. */
export function onFirstUse(create: () => Stream): Stream {
  let stream: Stream | undefined;
  return () => {
    stream ??= create();
    return stream();
  };
}

/**
 * Moves `count` items, drawn at random without replacement, to the front (Fisher and Yates; Knuth, The Art of Computer
 * Programming, volume 2, §3.4.2, algorithm P). The draw is uniform for any order of the items.
 */
export function shuffleFront<T>(items: T[], count: number, uniform: () => number): void {
  for (let i = 0; i < count; i++) {
    const j = i + Math.floor(uniform() * (items.length - i));
    const drawn = items[j]!;
    items[j] = items[i]!;
    items[i] = drawn;
  }
}
