/** A random system with many times its load and its nodes has a valid cell, which both engines simulate alike. */

import { expect, test } from 'vitest';
import { scaleOf } from '../../src/experiment/run/cell.js';
import { withTimes } from '../../src/experiment/run/other-times.js';
import { withPlan } from '../../src/experiment/run/run-plan.js';
import { simulate } from '../../src/experiment/run/simulate.js';
import { SIZES } from '../campaigns/sizes.mjs';
import { effort } from '../support/effort.js';
import { parsed } from '../support/evaluated.js';
import { partOf } from '../support/part.mjs';
import { models } from '../support/small-scenario.js';
import { systemOf } from './systems.js';

const FACTOR = 20;

test.each(partOf([...Array(effort(12, SIZES.generator)).keys()]))('system %i runs as a cell', (number) => {
  const stated = parsed(JSON.stringify(systemOf(number, 0.5).scenario)).scenario;
  const nodes = stated.nodes.map((group) =>
    group.model === 'service' && !group.lifecycle ? { ...group, count: FACTOR * group.count } : group,
  );
  const clients = stated.clients.map(({ arrivals, ...group }) => ({
    ...group,
    arrivals: arrivals.rate ? { ...arrivals, rate: FACTOR * arrivals.rate } : arrivals,
  }));
  const wide = withTimes({ ...stated, nodes, clients }, { warmUp: 0, duration: 3e9, open: [] });
  const planned = withPlan(wide, { cell: { factorMax: FACTOR, kept: [], busy: [] } });
  const [general, fastest] = ['general', 'auto'].map(
    (engine) => simulate(planned, models, { seed: '1', engine }).record,
  );
  // The factor is lowered until it divides the widest group exactly, but not below four.
  expect(scaleOf(planned).factor).toBeGreaterThanOrEqual(4);
  expect(general.violations).toEqual([]);
  expect(fastest.digest).toBe(general.digest);
});
