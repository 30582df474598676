/** A store gives the same guarantees under faults whether it is called directly or through services. */
import { expect, test } from 'vitest';
import { effort } from '../../support/effort.js';
import { hunted } from '../../support/hunted.js';

const SEEDS = effort(10, 40);

test.each([
  ['consensus/raft-hunt.yaml', 'services/raft-hunt.yaml'],
  ['replication/leader-tokens-hunt.yaml', 'services/tokens-hunt.yaml'],
  ['replication/leaderless-hunt.yaml', 'services/quorums-hunt.yaml'],
])('%s and %s', (direct, through) => {
  for (const file of [direct, through]) {
    const { failures, unknown, checked: evaluated } = hunted(file, {}, SEEDS);
    expect({ file, failures, unknown }).toEqual({ file, failures: {}, unknown: [] });
    expect(evaluated.size).toBeGreaterThan(1);
  }
});

test('a violation that an unsafe service causes in a quorum store is detected', () => {
  const { failures } = hunted('services/quorums-hunt.yaml', { 'nodes.api.calls.db.retry': 'any' }, 100, {
    until: 'linearizable(app)',
  });
  expect(Object.keys(failures)).toEqual(['linearizable(app)']);
});
