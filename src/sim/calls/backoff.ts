/**
 * Backoff: the pause before a retry.
 *
 * M. Brooker, "Exponential Backoff And Jitter", AWS Architecture Blog, 2015, for the kinds of jitter. Smooth jitter is
 * the formula of G. Polevoy, published in issue 530 of the library Polly.
 */
import { exp, pow } from '../../kernel/math.js';
import { type Duration, END_OF_TIME } from '../../kernel/time.js';
import type { Variant } from '../../language/variants.js';
import type { Backoff, Growth } from '../../model/policy.js';

const base = { kind: 'duration', positive: true } as const;
const cap = { kind: 'duration', default: '30s', unlimited: true, positive: true } as const;
const growing = { base, cap, factor: { kind: 'number', default: '2' } } as const;

/** Raises the default `cap` to `base` if `base` is longer. */
const fit = (data: Pick<Growth, 'base' | 'cap'>, isWritten: (name: 'cap') => boolean) =>
  isWritten('cap') ? data : { ...data, cap: Math.max(data.cap, data.base) };

export const BACKOFFS: readonly Variant[] = [
  { name: 'none', about: 'Retries immediately.', example: 'none', arguments: {} },
  {
    name: 'constant',
    about: 'Waits for the same time before each retry.',
    example: 'constant(100ms)',
    arguments: { base },
  },
  {
    name: 'linear',
    about: 'The pause grows by `base` with each retry.',
    example: 'linear(100ms)',
    arguments: { base },
  },
  {
    name: 'exponential',
    about:
      'Multiplies the pause by `factor` with each retry, up to `cap`. Three arguments randomise the pause, so that clients do not all retry together. `jitter` lengthens or shortens the pause by up to a percentage. `extra` lengthens it by up to a percentage, and `noise` by up to a fixed duration.',
    example: 'exponential(10ms, 2s)',
    fit,
    arguments: {
      ...growing,
      jitter: { kind: 'ratio', default: '0%' },
      extra: { kind: 'ratio', default: '0%' },
      noise: { kind: 'duration', default: '0s' },
    },
  },
  {
    name: 'capped-exponential',
    about:
      'Like `exponential`, but `cap` applies after the jitter, as in socket.io. Once the pauses have reached it, they are all equal.',
    example: 'capped-exponential(1s, 5s, jitter=50%)',
    fit,
    arguments: {
      ...growing,
      jitter: { kind: 'ratio', default: '0%' },
      extra: { kind: 'ratio', default: '0%' },
    },
  },
  {
    name: 'full-jitter',
    about:
      'Waits a random time between zero and the exponential backoff, rounded down to a multiple of `step`. After a throttled attempt (HTTP 429), `throttled` replaces `base`.',
    example: 'full-jitter(10ms, 2s)',
    fit,
    arguments: {
      ...growing,
      throttled: { ...base, or: 'same', default: 'same' },
      step: { ...base, default: '1ns' },
    },
  },
  {
    name: 'equal-jitter',
    about: 'Waits a random time between half of the exponential backoff and all of it.',
    example: 'equal-jitter(10ms, 2s)',
    fit,
    arguments: growing,
  },
  {
    name: 'decorrelated',
    about: 'Waits a random time between `base` and three times the previous pause, up to `cap`.',
    example: 'decorrelated(10ms, 2s)',
    fit,
    arguments: { base, cap },
  },
  {
    name: 'smooth-jitter',
    about:
      'Waits random times that grow exponentially on average, so that the retry rate has no spikes. Polly and cockatiel call this decorrelated jitter.',
    example: 'smooth-jitter(128ms)',
    fit,
    arguments: growing,
  },
];

/** The successive pauses of one operation. */
export class Pauses {
  private count = 0;
  /**
   * The previous pause. Smooth jitter stores the sum of all pauses here instead, and returns the increase of the sum.
   */
  private last = 0;

  /** `random.uniform` draws from [0, 1); it is called only if there is jitter. */
  constructor(
    private readonly backoff: Backoff,
    private readonly random: { uniform(): number },
  ) {}

  /** The next pause, in ns. */
  next(isThrottled = false): Duration {
    const { backoff, random, last } = this;
    const before = this.count++;
    switch (backoff.kind) {
      case 'none':
        return 0;
      case 'constant':
        return backoff.base;
      case 'linear':
        return backoff.base * this.count;
      case 'exponential':
        return jittered(grown(backoff, before), backoff, random);
      case 'capped-exponential':
        return Math.min(backoff.cap, jittered(grown({ ...backoff, cap: Infinity }, before), backoff, random));
      case 'full-jitter': {
        const { throttled = 'same', step = 1 } = backoff;
        const growth = isThrottled && throttled !== 'same' ? { ...backoff, base: throttled } : backoff;
        const pause = Math.round(random.uniform() * grown(growth, before));
        return pause - (pause % step);
      }
      case 'equal-jitter':
        return Math.round(((1 + random.uniform()) / 2) * grown(backoff, before));
      case 'decorrelated': {
        const range = 3 * Math.max(backoff.base, last) - backoff.base;
        this.last = Math.min(backoff.cap, Math.round(backoff.base + random.uniform() * range));
        return this.last;
      }
      case 'smooth-jitter': {
        const t = before + random.uniform();
        this.last = (backoff.base * pow(backoff.factor ?? 2, t) * tanh(2 * Math.sqrt(t))) / 1.4;
        return this.last - last < backoff.cap ? Math.max(0, Math.round(this.last - last)) : backoff.cap;
      }
    }
  }
}

/** Returns an upper bound on the length of any of the first `count` pauses, in ns. */
export function longestPause(backoff: Exclude<Backoff, { kind: 'none' }>, count: number): Duration {
  if (!('cap' in backoff)) return backoff.base * (backoff.kind === 'linear' ? count : 1);
  if (backoff.kind !== 'exponential') return backoff.cap;
  const { jitter = 0, extra = 0, noise = 0 } = backoff;
  const pause = backoff.cap === Infinity ? Math.max(backoff.base, grown(backoff, count - 1)) : backoff.cap;
  return Math.round(pause * (1 + jitter + extra)) + noise;
}

function jittered(
  pause: Duration,
  {
    jitter = 0,
    extra = 0,
    noise = 0,
  }: { readonly jitter?: number; readonly extra?: number; readonly noise?: Duration },
  random: { uniform(): number },
): Duration {
  const range = pause * (2 * jitter + extra) + noise;
  return Math.round(pause * (1 - jitter) + (range > 0 ? random.uniform() * range : 0));
}

const grown = ({ base: first, cap: most, factor = 2 }: Growth, times: number): number =>
  Math.min(most, END_OF_TIME, factor === 1 ? first : first * pow(factor, times));

const tanh = (x: number): number => 1 - 2 / (exp(2 * x) + 1);
