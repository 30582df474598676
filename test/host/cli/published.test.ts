/** JSON output carries the sentences of typed reasons, as its schema promises. */
import { expect, test } from 'vitest';
import { huntResult } from '../../../src/analysis/results/hunt.js';
import { result } from '../../../src/analysis/results/result.js';
import { sweepResult } from '../../../src/analysis/results/sweep.js';
import { published } from '../../../src/host/cli/published.js';
import { failingHunt } from '../../reports/pages/fixture-hunts.js';
import { hockeyStick } from '../../reports/pages/fixture-sweeps.js';
import { emptyRun } from '../../reports/pages/fixtures.js';
import { BACKLOG, GROWING } from '../../support/reasons.js';

const reasons = [{ kind: 'growing backlog', backlog: BACKLOG }];
const sweep = hockeyStick({ loads: [20] });
const points = [{ ...sweep.points[0], reasons, steadiness: GROWING }];
const unlisted = { points: 1, runs: 1, fail: 1, inconclusive: 0, failing: [{ at: [0], reasons }] };

test.each([
  ['run', result, emptyRun().result],
  ['sweep', sweepResult, { ...sweep, points, unlisted }],
  ['hunt', huntResult, failingHunt()],
])('a %s matches its schema only with texts, and is unchanged by reading it back', (_, schema, data) => {
  const json = JSON.stringify(published(data));
  expect(schema.safeParse(JSON.parse(json)).error).toBeUndefined();
  expect(schema.safeParse(data).success).toBe(false);
  expect(JSON.stringify(published(JSON.parse(json)))).toBe(json);
});

test('a text that was read back is replaced by the text of the data', () => {
  const lost = { kind: 'lost', why: 'out of memory', seeds: ['1', '4'], text: 'outdated' };
  expect(published({ reasons: [lost] })).toEqual({
    reasons: [{ ...lost, text: 'lost: out of memory (seeds 1, 4)' }],
  });
});
