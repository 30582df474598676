/** Applies the targets of the studies `cpu` and `failure-modes`, and words their tables. */
import { formatNumber } from '../../src/analysis/format.js';
import { meetsTarget, TARGETS } from './comparison.js';
import { CAPACITY, CURVE, FAILURE_MODES } from './experiments.js';
import type { Answer, Results } from './results.js';

interface Quantity {
  readonly name: string;
  valueIn(answer: Answer): number | undefined;
  format(value: number | undefined): string;
  meets(predicted: Answer, measured: Answer): boolean;
}

export interface Check {
  readonly name: string;
  readonly title: string;
  readonly quantity: Quantity;
  readonly hasTarget: boolean;
}

/** Latencies have a target up to this share of the measured capacity. */
const LOAD_MAX = 0.8;

function numeric(
  name: string,
  key: 'capacityPerS' | 'meanMs' | 'p99Ms' | 'errors' | 'recoveryS',
  format: (value: number) => string,
  toleranceAt: (measured: number) => number,
): Quantity {
  return {
    name,
    valueIn: (answer) => answer[key]?.value,
    format: (value) => (value === undefined ? 'none' : format(value)),
    meets: ({ [key]: ours }, { [key]: real }) =>
      ours !== undefined &&
      real !== undefined &&
      Math.abs(ours.value - real.value) <= toleranceAt(real.value),
  };
}

const inMs = (value: number) => `${formatNumber(value)} ms`;

export const QUANTITY = {
  capacity: numeric(
    'capacity',
    'capacityPerS',
    (rate) => `${formatNumber(rate)}/s`,
    (real) => TARGETS.capacityPerS * real,
  ),
  mean: numeric('mean', 'meanMs', inMs, (real) => 0.15 * real),
  p99: numeric('p99', 'p99Ms', inMs, (real) => TARGETS.p99Ms * real),
  errors: numeric(
    'errors',
    'errors',
    (share) => `${(100 * share).toFixed(1)} %`,
    (real) => Math.max(real / 5, 0.01),
  ),
  recovery: numeric(
    'SLO back after',
    'recoveryS',
    (time) => `${time.toFixed(1)} s`,
    () => 2,
  ),
  slo: {
    name: 'SLO',
    valueIn: ({ slo }) => (slo === 'inconclusive' ? undefined : Number(slo === 'pass')),
    format: (holds) => (holds === undefined ? 'undecided' : holds ? 'holds' : 'fails'),
    meets: (predicted, measured) => meetsTarget('slo', predicted, measured),
  },
} satisfies Record<string, Quantity>;

export const FAILURE_CHECKS: readonly Check[] = FAILURE_MODES.flatMap(({ name }) =>
  [QUANTITY.slo, QUANTITY.errors, QUANTITY.recovery].map((quantity) => ({
    name,
    title: name,
    quantity,
    hasTarget: true,
  })),
);

export function curveChecksOf(results: Results): readonly Check[] {
  const capacity = results.read('measured')[CAPACITY.name]?.capacityPerS?.value;
  if (capacity === undefined) return [];
  const ofLoads = CURVE.names.flatMap((name) => {
    const rate = results.read('first')[name]!.ratePerS!;
    const title = `${rate}/s (${Math.round((100 * rate) / capacity)} %)`;
    return [QUANTITY.mean, QUANTITY.p99].map((quantity) => ({
      name,
      title,
      quantity,
      hasTarget: rate <= LOAD_MAX * capacity,
    }));
  });
  return [
    { name: CAPACITY.name, title: CAPACITY.title, quantity: QUANTITY.capacity, hasTarget: true },
    ...ofLoads,
  ];
}

type Stage = 'first' | 'corrected';

function isMet({ name, quantity }: Check, results: Results, stage: Stage): boolean {
  const predicted = results.read(stage)[name];
  const measured = results.read('measured')[name];
  return predicted !== undefined && measured !== undefined && quantity.meets(predicted, measured);
}

/** How many predictions met their targets, such as `5 of 7`. A count that rests on an invalid measurement says so. */
export function scoreOf(checks: readonly Check[], results: Results, stage: Stage = 'first'): string {
  const all = checks.filter(({ hasTarget }) => hasTarget);
  const isProvisional = all.some(({ name }) => results.measurement(name) === undefined);
  return `${all.filter((each) => isMet(each, results, stage)).length} of ${all.length}${isProvisional ? ' (provisional)' : ''}`;
}

/** The cells for the title, the quantity, the measurement, the range of its repetitions, and both predictions. */
export function rowOf(check: Check, results: Results): readonly string[] {
  const { name, title, quantity, hasTarget } = check;
  const { valueIn, format } = quantity;
  const measured = results.read('measured')[name];
  const values = measured?.repetitions.map(valueIn).sort((a, b) => a! - b!) ?? [];
  const predictions = (['first', 'corrected'] as const).map((stage) => {
    const predicted = results.read(stage)[name];
    if (predicted === undefined) return '–';
    return format(valueIn(predicted)) + (hasTarget && !isMet(check, results, stage) ? ', **missed**' : '');
  });
  return [
    title,
    hasTarget ? quantity.name : `${quantity.name} (no target)`,
    measured ? format(valueIn(measured)) + (measured.invalid ? ' (invalid)' : '') : 'not measured',
    [...new Set([values[0], values.at(-1)].map(format))].join(' to '),
    ...predictions,
  ];
}
