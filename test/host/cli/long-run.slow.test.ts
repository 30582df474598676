/** A run that would take hours says so, and stops at its time limit. */

import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { createSpeedometer, longRunNotice } from '../../../src/host/cli/progress.js';
import { designs } from '../../support/designs.js';
import { foretellIn } from '../../support/foretell.js';

const { write } = designs();

test('a mistyped rate is reported, and --for ends the run although simulated time hardly advances', () => {
  const file = write(`duration: 10min
nodes: { api: { model: service } }
clients: { users: { target: api, arrivals: poisson(999999999/s) } }`);
  const began = performance.now();
  const { status, stderr } = foretellIn(dirname(file))('run', file, '--for', '9s');
  expect(performance.now() - began).toBeLessThan(17_000);
  expect(status).toBe(2);
  expect(stderr).toMatch(/would take about [\d,]+ days/);
});

test('a run of a few minutes gets no notice', () => {
  expect(longRunNotice(200_000, { now: 1e9, duration: 100e9 })).toBeUndefined();
});

test('the estimate waits for the slow start of a run, and leaves it out', () => {
  const timeOfRun = createSpeedometer();
  const at = (ms: number, seconds: number) => timeOfRun(ms, seconds / 60);
  expect([at(9000, 0), at(10_000, 0.01), at(13_000, 0.1), at(15_000, 1.1)].filter(Boolean)).toEqual([]);
  expect(at(17_000, 2.1)).toBeCloseTo(120_000);
});
