/** Varies several values of a scenario to find the cheapest design that meets the SLO. All designs use the same seeds. */
import { WHOLE_SYSTEM } from '../../analysis/cost.js';
import { formatCount } from '../../analysis/format.js';
import type { CheapestResult } from '../../analysis/results/cheapest.js';
import { type Duration, SECOND } from '../../kernel/time.js';
import { boundedBy, isLowerBetter } from '../../scenario/expectations/bounded.js';
import { costsIn, estimateCost } from '../../scenario/expectations/cost.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Runner } from '../runs.js';
import { seedsOf } from '../simulate.js';
import { createBatches } from '../size/batches.js';
import { evaluateValue, RUNS_MAX, requireEnoughRuns, rerunOf, type Sizing } from '../size/run.js';
import { theoryOf } from '../theory.js';
import { trafficOf } from '../traffic.js';
import { withWarmUp } from '../warm-up.js';
import { designsOf, type GridAxis, settingsOf } from './grid.js';
import { type DesignTrial, nameOf, outcomeOf } from './outcome.js';
import { createDesignSearch } from './search.js';

export interface CheapestSearch extends Pick<Sizing, 'source' | 'fixed' | 'request'> {
  readonly axes: readonly GridAxis[];
  /** The values of `--vary`. */
  readonly varied: readonly string[];
}

/** Returns `undefined` if the search was interrupted before the first design was evaluated. */
export async function findCheapest(
  { source, fixed, request, axes, varied }: CheapestSearch,
  runner: Runner,
): Promise<CheapestResult | undefined> {
  const { file } = source;
  const { confidence, slo, surviving, unevaluated = [] } = request;
  const base = await source.load(fixed);
  const seeds = seedsOf(request.seed ?? base.scenario.seed, Math.max(2, request.runs ?? RUNS_MAX));
  requireEnoughRuns(base.scenario, seeds.length, confidence);
  const designs = designsOf(source, fixed, axes);
  const search = createDesignSearch<DesignTrial>(designs, saferOf);
  const batches = createBatches(file, runner);
  const scenarioAt = (index: number, duration?: Duration): Scenario => {
    const longer = duration === undefined ? [] : [{ path: 'duration', value: `${duration / SECOND}s` }];
    const settings = [...fixed, ...longer, ...settingsOf(axes, designs[index]!.at)];
    return withWarmUp(source.loadAgain(settings).scenario, base.models, seeds);
  };
  const trials: DesignTrial[] = [];
  try {
    for (let design = search.next(); design !== undefined; design = search.next()) {
      const name = `${file}: ${nameOf(axes, design)}`;
      const value = { number: designs.indexOf(design), tried: trials.length, left: axes.length };
      const tried = await evaluateValue(value, [], {
        ...{ scenarioAt, seeds, confidence, isCostApart: true },
        runsOf: (scenario, own) => batches.runsOf({ ...base, scenario, name }, own, value),
        loadsOf: (scenario) => theoryOf(scenario, base.models, []).loads,
      });
      if (tried === undefined) break;
      const { verdict, budget } = tried.evaluation;
      const costs = costsIn(tried.evaluation.costs, WHOLE_SYSTEM);
      const cost = costs.length === 0 ? design.costMin : estimateCost(costs).value;
      trials.push({ ...tried, design, verdict, cost, costs, isOverBudget: budget?.violated !== undefined });
      search.add(trials.at(-1)!);
    }
  } finally {
    batches.end();
  }
  const interrupted = search.next() !== undefined;
  if (interrupted) runner.report(`interrupted after ${formatCount(trials.length, 'design')}`);
  if (trials.length === 0) return undefined;
  const { name: scenario, question, expect } = base.scenario;
  const expected = expect.slice(slo.length).map(({ text }) => text);
  const left = [...unevaluated, ...(search.best()?.evaluation.unevaluated ?? [])];
  return {
    ...{ kind: 'cheapest', scenario, question, version: runner.version },
    seeds: seeds.slice(0, Math.max(...trials.map(({ evaluation }) => evaluation.runs))),
    ...{ file, slo: slo.join(' and '), confidence },
    ...(expected.length > 0 && { expected }),
    ...(left.length > 0 && { unevaluated: left }),
    ...(surviving && { surviving }),
    ...(interrupted && { interrupted }),
    ...outcomeOf({ scenario: base.scenario, axes, designs, trials, search }),
    ...trafficOf(base.scenario),
    rerun: rerunOf(file, { ...request, vary: varied }, seeds, runner.options),
    files: {},
  };
}

/** Loads differ clearly if one exceeds the other by this factor. */
const CLEARLY = 1.1;

/** Compares two designs by their verdicts, else by the intervals of their metrics, else by the load of the bottleneck. */
function saferOf({ evaluation: a }: DesignTrial, { evaluation: b }: DesignTrial): number {
  if (a.verdict === 'fail' && b.verdict === 'pass') return 1;
  if (a.verdict === 'pass' && b.verdict === 'fail') return -1;
  const signs = a.bounds.flatMap((one, i) => {
    const other = b.bounds[i]!;
    const isAbove = (x: typeof one, y: typeof one) => (x.low ?? -Infinity) > (y.high ?? Infinity);
    const falls = Number(isAbove(one, other)) - Number(isAbove(other, one));
    return falls === 0 ? [] : isLowerBetter(boundedBy(one.bound)!) ? falls : -falls;
  });
  if (signs.length > 0) return signs.every((sign) => sign === signs[0]) ? signs[0]! : 0;
  if (a.load === null || b.load === null) return 0;
  return Number(a.load > CLEARLY * b.load) - Number(b.load > CLEARLY * a.load);
}
