/** A failure that leaves a growing backlog behind does not count as held, although one short run meets the SLO. */
import { expect, test } from 'vitest';
import { modesOf, settingsFor } from '../../../src/experiment/search/failure-modes/list.js';
import { rowOf, THOROUGH } from '../../../src/experiment/search/failure-modes/row.js';
import { calmIfLarge, screen } from '../../../src/experiment/search/failure-modes/screening.js';
import { sourceOfText } from '../../support/advice.js';
import { effort } from '../../support/effort.js';
import { runnerOf } from '../../support/runner.js';

/** The cache restarts empty, and takes weeks to fill. Each of 50 messages a second then holds the only thread for a fetch. */
const design = (fetch: string) => `
network: { latency: 0.1ms }
nodes:
  api: { model: service, params: { operations: [ publish jobs ] } }
  jobs: { model: queue, params: { consumers: worker } }
  worker:
    model: service
    params: { threads: 1, queueLimit: unlimited, operations: [ call cache.read ] }
    calls: { cache: { fallback: value(null) } }
  cache: { model: cache, params: { upstream: db, capacity: unlimited } }
  db: { model: service, params: { operations: [ wait constant(${fetch}) ] } }
clients:
  users: { target: api, arrivals: poisson(50/s), keys: uniform(100M) }
expect: [ p99(users) < 100ms ]
`;

async function screened(fetch: string) {
  const source = sourceOfText(design(fetch));
  const base = await source.load([]);
  const bench = { source, settings: [], base, missedAnyway: [] };
  const runner = runnerOf();
  const mode = modesOf(base).find(({ text }) => text === 'the only node of cache lost');
  const { row, length } = await screen(mode, bench, await calmIfLarge(1e6, bench, runner), runner);
  const whole = () => rowOf(mode, settingsFor(mode, length, base), bench, THOROUGH, runner);
  return { row, whole };
}

test('one run does not decide a failure that leaves a load of 107 %', async () => {
  expect((await screened('21ms')).row).toBeUndefined();
});

test.runIf(effort(false, true))('its whole verdict finds the backlog', async () => {
  const { row } = await (await screened('21ms')).whole();
  expect([row.verdict, row.reasons[0]?.kind]).toEqual(['fail', 'growing backlog']);
});

test('control: a load of 27 % holds in one run', async () => {
  expect((await screened('5ms')).row).toMatchObject({ verdict: 'pass', isScreened: true });
});
