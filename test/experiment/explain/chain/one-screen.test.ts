/** What a terminal shows of a counterexample. */
import { expect, test } from 'vitest';
import { STEPS_MAX } from '../../../../src/analysis/results/chain-limits.js';
import type { AnyModel } from '../../../../src/model/index.js';
import { parsed } from '../../../support/evaluated.js';
import type { Ctx } from '../../../support/world.js';
import { explainedRun } from './explained.js';

interface State {
  readonly work: Record<string, string>;
  level?: number;
  picked?: string;
  published?: string | undefined;
}

/** Two nodes pass a token. Each picks a name at hop 20 or 21, and publishes it 200 hops later. */
async function chainOf(protocolState?: readonly string[]) {
  const model = {
    ...{
      name: 'token',
      about: '',
      source: '',
      leavesOut: '',
      params: {},
      rules: ['one-name'],
      protocolState,
    },
    monitor: ({ check }: { check(rule: string, holds: boolean, explain: () => string): void }) => ({
      after: (_: number, { published }: State) =>
        check('one-name', published !== 'cherry', () => 'walnut and cherry are published'),
    }),
    init(_: unknown, ctx: Ctx) {
      if (ctx.self === 0) ctx.broadcast({ kind: 'token', hop: 1 });
      return { work: {} };
    },
    on: {
      token(state: State, { hop }: { hop: number }, ctx: Ctx) {
        state.work[`job-${hop}`] = 'done';
        state.level = hop === 70 ? 0 : hop;
        if (hop >= 20) state.picked ??= hop === 20 ? 'walnut' : 'cherry';
        if (hop >= 220) state.published = state.picked;
        if (hop <= 220) ctx.setTimer({ kind: 'pass', hop: hop + 1 }, 1000);
      },
      pass: (_: State, { hop }: { hop: number }, ctx: Ctx) => ctx.broadcast({ kind: 'token', hop }),
    },
  } as unknown as AnyModel;
  const models = new Map([[model.name, model]]);
  const read = parsed(
    '{ duration: 1s, nodes: { db: { model: token, count: 2 } }, expect: [ invariant(db) ] }',
    {},
    models,
  );
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return (await explainedRun({ scenario: read.scenario, models })).chain;
}

test('the steps that first store the values of a violation are listed and marked, however early they are', async () => {
  const chain = await chainOf();
  expect(chain.flatMap(({ isWitness, line }) => (isWitness ? /p\w+ed = \w+/.exec(line!)![0] : []))).toEqual([
    'picked = walnut',
    'picked = cherry',
    'published = walnut',
    'published = cherry',
  ]);
  const lines = chain.flatMap(({ line }) => line ?? []);
  expect(lines).toHaveLength(STEPS_MAX);
  expect(lines.join()).toContain('work[');
});

test('a step with an unusual effect is listed, however far it is from the marked ones', async () => {
  const lines = (await chainOf()).map(({ line }) => line);
  expect(lines.join('\n')).toContain('level 68 → 0');
  expect(lines.join('\n')).not.toContain('job-74');
});

test('fields outside the protocol state are only in the whole text, and make no step important', async () => {
  const chain = await chainOf(['picked', 'published']);
  const lines = chain.flatMap(({ line }) => line ?? []);
  expect(lines).toHaveLength(16);
  expect(lines.join()).not.toMatch(/work|hop/);
  expect(chain[0]!.text).toMatch(/hop.*work/);
});
