/** Short hunts of the repository's scenarios, for tests. */
import { runCase } from '../../src/experiment/hunt/case.js';
import { generateScenario } from '../../src/experiment/hunt/generate.js';
import type { Models } from '../../src/experiment/run/simulate.js';
import { huntingOf } from '../../src/scenario/read/hunt.js';
import { models as builtin, type Settings, scenarioOf } from './small-scenario.js';

export interface Hunted {
  /** How many seeds failed in each way. */
  readonly failures: Readonly<Record<string, number>>;
  readonly unknown: readonly string[];
  /** Expectations that checked something in at least one run. */
  readonly checked: ReadonlySet<string>;
  readonly reached: ReadonlySet<string>;
  /** Conditions that are declared and not marked rare, but were never reached. */
  readonly missed: readonly string[];
}

interface Options {
  /** Ends the hunt at the first failure with this signature. */
  readonly until?: string | undefined;
  /** Ends the hunt after this many seeds, or later when all declared conditions have been reached. */
  readonly seedsMin?: number;
  /** Conditions that need not be reached. */
  readonly rare?: readonly string[];
  readonly models?: Models;
  /** Replaces the default settings of a hunt. */
  readonly hunting?: ReturnType<typeof huntingOf>;
  /** As `hunt.progress`, in ns. */
  readonly progress?: number;
}

/** Runs seeds 1 to `seeds`, each with its own generated faults, network and workload. */
export function hunted(
  file: string,
  settings: Settings,
  seeds: number,
  { until, seedsMin = seeds, rare = [], models = builtin, progress, hunting: given }: Options = {},
): Hunted {
  const scenario = scenarioOf(file, settings);
  const hunting = { ...(given ?? huntingOf(scenario)), progress };
  const failures: Record<string, number> = {};
  const unknown: string[] = [];
  const evaluated = new Set<string>();
  const reached = new Set<string>();
  const declared = new Set<string>();
  const missed = () => [...declared].filter((each) => !reached.has(each) && !rare.includes(each));
  for (let seed = 1; seed <= seeds && !(until !== undefined && until in failures); seed++) {
    const outcome = runCase(
      generateScenario({ variants: [scenario], hunting }, models, String(seed)),
      models,
    );
    for (const { signature } of outcome.failures) failures[signature] = (failures[signature] ?? 0) + 1;
    if (outcome.unknown !== undefined) unknown.push(`${seed}: ${outcome.unknown}`);
    for (const { expectation, checked: times } of outcome.expectations)
      if (times > 0) evaluated.add(expectation);
    for (const { condition, times } of outcome.conditions) {
      declared.add(condition);
      if (times > 0) reached.add(condition);
    }
    if (seed >= seedsMin && missed().length === 0) break;
  }
  return { failures, unknown, checked: evaluated, reached, missed: missed() };
}
