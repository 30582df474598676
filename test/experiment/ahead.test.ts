/** Seeds that start before they are asked for. */
import { expect, test } from 'vitest';
import { createLocalRunner } from '../../src/experiment/local-runner.js';
import { runAhead } from '../../src/experiment/run/ahead.js';
import type { Runner } from '../../src/experiment/run/runs.js';
import { NO_MODEL_FILES } from '../../src/scenario/source.js';
import { models, scenarioOf } from '../support/small-scenario.js';

test('only a large scenario starts seeds early, once, and they are dropped if it changes', () => {
  const started: (() => boolean)[] = [];
  const runner: Runner = {
    ...createLocalRunner('0', {}),
    spare: (_, isOver) => new Promise(() => started.push(isOver!)),
  };
  const ahead = runAhead({ name: '', models, modelFiles: NO_MODEL_FILES }, ['2', '3'], runner);
  const large = scenarioOf('designs/web-stack.yaml', {
    duration: '300s',
    'clients.users.arrivals': 'poisson(1000/s)',
  });
  ahead({ ...large, duration: 40e9 });
  expect(started).toEqual([]);
  ahead(large);
  ahead({ ...large });
  expect(started.map((isOver) => isOver())).toEqual([false, false]);
  ahead();
  expect(started.map((isOver) => isOver())).toEqual([true, true]);
});
