/** A run that would take hours says so, and stops at its time limit. */

import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { longRunNotice } from '../../../src/host/cli/progress.js';
import { designs } from '../../support/designs.js';
import { foretellIn } from '../../support/foretell.js';

const { write } = designs();

test('a mistyped rate is reported, and --for ends the run although simulated time hardly advances', () => {
  const file = write(`duration: 10min
nodes: { api: { model: service } }
clients: { users: { target: api, arrivals: poisson(999999999/s) } }`);
  const began = performance.now();
  const { status, stderr } = foretellIn(dirname(file))('run', file, '--for', '4s');
  expect(performance.now() - began).toBeLessThan(12_000);
  expect(status).toBe(2);
  expect(stderr).toMatch(/would take about [\d,]+ days/);
});

test('a run of a few minutes gets no notice', () => {
  expect(longRunNotice(0, 2000, [{ now: 1e9, duration: 100e9 }])).toBeUndefined();
});
