/** Runs that are simulated once with many bounds, and from which experiments on each bound then draw. */

import type { FinishedRun } from '../../../src/experiment/run/job.js';
import { seedsOf } from '../../../src/experiment/run/simulate.js';
import { runOne } from '../../../src/experiment/run-one.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';
import type { System } from './systems.js';

export interface Population {
  readonly scenario: Scenario;
  readonly runs: readonly FinishedRun[];
}

export function populationOf({ text }: System, bounds: readonly string[], size: number): Population {
  const read = parsed(text, { expect: JSON.stringify(bounds) });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { scenario } = read;
  const runs = seedsOf('1', size).map((seed) => runOne(scenario, models, seed, { histories: 'needed' }));
  return { scenario, runs };
}

export const withOnlyBound = ({ scenario, runs }: Population, index: number): Population => ({
  scenario: { ...scenario, expect: [scenario.expect[index]!] },
  runs: runs.map((run) => ({
    ...run,
    summary: { ...run.summary, evaluations: [run.summary.evaluations[index]!] },
  })),
});

export const withLimit = (bound: string, limit: string): string => bound.replace(/(?<=[<>] )\S+/, limit);
