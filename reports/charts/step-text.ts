/** Says why a value or a design that a search has tested does not pass. */

import type { Reason } from '../../src/analysis/results/reason.js';
import { isOfInvalidRun, isOfSafety, isPending } from '../../src/analysis/results/reason-kinds.js';
import type { Search, SizingStep } from '../../src/analysis/results/sweep.js';
import { causeText, dilutionTexts } from '../expectation-reason.js';
import { notReachedText, rareTexts, whenText } from '../follow-up-text.js';
import { reasonFact, reasonText } from '../reason-text.js';
import { growthText } from '../steadiness-text.js';

type Step = Pick<SizingStep, 'reasons' | 'observed' | 'expectations' | 'followUp'>;

/** A violation explains all other reasons, and so does an invalid run or a growing backlog. */
const mainReason = ({ reasons }: Step): Reason | undefined =>
  reasons.find(isOfSafety) ??
  reasons.find(isOfInvalidRun) ??
  reasons.find(isPending) ??
  reasons.find(({ kind }) => kind !== 'expectation') ??
  reasons[0];

/** Whether a bound on cost that is checked apart from the other bounds is violated. */
export const isOverBudget = ({ reasons: [first], expectations }: Step): boolean =>
  first?.kind === 'expectation' &&
  !isOfSafety(first) &&
  expectations.every(({ text }) => text !== first.expectation.text);

/** The reason for the verdict, or what was observed if the value passes. */
export const stepText = (step: Step): string =>
  [whenText(step.followUp) ?? [], factOf(step)].flat().join(', ');

function factOf(step: Step): string {
  const main = mainReason(step);
  if (main === undefined) return step.observed;
  if (main.kind === 'growing backlog')
    return `the backlog of ${main.backlog.group} ${growthText(main.backlog)}`;
  if (main.kind !== 'expectation' || isOfSafety(main)) return reasonFact(main);
  if (isOverBudget(step)) return `${main.expectation.text} is violated: ${main.expectation.observed}`;
  return step.expectations
    .filter(({ verdict }) => verdict === main.expectation.verdict)
    .map(
      (each) =>
        `${step.expectations.length > 1 ? `${each.text}: ` : ''}${each.verdict === 'fail' ? each.observed : causeText(each)}`,
    )
    .join('; ');
}

/** The reason in a few words, or `undefined` if the value passes or the metric of the `deciding` bound shows it. */
export function briefReason(
  step: Step & Pick<SizingStep, 'verdict'>,
  { slo, deciding = slo }: Pick<Search, 'slo' | 'deciding'>,
): string | undefined {
  const main = mainReason(step);
  const shown = step.expectations.find(({ text }) => text === deciding);
  const when = whenText(step.followUp);
  if (when !== undefined) return when;
  if (main?.kind === 'pending') return `nodes of ${main.group} stay pending`;
  if (main?.kind === 'unstated facts') return `needs ${main.facts.map(({ setting }) => setting).join(', ')}`;
  if (main === undefined || shown?.metric?.missing === 'growing') return undefined;
  if (isOverBudget(step)) return 'over budget';
  if (isOfSafety(main)) return reasonText(main);
  if (main.kind === 'expectation' && shown?.verdict !== step.verdict) return main.expectation.text;
  if (shown?.verdict === 'fail' && shown.checked === 0) return 'nothing to check';
  if (shown?.reason?.kind === 'near limit') return 'memory is close to its limit';
  if (shown?.reason?.kind === 'rare pause') return 'runs too short for garbage collection';
  // A verdict needs more confidence than one interval has, so an interval within the bound can leave a value undecided.
  if (main.kind === 'expectation') return shown?.reason?.kind === 'close' ? 'too few runs' : undefined;
  if (main.kind === 'growing backlog') return `the backlog of ${main.backlog.group} grows`;
  if (main.kind === 'drift' || main.kind === 'wandering queue') return `${main.group} has not settled`;
  if (main.kind === 'remaining load') return 'runs end before the load does';
  if (main.kind === 'deferred work') return 'runs end before deferred work returns';
  if (main.kind === 'remaining plan') return `runs end before the ${main.plan} does`;
  if (main.kind === 'unreached timer') return `runs end before ${main.name}`;
  if (main.kind === 'inexact start') return `the start of ${main.group} is inexact`;
  if (main.kind === 'lucky placement') return 'too few runs';
  if (main.kind === 'near collapse') return 'it may collapse within 30 days';
  if (main.kind === 'rare episode') return `the ${main.name} was not reached`;
  if (main.kind === 'lasting episode') return `the effects of the ${main.name} add up`;
  if (main.kind === 'no success') return `no operation of ${main.client} succeeds`;
  if (main.kind === 'overcommitted') return 'a machine runs out of memory';
  if (main.kind === 'leak') return 'runs end before a leak fills the memory';
  if (main.kind === 'crash loop') return 'runs end while the back-off grows';
  if (main.kind === 'dormant defect') return 'runs end before a defect begins';
  if (main.kind === 'moving sessions') return `runs end during the ${main.phase}`;
  if (main.kind === 'no receiver') return 'pushes reach no session';
  if (main.kind === 'blocked job') return `the job never gets ${main.waitsFor}`;
  if (main.kind === 'guard') return main.why;
  if (main.kind === 'resizing') return 'runs end before the size settles';
  return 'invalid run';
}

/** Whether a step fails, and the metric in its row of a table is the whole reason. */
export const isTabulated = (
  step: (Step & Pick<SizingStep, 'verdict' | 'value'>) | null,
  search: Pick<Search, 'slo' | 'deciding'>,
): boolean =>
  step?.verdict === 'fail' &&
  step.value !== null &&
  step.reasons.length <= 1 &&
  briefReason(step, search) === undefined;

/** Warns if the runs of the answer hide an outage, or did not reach something. Without an answer, warns if the first value had an invalid run. */
export const stepWarnings = (answer: Step | null, [first]: readonly Step[]): string[] =>
  answer === null
    ? (first?.reasons.filter(isOfInvalidRun).map(reasonText) ?? []).slice(0, 1)
    : [
        dilutionTexts(answer.expectations),
        notReachedText(answer.followUp) ?? [],
        rareTexts(answer.followUp),
      ].flat();
