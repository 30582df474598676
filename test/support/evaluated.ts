/** Runs the text of a scenario once, and evaluates its expectations. */

import { linearizableIn } from '../../src/analysis/check/linearizable-object.js';
import { simulate } from '../../src/experiment/run/simulate.js';
import { summarise } from '../../src/experiment/run/summary.js';
import { parseScenario } from '../../src/host/builtin.js';
import { models as builtin, type Settings } from './small-scenario.js';

export const parsed = (text: string, settings: Settings = {}, models = builtin) =>
  parseScenario(text, {
    file: 'test.yaml',
    models,
    settings: Object.entries(settings).map(([path, value]) => ({ path, value })),
  });

export function evaluated(text: string, settings: Settings = {}, models = builtin) {
  const read = parsed(text, settings, models);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { scenario } = read;
  const { record } = simulate(scenario, models, { seed: '1', freeze: true });
  if (record.violations.length > 0) throw new Error(JSON.stringify(record.violations));
  const { evaluations, metrics } = summarise(scenario, record, linearizableIn(new Map()));
  return { scenario, record, metrics, evaluations, verdicts: evaluations.map(({ verdict }) => verdict) };
}
