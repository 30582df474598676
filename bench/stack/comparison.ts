/** Sets the predictions beside the measurements, and applies the targets. */
import { CAPACITY, EXPERIMENTS, type Experiment } from './experiments.js';
import {
  type Answer,
  type Measurement,
  type Prediction,
  type Remedy,
  type Results,
  remedyKey,
} from './results.js';

/** The largest relative errors that count as accurate. */
export const TARGETS = { capacityPerS: 0.1, meanMs: 0.1, p99Ms: 0.25 } as const;

export type Quantity = keyof typeof TARGETS | 'slo';

export interface Comparison {
  readonly name: string;
  readonly title: string;
  readonly experiment: Experiment | undefined;
  readonly quantity: Quantity;
  /** Only a valid measurement is compared. */
  readonly measured: Measurement | undefined;
  readonly first: Prediction | undefined;
  readonly corrected: Prediction | undefined;
}

export function comparisonsIn(results: Results): readonly Comparison[] {
  const of = (
    { name, title }: { name: string; title: string },
    quantity: Quantity,
    experiment?: Experiment,
  ) => ({
    name,
    title,
    experiment,
    quantity,
    measured: results.measurement(name),
    first: results.read('first')[name],
    corrected: results.read('corrected')[name],
  });
  const quantitiesOf = ({ asksCollapse, isOverloaded }: Experiment): readonly Quantity[] =>
    asksCollapse || isOverloaded ? ['slo'] : ['meanMs', 'p99Ms'];
  return [
    of(CAPACITY, 'capacityPerS'),
    ...EXPERIMENTS.flatMap((each) => quantitiesOf(each).map((quantity) => of(each, quantity, each))),
  ];
}

/** The error relative to the measurement, if both have a value. */
export function errorOf(quantity: Quantity, predicted?: Answer, measured?: Answer): number | undefined {
  if (quantity === 'slo') return undefined;
  const ours = predicted?.[quantity];
  const real = measured?.[quantity];
  return ours && real && ours.value / real.value - 1;
}

/** A missing value or an inconclusive verdict never meets a target. */
export function meetsTarget(quantity: Quantity, predicted?: Answer, measured?: Answer): boolean {
  if (quantity === 'slo')
    return (measured?.slo === 'pass' || measured?.slo === 'fail') && predicted?.slo === measured.slo;
  return Math.abs(errorOf(quantity, predicted, measured) ?? Infinity) <= TARGETS[quantity];
}

export interface Repair {
  readonly experiment: Experiment;
  readonly isCorrected: boolean;
  readonly remedy: Remedy | undefined;
  readonly before: Measurement | undefined;
  readonly after: Measurement | undefined;
  /** Whether the real system failed its SLO without the remedy, and met it with the remedy. */
  readonly works: boolean;
}

/** The first remedy for each failing design, followed by that of the corrected prediction if it differs. */
export function repairsIn(results: Results): readonly Repair[] {
  return EXPERIMENTS.filter(({ needsRemedy }) => needsRemedy).flatMap((experiment) => {
    const { name } = experiment;
    const repairOf = (remedy: Remedy | null | undefined, isCorrected: boolean): Repair => {
      const before = results.measurement(name);
      const after = remedy ? results.measurement(remedyKey(name, remedy)) : undefined;
      const works = before?.slo === 'fail' && after?.slo === 'pass';
      return { experiment, isCorrected, remedy: remedy ?? undefined, before, after, works };
    };
    const first = results.read('first')[name];
    const corrected = results.read('corrected')[name];
    const differs = corrected && JSON.stringify(corrected.remedy?.set) !== JSON.stringify(first?.remedy?.set);
    return [repairOf(first?.remedy, false), ...(differs ? [repairOf(corrected.remedy, true)] : [])];
  });
}
