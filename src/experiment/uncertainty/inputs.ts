/**
 * Finds the inputs of a scenario that have a sample size, and moves them within their sampling error.
 *
 * Each input is a function of one standard normal variable z, and these variables are independent. A distribution is
 * scaled by the error of its mean. The shares of one step follow a Dirichlet distribution with Jeffreys' prior, which is
 * written as one beta variable for each share of what the earlier shares leave (stick-breaking).
 */
import { betaCdf } from '../../analysis/stats/student.js';
import { exp, normalCdf } from '../../kernel/math.js';
import { type Distribution, dividedBy, lawOf } from '../../language/distributions/index.js';
import { printShare, type Share } from '../../language/sample.js';
import { SHARE_TOLERANCE } from '../../model/params.js';
import type { Scenario } from '../../scenario/scenario.js';
import { OTHER } from '../../sim/steps/index.js';

export interface MeasuredInput {
  /** Such as `db wait` or `api by chance 71.8% of 1769`. */
  readonly label: string;
  readonly samples: number;
  /** Whether the input is a share of 100 %, which can only fall. */
  readonly isFull: boolean;
}

/** Returns the z of an input. It is called once for each input, always in the same order. */
type Position = (input: MeasuredInput) => number;
type Data = Readonly<Record<string, unknown>>;

export function measuredInputs(scenario: Scenario): readonly MeasuredInput[] {
  const inputs: MeasuredInput[] = [];
  move(scenario, (input) => 0 * inputs.push(input));
  return inputs;
}

/** The scenario with each input moved by `z` standard errors, in the order of {@link measuredInputs}. */
export function withInputsAt(scenario: Scenario, z: readonly number[]): Scenario {
  let next = 0;
  return move(scenario, () => z[next++]!);
}

function move(scenario: Scenario, position: Position): Scenario {
  // An object that occurs twice, such as the latency that a link inherits, is one input.
  const seen = new Map<object, unknown>();
  const visit = (value: unknown, place: string, key: string): unknown => {
    if (typeof value !== 'object' || value === null || key === 'keyword' || key === 'written') return value;
    if (!seen.has(value)) {
      seen.set(value, value); // ends cycles
      seen.set(value, copy(value, place, key));
    }
    return seen.get(value);
  };
  const copy = (value: object, outer: string, key: string): unknown => {
    if (Array.isArray(value)) {
      const items = value.map((item) => visit(item, outer, key));
      return items.every((item, i) => Object.is(item, value[i])) ? value : items;
    }
    if (Object.getPrototypeOf(value) !== Object.prototype) return value;
    const { name, operation, kind, samples, share, ways } = value as Data;
    const place = [outer, name, operation].filter((x) => typeof x === 'string' && x && x !== OTHER).join(' ');
    const label = `${place} ${kind}`;
    if (samples !== undefined && kind === 'fail') return moveShares([value as Share], label, position)[0];
    if (typeof samples === 'number' && kind !== undefined && share === undefined)
      return moveScale(value as Distribution, `${place} ${key}`, position);
    const own: Data =
      kind === 'by chance'
        ? { ...value, ways: moveShares(ways as Share[], label, position) }
        : (value as Data);
    const nameOf = (field: string) =>
      field === 'time'
        ? `${kind} time`
        : /^(distribution|of|branches|other|delays)$/.test(field)
          ? key
          : field;
    const entries = Object.entries(own).map(([field, x]) => [field, visit(x, place, nameOf(field))] as const);
    return entries.every(([field, x]) => Object.is(x, own[field])) ? own : Object.fromEntries(entries);
  };
  const part = <K extends keyof Scenario>(key: K, place = '') =>
    visit(scenario[key], place, key) as Scenario[K];
  const [nodes, clients] = [part('nodes'), part('clients')];
  return {
    ...scenario,
    nodes,
    clients,
    network: part('network', 'network'),
    faults: part('faults', 'fault'),
  };
}

function moveScale(distribution: Distribution, label: string, position: Position): Distribution {
  const samples = distribution.samples!;
  const error = variationOf(distribution, samples) / Math.sqrt(samples);
  const z = error > 0 ? position({ label, samples, isFull: false }) : 0;
  return z === 0 ? distribution : dividedBy(distribution, exp(-z * error));
}

const QUANTILES_MAX = 10_000;

/** The coefficient of variation. Without a variance, it is that of a typical sample of this size. */
function variationOf(distribution: Distribution, samples: number): number {
  const { mean, variance, quantile } = lawOf(distribution);
  if (Number.isFinite(variance)) return Math.sqrt(variance) / mean;
  const length = Math.min(samples, QUANTILES_MAX);
  const values = Array.from({ length }, (_, i) => quantile((i + 0.5) / length));
  return variationOf({ kind: 'empirical', values }, samples);
}

function moveShares<S extends Share>(ways: readonly S[], step: string, position: Position): readonly S[] {
  const samples = ways[0]?.samples;
  if (samples === undefined) return ways;
  let [left, movedLeft] = [1, 1];
  return ways.map((way, i) => {
    const part = left > SHARE_TOLERANCE ? Math.min(1, way.share / left) : 0;
    const isFull = part > 1 - SHARE_TOLERANCE;
    const isRest = isFull && i > 0 && i === ways.length - 1;
    const z = isRest ? 0 : position({ label: `${step} ${printShare(way)}`, samples, isFull });
    const share = movedLeft * (z === 0 ? part : shareAt(z, part, Math.max(0, left) * samples));
    left -= way.share;
    movedLeft -= share;
    return { ...way, share };
  });
}

const BISECTIONS = 50;

/** The quantile of Jeffreys' posterior that corresponds to z. It never lies on the wrong side of the estimate. */
function shareAt(z: number, share: number, samples: number): number {
  let [low, high] = z > 0 ? [share, 1] : [0, share];
  for (let i = 0; i < BISECTIONS; i++) {
    const middle = (low + high) / 2;
    if (betaCdf(middle, share * samples + 0.5, (1 - share) * samples + 0.5) < normalCdf(z)) low = middle;
    else high = middle;
  }
  return low;
}
