/** Says which variants of a sweep pass, and which expectations the others fail. */

import type { ExpectationResult } from '../../src/analysis/results/result.js';
import { counterpart, subjectOf } from '../../src/analysis/results/subject.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { firstReasonText } from '../reason-text.js';
import { variantsAlone, varyingParameters } from './sweep-variants.js';
import { briefValue, counted, listed } from './text.js';

/** Longer lists of variants, of expectations and of distinct failures are abbreviated. */
const VARIANTS_MAX = 3;
const EXPECTATIONS_MAX = 2;
const FAILURES_MAX = 3;

/** Whether the points of the sweep are variants, rather than values of a numeric parameter. */
export const hasVariantsOnly = (result: SweepResult): boolean => variantsAlone(result).length > 1;

export const failsAt = (expectation: ExpectationResult, { expectations }: SweepPoint): boolean =>
  counterpart(expectation, expectations)?.verdict === 'fail';

/**
 * The expectations used to compare variants: the most informative one, other failing ones, and the remaining bounds.
 */
export function comparedExpectations({ points }: SweepResult): readonly ExpectationResult[] {
  const variants = points.map(({ expectations }) => expectations);
  const all = variants.flat();
  const failed = all.filter(({ verdict }) => verdict === 'fail');
  const isCompared = (each: ExpectationResult) =>
    each.metric !== undefined || points.some((point) => failsAt(each, point));
  const ordered = [subjectOf(variants) ?? [], failed, all].flat().filter(isCompared);
  return [...Map.groupBy(ordered, ({ text, metric }) => metric?.name ?? text).values()].map(([one]) => one!);
}

/** The result of an expectation that has no metric, for a table cell. */
export function outcomeText(expectation: ExpectationResult, { expectations }: SweepPoint): string {
  const { verdict } = counterpart(expectation, expectations) ?? {};
  return verdict === undefined ? '–' : { pass: 'holds', fail: 'violated', inconclusive: verdict }[verdict];
}

/**
 * The answer of a sweep in which some variants fail, such as `“own queue” passes, but “shared queue” fails lag(workers)
 * < 1s (12 s)`. Returns `undefined` for any other sweep.
 */
export function variantsAnswer(result: SweepResult): string | undefined {
  if (!hasVariantsOnly(result) || varyingParameters(result).length > 1) return undefined;
  const all = variantsAlone(result).map(({ name, points: [first] }) => ({ name, point: first!.point }));
  const having = (verdict: string) => all.filter(({ point }) => point.verdict === verdict);
  const passing = having('pass');
  const failing = having('fail');
  const open = having('inconclusive');
  if (failing.length === 0) return undefined;
  const subject = (some: typeof all, one: string, many: string) => {
    const names =
      some.length > VARIANTS_MAX
        ? `${some.length} of ${counted(all.length, 'variant')}`
        : listed(some.map(({ name }) => `“${name}”`));
    return `${names} ${some.length === 1 ? one : many}`;
  };
  const compared = comparedExpectations(result);
  const failedAt = (point: SweepPoint) =>
    compared.flatMap((each) => (failsAt(each, point) ? counterpart(each, point.expectations)! : []));
  const groups = Map.groupBy(failing, ({ point }) => String(failedAt(point).map(({ text }) => text)));
  const failures = [...groups.values()].map((some) => {
    const { point } = some[0]!;
    const texts = failedAt(point).map((each) => (some.length === 1 ? withValue(each) : each.text));
    const what = texts.length > 0 ? listed(texts, EXPECTATIONS_MAX) : `because ${firstReasonText(point)}`;
    return `${subject(some, 'fails', 'fail')} ${what}`;
  });
  const clauses = [
    ...(failures.length > FAILURES_MAX
      ? [`${subject(failing, 'fails', 'fail')} on different expectations`]
      : failures),
    ...(open.length > 0 ? [subject(open, 'is inconclusive', 'are inconclusive')] : []),
  ].join('; ');
  return passing.length > 0
    ? `${subject(passing, 'passes', 'pass')}, but ${clauses}`
    : `No variant passes: ${clauses}`;
}

const withValue = ({ text, metric }: ExpectationResult): string =>
  metric?.value == null ? text : `${text} (${briefValue(metric, metric.unit)})`;
