/** The digest of a run depends on what the system did, and not on how the run was recorded. */

import { expect, test } from 'vitest';
import { digestOfRun } from '../../../../src/experiment/run/simulate/digest.js';
import { preparationOf } from '../../../../src/experiment/run/simulate/preparation.js';
import { Run, simulate } from '../../../../src/experiment/run/simulate.js';
import { parseScenario } from '../../../../src/host/builtin.js';
import type { Scenario } from '../../../../src/scenario/scenario.js';
import { dailyIn } from '../../../../src/scenario/time-of-day.js';
import { chartNames } from '../../../support/charts.js';
import { MS, nodeGroup, S, scenario } from '../../../support/scenario.js';
import { files, models, textOf } from '../../../support/small-scenario.js';
import { type Ctx, modelOf } from '../../../support/world.js';

const EVENTS_MAX = 15_000;

const CASES = files.flatMap((file) => {
  const parsed = parseScenario(textOf(file), { file, models, charts: chartNames });
  return parsed.ok && parsed.scenario.nodes.every(({ count }) => count <= 1000)
    ? [[file, parsed.scenario] as const]
    : [];
});

test.each(CASES)('the digest of %s does not depend on windows, warm-up or expectations', (_, stated) => {
  const preparation = preparationOf(stated, models, simulate);
  const options = { seed: '1', ...(preparation && { preparation }) };
  const { endedAt } = simulate({ ...stated, maxEvents: EVENTS_MAX }, models, options).record;
  // The runs stop at the same instant, because expectations decide which work a run waits for.
  const digestOf = (each: Scenario, hasOneWindow: boolean) => {
    const { driver, world } = new Run(each, models, { ...options, hasOneWindow });
    driver.runTo(endedAt);
    return digestOfRun(world);
  };
  // A daily load is centred on the measured period, so it depends on the warm-up.
  const warmUp = dailyIn(stated.clients).length > 0 ? stated.warmUp : 0;
  expect(digestOf({ ...stated, warmUp, expect: [], observe: [], report: [] }, true)).toBe(
    digestOf(stated, false),
  );
});

type Action = (ctx: Ctx, amount: number) => unknown;

/** The digest of a run without clients, in which a node acts every 10 ms. */
function digestWith(act: Action, amount: number, hasOneWindow = false): string {
  const model = modelOf(
    {
      tick(_s: unknown, _m: unknown, ctx: Ctx) {
        ctx.after(10 * MS, { kind: 'tick' });
        act(ctx, amount);
      },
      *job(_s: unknown, _m: unknown, ctx: Ctx) {
        yield* ctx.work('cpu', amount * MS);
      },
      idle() {},
    },
    {
      init: (_d: unknown, ctx: Ctx) => ({ armed: ctx.after(MS, { kind: 'tick' }) }),
      measures: { size: { kind: 'count', doc: 'size' } },
      resources: () => ({ cpu: { servers: 1, queueLimit: Infinity } }),
    },
  );
  const stated = scenario({ duration: S, nodes: [nodeGroup({ name: 'db', model: model.name, count: 2 })] });
  const { record } = simulate(stated, new Map([[model.name, model]]), { seed: '1', hasOneWindow });
  expect(record.violations).toEqual([]);
  return record.digest;
}

test.each<[string, Action]>([
  ['a counter', (ctx, amount) => ctx.count('work', amount / 10)],
  ['a tracked value', (ctx, amount) => ctx.track('level', amount)],
  ['a measure', (ctx, amount) => ctx.measure('size', amount / 10)],
  ['the time of a job', (ctx) => ctx.after(1, { kind: 'job' })],
  ['the number of messages', (ctx, amount) => amount > 1 && ctx.broadcast({ kind: 'idle' })],
])('%s affects the digest, in the same way on any grid', (_, act) => {
  expect(digestWith(act, 1)).not.toBe(digestWith(act, 2));
  expect(digestWith(act, 2, true)).toBe(digestWith(act, 2));
});

test('an event without an effect does not affect the digest', () => {
  const act: Action = (ctx, amount) => amount > 1 && ctx.after(1, { kind: 'idle' });
  expect(digestWith(act, 1)).toBe(digestWith(act, 2));
});
