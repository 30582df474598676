/** Repeats the search of `size` or `limit` at the ends of the measured inputs, starting at its answer. */
import type { SizingStep } from '../../../analysis/results/sweep.js';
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
/** At the favourable end, the search ends at this factor beyond twice the change at the unfavourable end. */
const MIRROR_MARGIN = 1.15;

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
  const round = (value: number) => (whole ? Math.round(value) : Number(value.toPrecision(3)));
  /** Searches from `start`, between the answer and `last`. */
  const search = (shift: Shift, start: number, last: number, stride: number) => {
    const within = (value: number) => Math.min(to, Math.max(from, round(value)));
    const range = { from: Math.min(number, within(last)), to: Math.max(number, within(last)) };
    const again = {
      source: movedFile(shift, sizing.source),
      axis: axisNear(
        { ...axis, range: { ...axis.range, ...range } },
        start === number ? start : within(start),
        stride,
      ),
      request: { ...request, goal: result.goal, precision },
    };
    return runSizing({ ...sizing, ...again, isFollowUp: true }, runner);
  };
  const worst = await search(
    end.shift,
    number,
    result.goal === 'smallest' ? REACH * number || to : number / REACH,
    STRIDE,
  );
  let best: Sized | undefined;
  if (hasBothEnds && result.nextCheaper && worst?.chosen?.number) {
    // The opposite end usually changes the answer by about the same factor.
    const factor = number / worst.chosen.number;
    const beyond = result.goal === 'smallest' ? 1 / MIRROR_MARGIN : MIRROR_MARGIN;
    const opposite = new Map(Array.from(end.shift, ([id, z]) => [id, -z]));
    best = await search(opposite, factor * number, beyond * factor * factor * number, 1 + PRECISION_MIN);
  }
  if (worst === undefined || runner.stopped) return {};
  const answerOf = (step: SizingStep) => ({ text: step.text, number: step.number });
  const isSame = (other: Sized) =>
    other.chosen !== undefined && Math.abs(other.chosen.number - number) <= precision * number;
  // Without a value beyond it that does not pass, the favourable end is not known.
  const favourable = best?.result.nextCheaper && best.result.answer;
  const verdict = worst.tried.find((each) => each.number === number)?.evaluation.verdict;
  return {
    uncertainty: {
      inputs: end.inputs,
      holds: isSame(worst) && (!favourable || isSame(best!)),
      ...(verdict && { verdict }),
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
