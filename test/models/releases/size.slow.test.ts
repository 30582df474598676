/** `size` finds the smallest canary that catches a defect, as the binomial distribution predicts. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runSizing } from '../../../src/experiment/search/size/run.js';
import { variedOf } from '../../../src/host/cli/sizing.js';
import { openScenario } from '../../../src/host/files/scenario-file.js';
import { runnerOf } from '../../support/runner.js';
import { apiOf, monitoringOf, rolloutOf, usersOf } from './released.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-releases-'));
afterAll(() => rmSync(folder, { recursive: true }));

const SLO = 'mean(deploy.rolled-back) > 72%';

/** One error stops the release. The bake time begins at 11 s, and each node has 6 requests between two scrapes. */
async function sized(errors: string, vary: string) {
  const file = join(folder, 'canary.yaml');
  const canary = {
    strategy: 'canary',
    stages: '10%',
    bake: '60s',
    monitoring: 'prom',
    gate: 'error-rate <= 0%',
  };
  const nodes = { api: apiOf(10, { v2: { errors } }), prom: monitoringOf(), deploy: rolloutOf(canary) };
  const clients = { users: usersOf('constant(4/s)') };
  writeFileSync(file, JSON.stringify({ duration: '75s', nodes, clients, expect: [SLO] }));
  const source = openScenario(file);
  await source.load();
  const axis = variedOf(source, `nodes.deploy.params.${vary}`, []);
  const request = { slo: [SLO], confidence: 0.95, precision: 0.1, runs: 200 };
  const { tried, result } = (await runSizing({ source, fixed: [], axis, request }, runnerOf()))!;
  const passed = tried.filter(({ evaluation }) => evaluation.verdict === 'pass');
  const [smallest] = passed.toSorted((a, b) => a.number - b.number);
  return { axis, result, answer: smallest!.number, estimate: smallest!.evaluation.bounds[0]! };
}

test('the smallest share is two nodes, and shares below one node are left out', async () => {
  // With 18 requests for each node, one node catches the defect in 60 % of the runs, and two in 84 %.
  const { axis, result, answer, estimate } = await sized('5%', 'stages=1%..50%');
  expect([axis.range.from, answer]).toEqual([10, 20]);
  expect(result.notes).toContainEqual(expect.stringContaining('began at 10%'));
  expect(estimate.metric.ciLow).toBeLessThan(1 - 0.95 ** 36);
  expect(estimate.metric.ciHigh).toBeGreaterThan(1 - 0.95 ** 36);
});

test('the smallest bake time includes a third scrape', async () => {
  // The scrapes at 15 s and 30 s catch the defect in 62 % of the runs, and with the one at 45 s, in 86 %.
  const { axis, answer } = await sized('15%', 'bake');
  expect(axis.range.from).toBe(30);
  expect(axis.range.to).toBeLessThan(65);
  expect(answer).toBeGreaterThanOrEqual(34);
  expect(answer).toBeLessThan(34 / 0.9);
});
