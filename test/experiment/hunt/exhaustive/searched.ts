/** Exhaustive searches of scenarios with a model that a test defines. */
import { builtinModels } from '../../../../models/index.js';
import { searchExhaustively } from '../../../../src/experiment/hunt/exhaustive/exhaustive.js';
import { parseScenario } from '../../../../src/host/builtin.js';
import { withHuntDefaults } from '../../../../src/scenario/defaults/apply.js';

/** The scenario names the model as `./own.ts`. */
export function loaded(text: string, parts?: object) {
  const own = { name: 'own', about: '', source: '', leavesOut: '', params: {}, ...parts };
  const models = new Map([
    ...builtinModels.map((each) => [each.name, each] as const),
    ['./own.ts', own as never],
  ]);
  const read = parseScenario(text, { file: 'own.yaml', models });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return { scenario: withHuntDefaults(read.scenario), hunting: read.hunt, models };
}

export function searched(text: string, parts?: object, options = {}) {
  const { scenario, models, hunting } = loaded(text, parts);
  const steps = searchExhaustively(scenario, models, hunting, { work: 300_000, ...options });
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
}
