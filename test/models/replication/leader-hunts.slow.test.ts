/** Hunts leader-follower replication. Safe configurations pass on many seeds, and unsafe ones fail within as many seeds. */
import { describe, expect, test } from 'vitest';
import { covered, hunted, P } from './leader-chain-hunted.js';

const SEEDS = 300;
const TIMEOUT = 120_000;

describe('with fencing and enough copies the store is linearizable, and no acknowledged write is lost', () => {
  test.each([
    ['sync', {}],
    ['semi-sync, one follower of two', { [`${P}.replication`]: 'semi-sync' }],
    ['suspected by phi', { [`${P}.detector`]: 'phi', [`${P}.phiThreshold`]: '3' }],
  ])('%s', { timeout: TIMEOUT }, (_, settings) => {
    const { failures, unknown, checked: evaluated, missed } = covered('leader-hunt', settings, SEEDS);
    expect({ failures, unknown }).toEqual({ failures: {}, unknown: [] });
    expect([...evaluated]).toEqual(['invariant(db)', 'linearizable(app)']);
    expect(missed).toEqual([]);
  });
});

test('tokens keep all session guarantees over asynchronous followers', { timeout: TIMEOUT }, () => {
  const { failures, unknown, checked: evaluated, missed } = covered('leader-tokens-hunt', {}, SEEDS);
  expect({ failures, unknown, missed }).toEqual({ failures: {}, unknown: [], missed: [] });
  expect(evaluated.size).toBe(5);
});

describe('a violation is found', () => {
  test.each([
    ['without fencing', 'leader-hunt', { [`${P}.fencing`]: 'false' }, 'linearizable(app)'],
    ['with asynchronous replication', 'leader-hunt', { [`${P}.replication`]: 'async' }, 'linearizable(app)'],
    // A follower with a longer log must truncate it, which leaves too few copies of acknowledged writes.
    [
      'if followers are promoted in a fixed order',
      'leader-hunt',
      { [`${P}.promote`]: 'in-order' },
      'invariant(db): enough-copies',
    ],
    ['with reads anywhere', 'leader-hunt', { [`${P}.reads`]: 'any' }, 'linearizable(app)'],
    [
      'for a session without tokens',
      'leader-tokens-hunt',
      { [`${P}.reads`]: 'any' },
      'read-your-writes(app)',
    ],
    [
      'with semi-synchronous replication to one of four followers',
      'leader-hunt',
      { 'nodes.db.count': '5', [`${P}.replication`]: 'semi-sync' },
      'linearizable(app)',
    ],
  ])('%s', { timeout: TIMEOUT }, (_, file, settings, expectation) => {
    const { failures } = hunted(file, settings, SEEDS, expectation);
    expect(Object.keys(failures)).toContain(expectation);
  });
});
