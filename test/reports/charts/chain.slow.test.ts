/** The space-time diagram of a causal chain is a valid and legible chart. */
import { expect, test } from 'vitest';
import { spaceTime } from '../../../reports/charts/space-time.js';
import { createRenderer } from '../../../reports/pages/render.js';
import { explained, LOST_WRITE } from '../../experiment/explain/chain/explained.js';
import { PAXOS } from '../../experiment/explain/chain/paxos.js';
import { layoutProblems, vegaLite } from './contract.js';

test.each([
  ['an invariant', PAXOS],
  ['a history check', LOST_WRITE],
])('the chain of %s matches the Vega-Lite schema, and fits a page', async (_, text) => {
  const spec = spaceTime.spec((await explained(text)).report);
  expect(vegaLite.safeParse(spec).error?.issues[0]).toBeUndefined();
  const renderer = await createRenderer();
  expect(layoutProblems(spec, await renderer.svg(spaceTime.name, spec))).toEqual([]);
});
