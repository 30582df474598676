/** The scenario of the four recovery strategies, compared with hand arithmetic. */
import { expect, test } from 'vitest';
import { renderSweep } from '../../../reports/pages/index.js';
import { sweepResult } from '../../../src/analysis/results/sweep.js';
import { designs } from '../../support/designs.js';
import { textOf } from '../../support/small-scenario.js';

const { runCommand } = designs();

/** The region fails at 350.5 s. A promotion varies by 0.25 s, and the next write follows within 1 s. */
const after = (seconds: number) => [seconds - 0.25, seconds + 1.35] as const;
const STRATEGIES = [
  // The backup is taken at 180 s, and the first lost write follows within 1 s.
  { cost: 400 + 500 + 50, rpo: [350.5 - 181, 350.5 - 180], rto: after(120 + 300) },
  { cost: 400 + 100 + 1000, rpo: [0, 0], rto: after(120) },
  { cost: 800 + 1000, rpo: [0, 0], rto: after(60) },
  // The third failed check starts after 10 to 15 s and takes 2 s. The TTL adds up to 10 s.
  { cost: 800 + 1000, rpo: [0, 0], rto: [12, 28] },
] as const;

test('the sweep gives the cost, RPO and RTO of each strategy, and draws them in one chart', async () => {
  const sweep = sweepResult.parse(runCommand('sweep', textOf('regions/recovery-strategies.yaml')).json);
  for (const [i, expected] of STRATEGIES.entries()) {
    const [rpo, rto, cost] = sweep.points[i]!.expectations!.map(({ metric }) => metric!.value!);
    expect(cost).toBeCloseTo(expected.cost);
    expect(rpo! / 1000).toBeGreaterThanOrEqual(expected.rpo[0]);
    expect(rpo! / 1000).toBeLessThanOrEqual(expected.rpo[1]);
    expect(rto! / 1000).toBeGreaterThan(expected.rto[0]);
    expect(rto! / 1000).toBeLessThan(expected.rto[1]);
  }
  const chart = (await renderSweep(sweep)).files.get('charts/expectation.svg');
  for (const heading of ['rpo(db)', 'rto(users)', 'Cost']) expect(chart).toContain(`>${heading}<`);
});
