/**
 * Finds the two steps that together violate an invariant.
 *
 * A monitor reports only the second step. The first is assumed to be the step that wrote a different value to the same
 * place in a node's state, or that set the fields and values mentioned in the monitor's explanation.
 */
import type { ViolationRecord } from '../../../analysis/run-record.js';
import { greatest, sumOf } from '../../../kernel/collect.js';
import type { Change } from '../../../sim/journal/step.js';
import { type Nodes, wordsOf } from '../../run/node-names.js';
import type { Facts } from './facts.js';
import { leavesIn, shapeOf } from './leaves.js';
import { isEqual, type Merged, placeOf } from './merge.js';
import { fieldOf } from './value-text.js';
import type { Witnesses } from './witnesses.js';

/** Scores for the signs that a change is part of the conflict. A mention in the monitor's explanation adds 1. */
const WEIGHTS = { firstDisagreement: 20, disagreement: 2, samePlace: 0.25 };
/** Only this many changes of a step are scored, so that a step does not win merely by having many changes. */
const CHANGES_MAX = 3;
const STEM = 5;

export function ofViolation(
  violation: ViolationRecord,
  all: readonly Merged[],
  nodes: Nodes,
  facts: Facts,
): Witnesses {
  const own = all.filter(({ node }) => nodes[node]!.name === violation.node);
  // An exception ends its step before the violation is recorded.
  const last =
    own.find(({ violated, until }) => until >= violation.at && violated.includes(violation.rule)) ??
    own.at(-1);
  if (last === undefined) return { steps: [], related: [], values: new Set() };
  const earlier = all.filter(
    (step) => step.id < last.id && nodes[step.node]!.group === nodes[last.node]!.group,
  );
  const lasting = (step: Merged) => facts.changesOf(step).filter((each) => !facts.isTransient(each));
  const valuesOf = (change: Change) => facts.valuesIn(leavesIn([change], 'after'));
  const mentioned = mentionsIn(violation);
  const places = new Map(lasting(last).map((change) => [placeOf(change.path), change]));
  const rivalOf = (change: Change) => places.get(placeOf(change.path));
  const disagrees = (change: Change) =>
    change.after != null && !isEqual(valuesOf(change), valuesOf(rivalOf(change) ?? change));
  const varying = varyingFields(earlier.flatMap(lasting), valuesOf);
  const weightOf = (change: Change) => {
    const ofDisagreement = varying.has(shapeOf(change.path))
      ? WEIGHTS.disagreement
      : WEIGHTS.firstDisagreement;
    return (
      mentioned.weightOf(change) +
      (disagrees(change) ? ofDisagreement : rivalOf(change) ? WEIGHTS.samePlace : 0)
    );
  };
  const scoreOf = (step: Merged) => {
    const weights = lasting(step)
      .map(weightOf)
      .sort((a, b) => b - a)
      .slice(0, CHANGES_MAX);
    // Several nodes may hold the first value. Prefer the node that the monitor names, because it decided first.
    const factor = step.node === last.node ? 0.75 : mentioned.words.has(nodes[step.node]!.name) ? 2 : 1;
    return (
      factor *
      (weights[0]! >= WEIGHTS.firstDisagreement ? WEIGHTS.firstDisagreement : sumOf(weights, (each) => each))
    );
  };
  const best = greatest(earlier.toReversed(), scoreOf);
  const isDecision =
    best !== undefined && lasting(best).some((each) => weightOf(each) >= WEIGHTS.firstDisagreement);
  const first = isDecision ? greatest(earlier, scoreOf) : best;
  const steps = first !== undefined && scoreOf(first) >= 1 ? [first, last] : [last];
  const conflicts = lasting(steps[0]!).filter(disagrees);
  const main =
    conflicts.find((each) => weightOf(each) >= WEIGHTS.firstDisagreement) ?? greatest(conflicts, weightOf);
  const changes = main === undefined ? steps.flatMap(lasting) : [main, rivalOf(main)!];
  return {
    steps,
    related: [],
    values: new Set(facts.valuesIn([...leavesIn(changes, 'after'), ...leavesIn(changes, 'before')])),
    changes: changes.filter((each) => main !== undefined || mentioned.weightOf(each) > 0),
  };
}

/** The fields whose values have differed before without causing a violation. Such fields cannot hold decisions. */
function varyingFields(
  changes: readonly Change[],
  valuesOf: (change: Change) => unknown,
): ReadonlySet<string> {
  const known = new Map<string, unknown>();
  const varying = new Set<string>();
  for (const change of changes.filter(({ after }) => after != null)) {
    const [place, values] = [placeOf(change.path), valuesOf(change)];
    if (!isEqual(known.get(place) ?? values, values)) varying.add(shapeOf(change.path));
    known.set(place, values);
  }
  return varying;
}

function mentionsIn({ rule, explanation }: ViolationRecord) {
  const words = new Set(`${rule.replaceAll('-', ' ')} ${explanation}`.toLowerCase().match(/[\w/]+/g));
  const stems = new Set([...words].map((word) => word.slice(0, STEM)));
  const hasWord = (text: string) =>
    wordsOf(text)
      .split(' ')
      .some((word) => word.length > 2 && stems.has(word.slice(0, STEM)));
  return {
    words,
    /**
     * Returns 1 if the explanation mentions the new value and its field. For a string value, the value alone suffices.
     */
    weightOf: (change: Change) =>
      Number(
        leavesIn([change], 'after').some(
          ([field, value]) =>
            words.has(String(value).toLowerCase()) &&
            (typeof value === 'string' || hasWord(field) || hasWord(fieldOf(change.path.slice(0, 1)))),
        ),
      ),
  };
}
