/** The outcome of a search for the cheapest design: the answer, all tested designs, and any caveats. */
import { costUnit, formatCost, WHOLE_SYSTEM } from '../../../analysis/cost.js';
import type { CheapestResult, TestedDesign } from '../../../analysis/results/cheapest.js';
import { meanInterval } from '../../../analysis/stats/interval.js';
import { greatest } from '../../../kernel/collect.js';
import { firstFew } from '../../../kernel/text.js';
import { estimateCost } from '../../../scenario/expectations/cost.js';
import { currencyIn } from '../../../scenario/price.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { decidingBound, lengthNote, step, type TestedValue } from '../size/outcome.js';
import type { GridAxis } from './grid.js';
import type { Design, DesignSearch, Exclusion, Trial } from './search.js';

export interface DesignTrial extends Trial, TestedValue {
  /** The total cost of each run. */
  readonly costs: readonly number[];
  /** The zone or region that was lost in these runs. */
  readonly place?: string | undefined;
}

interface Searched {
  readonly scenario: Scenario;
  readonly axes: readonly GridAxis[];
  readonly designs: readonly Design[];
  readonly trials: readonly DesignTrial[];
  readonly search: DesignSearch<DesignTrial>;
}

const NAMED_MAX = 2;

const valuesOf = (axes: readonly GridAxis[], { at }: Design): string[] =>
  axes.map(({ describe, numbers }, i) => describe(numbers[at[i]!]!).text);

/** Names a design: `api count = 3, cores = 2`. */
export const designName = (axes: readonly GridAxis[], design: Design): string =>
  valuesOf(axes, design)
    .map((text, i) => `${axes[i]!.parameter.label} = ${text}`)
    .join(', ');

export function outcomeOf(searched: Searched) {
  const { scenario, axes, designs, trials, search } = searched;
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
      values: valuesOf(axes, trial.design),
      cost: trial.cost,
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
    parameters: axes.map(({ parameter }) => parameter),
    deciding: text,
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
    },
    doubts: doubtsOf(searched),
    notes: [...warnings, ...lengthNote(trials, describe)],
  } satisfies Partial<CheapestResult>;
}

/** The reasons why another design may be the cheapest. */
function doubtsOf({ scenario, axes, trials, search }: Searched): string[] {
  const best = search.best();
  const format = formatCost(currencyIn(scenario.nodes)!);
  const name = ({ design, cost }: DesignTrial) => `${designName(axes, design)} (${format(cost)})`;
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
  // A count of 1 cannot be lowered.
  const edges = search
    .edges()
    .filter((i) => !axes[i]!.range.whole || axes[i]!.numbers[best!.design.at[i]!]! > 1);
  return [
    ...named(`More runs may show that a ${best ? 'cheaper ' : ''}design meets the SLO`, undecided),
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
  const differences = other.costs.slice(0, best.costs.length).map((cost, i) => cost - best.costs[i]!);
  return (meanInterval(differences)?.low ?? 0) < 0;
}
