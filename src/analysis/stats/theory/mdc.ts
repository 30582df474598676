/**
 * Exact results for M/D/c: Poisson arrivals, constant service times, `c` servers and one unbounded queue.
 *
 * Sources: C. D. Crommelin, "Delay probability formulae when the holding times are constant", P.O. Electrical
 * Engineers Journal 25 (1932); G. J. Franx, "A simple solution for the M/D/c waiting time distribution",
 * Operations Research Letters 29 (2001), for the wait; F. Spitzer, Trans. Amer. Math. Soc. 82 (1956), for the
 * queue.
 *
 * During one service time, the queue grows by the Poisson arrivals and shrinks by c, but never below 0. Its steady state
 * is therefore the maximum of a random walk. By Spitzer's identity, this maximum is compound Poisson with the masses
 * c(j) = sum over n of P(the walk is at j after n steps) / n. This needs only positive terms and no complex roots.
 * For large j, c(j) tends to z^-j / j, where z is the root above 1 of z^c = exp(a (z - 1)).
 */
import { invariant } from '../../../kernel/invariant.js';
import { exp, gamma, log, log1p } from '../../../kernel/math.js';
import { ofStation, overload, type Steady } from './prediction.js';
import { integrate } from './quadrature.js';
import { quantileOfTail, rootBetween } from './root.js';
import { poisson } from './weights.js';

export interface Mdc {
  readonly arrivals: number;
  /** Constant service time in seconds. */
  readonly service: number;
  readonly servers: number;
}

export function mdc({ arrivals, service, servers }: Mdc, quantiles: readonly number[]): Steady {
  const load = arrivals * service;
  if (load >= servers) return overload(load, servers);
  const { queue, tail } = mdcWait(servers, load);
  const waitQuantile = (q: number) => service * quantileOfTail(tail, q, 1);
  return {
    name: `M/D/${servers}`,
    exact: true,
    source: 'Crommelin (1932); Franx, Operations Research Letters 29 (2001)',
    assumes: 'Poisson arrivals, constant service, one unbounded FIFO queue',
    predictions: ofStation(
      { arrivals, service, servers, wait: queue.mean / arrivals, waitProbability: tail(0) },
      { quantiles, wait: waitQuantile, sojourn: (q) => waitQuantile(q) + service },
    ),
  };
}

/** Quantile function of the waiting time in seconds, for a stable M/D/c. */
export function mdcWaitQuantile({ arrivals, service, servers }: Mdc): (q: number) => number {
  const { tail } = mdcWait(servers, arrivals * service);
  return (q) => service * quantileOfTail(tail, q, 1);
}

/** The queue length of a stable M/D/c, and P(W > t) for t in service times. */
export function mdcWait(
  servers: number,
  load: number,
): { readonly queue: Queue; readonly tail: (t: number) => number } {
  const queue = queueOf(servers, load);
  return { queue, tail: waitTail(servers, load, queue) };
}

export interface Queue {
  readonly mean: number;
  /** The probability that more than j customers are waiting, for j >= 0. */
  readonly longer: (j: number) => number;
}

/** Lower and upper limits on the number of masses c(j) that are computed. */
const MASSES_MIN = 4;
const MASSES_MAX = 100_000;
/** Once a mass c(j) is within this relative distance of its limit z^-j / j, the limit is used for all later masses. */
const SETTLED = 1e-13;
const NEGLIGIBLE = 1e-25;

function queueOf(servers: number, load: number): Queue {
  const ratio = 1 + geometricRoot(servers, load);
  // masses[j - 1] is j c(j).
  const masses: number[] = [];
  let total = 0;
  let mean = 0;
  let limit = 1;
  let settled = 0;
  for (let j = 1; settled < MASSES_MIN; j++) {
    invariant(j < MASSES_MAX, 'masses tend to their limit');
    limit /= ratio;
    const mass = j * stepsTo(j, servers, load);
    masses.push(mass);
    total += mass / j;
    mean += mass;
    const done = Math.abs(mass - limit) <= SETTLED * limit || mass <= NEGLIGIBLE * mean;
    settled = done ? settled + 1 : 0;
  }
  // Add the geometric tail, unless the masses became negligible before they reached their limit.
  const more = masses.at(-1)! > NEGLIGIBLE * mean;
  if (more) {
    mean += limit / (ratio - 1);
    // The sum of z^-j / j over all j is -ln(1 - 1/z). The remainder is that sum minus the terms already computed.
    total += rest(ratio, masses.length);
  }
  return { mean, longer: tailOf(exp(-total), masses, ratio) };
}

/** The sum of z^-j / j over j > from. */
function rest(z: number, from: number): number {
  let sum = -log1p(-1 / z);
  let power = 1;
  for (let j = 1; j <= from; j++) {
    power /= z;
    sum -= power / j;
  }
  return Math.max(0, sum);
}

/** The queue's probabilities from its masses: n p(n) = sum of j c(j) p(n - j), H. H. Panjer (1981). */
function tailOf(empty: number, masses: readonly number[], ratio: number): (j: number) => number {
  const p = [empty];
  const known = 3 * masses.length + 16;
  let beyond = masses.at(-1)!;
  const mass = [...masses];
  while (mass.length < known) {
    beyond /= ratio;
    mass.push(beyond);
  }
  for (let n = 1; n <= known; n++) {
    let sum = 0;
    for (let j = 1; j <= n; j++) sum += mass[j - 1]! * p[n - j]!;
    p.push(sum / n);
  }
  // Beyond the computed probabilities, the tail is geometric.
  const last = p[known]!;
  const tails = [last / (ratio - 1)];
  for (let n = known; n >= 1; n--) tails.push(tails.at(-1)! + p[n]!);
  tails.reverse();
  return (j) => {
    if (j < 0) return 1;
    if (j <= known) return tails[j]!;
    return tails[known]! * exp((known - j) * log(ratio));
  };
}

/** y > 0 with (1 + y)^c = exp(a y). */
function geometricRoot(servers: number, load: number): number {
  const f = (y: number) => (servers * log1p(y)) / y - load;
  let high = 1;
  while (f(high) > 0) high *= 2;
  let low = high;
  while (f(low) <= 0) low /= 2;
  return rootBetween(f, low, high);
}

const DIRECT = 256;

/** c(j): the sum over n >= 1 of P(n steps lead to j) / n, where a step is Poisson(load) - servers. */
function stepsTo(j: number, servers: number, load: number): number {
  const drift = servers - load;
  const at = (n: number) => poissonAt(n * servers + j, n * drift + j) / n;
  let sum = 0;
  let term = 0;
  for (let n = 1; n < DIRECT; n++) {
    const next = at(n);
    sum += next;
    if (next <= term && next <= 1e-18 * sum) return sum;
    term = next;
  }
  return sum + smoothTail(at, DIRECT, sum);
}

/** The sum of f(n) over n >= from by Euler and Maclaurin's formula; f is smooth on the scale of n itself. */
function smoothTail(f: (n: number) => number, from: number, known: number): number {
  const a = f(from - 2);
  const b = f(from - 1);
  const c = f(from + 1);
  const d = f(from + 2);
  const slope = (a - 8 * b + 8 * c - d) / 12;
  const third = (d - 2 * c + 2 * b - a) / 2;
  return f(from) / 2 - slope / 12 + third / 720 + integralFrom(f, from, known);
}

const PANELS_MAX = 400;
const STRETCH = 1.5;

/** Integrates f from `from` to infinity, over intervals whose length grows geometrically. */
function integralFrom(f: (n: number) => number, from: number, known: number): number {
  let sum = 0;
  let low = from;
  for (let panel = 0; panel < PANELS_MAX; panel++) {
    const high = low * STRETCH;
    const part = integrate(f, low, high);
    sum += part;
    if (part < 1e-18 * (known + sum)) return sum;
    low = high;
  }
  invariant(false, 'the integral of a falling function converges');
}

/**
 * P(W > t), with t in service times (Franx, theorem 1). Let k be the number of whole services begun by t, and x = k -
 * t. A customer waits longer than t if at least kc customers were already waiting or arrived in the last x.
 */
function waitTail(servers: number, load: number, queue: Queue): (t: number) => number {
  return (t) => {
    const services = Math.floor(t) + 1;
    const room = services * servers - 1;
    const { from, values } = poisson(load * (services - t));
    return values.reduce((sum, weight, i) => sum + weight * queue.longer(room - from - i), 0);
  };
}

const TWO_PI = 2 * Math.PI;
const STIRLING_FROM = 16;

/**
 * The Poisson probability at one point, also for non-integral points and large means: the saddle-point form of C.
 * Loader, "Fast and accurate computation of binomial probabilities" (2000).
 *
 * x^k e^-x / Γ(k + 1) for k >= 0. `excess` is k - x >= 0, passed separately to keep its precision.
 */
function poissonAt(k: number, excess: number): number {
  const x = k - excess;
  if (k < STIRLING_FROM) return exp(k * log(x) - x) / gamma(k + 1);
  return exp(-k * deviance(-excess / k) - stirlingError(k)) / Math.sqrt(TWO_PI * k);
}

/** m - ln(1 + m), for m in (-1, 0]: without cancellation near 0. */
function deviance(m: number): number {
  if (m < -0.3) return m - log1p(m);
  // ln(1 + m) = 2 atanh(v), and m - 2 v = m v.
  const v = m / (2 + m);
  const square = v * v;
  let sum = 0;
  let power = 1;
  for (let n = 3; n < 50; n += 2) {
    const term = power / n;
    sum += term;
    if (term < 1e-17 * sum) break;
    power *= square;
  }
  return m * v - 2 * v * square * sum;
}

/** ln Γ(k + 1) - ln(sqrt(2 pi k) (k/e)^k), Abramowitz & Stegun 6.1.41. */
function stirlingError(k: number): number {
  const z = 1 / (k * k);
  return (1 / 12 - z * (1 / 360 - z * (1 / 1260 - z * (1 / 1680 - z * (1 / 1188 - z * (691 / 360360)))))) / k;
}
