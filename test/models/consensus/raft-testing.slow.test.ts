/** Tests that the chaos scenario covers Raft's coverage conditions, and that Raft's declared assumptions are tight. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { raft } from '../../../models/consensus/raft.js';
import { admin } from '../../../models/kit/raft/testing.js';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { type AnyModel, conditionsOf } from '../../../src/model/model.js';
import { chaosRecord } from './raft-chaos.js';
import { adminRequest, app, defaults, models, node, raftGroup, S, scenario } from './raft-scenarios.js';

describe('conditions', () => {
  const everything = conditionsOf(raft, { ...defaults, reads: 'lease' });
  const reachedBy = (records: readonly { condition: string; times: number }[]) =>
    new Set(records.filter(({ times }) => times > 0).map(({ condition }) => condition));

  test('are all reached by a few runs of chaos', () => {
    // Consecutive seeds use lease reads, log reads and ReadIndex reads.
    const reached = reachedBy([1, 2, 3, 4, 5, 6].flatMap((seed) => chaosRecord(seed).conditions));
    expect(everything.filter((condition) => !reached.has(condition))).toEqual([]);
  });

  test('record which faults were active when they were reached', () => {
    const conditions = [1, 2, 3].flatMap((seed) => chaosRecord(seed).conditions);
    const during = (condition: string) =>
      conditions.flatMap((each) => (each.condition === condition ? each.during : []));
    expect(during('a leader is elected')).toEqual(expect.arrayContaining(['crash', 'partition']));
    expect(during('a membership change is joint')).toContain('partition');
  });

  test('are not reached without faults, except for the first election', () => {
    const calm = scenario({ duration: 10 * S, nodes: [raftGroup(3)], clients: [app()] });
    const { conditions } = simulate(calm, models(), { seed: '1' }).record;
    expect([...reachedBy(conditions)]).toEqual(['a leader is elected']);
    expect(conditions.length).toBeGreaterThan(15); // unreached conditions are listed with a count of 0
  });

  test('include only those that are reachable', () => {
    const without = (settings: object) => {
      const left = conditionsOf(raft, { ...defaults, reads: 'lease', ...settings });
      return everything.filter((condition) => !left.includes(condition));
    };
    expect(without({})).toEqual([]);
    expect(without({ preVote: false })).toEqual(['a pre-vote is refused']);
    expect(without({ reads: 'read-index' })).toEqual(['a read is served under a lease']);
    expect(without({ reads: 'log' })).toContain('a read waits for a round of heartbeats');
    expect(without({ snapshotEvery: 0 })).toContain('a snapshot is installed');
    expect(new Set(everything).size).toBe(everything.length);
  });
});

const raftAssumes = (settings: Readonly<Record<string, unknown>>) => (raft as AnyModel).assumes!(settings);

describe('assumptions', () => {
  test('bound clock drift only for lease reads', () => {
    const bound = (reads: string) => raftAssumes({ ...defaults, reads }).clockDriftMax;
    expect(bound('lease')).toBe(defaults.driftBound);
    expect(['log', 'read-index', 'stale'].map(bound)).toEqual([undefined, undefined, undefined]);
  });

  // Dissertation §6.4.1, worst case: the leader is partitioned and its clock is slow, while all other clocks are fast.
  test('are tight: lease reads are linearizable within the drift bound, but not at twice the bound', () => {
    const file = 'test/scenarios/consensus/raft-lease-clock-bound.yaml';
    const text = readFileSync(file, 'utf8');
    const signatures = (drift: number) => {
      const drifting = text.replaceAll('1.9%', `${drift}%`).replace('duration: 31s', 'duration: 17s');
      const parsed = parseScenario(drifting, { file, models: models() });
      if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
      const [group] = parsed.scenario.nodes;
      const { failures, unknown } = runCase(parsed.scenario, models());
      expect(unknown).toBeUndefined();
      return {
        bound: raftAssumes(group!.params).clockDriftMax,
        failed: failures.map((each) => each.signature),
      };
    };
    expect(signatures(1.9)).toEqual({ bound: 0.02, failed: [] });
    expect(signatures(4)).toEqual({ bound: 0.02, failed: ['linearizable(app)'] });
  });
});

test('an administrator sends only requests that Raft supports', () => {
  expect(admin.map(({ of }) => of)).toEqual(['leader', 'leader', 'leader']);
  const requests = admin.map(({ f, nodesMin }, i) =>
    adminRequest((2 + 2 * i) * S, f, nodesMin === undefined ? undefined : node(nodesMin)),
  );
  const alone = scenario({ duration: 10 * S, nodes: [raftGroup(3)], clients: [app()], faults: requests });
  const { record } = simulate(alone, models(), { seed: '1' });
  expect(record.faults.map(({ affected }) => affected)).toEqual([1, 1, 1]);
  expect(record.violations).toEqual([]);
  const last = record.clients[0]!.operations.filter(({ outcome }) => outcome === 'ok').at(-1)!;
  expect(last.completedAt).toBeGreaterThan(9 * S); // the one remaining member keeps serving
});
