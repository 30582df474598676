/** A system below 70 % load, with a factor of two to each bound, passes with default options. */

import { expect, test } from 'vitest';
import { reasonText } from '../../reports/reason-text.js';
import { SIZES } from '../campaigns/sizes.mjs';
import { decided } from '../support/decided.js';
import { effort } from '../support/effort.js';
import { parsed } from '../support/evaluated.js';
import { partOf } from '../support/part.mjs';
import { drawsOf, systemOf } from './systems.js';

function decisionOf(design: object, runs?: number) {
  const read = parsed(JSON.stringify(design));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return decided(read.scenario, runs);
}

/** Every second system leaves its times to Foretell. Each bound on a latency is `factor` times its value on other seeds. */
function outcomeOf(number: number, factor: number) {
  const { scenario } = systemOf(number, drawsOf(`load ${number}`).between(30, 69) / 100);
  const bounds = decisionOf({ ...scenario, seed: 'reference', continue: false }, 3).expectations.map(
    ({ text, metric }) =>
      metric!.unit === 'ms' ? `${metric!.name} < ${(factor * metric!.value!).toFixed(3)}ms` : text,
  );
  const times = number % 2 === 1 && { duration: undefined, warmUp: undefined };
  const { verdict, reasons } = decisionOf({ ...scenario, ...times, expect: bounds });
  return { verdict, reasons: reasons.map(reasonText) };
}

test.each(partOf([...Array(effort(1, SIZES.generator)).keys()]))('healthy system %i passes', (number) => {
  expect(outcomeOf(number, 2)).toEqual({ verdict: 'pass', reasons: [] });
});

test('negative control: it fails with bounds at half of its latency', () => {
  expect(outcomeOf(0, 0.5).verdict).toBe('fail');
});
