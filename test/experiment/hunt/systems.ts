/** Helpers for tests of hunts on services: scenario files of systems, and cases generated from them. */

import { readableOf } from '../../../src/experiment/hunt/generate/values.js';
import { type Cases, createCases, generateScenario } from '../../../src/experiment/hunt/generate.js';
import { variations } from '../../../src/experiment/hunt/run.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { withHuntDefaults } from '../../../src/scenario/defaults/apply.js';
import type { Hunting, Scenario } from '../../../src/scenario/scenario.js';
import type { Override } from '../../../src/scenario/settings.js';
import { models } from '../../support/small-scenario.js';

export { models } from '../../support/small-scenario.js';

export interface System {
  readonly scenario: Scenario;
  readonly hunting: Hunting;
}

export function read(text: string, settings: readonly Override[] = []): System {
  const parsed = parseScenario(text, { file: 'x.yaml', models, settings });
  if (!parsed.ok) throw new Error(`${JSON.stringify(parsed.problems, null, 1)}\n${text}`);
  return { scenario: withHuntDefaults(parsed.scenario), hunting: parsed.hunt };
}

/** The input from which `foretell hunt` generates cases. */
export function casesOf(text: string, settings: readonly Override[] = []): Cases {
  const { hunting } = read(text, settings);
  const variants = variations(hunting.vary, settings).map((each) => read(text, each).scenario);
  const source = { file: 'x.yaml', sources: () => [['x.yaml', text]] as const };
  return createCases(
    variants,
    hunting,
    models,
    readableOf(source, hunting.vary, settings, variants[0]!.families),
  );
}

export const generated = (cases: Cases, seeds: number): readonly Scenario[] =>
  Array.from({ length: seeds }, (_, i) => generateScenario(cases, models, String(i + 1)));
