/** The line under the name of a group in the system diagram. */
import { expect, test } from 'vitest';
import { groupLine } from '../../../reports/charts/system/labels.js';
import type { DiagramGroup } from '../../../src/analysis/results/diagram.js';
import { models } from '../../support/small-scenario.js';

test('a queue length is added to the kind of a group, unless the line would not fit', () => {
  const group = { kind: 'store', count: 2, resources: [{ queue: 3, queues: [] }] } as unknown as DiagramGroup;
  expect(groupLine(group, undefined, () => true)).toBe('store × 2 · 3 queued');
  expect(groupLine(group, undefined, () => false)).toBe('× 2 · 3 queued');
});

test('a function, a log and a consumer have their own kinds', () => {
  const kinds = ['scaling/function', 'streaming/log', 'streaming/consumer'].map(
    (name) => models.get(name)!.kind,
  );
  expect(kinds).toEqual(['function', 'log', 'consumer']);
});
