/** A run that would take hours says so, and stops at its time limit. */

import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { type RunClock, withClockListener } from '../../../src/experiment/run/simulate/clock-listener.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { createSpeedometer, createTimeNotice, longRunNotice } from '../../../src/host/cli/progress.js';
import { loadScenario } from '../../../src/host/files/scenario-file.js';
import { designs } from '../../support/designs.js';
import { foretellIn } from '../../support/foretell.js';

const { write } = designs();

test('a mistyped rate is reported, and --for ends the run although simulated time hardly advances', () => {
  const file = write(`duration: 10min
nodes: { api: { model: service } }
clients: { users: { target: api, arrivals: poisson(99999999/s) } }`);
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

test('a long run reports its values so far, which does not change it', async () => {
  const { scenario, models } = await loadScenario(
    write(`duration: 10s
nodes: { api: { model: service, params: { operations: [ wait 8ms, fail 10% ] } } }
clients: { users: { target: api, arrivals: poisson(8000/s) } }`),
  );
  const run = () => simulate(scenario, models, { seed: '1', histories: 'needed' }).record.digest;
  const clocks: RunClock[] = [];
  expect(withClockListener((clock) => clocks.push(clock), run)).toBe(run());
  const { p99, errors } = clocks.at(-1)!.soFar!;
  expect(p99! / 1e6).toBeCloseTo(10, 0);
  expect(errors).toBeCloseTo(0.1, 1);
});

test.each([true, false])('the expected time is announced once, and only on request: %s', (announcesTime) => {
  const notice = createTimeNotice({ label: '', runs: 187, announcesTime });
  const lines = Array.from({ length: 20 }, (_, done) => notice(1000 * done, done) ?? []).flat();
  expect(lines).toEqual(announcesTime ? [expect.stringMatching(/180 seeds .* 3 min/)] : []);
});
