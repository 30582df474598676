/** Tests whether the faults of a scenario are the reason why no value of a search meets the SLO. */

import { isOfInvalidRun, isOfSafety } from '../../../analysis/results/reason-kinds.js';
import { isViolated } from '../../../analysis/results/subject.js';
import type { SizingResult } from '../../../analysis/results/sweep.js';
import { greatest } from '../../../kernel/collect.js';
import { firstFew, listed } from '../../../kernel/text.js';
import { SECOND } from '../../../kernel/time.js';
import { isBounded } from '../../../scenario/expectations/bounded.js';
import { accepts } from '../../../scenario/source.js';
import type { Point } from '../../run/job.js';
import type { Runner } from '../../run/runs.js';
import { runCommand, settingText } from '../../run/seeds.js';
import { runVariant } from '../../run/variants.js';
import { createSizeEvaluator, type SizeEvaluation } from './evaluate.js';
import type { Sized, Sizing } from './run.js';

const NAMED_MAX = 3;

/**
 * Takes the most favourable value that failed, and repeats its runs without the faults. Returns the cause if the failed
 * expectations then hold. Faults from `--surviving` are part of the question, so they are not tested.
 */
export async function faultCauseOf(
  { source, fixed, axis, request }: Sizing,
  { result, tried }: Sized,
  runner: Runner,
): Promise<Pick<SizingResult, 'faultCause'>> {
  const withVerdict = (wanted: string) => tried.filter(({ evaluation }) => evaluation.verdict === wanted);
  const best = greatest(withVerdict('fail'), ({ number }) => (result.goal === 'smallest' ? number : -number));
  if (best === undefined || withVerdict('pass').length > 0 || request.surviving || runner.stopped) return {};
  const { number, evaluation, duration, requestedDuration } = best;
  const longer = duration === requestedDuration ? [] : [{ path: 'duration', value: `${duration / SECOND}s` }];
  const at = [...longer, ...axis.settingsAt(number)];
  const { faults, expect } = source.loadAgain([...fixed, ...at]).scenario;
  const missed = evaluation.bounds.flatMap(({ text, verdict }) =>
    verdict === 'fail' || evaluation.isGrowing ? text : [],
  );
  const others = evaluation.reasons.some(isOfSafety) ? expect.filter((each) => !isBounded(each)) : [];
  const texts = [...missed, ...others.map(({ text }) => text)];
  const expecting = { path: 'expect', value: JSON.stringify(texts) };
  const settings = [...fixed, ...at, expecting, { path: 'faults', value: '[]' }];
  if (faults.length === 0 || texts.length === 0 || !accepts(source, settings)) return {};

  const loaded = source.loadAgain(settings);
  const seeds = result.seeds.slice(0, evaluation.runs);
  const collect = ({ scenario }: Point) => createSizeEvaluator(scenario, { ...request, seeds });
  const point = { ...loaded, name: `${source.file} without faults` };
  const evaluator = await runVariant(point, { seeds, collect, isPart: true }, runner);
  if (evaluator === undefined || !isWithinBounds(evaluator.evaluation())) return {};

  const { set = [] } = request;
  const stated = source.loadAgain(fixed.filter((each) => set.includes(settingText(each)))).scenario.expect;
  const isStated = texts.every((text) => stated.some((each) => each.text === text));
  const flags = {
    ...runner.options,
    settings: [...set, ...(isStated ? at : [...at, expecting]).map(settingText)],
  };
  const named = firstFew(
    faults.map(({ text }) => text),
    NAMED_MAX,
  );
  const what = others.length === 0 ? listed(missed) : 'the expectations';
  return {
    faultCause: {
      text: `The faults (${named}). At ${axis.parameter.label} = ${axis.describe(number).text}, the same runs meet ${what} without the faults`,
      command: runCommand(source.file, seeds[0]!, seeds.length, flags),
    },
  };
}

const isWithinBounds = ({ verdict, reasons, bounds }: SizeEvaluation): boolean =>
  verdict !== 'fail' &&
  !reasons.some(isOfInvalidRun) &&
  bounds.every(({ metric }) => metric.value !== null && !isViolated(metric));
