/** Summarises the changes of state in one step of a causal chain. */
import type { Message } from '../../../model/message.js';
import { isObject } from '../../../sim/journal/mirror.js';
import { type Change, messageOf } from '../../../sim/journal/step.js';
import type { NodeNames } from '../../run/node-names.js';
import { isNewRole } from './dependencies.js';
import type { Facts } from './facts.js';
import { leavesIn } from './leaves.js';
import { compose, isEqual, placeOf } from './merge.js';
import type { Fold } from './select.js';
import { changeTexts, fieldOf, isOperation, Verbatim, withRanges } from './value-text.js';
import type { Witnesses } from './witnesses.js';

/** Changes that are not essential are added until the text has this length. */
const LENGTH_MAX = 130;
const ESSENTIAL_MAX = 5;

/** Lists the changes. If there are too many, it keeps the essential ones, and then prefers short ones. */
export function changesText(fold: Fold, facts: Facts, witnesses: Witnesses, names: NodeNames): string {
  const all: Change[] = [];
  for (const step of fold) for (const change of facts.changesOf(step)) compose(all, change);
  const conflicts = new Set(witnesses.changes?.map(({ path }) => placeOf(path)));
  const isConflict = ({ path }: Change) => witnesses.steps.includes(fold[0]!) && conflicts.has(placeOf(path));
  // Abbreviate a stored message if this step receives or discards it.
  const brief = (value: unknown, isDiscarded: boolean) => {
    if (!facts.isMessage(value) || isOperation(value)) return value;
    if (isDiscarded) return new Verbatim(`a ${(value as Message).kind}`);
    return isEqual(value, messageOf(fold[0]!)) ? new Verbatim('this message') : value;
  };
  const changes = [...all.filter(isConflict), ...withRanges(all.filter((each) => !isConflict(each)))].map(
    ({ path, before, after }): Change => ({ path, before: brief(before, true), after: brief(after, false) }),
  );
  const lengths = new Map(changes.map((each) => [each, changeTexts([each], names)[0]!.length]));
  const isField = ({ path, before, after }: Change) =>
    path.every((part) => typeof part === 'string') && ![before, after].some(isObject);
  const sorted = changes.toSorted(
    (a, b) =>
      Number(facts.isTransient(a)) - Number(facts.isTransient(b)) ||
      Number(isField(b)) - Number(isField(a)) ||
      lengths.get(a)! - lengths.get(b)!,
  );
  // A disputed value is often copied to several fields. Showing one of them is enough.
  const disputed = (side: 'before' | 'after') =>
    sorted.filter((each) =>
      facts.valuesIn(leavesIn([each], side)).some((value) => witnesses.values.has(value)),
    );
  // A state field with the same name and value as a message field is usually a term, a view or a ballot.
  const messages = [messageOf(fold[0]!), ...fold.flatMap(({ sent }) => sent.map(({ message }) => message))];
  const isTracked = ({ path, after }: Change) =>
    typeof after === 'number' &&
    messages.some((each) => each !== undefined && Reflect.get(each, fieldOf(path)) === after);
  const essential = new Set([
    ...changes.filter(isConflict),
    ...disputed('after').slice(0, 1),
    ...disputed('before')
      .filter((each) => !facts.isTransient(each) || disputed('after').length === 0)
      .slice(0, 1),
    ...sorted.filter(({ after }) => facts.isMessage(after) && !isOperation(after)).slice(0, 1),
    ...sorted.filter((each) => isNewRole(each) || (isField(each) && isTracked(each))),
  ]);
  const kept = new Set([...essential].slice(0, ESSENTIAL_MAX));
  const text = () =>
    changeTexts(
      changes.filter((each) => kept.has(each)),
      names,
    ).join(', ');
  for (const change of sorted.filter((each) => !kept.has(each))) {
    kept.add(change);
    if (kept.size === 1 || text().length <= LENGTH_MAX) continue;
    kept.delete(change);
    return `${text()}, …`;
  }
  return text();
}
