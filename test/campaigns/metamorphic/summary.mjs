/** Counts the outcomes of the mutants, and compares them with those of an earlier build. */

import { countMaxOf } from '../../support/binomial.mjs';
import { surpriseOf } from '../../support/known.mjs';
import { PART_COUNT } from '../../support/part.mjs';
import { FAR } from './bounds.mjs';

/** The acceptable share of mutants that break, and of correct passes that become inconclusive. */
const SHARE_MAX = 0.01;

const relationOf = ({ search = 'run', relation }) => `${search}/${relation}`;
const breaksOf = ({ findings }) => findings.filter(({ isBreak }) => isBreak);
const brokenRelationsOf = (outcome) => [...new Set(breaksOf(outcome).map(relationOf))];

export function findingText(finding) {
  const { expectation, verdicts, used } = finding;
  const shares = used?.map((each) => (each === FAR ? '∞' : each.toFixed(2))).join(', ');
  return `${relationOf(finding)}: ${expectation}: ${verdicts?.join(' becomes ') ?? `fresh seeds use ${shares} times the bound`}`;
}

/**
 * `before` has the outcomes of the same mutants in the same order, if there are any. If `isListed`, the breaks must be
 * exactly the known failures.
 */
export function summaryOf(outcomes, before, isListed = false) {
  const broken = outcomes.filter((each) => breaksOf(each).length > 0);
  const changed = outcomes.filter(({ findings }) => findings.some(({ isBreak }) => !isBreak));
  const errors = outcomes.filter(({ error }) => error);
  const isCorrectPass = (each) => each.verdict === 'pass' && breaksOf(each).every(({ search }) => search);
  const correct = before ? outcomes.filter((_, i) => isCorrectPass(before[i])) : [];
  const became = (verdict) => correct.filter((each) => each.verdict === verdict);
  const lines = [
    `Verdicts: ${counted(outcomes.map(({ verdict }) => verdict))}`,
    `Events for these verdicts: ${outcomes.reduce((sum, { events = 0 }) => sum + events, 0)}`,
    `Answers of searches: ${counted(outcomes.flatMap(({ answers }) => answers))}`,
    `Mutants that break: ${listed(broken, outcomes)}`,
    `By relation: ${counted(broken.flatMap(brokenRelationsOf))}`,
    `Changed verdicts without a confirmed miss: ${listed(changed, outcomes)}`,
    `Errors: ${listed(errors, outcomes)}`,
  ];
  const unconfirmed = became('fail').filter(({ isConfirmed }) => !isConfirmed);
  if (before)
    lines.push(
      `Correct passes that became INCONCLUSIVE: ${listed(became('inconclusive'), correct)}`,
      `Correct passes that became FAIL: ${listed(became('fail'), correct)}`,
      `Of these, without a confirmed miss at the time of the failure: ${listed(unconfirmed, became('fail'))}`,
    );
  const surprises = isListed
    ? outcomes.flatMap(
        (each) => surpriseOf(`metamorphic/${each.index}`, brokenRelationsOf(each).join(', ')) ?? [],
      )
    : [];
  const isRare = (some, all) =>
    some.length <= countMaxOf(all.length, SHARE_MAX, (before ? 2 : 1) * PART_COUNT);
  const areBreaksAcceptable = isListed ? surprises.length === 0 : isRare(broken, outcomes);
  return {
    lines: [...lines, ...surprises],
    isAcceptable: errors.length === 0 && areBreaksAcceptable && isRare(became('inconclusive'), correct),
  };
}

const counted = (names) =>
  [...new Set(names)]
    .sort()
    .map((name) => `${names.filter((each) => each === name).length} ${name}`)
    .join(', ') || 'none';

const listed = (some, all) =>
  `${some.length} of ${all.length}${some.length > 0 ? ` (${some.map(({ index }) => index)})` : ''}`;
