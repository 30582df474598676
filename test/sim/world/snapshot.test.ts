/** What a node has persisted is isolated from its memory. `structuredClone` is the oracle. */
import { inspect } from 'node:util';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withPersisted } from '../../../src/sim/world/snapshot.js';
import { runDetailsOf } from '../../support/run-details.js';

interface Holder {
  persisted: unknown;
}

const key = fc.oneof(fc.string({ maxLength: 2 }), fc.constantFrom('0', '1', '7', '__proto__'));
const values = fc.anything({
  key,
  maxDepth: 4,
  maxKeys: 4,
  withBigInt: true,
  withMap: true,
  withSet: true,
  withSparseArray: true,
  withNullPrototype: true,
});

/** Unlike `toEqual`, this text shows the order of keys, holes and -0. */
const textOf = (value: unknown) => inspect(value, { depth: null, maxArrayLength: null });

/** Changes every container in a value, at any depth. */
function damage(value: unknown): void {
  if (typeof value !== 'object' || value === null) return;
  const parts = value instanceof Map || value instanceof Set ? [...value] : Object.values(value);
  parts.forEach(damage);
  if (value instanceof Map) value.set('changed', 1);
  else if (value instanceof Set) value.add('changed');
  else if (Array.isArray(value)) value.push('changed');
  else Object.assign(value, { changed: 1 });
}

const isolates = (create: () => Holder) =>
  runDetailsOf(
    fc.property(fc.array(values, { minLength: 1, maxLength: 3 }), (states) => {
      const node = create();
      return states.every((state) => {
        const expected = textOf(structuredClone(state));
        node.persisted = state;
        damage(state);
        damage(node.persisted);
        return textOf(node.persisted) === expected;
      });
    }),
    { seed: 1, numRuns: 300, endOnFailure: true },
  );

test('no change to a persisted value, or to a restored one, reaches the disk', () => {
  expect(isolates(() => withPersisted({})).counterexample).toBeNull();
});

const same = (value: unknown) => value;
const shallow = (value: unknown) => (Array.isArray(value) ? value.slice() : structuredClone(value));

test.each([
  ['passes with full copies', structuredClone, structuredClone, false],
  ['notices a shallow copy', shallow, structuredClone, true],
  ['notices that a restart receives the stored value itself', structuredClone, same, true],
])('the property %s', (_, onWrite, onRead, fails) => {
  let stored: unknown;
  const holder = {
    get persisted() {
      return onRead(stored);
    },
    set persisted(value) {
      stored = onWrite(value);
    },
  };
  expect(isolates(() => holder).failed).toBe(fails);
});

test.each([
  ['Date', new Date(0)],
  ['Function', () => 1],
  ['Log', new (class Log {})()],
])('an instance of %s is refused, and the earlier value stays', (name, part) => {
  const node = withPersisted({});
  node.persisted = { n: 1 };
  expect(() => Object.assign(node, { persisted: { n: 2, parts: [part] } })).toThrow(`an instance of ${name}`);
  expect(node.persisted).toEqual({ n: 1 });
});
