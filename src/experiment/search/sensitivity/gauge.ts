/** Measures one metric in variants of a design, and compares them seed by seed. */

import { pairedComparison } from '../../../analysis/stats/paired.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import { UNITS } from '../../../scenario/expectations/units.js';
import { createBench } from '../../explain/interventions/bench.js';
import type { Editable } from '../../explain/interventions/candidate.js';
import type { Observation } from '../../explain/interventions/observation.js';
import type { Runner } from '../../run/runs.js';

/** A metric over all runs and in each of them, in the unit of results. */
export interface Reading {
  readonly value: number | null;
  readonly byRun: readonly number[];
}

export type Gauge = NonNullable<ReturnType<typeof createGauge>>;

export const NO_METRIC =
  'Nothing was changed, because there is neither a bound nor a client group to measure';

/** Without the name of a bounded metric, the p99 of the first clients is measured, by means of a very loose bound. */
export function createGauge({ source, settings }: Editable, bounded: string | undefined, runner: Runner) {
  const { expect, clients } = source.loadAgain(settings).scenario;
  const name = bounded ?? `p99(${clients[0]?.name})`;
  const value = JSON.stringify([...expect.map(({ text }) => text), `${name} < 1000h`]);
  const added = bounded === undefined ? [{ path: 'expect', value }] : [];
  const bench = createBench({ source, settings: [...settings, ...added] }, 'testing changes', runner);
  const metrics = bench.load([])?.scenario.expect.map(boundedBy) ?? [];
  const index = metrics.findIndex((each) => each?.name === name);
  if (index < 0) return undefined;
  const { unit } = metrics[index]!;
  const read = ({ expectations, valuesByRun }: Observation): Reading => ({
    value: expectations[index]!.metric!.value,
    byRun: valuesByRun[index]!.map((each) => each / UNITS[unit].scale),
  });
  return { bench, name, index, unit, read };
}

/** `other` minus `base`. The sign is 0 unless the interval excludes 0 or, with infinite values, all pairs agree. */
export function differenceOf(base: Reading, other: Reading) {
  const value = base.value === null || other.value === null ? null : other.value - base.value;
  const byRun = other.byRun.map((each, i) => each - base.byRun[i]!);
  const hasPairs = value !== null && byRun.length === base.byRun.length && byRun.every(Number.isFinite);
  const pooled = { base: base.value!, other: other.value! };
  const interval = hasPairs ? pairedComparison(base.byRun, other.byRun, { pooled })?.interval : undefined;
  const ends = interval ? [interval.low, interval.high] : byRun;
  const sign = [-1, 1].find((own) => ends.length > 1 && ends.every((end) => own * end > 0)) ?? 0;
  return { value, byRun, interval, sign };
}
