/** Runs the cases that test a change. */

import { numbersFrom } from '../../../kernel/collect.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { LoadedScenario } from '../../../scenario/source.js';
import { type Runner, runAll } from '../../run/runs.js';
import { seedAt } from '../../run/seeds.js';
import type { CaseOutcome } from '../case.js';
import type { Cases } from '../generate.js';

export interface Case {
  readonly cases: Cases;
  readonly seed: string;
}

/** What all cases of a search share. */
export interface Hunter {
  readonly file: string;
  /** The unchanged scenario. */
  readonly loaded: LoadedScenario;
  readonly runner: Runner;
  /** A series of large cases ends after this many events. */
  readonly eventsMax: number;
  /** The number of runs so far. */
  runs: number;
}

export interface Series {
  readonly runs: number;
  /** The runs that checked something and reached a verdict. */
  readonly checked: number;
  readonly failed: readonly Case[];
  readonly outcomes: readonly CaseOutcome[];
}

/** No series of large cases is shorter. */
const RUNS_MIN = 10;

/** Runs cases in order, until `failuresMax` have failed. A case that is lost or hangs has failed. */
export async function runSeries(
  hunter: Hunter,
  all: readonly Case[],
  failuresMax: number,
  counts: (signature: string) => boolean = () => true,
): Promise<Series> {
  const { file, loaded, runner, eventsMax } = hunter;
  const points = new Map(all.map(({ cases }) => [cases, { ...loaded, name: file, cases }]));
  const jobs = all.map(({ cases, seed }) => ({ point: points.get(cases)!, seed }));
  const work = {
    label: `${file}: hunting with a change`,
    jobs,
    runs: all.length,
    isPart: true,
  };
  const failed: Case[] = [];
  const outcomes: CaseOutcome[] = [];
  let runs = 0;
  let checked = 0;
  let events = 0;
  for await (const { outcome } of runAll('case', work, runner)) {
    const own = all[runs++]!;
    if (
      outcome.kind === 'lost' ||
      outcome.endsHunt ||
      outcome.failures.some((each) => counts(each.signature))
    )
      failed.push(own);
    if (outcome.kind === 'case') {
      outcomes.push(outcome);
      events += outcome.events;
      if (outcome.unknown === undefined && outcome.expectations.some((each) => each.checked > 0))
        checked += 1;
    }
    if (failed.length >= failuresMax || (events > eventsMax && runs >= RUNS_MIN)) break;
  }
  hunter.runs += runs;
  return { runs, checked, failed, outcomes };
}

/** A case that runs the scenario as it is. */
export const caseOf = (scenario: Scenario, { loaded: { hunting } }: Hunter): Case => ({
  seed: scenario.seed,
  cases: {
    variants: [scenario],
    hunting: {
      ...hunting,
      faults: { min: 0, max: 0 },
      network: false,
      workload: false,
      vary: [],
      progress: undefined,
    },
  },
});

export const seedsFrom = (first: string, count: number): string[] =>
  numbersFrom(0, count).map((i) => seedAt(first, i));
