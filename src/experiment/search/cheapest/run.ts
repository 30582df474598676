/** Varies several values of a scenario to find the cheapest design that meets the SLO. All designs use the same seeds. */

import { WHOLE_SYSTEM } from '../../../analysis/cost.js';
import { formatCount } from '../../../analysis/format.js';
import type { CheapestResult } from '../../../analysis/results/cheapest.js';
import { greatest } from '../../../kernel/collect.js';
import type { Duration } from '../../../kernel/time.js';
import { costsIn, estimateCost } from '../../../scenario/expectations/cost.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { trafficOf } from '../../evaluate/traffic.js';
import { theoryOf } from '../../predict/theory.js';
import type { Runner } from '../../run/runs.js';
import { seedsOf } from '../../run/simulate.js';
import { evaluateValue } from '../size/find.js';
import { overBudget, unevaluatedIn } from '../size/outcome.js';
import { durationSettings, type Loss, RUNS_MAX, rerunOf, type Sizing, TOLERANCE } from '../size/run.js';
import { createValueRuns } from '../size/value-runs.js';
import { designsOf, type GridAxis, settingsOf } from './grid.js';
import { type DesignTrial, designName, outcomeOf } from './outcome.js';
import { createDesignSearch, type Design } from './search.js';

export interface CheapestSearch extends Pick<Sizing, 'source' | 'fixed' | 'request'> {
  /** A design passes only if it passes in all these cases. */
  readonly losses: readonly Loss[];
  readonly axes: readonly GridAxis[];
  /** The values of `--vary`. */
  readonly varied: readonly string[];
}

/** Returns `undefined` if the search was interrupted before the first design was evaluated. */
export async function findCheapest(
  { source, fixed, request, losses, axes, varied }: CheapestSearch,
  runner: Runner,
): Promise<CheapestResult | undefined> {
  const { file } = source;
  const { confidence, tolerance = TOLERANCE, slo, surviving, unevaluated = [] } = request;
  const base = await source.load(fixed);
  const seeds = seedsOf(request.seed ?? base.scenario.seed, Math.max(2, request.runs ?? RUNS_MAX));

  const designs = designsOf(source, fixed, axes);
  const search = createDesignSearch<DesignTrial>(designs, saferOf);
  const { run, end } = createValueRuns(file, base, (index) => designName(axes, designs[index]!), runner);
  const trials: DesignTrial[] = [];
  const evaluation = { seeds, confidence, tolerance, isCostApart: true, run };
  const loadsOf = (scenario: Scenario) => theoryOf(scenario, base.models, []).loads;
  const test = async (design: Design): Promise<DesignTrial | undefined> => {
    const value = { number: designs.indexOf(design), tried: trials.length, left: axes.length };
    let worst: DesignTrial | undefined;
    for (const loss of losses) {
      const scenarioAt = (index: number, duration?: Duration) =>
        source.loadAgain([
          ...loss.fixed,
          ...durationSettings(duration),
          ...settingsOf(axes, designs[index]!.at),
        ]).scenario;
      const tried = await evaluateValue(value, [], { ...evaluation, scenarioAt, loadsOf });
      if (tried === undefined) return undefined;
      const { verdict } = tried.evaluation;
      const costs = costsIn(tried.evaluation.costs, WHOLE_SYSTEM);
      const cost = costs.length === 0 ? design.costMin : estimateCost(costs).value;
      const isOverBudget = overBudget(tried.evaluation).length > 0;
      const trial = { ...tried, design, verdict, cost, costs, isOverBudget, place: loss.place };
      if (worst === undefined || worseOf(trial, worst) > 0) worst = trial;
      if (verdict === 'fail') break;
    }
    return worst;
  };
  try {
    for (let design = search.next(); design !== undefined; design = search.next()) {
      const trial = await test(design);
      if (trial === undefined) break;
      trials.push(trial);
      search.add(trial);
    }
  } finally {
    end();
  }
  const interrupted = search.next() !== undefined;
  if (interrupted) runner.report(`interrupted after ${formatCount(trials.length, 'design')}`);
  if (trials.length === 0) return undefined;
  const { name: scenario, question, expect } = base.scenario;
  const expected = expect.slice(slo.length).map(({ text }) => text);
  const left = [...unevaluated, ...unevaluatedIn(search.best())];
  // Report the zone or region whose loss rules out the next cheaper design.
  const costMax = search.best()?.cost ?? Infinity;
  const missed = trials.filter(({ verdict, cost }) => verdict !== 'pass' && cost < costMax);
  const worstPlace = greatest(missed, ({ cost }) => cost)?.place;
  return {
    kind: 'cheapest',
    scenario,
    question,
    version: runner.version,
    seeds: seeds.slice(0, Math.max(...trials.map(({ evaluation }) => evaluation.runs))),
    file,
    slo: slo.join(' and '),
    confidence,
    tolerance,
    ...(expected.length > 0 && { expected }),
    ...(left.length > 0 && { unevaluated: left }),
    ...(surviving && { surviving }),
    ...(worstPlace && { worstPlace }),
    ...(interrupted && { interrupted }),
    ...outcomeOf({ scenario: base.scenario, axes, designs, trials, search }),
    ...trafficOf(base.scenario),
    rerun: rerunOf(file, { ...request, vary: varied }, seeds, runner.options),
    files: {},
  };
}

const BADNESS = { pass: 0, inconclusive: 1, fail: 2 };

/** Positive if the first trial of a design is worse than the second. */
const worseOf = (a: DesignTrial, b: DesignTrial): number =>
  BADNESS[a.verdict] - BADNESS[b.verdict] ||
  Number(a.isOverBudget) - Number(b.isOverBudget) ||
  saferOf(a, b) ||
  a.cost - b.cost;

/** Loads differ clearly if one exceeds the other by this factor. */
const CLEARLY = 1.1;

/** Compares two designs by their verdicts, else by the intervals of their metrics, else by the highest offered load. */
function saferOf({ evaluation: a }: DesignTrial, { evaluation: b }: DesignTrial): number {
  if (a.verdict === 'fail' && b.verdict === 'pass') return 1;
  if (a.verdict === 'pass' && b.verdict === 'fail') return -1;
  const signs = a.bounds.flatMap(({ metric: one }, i) => {
    const other = b.bounds[i]!.metric;
    const isAbove = (x: typeof one, y: typeof one) => (x.ciLow ?? -Infinity) > (y.ciHigh ?? Infinity);
    const falls = Number(isAbove(one, other)) - Number(isAbove(other, one));
    return falls === 0 ? [] : one.better === 'lower' ? falls : -falls;
  });
  if (signs.length > 0) return signs.every((sign) => sign === signs[0]) ? signs[0]! : 0;
  if (a.load === null || b.load === null) return 0;
  return Number(a.load > CLEARLY * b.load) - Number(b.load > CLEARLY * a.load);
}
