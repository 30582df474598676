/** Chooses the outage in which a bound fares worst, and describes a violation that the rest of a stated duration hides. */

import type { Dilution } from '../../../analysis/results/expectation-reason.js';
import { worst } from '../../../analysis/verdict.js';
import { greatest } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { durationNotation } from '../../../language/quantity-format.js';
import { boundedBy, isLowerBetter } from '../../../scenario/expectations/bounded.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import { UNITS } from '../../../scenario/expectations/units.js';
import type { Outage } from '../../run/outage.js';
import { DILUTION_MIN } from '../constants.js';
import { type Finding, scaleOf } from './finding.js';

interface FoundInOutage {
  readonly outage: Outage;
  readonly found: Finding;
}

/** Returns `undefined` if no outage had anything to check. */
export function worstOutage(bound: Expectation, all: readonly FoundInOutage[]): FoundInOutage | undefined {
  const checked = all.filter(({ found }) => found.checked > 0);
  const verdict = worst(checked.map(({ found }) => found.verdict));
  return greatest(
    checked.filter(({ found }) => found.verdict === verdict),
    ({ found: { value } }) => (value === undefined ? 0 : isLowerBetter(boundedBy(bound)!) ? value : -value),
  );
}

export function dilutionIn(bound: Expectation, worst: FoundInOutage | undefined): Dilution | undefined {
  if (worst?.found.verdict !== 'fail') return undefined;
  const { value = Infinity, observed } = worst.found;
  const { from, to, disturbances } = worst.outage;
  const metric = boundedBy(bound)!;
  if (Math.abs(value - metric.bound) < DILUTION_MIN * scaleOf(metric)) return undefined;
  const seconds = [10, 5, 2].find((each) => each * SECOND <= to - from) ?? 1;
  return {
    expectation: `${bound.text} in every ${durationNotation(seconds * SECOND)}`,
    value: value === Infinity ? null : value / UNITS[metric.unit].scale,
    observed,
    from_s: from / SECOND,
    to_s: to / SECOND,
    faults: [...new Set(disturbances.flatMap(({ fault }) => fault ?? []))],
    isBurst: disturbances.some(({ fault }) => fault === undefined),
  };
}
