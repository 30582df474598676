/** Runs a scenario that is given as text. */
import { createExperiment } from '../../src/experiment/experiment.js';
import { seedsOf } from '../../src/experiment/run/simulate.js';
import { runOne } from '../../src/experiment/run-one.js';
import { models, parsed } from './queues.js';

export function resultOf(text: string, runs = 1) {
  const scenario = parsed(text);
  const seeds = seedsOf(scenario.seed, runs);
  const experiment = createExperiment(scenario, models, { seeds, version: 'test', file: 'test.yaml' });
  for (const seed of seeds) experiment.add(runOne(scenario, models, seed));
  return experiment.conclude().result;
}
