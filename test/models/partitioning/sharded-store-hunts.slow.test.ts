/** The sharded store stays linearizable in hunts while slots move and nodes fail, with any number of copies. */
import { describe, expect, test } from 'vitest';
import { effort } from '../../support/effort.js';
import { hunted } from '../../support/hunted.js';
import { storeWith } from './sharded-store.js';

const FILE = 'partitioning/sharded-hunt.yaml';
const DB = 'nodes.db.params';
const SEEDS = 150;
const TIMEOUT = 120_000;
/** Conditions that a few hundred seeds do not always reach. */
const RARE = ['a chunk of an earlier attempt arrives late'];
/** With one copy, these conditions need a node that is receiving a copy at that moment. */
const WITH_COPIES = [
  'uncommitted operations are discarded',
  'a failed owner is replaced',
  'a failed replica is removed',
  'a new replica fails and blocks commits',
];

describe('the store is linearizable, and nothing committed is lost', () => {
  test.each([
    ['one replica, ring partitioner, forwarding', { [`${DB}.replicas`]: '1' }, WITH_COPIES],
    [
      'two replicas, modulo partitioner, redirects',
      { [`${DB}.partitioner`]: 'modulo', [`${DB}.routing`]: 'redirect' },
      [],
    ],
    [
      'three replicas, zero service time',
      { [`${DB}.replicas`]: '3', [`${DB}.service`]: '0s', [`${DB}.moveService`]: '0s' },
      ['a slot moves while a request for it is queued'],
    ],
  ])('%s', { timeout: TIMEOUT }, (_, settings, idle) => {
    const {
      failures,
      unknown,
      checked: evaluated,
      missed,
    } = hunted(FILE, settings, SEEDS, {
      seedsMin: effort(25, SEEDS),
      rare: [...RARE, ...idle],
    });
    expect({ failures, unknown }).toEqual({ failures: {}, unknown: [] });
    expect([...evaluated]).toEqual(['invariant(db)', 'linearizable(app)']);
    expect(missed).toEqual([]);
  });
});

describe('the linearizability check detects', () => {
  const until = 'linearizable(app)';
  const expectation = { expect: '["linearizable(app)"]' };

  test('writes that are left behind during a slot move', { timeout: TIMEOUT }, () => {
    const models = storeWith('appended', (state, message, _, right) => {
      const before = new Set(state.copy?.keys);
      right(message);
      for (const key of state.copy?.keys ?? []) if (!before.has(key)) state.copy!.keys.delete(key);
    });
    expect(Object.keys(hunted(FILE, expectation, SEEDS, { until, models }).failures)).toContain(until);
  });

  test('sessions that are left behind during a slot move', { timeout: TIMEOUT }, () => {
    const models = storeWith('chunk', (_state, message, _ctx, right) => {
      const items = message.chunk.items.filter(({ kind }) => kind === 'key');
      right({ ...message, chunk: { ...message.chunk, items } });
    });
    expect(Object.keys(hunted(FILE, expectation, SEEDS, { until, models }).failures)).toContain(until);
  });
});
