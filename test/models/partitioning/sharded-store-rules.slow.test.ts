/** The monitor of the sharded store accepts a correct store, and each rule fails for a store that breaks it. */
import { describe, expect, test } from 'vitest';
import { RULES } from '../../../models/partitioning/sharded-store/types.js';
import { type Models, simulate } from '../../../src/experiment/run/simulate.js';
import { models, scenarioOf } from '../../support/small-scenario.js';
import { JOIN, P, runOf, storeWith } from './sharded-store.js';

/**
 * Two replicas, copied one key at a time so that moves take long enough to be interrupted. One owner is partitioned
 * from the coordinator only, so it is replaced without learning of it.
 */
const SMALL = {
  ...JOIN,
  duration: '6s',
  [`${P}.slots`]: '16',
  [`${P}.chunk`]: '1',
  [`${P}.replicas`]: '2',
  [`${P}.nodeTimeout`]: '300ms',
  faults:
    "[{ at: 1s, for: 1s, partition: 'split(store/1, store/3)' }, { at: 3s, request: coordinator(store), f: change-membership, nodes: 'others(store/1)' }]",
};

const BROKEN: readonly (readonly [rule: string, how: string, models: Models])[] = [
  [
    'one-owner',
    'a replica accepts appends from an old view',
    storeWith('append', (state, message, _, right) => {
      const slot = state.slots.get(message.slot);
      if (slot !== undefined && message.view < slot.view) slot.view = message.view;
      right(message);
    }),
  ],
  [
    'one-log',
    'a replica logs altered operations',
    storeWith('append', (_state, message, _ctx, right) =>
      right({ ...message, operations: message.operations.map((each) => ({ ...each, client: -1 })) }),
    ),
  ],
  [
    'copies-whole',
    'sessions are not moved with their slot',
    storeWith('chunk', (_state, message, _ctx, right) => {
      const items = message.chunk.items.filter(({ kind }) => kind === 'key');
      right({ ...message, chunk: { ...message.chunk, items } });
    }),
  ],
  [
    'one-view-per-number',
    'a node mistakes the last holder of a slot for its owner',
    storeWith('config', (_state, message, _ctx, right) => {
      const { config } = message;
      const views = config.views.map((view, slot) =>
        slot === 0 ? { ...view, owner: view.holders.at(-1)! } : view,
      );
      right({ ...message, config: { ...config, views } });
    }),
  ],
  [
    'complete-means-held',
    'a change is complete as soon as it is decided',
    storeWith('report', (state, message, _, right) => {
      right(message);
      const { lead } = state;
      if (lead?.durable.config.complete === false)
        lead.durable = { ...lead.durable, config: { ...lead.durable.config, complete: true } };
    }),
  ],
  [
    'deleted-when-left',
    'a node does not find itself among the holders',
    storeWith('config', (state, message, _, right) => {
      const { config } = message;
      const views = config.views.map((view) => ({
        ...view,
        holders: view.holders.filter((id) => id !== state.id),
      }));
      right({ ...message, config: { ...config, views } });
    }),
  ],
];

describe('each rule', () => {
  test('is exercised by a membership change and a replaced owner, and holds', () => {
    const record = runOf(SMALL);
    expect(record.violations).toEqual([]);
    const informational = record.rules.filter((each) => each.checked > 0).map(({ rule }) => rule);
    expect(informational).toEqual(expect.arrayContaining([...RULES]));
  });

  test.each(BROKEN)('%s is violated if %s', (rule, _, models) => {
    const { violations } = runOf(SMALL, '1', models);
    expect(violations.map((each) => each.rule)).toContain(rule);
  });

  test('has a broken store that violates it', () => {
    expect(BROKEN.map(([rule]) => rule)).toEqual([...RULES]);
  });
});

// The bug zoo has the negative control.
test('a new holder gets no append before it has confirmed its copy', () => {
  const { record } = simulate(scenarioOf('../models/partitioning/append-before-copy.yaml'), models, {
    seed: '2174',
    // With this ring, db/2 gets back a slot that it once owned.
    addressSeed: '41',
  });
  expect(record.violations).toEqual([]);
});
