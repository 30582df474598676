/** Each command stays within its budget, although its bound is too close to the truth for any sample to decide it. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import type { Runner } from '../../../src/experiment/run/runs.js';
import { runScenario } from '../../../src/experiment/run-scenario.js';
import { withBudget } from '../../../src/experiment/verdict/budget.js';
import { BUDGET, CEILING } from '../../../src/experiment/verdict/constants.js';
import { planLimit } from '../../../src/host/cli/commands/limit.js';
import { LIMIT_DEFAULTS } from '../../../src/host/cli/shared-options.js';
import { createInProcess } from '../../../src/host/executors/in-process.js';
import { openBuild, ROOT } from '../../campaigns/metamorphic/build.mjs';
import { sourceOfText } from '../../support/advice.js';
import { runnerOf } from '../../support/runner.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-budget-'));
afterAll(() => rmSync(folder, { recursive: true }));
const build = await openBuild(ROOT, folder);

const EFFORT = 0.01;

/** In M/M/1 at half its capacity, the mean response time is twice the service time. */
const designOf = (bound: string, effort = EFFORT) =>
  parse(`
effort: ${effort}
duration: 100s
warmUp: 2s
nodes:
  api: { model: service, price: { core: $1/h }, params: { cores: 1, operations: [ compute exponential(10ms) ] } }
clients:
  users: { target: api, arrivals: poisson(50/s) }
network: { latency: 0ms }
expect: [ mean(users) < ${bound} ]`);

const RATE = 'clients.users.arrivals';

test.each([
  ['run', BUDGET, '20ms', {}],
  ['run', BUDGET, '10ms', { advice: true }],
  ['run', BUDGET, '20ms', { sensitivity: true }],
  ['compare', 2, '20ms', { set: ['nodes.api.params.threads=1000'] }],
  ['sweep', BUDGET, '20ms', { set: ['nodes.api.params.threads=100,200,300,400,500,600'] }],
  ['size', BUDGET, '20ms', { vary: ['nodes.api.params.cores=1..4'] }],
  ['size', BUDGET, '20ms', { vary: ['nodes.api.params.cores=1..3', 'nodes.api.count=1..3'] }],
  ['limit', BUDGET, '20ms', { vary: `${RATE}=poisson(10/s..90/s)` }],
  ['report', 3 * BUDGET, '20ms', {}],
])('%s keeps to %i ceilings with a bound of %s and %j', async (command, ceilings, bound, options) => {
  const { events } = await build.countEvents(() => build.command(command, designOf(bound), options));
  expect(events).toBeLessThan(ceilings * EFFORT * CEILING.compiled);
});

test('negative control: with more effort, a verdict exceeds that ceiling', async () => {
  const { events } = await build.countEvents(() => build.command('run', designOf('20ms', 4 * EFFORT), {}));
  expect(events).toBeGreaterThan(EFFORT * CEILING.compiled);
});

describe('every run is charged to one budget', () => {
  const source = (bound: string) => sourceOfText(stringify(designOf(bound, 10 * EFFORT)));
  const commands = {
    'a failing run with its remedies': async (runner: Runner) => {
      const file = source('10ms');
      await runScenario(file, await file.load(), { advice: true, report: false }, runner);
    },
    'a limit with its bottleneck and its tests of stability': async (runner: Runner) => {
      const { search } = await planLimit(source('40ms'), { ...LIMIT_DEFAULTS, advice: true });
      const found = (await search(runner))!;
      await found.explain(found.result);
    },
  };
  async function workWith(work: number, command: (runner: Runner) => Promise<unknown>) {
    const executor = createInProcess({ engine: 'general' });
    const runner = withBudget(runnerOf(executor), work);
    await command(runner);
    return { simulated: executor.cost.events, charged: runner.budget.spent };
  }

  test.each(Object.entries(commands))('%s', async (_, command) => {
    const ample = await workWith(Infinity, command);
    // The executor also counts the part of a run that a longer one continues.
    expect(ample.charged / ample.simulated).toBeCloseTo(1, 1);
    // Much of this work is the least evidence, which no budget removes.
    expect((await workWith(ample.charged / 10, command)).simulated).toBeLessThan(ample.simulated);
  });
});
