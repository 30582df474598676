/** Asks the families for the state in which the nodes of a scenario begin. All runs of the scenario share the answer. */
import type { RunRecord } from '../../../analysis/run-record.js';
import { cached } from '../../../kernel/cached.js';
import type { Preparation, Scenario } from '../../../scenario/scenario.js';
import type { Models } from '../../../scenario/source.js';

type Simulate = (
  scenario: Scenario,
  models: Models,
  options: { readonly seed: string; readonly preparation: Preparation },
) => { readonly record: RunRecord };

/** Returns `undefined` if every node begins in its model's default initial state. */
export const preparationOf = cached(
  (scenario: Scenario, models: Models, simulate: Simulate): Preparation | undefined => {
    const pilot = (variant: Scenario, seed: string, initial: Preparation['initial']) =>
      simulate(variant, models, { seed, preparation: { initial, facts: new Map() } }).record;
    const all: Preparation[] = [];
    for (const { preparations } of scenario.families)
      for (const prepare of preparations) {
        const preparation = prepare(scenario, pilot);
        if (preparation !== undefined) all.push(preparation);
      }
    if (all.length === 0) return undefined;
    return {
      initial: (...node) => all.map((each) => each.initial(...node)).find((value) => value !== undefined),
      facts: new Map(all.flatMap(({ facts }) => [...facts])),
    };
  },
);
