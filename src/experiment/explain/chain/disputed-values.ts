/** Finds the values of a violation in states and messages. Small numbers occur everywhere, so their fields must fit too. */

import type { Change } from '../../../sim/journal/step.js';
import { messageOf } from '../../../sim/journal/step.js';
import type { Subject } from '../../run/job.js';
import type { Nodes } from '../../run/node-names.js';
import { type Leaf, leavesOf, shapeOf } from './leaves.js';
import type { Merged } from './merge.js';
import { protocolChanges } from './protocol-state.js';
import { isOperation } from './value-text.js';

export type IsDisputed = (leaf: Leaf) => boolean;

export const storedBy = ({ path, after }: Change): Leaf[] => leavesOf(after, shapeOf(path).split('.').at(-1));

export const leavesOfStep = (step: Merged): Leaf[] => [
  ...step.changes.flatMap(storedBy),
  ...[messageOf(step), ...step.sent.map(({ message }) => message)].flatMap((message) => leavesOf(message)),
];

/** The names and numbers in the explanation of a violation. */
export const wordsIn = (text: string): string[] => text.match(/[\w/-]+(?:\.\d+)?/g) ?? [];

export function disputedIn({ violation, operations }: Subject, all: readonly Merged[]): IsDisputed {
  const words = wordsIn(violation?.explanation ?? '');
  const named = new Set([
    ...words,
    ...operations
      .flatMap(({ operation }) => leavesOf([operation.input, operation.output]))
      .map(([, value]) => String(value)),
  ]);
  const written = new Set(
    all
      .flatMap(({ sent }) =>
        sent.flatMap(({ message }) => (isOperation(message) ? leavesOf(message.value) : [])),
      )
      .map(([, value]) => value),
  );
  // A field holds data if it has no number that no client wrote.
  const counters = new Set(
    all
      .flatMap(leavesOfStep)
      .flatMap(([field, value]) =>
        typeof value === 'number' && value !== 0 && !written.has(value) ? field : [],
      ),
  );
  return (leaf) => {
    const [field, value] = leaf;
    if (!named.has(String(value))) return false;
    return typeof value === 'string' || field === 'value' || (written.has(value) && !counters.has(field));
  };
}

/**
 * A violated rule often names a slot, a term or a transaction. Returns a function that tells whether the messages of a step
 * belong to that instance or to another, or `undefined` if they name none.
 *
 * @param witness the step that violates the rule. Its message shows which field has the number.
 */
export function instanceTestOf(
  { violation }: Subject,
  witness: Merged,
): (step: Merged) => boolean | undefined {
  const words = wordsIn(violation?.explanation ?? '');
  const numbersOf = (step: Merged) =>
    leavesOfStep({ ...step, changes: [] }).filter(([, value]) => typeof value === 'number');
  const [field] = numbersOf(witness).find(([, value]) => words.includes(String(value))) ?? [];
  return (step) => {
    const own = numbersOf(step).filter(([name]) => name === field);
    return own.length === 0 ? undefined : own.some(([, value]) => words.includes(String(value)));
  };
}

const ORIGINS_MAX = 6;

/** For a violated rule, the steps that first store a disputed value in each place of a state. */
export function originsIn(
  subject: Subject,
  steps: readonly Merged[],
  witness: Merged,
  isDisputed: IsDisputed,
  nodes: Nodes,
): Merged[] {
  if (subject.violation === undefined || subject.aftermathTo !== undefined) return [];
  const isOfInstance = instanceTestOf(subject, witness);
  const stores = steps
    .filter((step) => isOfInstance(step) !== false)
    .flatMap((step) =>
      protocolChanges(step, nodes).flatMap((change) =>
        storedBy(change)
          .filter(isDisputed)
          .map(([, value]) => ({ step, place: `${shapeOf(change.path)} ${value}` })),
      ),
    );
  return [
    ...new Set(Array.from(Map.groupBy(stores, ({ place }) => place).values(), ([first]) => first!.step)),
  ].slice(0, ORIGINS_MAX);
}
