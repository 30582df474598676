/** The table of open requests keeps requests apart whose ids have the same slot. */
import { expect, test } from 'vitest';
import type { NodeId } from '../../../src/model/message.js';
import { Arrivals } from '../../../src/sim/deployments/arrivals.js';

test('each of many open requests keeps its time, until it is taken or its node crashes', () => {
  const arrivals = new Arrivals();
  const ids = Array.from({ length: 6000 }, (_, id) => id);
  const nodeOf = (id: number) => (id % 3) as NodeId;
  for (const id of [...ids, ...ids]) arrivals.add(nodeOf(id), id, 10 * id);
  expect([arrivals.clear(nodeOf(0)), arrivals.clear(nodeOf(0))]).toEqual([2000, 0]);
  const taken = () => ids.map((id) => arrivals.take(nodeOf(id), id, -1));
  expect(taken()).toEqual(ids.map((id) => (nodeOf(id) === 0 ? -1 : 10 * id)));
  expect(new Set(taken())).toEqual(new Set([-1]));
});
