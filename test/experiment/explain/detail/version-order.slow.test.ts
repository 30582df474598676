/** In simulated runs, models report their version order. Explanations use it to name the node, staleness and fault. */
import { describe, expect, test } from 'vitest';
import { checkSequential } from '../../../../src/analysis/check/sequential.js';
import { loadScenario, matchers, runScenario } from '../../../../src/host/testing/index.js';

expect.extend(matchers);

const stale = runScenario(loadScenario('scenarios/replication/leader-stale-reads.yaml'));
const raft = runScenario(loadScenario('scenarios/consensus/raft-leader-partition.yaml'));
const messageOf = (assertion: () => void): string => {
  try {
    assertion();
  } catch (error) {
    return (error as Error).message.replace(/\s+/g, ' ');
  }
  return 'it holds';
};

describe('reads from any follower', () => {
  test('are stale, and the staleness, the responding node and its faults are reported', () => {
    const message = messageOf(() => expect(stale).toSatisfy('staleness(app) < 10ms'));
    expect(message).toMatch(/stale by [\d.]+ m?s \(\d+ versions?\).* db\/1, cut off .*5 s\./);
    expect(stale).toSatisfy('staleness(app) < 2s');
    expect(stale).not.toSatisfy('staleness(app) <= 1 version');
    expect(stale).toSatisfy('staleness(app) < 1000 versions');
  });

  test('are not causal, and other expectations report their staleness', () => {
    expect(stale).not.toSatisfy('causal(app)');
    expect(messageOf(() => expect(stale).toSatisfy('monotonic-reads(app)'))).toMatch(
      /was stale by .* served by db/,
    );
  });
});

describe('Raft', () => {
  test('is sequential, causal, never stale, and loses nothing', () => {
    for (const expectation of ['sequential', 'causal', 'no-lost-updates', 'staleness <= 0 versions'])
      expect(raft).toSatisfy(expectation);
  });

  test('an altered response is detected', () => {
    const operations = raft.record.clients[0]!.operations;
    const at = operations.findLastIndex(
      ({ f, outcome, output }) => f === 'read' && outcome === 'ok' && output !== null,
    );
    const changed = operations.map((each, i) => (i === at ? { ...each, output: null } : each));
    expect(checkSequential(changed, { object: 'cas-register' }).verdict).toBe('fail');
  });

  test('the version order is recorded only if an expectation needs it, and does not affect the run', () => {
    const unchecked = runScenario({ ...raft, scenario: { ...raft.scenario, expect: [] } });
    expect(raft.record.orders.map(({ group }) => group)).toEqual(['db']);
    expect(unchecked.record.orders).toEqual([]);
    expect(unchecked.record.digest).toBe(raft.record.digest);
  });
});
