/**
 * A store that deduplicates requests keeps its guarantees behind any number of services, whatever their policies are.
 *
 * `CASES=2000 npx vitest run --config test/vitest.config.ts test/sim/calls/stores-behind-services.slow.test.ts` is a long campaign.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { effort } from '../../support/effort.js';
import { type Settings, scenarioOf } from '../../support/small-scenario.js';
import { anyPolicy, behind, carefulPolicy, caseOf, chainOf, type Service } from './behind.js';

/** The number of cases per store. */
const CASES = Number(process.env.CASES ?? effort(10, 50));
const MS = 1_000_000;

async function holds(file: string, settings: Settings, policy: typeof anyPolicy) {
  const store = scenarioOf(file, settings);
  const property = fc.property(chainOf(policy), fc.nat(), (services, seed) => {
    const { failures, unknown } = caseOf(behind(store, services), seed);
    expect(failures.map(({ signature, explanation }) => `${signature}: ${explanation}`)).toEqual([]);
    expect(unknown).toBeUndefined();
  });
  await fc.assert(property, { numRuns: CASES, seed: 1 });
}

/** Returns the first failure found for a store behind one group of services. */
function firstFailure(file: string, service: Pick<Service, 'model' | 'policy'>, settings: Settings = {}) {
  const scenario = behind(scenarioOf(file, settings), [{ count: 2, ...service }]);
  for (let seed = 1; seed <= 100; seed++) {
    const [failure] = caseOf(scenario, seed).failures;
    if (failure !== undefined) return failure;
  }
  return undefined;
}

describe('behind any services', () => {
  test.each<readonly [string, Settings]>([
    ['consensus/raft-hunt.yaml', {}],
    ['consensus/raft-hunt.yaml', { 'nodes.db.params.reads': 'lease' }],
    ['replication/leader-hunt.yaml', {}],
    ['replication/leader-tokens-hunt.yaml', {}],
    ['replication/chain-hunt.yaml', {}],
    ['partitioning/sharded-hunt.yaml', {}],
    ['partitioning/sharded-hunt.yaml', { 'nodes.db.params.routing': 'redirect' }],
  ])('%s %o', (file, settings) => holds(file, settings, anyPolicy));
});

test('a store without deduplication is safe behind services that never retry a write', () =>
  holds('replication/leaderless-hunt.yaml', {}, carefulPolicy));

describe('a violation is detected', () => {
  const retrying = { timeout: 30 * MS, attempts: 5 };

  test('when the store does not deduplicate, and the write that was applied twice is named', () => {
    const failure = firstFailure('replication/leaderless-hunt.yaml', { model: 'passing', policy: retrying });
    expect(failure?.signature).toBe('linearizable(app)');
    expect(failure?.context).toMatch(
      /^The write of \d+ .*key \d .*app#\d+ .*twice.* retried.* db .*not deduplicate/,
    );
  });

  test('when each attempt is a separate operation', () => {
    const policy = { ...retrying, idempotencyKeys: false };
    expect(firstFailure('consensus/raft-hunt.yaml', { model: 'passing', policy })?.signature).toBe(
      'linearizable(app)',
    );
  });

  test('when a timeout is reported as a failure', () => {
    const policy = { timeout: 10 * MS };
    const once = { 'clients.app.attempts': '1' };
    const failure = firstFailure('consensus/raft-hunt.yaml', { model: 'careless', policy }, once);
    expect(failure?.signature).toBe('linearizable(app)');
  });
});
