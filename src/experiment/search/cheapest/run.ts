/** Varies several values of a scenario to find the cheapest design that meets the SLO. All designs use the same seeds. */

import { costUnit, formatCost, WHOLE_SYSTEM } from '../../../analysis/cost.js';
import { formatCount } from '../../../analysis/format.js';
import type { CheapestResult, TestedDesign } from '../../../analysis/results/cheapest.js';
import { isPending } from '../../../analysis/results/reason-kinds.js';
import { meanInterval } from '../../../analysis/stats/interval.js';
import { greatest } from '../../../kernel/collect.js';
import { firstFew } from '../../../kernel/text.js';
import { costsIn, estimateCost } from '../../../scenario/expectations/cost.js';
import { currencyIn } from '../../../scenario/price.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Override } from '../../../scenario/settings.js';
import { trafficOf } from '../../explain/traffic.js';
import { withProgress } from '../../run/progress.js';
import type { Runner } from '../../run/runs.js';
import { SEEDS } from '../../verdict/constants.js';
import { withPeriod } from '../../verdict/times/horizon.js';
import { isProvisional } from '../size/decide.js';
import { evidenceFor, evidenceOptionsOf } from '../size/evidence.js';
import { questionAbout, withQuestion } from '../size/facts.js';
import {
  assumedAround,
  decidingBound,
  lengthNote,
  overBudget,
  step,
  type TestedValue,
  unevaluatedIn,
} from '../size/outcome.js';
import { type Loss, rerunOf, type Sizing, sloFields } from '../size/run.js';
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
  const { confidence, slo, surviving, unevaluated = [] } = request;
  const base = await source.load([
    ...fixed,
    ...(plan ? [...plan.fixed, ...settingsOf(axes, plan.prior.first.at)] : []),
  ]);
  const designs = plan?.designs ?? designsOf(source, fixed, axes);
  const search = createDesignSearch<DesignTrial>(designs, saferOf, plan?.prior);
  const trials: DesignTrial[] = [];
  const status = () => `${formatCount(trials.length, 'value')} tested, `;
  const study = withProgress(runner, { label: file, runs: undefined }, status);
  const options = { ...evidenceOptionsOf(request, base, study), isCostApart: true };
  const { seeds } = options;
  const testLosses: TestLosses = async (design, more, isFinal) => {
    const all: DesignTrial[] = [];
    for (const loss of losses) {
      const settings = [...loss.fixed, ...(plan?.fixed ?? []), ...settingsOf(axes, design.at), ...more];
      const { scenario } = source.loadAgain(settings);
      const variant = { ...base, scenario, name: `${file}: ${designName(axes, design)}` };
      const stages = evidenceFor(designs.indexOf(design), variant, DESIGN_WORTH, options);
      const tried = await testedUntil(isFinal, stages);
      if (tried === undefined) return undefined;
      const surcharge = plan?.surchargeOf([...settingsOf(axes, design.at), ...more], tried.evaluation) ?? 0;
      all.push(trialOf(design, tried, loss, surcharge));
      if (tried.evaluation.verdict === 'fail') break;
    }
    return all;
  };
  const isCutShort = await followDesigns(search, trials, (design, isFinal) =>
    testDesign(design, testLosses, plan, isFinal),
  ).finally(study.end);
  const about = (trial: DesignTrial | undefined) =>
    trial && !isCutShort
      ? questionAbout(
          trial,
          [{ ...base, scenario: trial.stated, name: file, text: designName(axes, trial.design) }],
          options,
        ).finally(study.end)
      : undefined;
  const ofPass = await about(search.best());
  const ofFailure = ofPass ? undefined : await about(nextCheaperIn(trials, search.best()));
  const interrupted = isCutShort || runner.stopped;
  if (interrupted) runner.report(`interrupted after ${formatCount(trials.length, 'design')}`);
  if (trials.length === 0) return undefined;
  const searched = { scenario: base.scenario, axes, designs, trials, search, plan };
  const { name: scenario, question, expect } = base.scenario;
  const expected = expect.slice(slo.length).map(({ text }) => text);
  const left = [...unevaluated, ...unevaluatedIn(search.best())];
  // Report the zone or region whose loss rules out the next cheaper design.
  const worstPlace = nextCheaperIn(trials, search.best())?.place;
  const unstated = search.best() ? ofPass : ofFailure;
  const found = outcomeOf(searched);
  const outcome = unstated
    ? withQuestion({ ...found, ...(plan && { pods: plan.describe(undefined, undefined) }) }, unstated)
    : { ...found, ...(ofFailure && { cheaperIf: ofFailure }) };
  return {
    kind: 'cheapest',
    scenario,
    question,
    version: runner.version,
    seeds: seeds.slice(0, Math.max(...trials.map(({ evaluation }) => evaluation.runs))),
    file,
    ...sloFields(slo, expected),
    confidence,
    ...(left.length > 0 && { unevaluated: left }),
    ...(surviving && { surviving }),
    ...(worstPlace && { worstPlace }),
    ...(interrupted && { interrupted }),
    ...outcome,
    ...trafficOf(withPeriod(base.scenario, (outcome.answer ?? outcome.variants[0]!).period)),
    rerun: rerunOf('size', file, { ...request, vary: varied }, seeds, runner.options),
    files: {},
  };
}

/** Neighbours on a grid differ about as much as four nodes and five. */
const DESIGN_WORTH = 4;

/** Gathers evidence until the side of a design is known or, if `isFinal` asks for it, until its verdict is final. */
async function testedUntil(isFinal: (measured: TestedValue) => boolean, stages: AsyncIterable<TestedValue>) {
  for await (const each of stages) {
    const lacksTime =
      each.evaluation.verdict === 'inconclusive' && each.probe.runs >= SEEDS.min && isProvisional(each);
    if (each.probe.isFinal || ((each.probe.side || lacksTime) && !isFinal(each))) return each;
  }
  return undefined;
}

/**
 * Tests designs until the answer and the next cheaper design have final verdicts. Once the measured period has misled
 * the search, every further design is decided at once. Returns whether it was interrupted.
 */
async function followDesigns(
  search: DesignSearch<DesignTrial>,
  trials: DesignTrial[],
  test: (design: Design, isFinal: boolean) => Promise<DesignTrial | undefined>,
): Promise<boolean> {
  const decided = new Set<Design>();
  const openEnd = () =>
    [search.best(), nextCheaperIn(trials, search.best())].find(
      (each) => each && !decided.has(each.design) && isProvisional(each),
    );
  for (let isMisled = false; ;) {
    const design = search.next() ?? openEnd()?.design;
    if (design === undefined) return false;
    const earlier = trials.find((each) => each.design === design);
    if (isMisled || earlier) decided.add(design);
    const trial = await test(design, decided.has(design));
    if (trial === undefined) return true;
    if (earlier && (earlier.verdict === 'pass') !== (trial.verdict === 'pass')) isMisled = true;
    trials[earlier ? trials.indexOf(earlier) : trials.length] = trial;
    search.add(trial);
  }
}

const nextCheaperIn = (trials: readonly DesignTrial[], best: DesignTrial | undefined) =>
  greatest(
    trials.filter(({ verdict, cost }) => verdict !== 'pass' && cost < (best?.cost ?? Infinity)),
    ({ cost }) => cost,
  );

/** `isFinal` says whether the runs of a loss get the verdict of `foretell run`. */
type TestLosses = (
  design: Design,
  more: readonly Override[],
  isFinal: (measured: TestedValue) => boolean,
) => Promise<readonly DesignTrial[] | undefined>;

function trialOf(design: Design, tried: TestedValue, { place }: Loss, surcharge: number): DesignTrial {
  const { evaluation } = tried;
  const costs = costsIn(evaluation.costs, WHOLE_SYSTEM);
  const bill = costs.length === 0 ? Math.max(0, design.costMin - surcharge) : estimateCost(costs).value;
  // Rounded as `costMin` is, so that designs of equal cost compare as equal.
  const cost = surcharge === 0 ? bill : Number((bill + surcharge).toPrecision(12));
  const isOverBudget = overBudget(evaluation).length > 0;
  const verdict = isProvisional(tried) && tried.probe.excess < 0 ? 'pass' : evaluation.verdict;
  const pending = evaluation.reasons.some(isPending) ? 'alone' : undefined;
  return { ...tried, design, pending, verdict: verdict, cost, bill, costs, isOverBudget, place };
}

/** Returns the worst trial over all losses. If memory is sized, a design that passes is tested again with its limit. */
async function testDesign(
  design: Design,
  testLosses: TestLosses,
  plan: PodPlan | undefined,
  isFinal: boolean,
): Promise<DesignTrial | undefined> {
  const worstOf = (all?: readonly DesignTrial[]) => all?.reduce((a, b) => (worseOf(b, a) > 0 ? b : a));
  const trials = await testLosses(
    design,
    [],
    ({ evaluation }) => isFinal && !(plan?.memory && evaluation.verdict === 'pass'),
  );
  const worst = worstOf(trials);
  // More or larger pods do not fit either. With sized memory they might, because each of them may need less.
  if (plan !== undefined && worst?.pending) return { ...worst, pending: 'larger' };
  if (plan?.memory === undefined || worst?.verdict !== 'pass') return worst;
  const memory = plan.memory.sized(trials!.map(({ evaluation }) => evaluation));
  const limited = worstOf(await testLosses(design, memory.settings, () => isFinal));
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
  const nearest = nextCheaperIn(trials, best);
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
    variants: trials.map(tested),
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
  return [
    ...named(`More or longer runs may show that a ${best ? 'cheaper ' : ''}design meets the SLO`, undecided),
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
