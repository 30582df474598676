/** Varies several values of a scenario to find the cheapest design that meets the SLO. All designs use the same seeds. */
import { costUnit, formatCost, WHOLE_SYSTEM } from '../../../analysis/cost.js';
import { formatCount } from '../../../analysis/format.js';
import type { CheapestResult, TestedDesign } from '../../../analysis/results/cheapest.js';
import { isPending } from '../../../analysis/results/reason-kinds.js';
import { meanInterval } from '../../../analysis/stats/interval.js';
import { greatest } from '../../../kernel/collect.js';
import { firstFew } from '../../../kernel/text.js';
import type { Duration } from '../../../kernel/time.js';
import { costsIn, estimateCost } from '../../../scenario/expectations/cost.js';
import { currencyIn } from '../../../scenario/price.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Setting } from '../../../scenario/settings.js';
import { trafficOf } from '../../evaluate/traffic.js';
import { theoryOf } from '../../predict/theory.js';
import type { Runner } from '../../run/runs.js';
import { seedsOf } from '../../run/simulate.js';
import { evaluateValue } from '../size/find.js';
import {
  assumedAround,
  decidingBound,
  lengthNote,
  overBudget,
  step,
  type TestedValue,
  unevaluatedIn,
} from '../size/outcome.js';
import {
  durationSettings,
  type Loss,
  RUNS_MAX,
  rerunOf,
  type Sizing,
  sloFields,
  TOLERANCE,
} from '../size/run.js';
import { requireHardware } from '../size/unstated-hardware.js';
import { createValueRuns } from '../size/value-runs.js';
import { designsOf, type GridAxis, settingsOf } from './grid.js';
import type { PodPlan, SizedMemory } from './pods.js';
import { createDesignSearch, type Design, type DesignSearch, type Exclusion, type Trial } from './search.js';

export interface CheapestSearch extends Pick<Sizing, 'source' | 'fixed' | 'request'> {
  /** A design passes only if it passes in all these cases. */
  readonly losses: readonly Loss[];
  readonly axes: readonly GridAxis[];
  /** The values of `--vary`. */
  readonly varied: readonly string[];
  /** Present with `--pods`. */
  readonly plan?: PodPlan | undefined;
}

/** Returns `undefined` if the search was interrupted before the first design was evaluated. */
export async function findCheapest(
  { source, fixed, request, losses, axes, varied, plan }: CheapestSearch,
  runner: Runner,
): Promise<CheapestResult | undefined> {
  const { file } = source;
  const { confidence, tolerance = TOLERANCE, slo, surviving, unevaluated = [] } = request;
  const base = await source.load([
    ...fixed,
    ...(plan ? [...plan.fixed, ...settingsOf(axes, plan.prior.first.at)] : []),
  ]);
  const seeds = seedsOf(request.seed ?? base.scenario.seed, Math.max(2, request.runs ?? RUNS_MAX));

  const designs = plan?.designs ?? designsOf(source, fixed, axes);
  const search = createDesignSearch<DesignTrial>(designs, saferOf, plan?.prior);
  const { run, end } = createValueRuns(file, base, (index) => designName(axes, designs[index]!), runner);
  const trials: DesignTrial[] = [];
  const evaluation = { seeds, confidence, tolerance, isCostApart: true, run };
  const loadsOf = (scenario: Scenario) => theoryOf(scenario, base.models, []).loads;
  const testLosses = async (design: Design, more: readonly Setting[]) => {
    const value = { number: designs.indexOf(design), tried: trials.length, left: axes.length };
    const all: DesignTrial[] = [];
    for (const loss of losses) {
      const scenarioAt = (index: number, duration?: Duration) =>
        source.loadAgain([
          ...loss.fixed,
          ...(plan?.fixed ?? []),
          ...durationSettings(duration),
          ...settingsOf(axes, designs[index]!.at),
          ...more,
        ]).scenario;
      const tried = await evaluateValue(value, [], { ...evaluation, scenarioAt, loadsOf });
      if (tried === undefined) return undefined;
      const surcharge = plan?.surchargeOf([...settingsOf(axes, design.at), ...more], tried.evaluation) ?? 0;
      all.push(trialOf(design, tried, loss, surcharge));
      if (tried.evaluation.verdict === 'fail') break;
    }
    return all;
  };
  try {
    for (let design = search.next(); design !== undefined; design = search.next()) {
      const trial = await testDesign(design, testLosses, plan);
      if (trial === undefined) break;
      if (trial.verdict === 'pass') requireHardware(file, designName(axes, design), trial.evaluation);
      trials.push(trial);
      search.add(trial);
      if (lacksJob(trial, plan)) break;
    }
  } finally {
    end();
  }
  const interrupted = search.next() !== undefined && !lacksJob(trials.at(-1), plan);
  if (interrupted) runner.report(`interrupted after ${formatCount(trials.length, 'design')}`);
  if (trials.length === 0) return undefined;
  const searched = { scenario: base.scenario, axes, designs, trials, search, plan };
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
    ...sloFields(slo, expected),
    confidence,
    tolerance,
    ...(left.length > 0 && { unevaluated: left }),
    ...(surviving && { surviving }),
    ...(worstPlace && { worstPlace }),
    ...(interrupted && { interrupted }),
    ...outcomeOf(searched),
    ...trafficOf(base.scenario),
    rerun: rerunOf('size', file, { ...request, vary: varied }, seeds, runner.options),
    files: {},
  };
}

/** No size of pods can pass in runs that end before a scheduled operation is due. Other searches may vary its period. */
const lacksJob = (trial: DesignTrial | undefined, plan: PodPlan | undefined): boolean =>
  plan !== undefined && trial?.evaluation.reasons.some(({ kind }) => kind === 'drift') === true;

/** The duration in seconds without which no number of runs can decide a design, or 0. */
const durationNeeded = ({ evaluation }: DesignTrial): number =>
  Math.max(
    0,
    ...evaluation.reasons.map((each) => {
      if (each.kind === 'too short') return each.needs_s ?? 0;
      const cause = each.kind === 'expectation' ? each.expectation.reason : undefined;
      return cause?.kind === 'rare pause' ? cause.durationNeeded_s : 0;
    }),
  );

function trialOf(design: Design, tried: TestedValue, { place }: Loss, surcharge: number): DesignTrial {
  const { evaluation } = tried;
  const costs = costsIn(evaluation.costs, WHOLE_SYSTEM);
  const bill = costs.length === 0 ? Math.max(0, design.costMin - surcharge) : estimateCost(costs).value;
  // Rounded as `costMin` is, so that designs of equal cost compare as equal.
  const cost = surcharge === 0 ? bill : Number((bill + surcharge).toPrecision(12));
  const isOverBudget = overBudget(evaluation).length > 0;
  const pending = evaluation.reasons.some(isPending) ? 'alone' : undefined;
  return { ...tried, design, pending, verdict: evaluation.verdict, cost, bill, costs, isOverBudget, place };
}

/** Returns the worst trial over all losses. If memory is sized, a design that passes is tested again with its limit. */
async function testDesign(
  design: Design,
  testLosses: (design: Design, more: readonly Setting[]) => Promise<readonly DesignTrial[] | undefined>,
  plan: PodPlan | undefined,
): Promise<DesignTrial | undefined> {
  const worstOf = (all?: readonly DesignTrial[]) => all?.reduce((a, b) => (worseOf(b, a) > 0 ? b : a));
  const trials = await testLosses(design, []);
  const worst = worstOf(trials);
  // More or larger pods do not fit either. With sized memory they might, because each of them may need less.
  if (plan !== undefined && worst?.pending) return { ...worst, pending: 'larger' };
  if (plan?.memory === undefined || worst?.verdict !== 'pass') return worst;
  const memory = plan.memory.sized(trials!.map(({ evaluation }) => evaluation));
  const limited = worstOf(await testLosses(design, memory.settings));
  return limited && { ...limited, memory };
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
  // The runs of a design with pending nodes are those of a smaller design.
  if ([...a.reasons, ...b.reasons].some(isPending)) return 0;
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

interface DesignTrial extends Trial, TestedValue {
  /** The mean of `costs`. Unlike `cost`, it lacks the prices that are assumed only to rank designs. */
  readonly bill: number;
  /** The total cost of each run. */
  readonly costs: readonly number[];
  /** The zone or region that was lost in these runs. */
  readonly place?: string | undefined;
  readonly memory?: SizedMemory;
}

interface Searched {
  readonly scenario: Scenario;
  readonly axes: readonly GridAxis[];
  readonly designs: readonly Design[];
  readonly trials: readonly DesignTrial[];
  readonly search: DesignSearch<DesignTrial>;
  readonly plan: PodPlan | undefined;
}

const NAMED_MAX = 2;

const valuesOf = (axes: readonly GridAxis[], { at }: Design): string[] =>
  axes.map(({ describe, numbers }, i) => describe(numbers[at[i]!]!).text);

/** Names a design: `api count = 3, cores = 2`. */
const designName = (axes: readonly GridAxis[], design: Design): string =>
  valuesOf(axes, design)
    .map((text, i) => `${axes[i]!.parameter.label} = ${text}`)
    .join(', ');

function outcomeOf(searched: Searched) {
  const { scenario, axes, designs, trials, search, plan } = searched;
  const best = search.best();
  const cheaper = trials.filter(({ verdict, cost }) => verdict !== 'pass' && cost < (best?.cost ?? Infinity));
  const nearest = greatest(cheaper, ({ cost }) => cost);
  const deciding = decidingBound(nearest, trials);
  const { text, metric } = trials[0]!.evaluation.bounds[deciding]!;
  const describe = (number: number) => ({ number, text: designName(axes, designs[number]!) });
  const tested = (trial: DesignTrial): TestedDesign => {
    const { number: _, ...rest } = step(trial, deciding, describe);
    const { interval } = estimateCost(trial.costs);
    const ends = { costLow: interval ? Math.max(0, interval.low) : null, costHigh: interval?.high ?? null };
    return {
      ...rest,
      ...(trial.memory && { text: `${rest.text}, memory = ${trial.memory.text}` }),
      values: [...valuesOf(axes, trial.design), ...(plan?.memory ? [trial.memory?.text ?? 'no limit'] : [])],
      cost: trial.bill,
      ...ends,
    };
  };
  const exclusions = designs
    .filter((design) => trials.every((trial) => trial.design !== design))
    .map(search.exclusionOf);
  const count = (reason: Exclusion) => exclusions.filter((each) => each === reason).length;
  const { warnings } = (best ?? trials[0]!).evaluation;
  const budgets = scenario.expect.flatMap((each) =>
    each.kind === 'cost' && each.of === WHOLE_SYSTEM && each.comparison.startsWith('<') ? each.bound : [],
  );
  return {
    parameters: [...axes, ...(plan?.memory ? [plan.memory] : [])].map(({ parameter }) => parameter),
    ...(plan && { pods: plan.describe(best?.design, best?.memory) }),
    deciding: text,
    metric: metric.name,
    unit: metric.unit,
    bound: metric.bound,
    costUnit: costUnit(currencyIn(scenario.nodes)!),
    ...(budgets.length > 0 && { budget: Math.min(...budgets) }),
    answer: best === undefined ? null : tested(best),
    nextCheaper: best === undefined || nearest === undefined ? null : tested(nearest),
    designs: trials.map(tested),
    grid: {
      designs: designs.length,
      costMore: count('costs more'),
      assumedToFail: count('assumed to fail'),
      assumedToCostMore: count('assumed to cost more'),
      ...(count('too large') > 0 && { tooLarge: count('too large') }),
    },
    doubts: doubtsOf(searched),
    notes: [...warnings, ...lengthNote(trials, describe)],
    ...assumedAround(best, nearest ?? best ?? trials[0], describe),
  } satisfies Partial<CheapestResult>;
}

/** The reasons why another design may be the cheapest. */
function doubtsOf({ scenario, axes, trials, search, plan }: Searched): string[] {
  const best = search.best();
  const format = formatCost(currencyIn(scenario.nodes)!);
  const name = ({ design, bill }: DesignTrial) => `${designName(axes, design)} (${format(bill)})`;
  const named = (lead: string, those: readonly DesignTrial[]) =>
    those.length === 0
      ? []
      : [`${lead}: ${firstFew(those.toSorted((a, b) => a.cost - b.cost).map(name), NAMED_MAX)}`];
  const undecided = trials.filter(
    ({ verdict, cost, isOverBudget }) =>
      verdict === 'inconclusive' && !isOverBudget && cost < (best?.cost ?? Infinity),
  );
  const close = trials.filter(
    (each) => each.verdict === 'pass' && !each.isOverBudget && best !== undefined && mayCostLess(each, best),
  );
  const clash = search.contradiction();
  // A count of 1 cannot be lowered, and the ranges of a plan end where the pods are overloaded.
  const edges = (plan ? [] : search.edges()).filter(
    (i) => !axes[i]!.range.whole || axes[i]!.numbers[best!.design.at[i]!]! > 1,
  );
  const tooShort = undecided.filter((each) => durationNeeded(each) > 0);
  const longer = (those: readonly DesignTrial[]) =>
    `--set duration=${Math.max(...those.map(durationNeeded))}s`;
  if (lacksJob(trials.at(-1), plan))
    return [
      `The search stopped, because the runs end before a scheduled operation is due. Use ${longer(trials)}`,
    ];
  const claim = `may show that a ${best ? 'cheaper ' : ''}design meets the SLO`;
  return [
    ...named(`Longer runs (${longer(tooShort)}) ${claim}`, tooShort),
    ...named(
      `More runs ${claim}`,
      undecided.filter((each) => !tooShort.includes(each)),
    ),
    ...named('Another design meets the SLO at a cost that is not significantly higher', close),
    ...(clash === undefined
      ? []
      : [
          `${name(clash[0])} passes, but ${name(clash[1])} fails although it should be safer. The results are not monotonic, so check the answer with a sweep`,
        ]),
    ...edges.map(
      (i) =>
        `The answer is at the end of the range of ${axes[i]!.parameter.label}, so a cheaper design may lie beyond it`,
    ),
  ];
}

/** Whether `other` may be cheaper than `best`, by the confidence interval of their cost difference (paired by seed). */
function mayCostLess(other: DesignTrial, best: DesignTrial): boolean {
  const assumed = other.cost - other.bill - (best.cost - best.bill);
  const differences = other.costs
    .slice(0, best.costs.length)
    .map((cost, i) => cost - best.costs[i]! + assumed);
  return (meanInterval(differences)?.low ?? 0) < 0;
}
