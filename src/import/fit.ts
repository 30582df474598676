/** Fits a simple distribution to the mean and shape of a sample, and writes it in the notation of scenario files. */
import { sumOf } from '../kernel/collect.js';
import { exp, log, normalCdf, normalQuantile } from '../kernel/math.js';
import type { Duration } from '../kernel/time.js';
import { type Distribution, mean, quantile } from '../language/distributions/index.js';

interface FitOptions {
  /** Lower bounds of values that were not observed in full, for example because of a timeout. */
  readonly censored?: readonly Duration[];
  /** A fit is good enough if its quantiles differ from the sample's by at most this much on average. */
  readonly tolerance?: Duration;
}

/** A sample is reduced to this many quantiles. */
const POINTS = 1000;
const ITERATIONS = 40;
/** The acceptable mean difference between fitted and sample quantiles, as a fraction of the sample mean. */
const ACCEPTED = 0.05;
const Z99 = normalQuantile(0.99);

const meanOf = (values: readonly number[]) => sumOf(values, (value) => value) / values.length;

function deviationOf(values: readonly number[]): number {
  const centre = meanOf(values);
  return Math.sqrt(meanOf(values.map((value) => (value - centre) * (value - centre))));
}

/** Writes a duration with three digits. */
export function timeText(ns: Duration, digits = 3): string {
  const [unit, size] = ns >= 999.5e6 ? ['s', 1e9] : ns >= 1e5 ? ['ms', 1e6] : ['us', 1e3];
  return ns < 500 ? '0s' : `${Number((ns / size).toPrecision(digits))}${unit}`;
}

/**
 * Returns the closest simple distribution. Tries mixtures only while the error exceeds the tolerance and sampling
 * noise.
 */
export function fitDistribution(
  values: readonly Duration[],
  { censored = [], tolerance = 0 }: FitOptions = {},
): string {
  const all = Float64Array.from([...values, ...imputed(values, censored)]).sort();
  const count = Math.min(all.length, POINTS);
  // Each point is the mean of one slice of the sorted sample, which preserves the overall mean.
  const points = Array.from({ length: count }, (_, i) => {
    const slice = all.subarray(
      Math.floor((i * all.length) / count),
      Math.floor(((i + 1) * all.length) / count),
    );
    return slice.reduce((sum, value) => sum + value, 0) / slice.length;
  });
  const centre = meanOf(points);
  const deviation = deviationOf(points);
  if (deviation <= 0.02 * centre || centre < 1000) return timeText(centre);
  const noise = deviation / Math.sqrt(all.length);
  const distanceOf = (candidate: Distribution) => {
    const at = quantile(candidate);
    return meanOf(points.map((value, i) => Math.abs(at((i + 0.5) / count) - value)));
  };
  const logs = points.map((value) => log(Math.max(value, centre / 1000)));
  const candidates: (() => Distribution)[] = [
    () => ({ kind: 'exponential', mean: centre }),
    () => ({
      kind: 'uniform',
      low: Math.max(0, centre - Math.sqrt(3) * deviation),
      high: centre + Math.min(centre, Math.sqrt(3) * deviation),
    }),
    ...[1, 2, 3].map((parts) => () => withMean(lognormals(logs, parts), centre)),
  ];
  const tried = candidates.slice(0, 3).map((make) => make());
  const best = () =>
    tried.map((each) => ({ each, distance: distanceOf(each) })).sort((a, b) => a.distance - b.distance)[0]!;
  for (const make of candidates.slice(3))
    if (best().distance > Math.max(ACCEPTED * centre, 2 * noise, tolerance)) tried.push(make());
  return textOf(best().each);
}

/** Replaces censored values by quantiles of the tail of a lognormal distribution, which is fitted to all values. */
function imputed(values: readonly Duration[], censored: readonly Duration[]): number[] {
  if (censored.length === 0) return [];
  const logOf = (value: number) => log(Math.max(value, 1000));
  const known = values.map(logOf);
  let filled = censored.map(logOf);
  for (let i = 0; i < ITERATIONS / 4; i++) {
    const mu = meanOf([...known, ...filled]);
    const sigma = deviationOf([...known, ...filled]) || 0.1;
    filled = censored.map((limit, k) => {
      const above = Math.max(1e-9, normalCdf((mu - logOf(limit)) / sigma));
      return Math.max(logOf(limit), mu - sigma * normalQuantile((above * (k + 0.5)) / censored.length));
    });
  }
  return filled.map((each) => exp(each));
}

interface Component {
  readonly weight: number;
  readonly mu: number;
  readonly sigma: number;
}

/** Fits a mixture of normal distributions to the sorted logarithms by expectation maximisation. */
function lognormals(logs: readonly number[], parts: number): readonly Component[] {
  // Initialise the additional components in the tail, which matters most for latency.
  const cuts = [
    [0, 1],
    [0, 0.8, 1],
    [0, 0.5, 0.95, 1],
  ][parts - 1]!;
  let shares = cuts
    .slice(1)
    .map((to, k) => logs.map((_, i) => Number(i >= cuts[k]! * logs.length && i < to * logs.length)));
  let components: Component[] = [];
  for (let i = 0; i < (parts === 1 ? 1 : ITERATIONS); i++) {
    components = shares.flatMap((own) => {
      const total = sumOf(own, (share) => share);
      const average = (of: (x: number) => number) =>
        logs.reduce((sum, x, k) => sum + own[k]! * of(x), 0) / total;
      const mu = average((x) => x);
      const sigma = Math.max(0.02, Math.sqrt(average((x) => (x - mu) * (x - mu))));
      return total < 0.002 * logs.length ? [] : { weight: total / logs.length, mu, sigma };
    });
    const densities = components.map(({ weight, mu, sigma }) =>
      logs.map((x) => (weight / sigma) * exp((-(x - mu) * (x - mu)) / (2 * sigma * sigma)) + 1e-300),
    );
    shares = densities.map((own) => own.map((density, k) => density / sumOf(densities, (each) => each[k]!)));
  }
  return components;
}

/** Utilisation depends on the mean alone, so the fit must keep it exactly. */
function withMean(components: readonly Component[], target: number): Distribution {
  const permille = components.map(({ weight }) => Math.round(1000 * weight));
  permille[permille.indexOf(Math.max(...permille))]! += 1000 - sumOf(permille, (each) => each);
  const shifted = (by: number): Distribution => {
    const branches = components.map(({ mu, sigma }, i) => ({
      weight: permille[i]! / 1000,
      of: { kind: 'lognormal', mu: mu + by, sigma } as const,
    }));
    return branches.length === 1 ? branches[0]!.of : { kind: 'mixture', branches };
  };
  return shifted(log(target / mean(shifted(0))));
}

function textOf(fitted: Distribution): string {
  if (fitted.kind === 'exponential') return `exponential(${timeText(fitted.mean)})`;
  if (fitted.kind === 'uniform') return `uniform(${timeText(fitted.low)}, ${timeText(fitted.high)})`;
  if (fitted.kind === 'mixture')
    return `mixture(${fitted.branches.map(({ weight, of }) => `${Math.round(1000 * weight) / 10}% ${textOf(of)}`).join(', ')})`;
  const { mu, sigma } = fitted as Distribution & { kind: 'lognormal' };
  const [p50, p99] = [mu, mu + Z99 * sigma].map((each) => timeText(Math.max(1000, exp(each))));
  return p50 === p99 ? p50! : `lognormal(p50=${p50}, p99=${p99})`;
}

/** Like {@link fitDistribution}, but also writes the sample size into the text. */
export function fitMeasured(values: readonly Duration[], options: FitOptions = {}): string {
  const text = fitDistribution(values, options);
  const count = values.length + (options.censored?.length ?? 0);
  return text.includes('(') ? `measured(${text}, n=${count})` : text;
}
