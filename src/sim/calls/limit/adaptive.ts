/**
 * Concurrency limits that adapt to latency and failures, with the rules and defaults of Netflix' concurrency-limits
 * (`AIMDLimit`, `VegasLimit`, `Gradient2Limit`). Each attempt is one sample.
 */
import type { Duration } from '../../../kernel/time.js';
import type { Variant } from '../../../language/variants.js';
import type { AdaptiveLimit } from '../../../model/policy.js';

const whole = (byDefault: number) => ({ kind: 'count', default: String(byDefault), positive: true }) as const;
const ratio = (byDefault: string) => ({ kind: 'ratio', default: byDefault, positive: true }) as const;
const range = (min: number, max: number) => ({ initial: whole(20), min: whole(min), max: whole(max) });

type Range = Pick<AdaptiveLimit, 'initial' | 'min' | 'max'>;

/** Widens the default `min` and `max` to include the values that the scenario sets. */
function fit(data: Range, isWritten: (name: keyof Range) => boolean): Range {
  const written = (['initial', 'min', 'max'] as const).filter(isWritten).map((name) => data[name]);
  // If the scenario sets max at or below the default min, lower min to 1 so that the limit can still adapt.
  const least = isWritten('max') && data.max <= data.min ? 1 : Math.min(data.min, ...written);
  return {
    ...data,
    min: isWritten('min') ? data.min : least,
    max: isWritten('max') ? data.max : Math.max(data.max, ...written),
  };
}

export const ADAPTIVE_LIMITS: readonly Variant[] = [
  {
    name: 'aimd',
    about:
      'An adaptive concurrency limit. Calls above the limit fail immediately. The limit grows by 1 with each response while at least half of it is in use. It is multiplied by `keep` after each failure and each response slower than `slow`. It stays between `min` and `max`; if they conflict, `max` wins.',
    example: 'aimd(min=2, slow=100ms)',
    fit,
    arguments: {
      ...range(20, 200),
      keep: ratio('90%'),
      slow: { kind: 'duration', default: '5s', unlimited: true },
    },
  },
  {
    name: 'vegas',
    about:
      'An adaptive limit that estimates the callee’s queue length from the current and the minimum latency. The limit grows while the queue is shorter than `alpha` × log10(limit), and falls while it is longer than `beta` × log10(limit). The minimum latency is reset after at most `probe` × limit responses.',
    example: 'vegas(max=100)',
    fit,
    arguments: {
      ...range(1, 1000),
      alpha: whole(3),
      beta: whole(6),
      smoothing: ratio('100%'),
      probe: { ...whole(30), unlimited: true },
    },
  },
  {
    name: 'gradient',
    about:
      'An adaptive limit that grows by `headroom` calls while latency is stable. It falls when the latency exceeds `tolerance` times the average latency over `window` calls. Each change is scaled by `smoothing`.',
    example: 'gradient(min=4)',
    fit,
    arguments: {
      ...range(20, 200),
      tolerance: { kind: 'number', default: '1.5' },
      headroom: whole(4),
      smoothing: ratio('20%'),
      window: whole(600),
    },
  },
];

/**
 * Returns the new limit. `inFlight` is the number of attempts in progress when this attempt began, including itself.
 */
export type Adapt = (latency: Duration, inFlight: number, dropped: boolean) => number;

type Data<K> = Extract<AdaptiveLimit, { kind: K }>;
/** Computes the next estimate of the limit, which may be fractional. */
type Rule = (limit: number, ...sample: Parameters<Adapt>) => number;

export function createAdapt(data: AdaptiveLimit, uniform: () => number): Adapt {
  const rule =
    data.kind === 'aimd' ? aimd(data) : data.kind === 'vegas' ? vegas(data, uniform) : gradient(data);
  let limit = Math.min(data.initial, data.max);
  return (latency, inFlight, dropped) => {
    limit = rule(limit, Math.max(1, latency), inFlight, dropped);
    return Math.max(1, Math.floor(limit));
  };
}

const within = ({ min, max }: AdaptiveLimit, limit: number) => Math.min(max, Math.max(min, limit));
const blend = (old: number, next: number, weight: number) => old * (1 - weight) + next * weight;
/** Whether at least half of the limit is in use. With less use, a sample does not show whether the limit is right. */
const isUsed = (limit: number, inFlight: number) => 2 * inFlight >= limit;

const aimd =
  (data: Data<'aimd'>): Rule =>
  (limit, latency, inFlight, dropped) =>
    within(
      data,
      dropped || latency > data.slow
        ? Math.floor(limit * data.keep)
        : limit + Number(isUsed(limit, inFlight)),
    );

function vegas(data: Data<'vegas'>, uniform: () => number): Rule {
  const { alpha, beta, smoothing, probe } = data;
  const draw = () => (probe * (1 + uniform())) / 2;
  let least = Infinity;
  let samples = 0;
  let rounds = draw();
  return (limit, latency, inFlight, dropped) => {
    if (++samples >= rounds * limit) [least, samples, rounds] = [Infinity, 0, draw()];
    if (latency < least) {
      least = latency;
      return limit;
    }
    if (!dropped && !isUsed(limit, inFlight)) return limit;
    // log10, rounded down.
    const step = Math.max(1, String(Math.floor(limit)).length - 1);
    const queue = Math.ceil(limit * (1 - least / latency)) / step;
    const steps = dropped || queue > beta ? -1 : queue <= 1 ? beta : Number(queue < alpha);
    return steps === 0 ? limit : blend(limit, within(data, limit + steps * step), smoothing);
  };
}

/** The average latency is an arithmetic mean up to this many samples, and an exponential moving average afterwards. */
const FIRST_SAMPLES = 10;

function gradient(data: Data<'gradient'>): Rule {
  const { tolerance, headroom, smoothing, window } = data;
  let average = 0;
  let samples = 0;
  return (limit, latency, inFlight) => {
    average += (latency - average) * (++samples <= FIRST_SAMPLES ? 1 / samples : 2 / (window + 1));
    const slope = Math.max(0.5, Math.min(1, (tolerance * average) / latency));
    // The average decays faster after an overload.
    if (average > 2 * latency) average *= 0.95;
    return isUsed(limit, inFlight) ? within(data, blend(limit, limit * slope + headroom, smoothing)) : limit;
  };
}
