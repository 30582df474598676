import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Candidate, smoothWeighted } from '../../src/model/index.js';
import { runDetailsOf } from '../support/run-details.js';

const serversOf = (count: number): Candidate[] =>
  Array.from({ length: count }, (_, index) => ({ index, weight: 1 + (index % 3), load: 0, penalty: 0 }));
const rankOf = ({ load, weight }: Candidate) => load / weight;

/** The definition, which examines every server. */
function pickByScan(allowed: readonly Candidate[], scores: number[]): Candidate | undefined {
  const tied = allowed.filter((each) => rankOf(each) === Math.min(...allowed.map(rankOf)));
  let total = 0;
  for (const server of tied) {
    const weight = Math.max(0, server.weight - server.penalty);
    scores[server.index]! += weight;
    total += weight;
    server.penalty = Math.max(0, server.penalty - 1);
  }
  const [best] = tied.sort((a, b) => scores[b.index]! - scores[a.index]!);
  if (best) scores[best.index]! -= total;
  return best;
}

const HOOKS = { weight: 'weightChanged', load: 'loadChanged', penalty: 'restricted' } as const;
const step = fc.tuple(fc.nat(5), fc.constantFrom('weight', 'load', 'penalty'), fc.nat(3), fc.nat(8));
const agrees = (isTold: boolean) =>
  fc.property(fc.array(step, { minLength: 60 }), (steps) => {
    const servers = serversOf(6);
    const copies = serversOf(6);
    const scores = copies.map(() => 0);
    const picker = smoothWeighted(servers, rankOf);
    return steps.every(([index, field, value, refused]) => {
      for (const list of [servers, copies]) list[index]![field] = value;
      picker[HOOKS[field]]!(servers[index]!, 0);
      if (isTold && servers[refused]) picker.restricted!(servers[refused]);
      const allowed = (each: Candidate) => each.weight > 0 && each.index !== refused;
      return picker.pick(allowed)?.index === pickByScan(copies.filter(allowed), scores)?.index;
    });
  });

test('the picks are those of the definition, if the picker learns of each restriction', async () => {
  await fc.assert(agrees(true), { seed: 1 });
  expect(runDetailsOf(agrees(false), { seed: 1, endOnFailure: true }).failed).toBe(true);
});

test('a pick among 10,000 servers examines a few', () => {
  const picker = smoothWeighted(serversOf(10_000));
  picker.pick(() => true);
  let examined = 0;
  picker.pick(() => ++examined > 0);
  expect(examined).toBe(4);
});
