/** Draws durations from a distribution and a random stream. */

import { type Distribution, quantile } from '../distributions/index.js';
import { cached } from '../kernel/cached.js';
import { Exponentials } from '../kernel/exponentials.js';
import type { Stream } from '../kernel/random.js';
import { wholeNs } from '../kernel/time.js';
import type { Draw } from '../model/params.js';

/** A compiled distribution, to be used with many streams. */
export interface DrawFactory {
  /** Draws from a stream, which is created at the first draw, and never for a constant. */
  bind(stream: () => Stream): Draw;
  /** Converts a uniform number to a duration in whole ns, never negative. */
  readonly of: (u: number) => number;
  /** Whether all draws are equal, so that no random number is needed. */
  readonly constant: boolean;
}

export const compileDraw = cached(compile);

function compile(distribution: Distribution): DrawFactory {
  if (distribution.kind === 'constant') {
    const value = Math.max(0, Math.round(distribution.value));
    return { bind: () => () => value, of: () => value, constant: true };
  }
  const inverse = quantile(distribution);
  const of = (u: number) => Math.max(0, wholeNs(inverse(u)));
  if (distribution.kind === 'exponential') return { ...exponential(distribution.mean), of };
  return {
    bind(stream) {
      let bound: Stream | undefined;
      return () => {
        bound ??= stream();
        return of(bound());
      };
    },
    of,
    constant: false,
  };
}

function exponential(mean: number): Pick<DrawFactory, 'bind' | 'constant'> {
  return {
    bind(stream) {
      const values = new Exponentials(mean, stream);
      return () => values.next();
    },
    constant: false,
  };
}
