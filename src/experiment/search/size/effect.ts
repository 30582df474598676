/**
 * Detects when the varied parameter had no effect: the answer passes, but the neighbouring value gives identical runs.
 */

import type { Duration } from '../../../kernel/time.js';
import type { AnyModel } from '../../../model/model.js';
import { resizedBy } from '../../../scenario/resized.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { isSameData } from '../../run/same-data.js';
import { fingerprintOf } from '../../run/summary.js';
import { collectFinished } from '../../run/variants.js';
import type { SizingOutcome } from './outcome.js';
import type { Range } from './search.js';
import type { RunValue } from './value-runs.js';

/** The part of the options of a sizing search that is needed to run one more value. */
interface Search {
  readonly range: Range;
  readonly seeds: readonly string[];
  readonly scenarioAt: (number: number, duration?: Duration) => Scenario;
  readonly run: RunValue;
}

/**
 * Returns the answer's neighbour if both give identical runs, or all values the same metrics. The neighbour is the next whole number, or else
 * the nearest tested value. If a cheaper value does not pass, the parameter is known to have an effect.
 */
export async function identicalNeighbour(
  { chosen, nextCheaper, tried, goal }: SizingOutcome,
  { range, scenarioAt, run, seeds }: Search,
): Promise<number | undefined> {
  if (chosen === undefined || nextCheaper !== null) return undefined;
  const distance = (number: number) => Math.abs(number - chosen.number);
  const [nearest] = tried
    .filter((each) => each !== chosen)
    .sort((a, b) => distance(a.number) - distance(b.number));
  if (nearest !== undefined && hasSameMetrics(tried)) return nearest.number;
  const number = range.whole ? chosen.number + (goal === 'smallest' ? 1 : -1) : nearest?.number;
  if (number === undefined || number < range.from || number > range.to) return undefined;
  const own = chosen.evaluation.fingerprints;
  if (nearest?.number === number)
    return nearest.evaluation.fingerprints.every((each, i) => each === (own[i] ?? each)) ? number : undefined;
  const scenario = scenarioAt(
    number,
    chosen.duration > chosen.requestedDuration ? chosen.duration : undefined,
  );
  const value = { number, tried: tried.length, left: 0 };
  const { add, values } = collectFinished(({ summary }) => fingerprintOf(summary));
  const isSame = () => values.every((each, i) => each === own[i]);
  await run(scenario, seeds.slice(0, own.length), value, () => ({
    add,
    // Compare one run at a time, because the first run usually differs already.
    get wanted() {
      return values.length + Number(isSame());
    },
  }));
  return values.length === own.length && isSame() ? number : undefined;
}

/** Whether all values gave exactly the same metrics. A metric that sits at 0 or 100 % proves nothing by being equal. */
function hasSameMetrics(tried: SizingOutcome['tried']): boolean {
  const [first = [], ...others] = tried.map(({ evaluation }) =>
    evaluation.bounds.map(({ metric }) => metric),
  );
  const varies = first.some(
    ({ value, ciLow, ciHigh }) => value !== null && ciLow! < value && value < ciHigh!,
  );
  return (
    varies &&
    tried.every(({ evaluation }) => evaluation.verdict === 'pass') &&
    others.every((each) => isSameData(each, first))
  );
}

/** If the varied value is the minimum size of a group that starts with more nodes, advises how to test that minimum. */
export function adviceOnMinimum(
  answer: Scenario,
  neighbour: Scenario,
  models: ReadonlyMap<string, AnyModel>,
): string | undefined {
  const rangesOf = ({ nodes }: Scenario) =>
    nodes.flatMap(({ model, params }) => resizedBy(models.get(model), params) ?? []);
  const others = rangesOf(neighbour);
  const { group, min = Infinity } = rangesOf(answer).find(({ min }, i) => min !== others[i]?.min) ?? {};
  const { count = 0 } = answer.nodes.find(({ name }) => name === group) ?? {};
  if (count <= min) return undefined;
  return `${group} starts with ${count} nodes and never shrinks to the minimum. To test the minimum, set the group's count to ${min}`;
}
