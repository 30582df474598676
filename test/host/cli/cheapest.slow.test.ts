/** `size` with several `--vary` finds the design that a full sweep finds, and `size` and `limit` take bounds on cost. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { sizingFinding } from '../../../reports/charts/sizing.js';
import { cheapestResult } from '../../../src/analysis/results/cheapest.js';
import { limitResult } from '../../../src/analysis/results/limit.js';
import { sizingResult, sweepResult } from '../../../src/analysis/results/sweep.js';
import { EXIT } from '../../../src/host/cli/exit.js';
import { foretellIn } from '../../support/foretell.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-cheapest-'));
afterAll(() => rmSync(folder, { recursive: true }));
const foretell = foretellIn(folder);
const text = readFileSync(
  new URL('../../../scenarios/scaling/cheapest-design.yaml', import.meta.url),
  'utf8',
);
const COUNT = 'nodes.api.count';
const CORES = 'nodes.api.params.cores';
writeFileSync(
  join(folder, 'a.yaml'),
  `${text}sweep: { ${COUNT}: [1, 2, 3, 4, 5, 6], ${CORES}: [1, 2, 4] }\n`,
);
writeFileSync(join(folder, 'free.yaml'), text.replace(/^.*(price:|- cost).*\n/gm, ''));
writeFileSync(
  join(folder, 'requests.yaml'),
  text
    .replace(/price: .*/, () => 'price: { request: $10/million }')
    .replace('poisson(200/s)', 'constant(20/s)'),
);

const run = (...args: string[]) => foretell(...args, '--jobs', '1', '--no-report', '--json');
const BOTH = ['--vary', `${COUNT}=1..6`, '--vary', `${CORES}=1,2,4`];

test('the answer is the cheapest point that passes in a sweep of all designs', () => {
  const {
    answer,
    variants: designs,
    grid,
    doubts,
  } = cheapestResult.parse(JSON.parse(run('size', 'a.yaml', ...BOTH).stdout));
  const { points } = sweepResult.loose().parse(JSON.parse(run('sweep', 'a.yaml').stdout));
  const costs = points.flatMap(({ verdict, rows }) =>
    verdict === 'pass' ? rows.find(({ metric }) => metric === 'cost')!.value! : [],
  );
  expect([points.length, grid.designs]).toEqual([18, 18]);
  expect(answer).toMatchObject({ values: ['3', '2'], cost: Math.min(...costs) });
  expect(answer!.cost).toBeCloseTo(3 * (0.02 + 2 * 0.04) * 730, 6);
  expect(designs.length + grid.costMore + grid.assumedToFail + grid.assumedToCostMore).toBe(18);
  expect(designs.length).toBeLessThan(12);
  expect(doubts).toEqual([]);
  for (const { verdict, reasons } of designs) expect(reasons.length === 0).toBe(verdict === 'pass');
  for (const { kind } of designs.flatMap(({ reasons }) => reasons))
    expect(['expectation', 'growing backlog']).toContain(kind);
});

const budget = (dollars: number) => ['--slo', 'p99(users) < 150ms', '--slo', `cost < $${dollars}/month`];

test('there is no answer if the cheapest design is over the budget', () => {
  const { status, stdout } = run('size', 'a.yaml', ...BOTH, ...budget(200));
  expect([status, JSON.parse(stdout).answer]).toEqual([1, null]);
});

test('with one --vary, a budget does not hide the values between too slow and too expensive', () => {
  const sized = (dollars: number) =>
    sizingResult.parse(
      JSON.parse(run('size', 'a.yaml', '--vary', `${COUNT}=1..40`, ...budget(dollars)).stdout),
    );
  expect(sized(300).answer?.number).toBe(2);
  const tight = sized(200);
  expect(tight.answer).toBeNull();
  expect(sizingFinding(tight)).toContain('$263/month');
});

test('limit finds the highest load within the budget', () => {
  const { answer } = limitResult.parse(
    JSON.parse(run('limit', 'requests.yaml', '--slo', 'cost < $600/month', '--set', 'expect=[]').stdout),
  );
  // $600 a month pay for 22.8 requests a second. The search has a precision of 3 %.
  expect(answer!.number).toBeLessThanOrEqual(60e6 / (730 * 3600));
  expect(answer!.number).toBeGreaterThan(0.97 * 22.8);
});

test.each([
  [['free.yaml', ...BOTH], 'has no prices'],
  [['a.yaml', '--vary', COUNT, '--vary', CORES], 'each needs a range or a list'],
  [['a.yaml', ...BOTH, '--goal', 'largest'], 'only to a search with one --vary'],
  [['a.yaml', '--vary', `${COUNT}=1..6`, '--vary', `${COUNT}=1..3`], 'twice'],
])('a mistake is explained: %j', (args, message) => {
  const { status, stderr, stdout } = run('size', ...args);
  expect([status, stderr + stdout]).toEqual([EXIT.usage, expect.stringContaining(message)]);
});
