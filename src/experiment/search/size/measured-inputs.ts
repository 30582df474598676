/** Repeats the search of `size` or `limit` at the ends of the measured inputs, starting at its answer. */
import type { SearchUncertainty } from '../../../analysis/results/uncertainty.js';
import type { ScenarioFile } from '../../../scenario/source.js';
import { movedBy, type Shift, strainsOfPass, unfavourableEnd } from '../../explain/uncertainty/ends.js';
import { measuredInputs } from '../../explain/uncertainty/inputs.js';
import type { Runner } from '../../run/runs.js';
import { axisNear } from './axis.js';
import type { TestedValue } from './outcome.js';
import { durationSettings, runSizing, type Sized, type Sizing } from './run.js';

/** The ends of an interval are rough, so a finer search would only cost runs. */
const PRECISION_MIN = 0.03;
/** The search ends at this factor from the answer, because no value may help if the inputs alone violate a bound. */
const REACH = 8;
const STRIDE = 1.1;

export const movedFile = (shift: Shift, source: ScenarioFile): ScenarioFile => ({
  ...source,
  load: async (settings) => movedBy(shift, await source.load(settings)),
  loadAgain: (settings) => movedBy(shift, source.loadAgain(settings)),
});

/**
 * Returns no field if there is no answer or no measured input, or if the runs do not finish.
 *
 * @param hasBothEnds whether to search at the favourable end too
 */
export async function searchAtEnds(
  sizing: Sizing,
  sized: Sized,
  hasBothEnds: boolean,
  runner: Runner,
): Promise<{ readonly uncertainty?: SearchUncertainty }> {
  const { axis, request } = sizing;
  const { chosen, result } = sized;
  const end = chosen && !runner.stopped && (await endAt(chosen, sizing, sized, runner));
  if (!end) return {};
  const { number } = chosen;
  const { from, to, whole } = axis.range;
  const precision = Math.max(whole ? 0 : PRECISION_MIN, request.precision ?? 0);
  const search = (shift: Shift, isAbove: boolean) => {
    const range = isAbove
      ? { from: number, to: Math.min(to, REACH * number || to) }
      : { from: Math.max(from, whole ? Math.floor(number / REACH) : number / REACH), to: number };
    const again = {
      source: movedFile(shift, sizing.source),
      axis: axisNear({ ...axis, range: { ...axis.range, ...range } }, number, STRIDE),
      request: { ...request, goal: result.goal, precision },
    };
    return runSizing({ ...sizing, ...again, isFollowUp: true }, runner);
  };
  const isSmallest = result.goal === 'smallest';
  const worst = await search(end.shift, isSmallest);
  const opposite = new Map(Array.from(end.shift, ([id, z]) => [id, -z]));
  const best = hasBothEnds && result.nextCheaper ? await search(opposite, !isSmallest) : undefined;
  if (worst === undefined || runner.stopped) return {};
  const answerOf = (step: { text: string; number: number }) => ({ text: step.text, number: step.number });
  const isSame = (other: Sized) =>
    other.chosen !== undefined && Math.abs(other.chosen.number - number) <= precision * number;
  const favourable = best?.result.answer;
  return {
    uncertainty: {
      inputs: end.inputs,
      holds: isSame(worst) && (!favourable || isSame(best)),
      unfavourable: worst.result.answer && answerOf(worst.result.answer),
      ...(favourable && { favourable: answerOf(favourable) }),
    },
  };
}

function endAt(
  chosen: TestedValue,
  { source, fixed, axis }: Sizing,
  { tried, result }: Sized,
  runner: Runner,
) {
  const load = ({ number, duration, requestedDuration }: TestedValue) =>
    source.loadAgain([
      ...fixed,
      ...durationSettings(duration === requestedDuration ? undefined : duration),
      ...axis.settingsAt(number),
    ]);
  const loaded = load(chosen);
  let inputs = measuredInputs(loaded.scenario);
  if (inputs.length === 0) return undefined;
  // A measured value that the search itself varies is not uncertain.
  const others = measuredInputs(load(tried.find((each) => each !== chosen) ?? chosen).scenario);
  inputs = inputs.filter(({ id }) => others.some((each) => each.id === id));
  const designs = [{ ...loaded, name: source.file }];
  return unfavourableEnd({ designs, seeds: result.seeds, inputs, strainsOf: strainsOfPass }, runner);
}
