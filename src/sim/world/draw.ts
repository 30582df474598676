/** Draws durations from a distribution and a random stream. */

import { cached } from '../../kernel/cached.js';
import { Exponentials, toExponential } from '../../kernel/exponentials.js';
import type { Stream } from '../../kernel/random.js';
import { wholeNs } from '../../kernel/time.js';
import { type Distribution, lawOf } from '../../language/distributions/index.js';
import type { Draw } from '../../model/params.js';
import { ReadAhead } from './read-ahead.js';

/** A compiled distribution, to be used with many streams. */
export interface DrawFactory {
  /** Returns a sampler that draws from a stream. The stream is created at the first draw, and never for a constant. */
  bind(stream: () => Stream): Draw;
  /** Converts a uniform number to a duration in whole ns, never negative. */
  readonly of: (u: number) => number;
  /** Converts a batch of uniform numbers to durations in place. Defined only if that is faster than calling `of`. */
  readonly ofAll: ((batch: number[]) => void) | undefined;
  /** Whether all draws are equal, so that no random number is needed. */
  readonly constant: boolean;
}

export const compileDraw = cached(compile);

function compile(distribution: Distribution): DrawFactory {
  if (distribution.kind === 'constant') {
    const value = Math.max(0, Math.round(distribution.value));
    return { bind: () => () => value, of: () => value, ofAll: undefined, constant: true };
  }
  const { quantile, quantiles } = lawOf(distribution);
  const of = (u: number) => Math.max(0, wholeNs(quantile(u)));
  if (distribution.kind === 'exponential')
    return {
      bind: exponential(distribution.mean),
      of,
      ofAll: toExponential.bind(undefined, distribution.mean),
      constant: false,
    };
  const ofAll =
    quantiles &&
    ((batch: number[]) => {
      quantiles(batch);
      for (let i = 0; i < batch.length; i++) batch[i] = Math.max(0, wholeNs(batch[i]!));
    });
  return { bind: ofAll === undefined ? oneByOne(of) : inBatches(ofAll), of, ofAll, constant: false };
}

function oneByOne(of: DrawFactory['of']): DrawFactory['bind'] {
  return (stream) => {
    let bound: Stream | undefined;
    return () => {
      bound ??= stream();
      return of(bound());
    };
  };
}

function inBatches(ofAll: (batch: number[]) => void): DrawFactory['bind'] {
  return (stream) => {
    const values = new ReadAhead(stream, ofAll);
    return () => values.take();
  };
}

function exponential(mean: number): DrawFactory['bind'] {
  return (stream) => {
    const values = new Exponentials(mean, stream);
    return () => values.next();
  };
}
