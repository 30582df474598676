/** The context of a failure. Stale reads are proved from the history, and node states are read from series and faults. */
import { describe, expect, test } from 'vitest';
import type { Json, Operation } from '../../../../src/analysis/history/history.js';
import { circumstances } from '../../../../src/experiment/explain/detail/circumstances.js';
import { explainStaleRead, findStaleRead } from '../../../../src/experiment/explain/detail/stale-read.js';
import type { Owned } from '../../../../src/experiment/run/job.js';
import { MS, operation } from '../../../analysis/operations.js';
import { fault } from '../../../support/runs.js';

interface Step {
  readonly f: string;
  readonly at: number;
  readonly took?: number;
  readonly input?: Json;
  readonly output?: Json;
  readonly outcome?: 'ok' | 'info' | 'fail';
  readonly key?: string;
}

/** Builds a history whose event positions follow the times of the steps. */
function history(...steps: Step[]): readonly Operation[] {
  return steps.map((step, id) => {
    const took = step.took ?? 1;
    const start = step.at * 1000;
    const end = (step.at + took) * 1000 + 1;
    const { f, at, outcome = 'ok' } = step;
    const plain = operation({ f, at, took, outcome }, id);
    const positions = { start, end: outcome === 'info' ? Infinity : end };
    const values = { key: step.key ?? 'x', input: step.input ?? null, output: step.output ?? null };
    return { ...plain, ...positions, ...values, process: id };
  });
}
function stale(...steps: Step[]) {
  const operations = history(...steps);
  const suspects = operations.map((each): Owned => ({ client: 'app', operation: each }));
  return findStaleRead({ clients: [{ name: 'app', operations }] }, suspects);
}

describe('a stale read', () => {
  test('returned a value that was overwritten before the read began', () => {
    const found = stale(
      { f: 'write', at: 0, input: 471 },
      { f: 'write', at: 10, input: 502 },
      { f: 'write', at: 20, input: 503 },
      { f: 'read', at: 67, output: 471 },
    );
    expect(found!.staleBy).toBe(56 * MS);
    expect(found).toMatchObject({ read: { operation: { id: 3 } }, overwrittenBy: { operation: { id: 1 } } });
    expect(explainStaleRead(found!)).toMatch(
      /^app#3 read 471 .*"x".* 0\.067 s, 56\.0 ms .*app#1 .*write of 502/,
    );
  });

  test('may have missed a compare-and-swap, or all writes', () => {
    const swapped = stale(
      { f: 'write', at: 0, input: 1 },
      { f: 'cas', at: 10, input: [1, 2] },
      { f: 'read', at: 20, output: 1 },
    );
    expect(swapped!.overwrittenBy.operation.id).toBe(1);
    const nothing = stale({ f: 'write', at: 0, input: 1 }, { f: 'read', at: 20 });
    expect(nothing).toMatchObject({
      read: { operation: { id: 1 } },
      overwrittenBy: { operation: { id: 0 } },
    });
    expect(explainStaleRead(nothing!)).toContain('app#1 read nothing');
  });

  test('was overwritten by an unacknowledged write that another client had already read', () => {
    const found = stale(
      { f: 'write', at: 0, input: 1 },
      { f: 'write', at: 10, input: 2, outcome: 'info' },
      { f: 'read', at: 20, output: 2 },
      { f: 'read', at: 31, output: 1 },
    );
    expect(found).toMatchObject({
      read: { operation: { id: 3 } },
      overwrittenBy: { operation: { id: 1 } },
      reportedBy: { operation: { id: 2 } },
      staleBy: 10 * MS,
    });
    expect(explainStaleRead(found!)).toContain('app#2 had read 2');
  });

  test('returned an unacknowledged write that another client had read before it was overwritten', () => {
    const found = stale(
      { f: 'write', at: 0, input: 1, outcome: 'info' },
      { f: 'read', at: 5, output: 1 },
      { f: 'write', at: 10, input: 2 },
      { f: 'read', at: 20, output: 1 },
    );
    expect(found!.staleBy).toBe(9 * MS);
  });

  test('negative control: is not reported if some order explains the read', () => {
    const write = (at: number, input: number, parts: Partial<Step> = {}): Step => ({
      f: 'write',
      at,
      input,
      ...parts,
    });
    const read = (at: number, output: number, parts: Partial<Step> = {}): Step => ({
      f: 'read',
      at,
      output,
      ...parts,
    });
    // The overwrite was not yet acknowledged when the read began.
    expect(stale(write(0, 1), write(10, 2, { took: 20 }), read(20, 1))).toBeUndefined();
    expect(stale(write(0, 1), write(10, 2, { outcome: 'info' }), read(20, 1))).toBeUndefined();
    expect(stale(write(0, 1), write(10, 2, { outcome: 'fail' }), read(20, 1))).toBeUndefined();
    // The two writes overlap: either may have come last.
    expect(stale(write(0, 1, { took: 15 }), write(10, 2), read(20, 1))).toBeUndefined();
    // The overwrite was observed too late, or the observed value may come from another write.
    expect(stale(write(0, 1), write(10, 2, { outcome: 'info' }), read(20, 1), read(22, 2))).toBeUndefined();
    expect(
      stale(write(0, 1), write(3, 2, { took: 9, outcome: 'info' }), read(5, 2), read(20, 1)),
    ).toBeDefined();
    expect(
      stale(write(-9, 2), read(-5, 2), write(0, 1), write(10, 2, { outcome: 'info' }), read(20, 1)),
    ).toBeUndefined();
    // An unacknowledged write may take effect at any time.
    expect(stale(write(0, 1, { outcome: 'info' }), write(10, 2), read(20, 1))).toBeUndefined();
    // A read of another key, a read of the latest value, and a read without a response.
    expect(stale(write(0, 1), write(10, 2, { key: 'y' }), read(20, 1))).toBeUndefined();
    expect(stale(write(0, 1), write(10, 2), read(20, 2))).toBeUndefined();
    expect(stale(write(0, 1), write(10, 2), read(20, 1, { outcome: 'info' }))).toBeUndefined();
    // The same value was written twice, so the read could have seen either write.
    expect(stale(write(0, 1), write(10, 2), write(12, 1), read(20, 1))).toBeUndefined();
    // A value that was never written is a different anomaly from staleness.
    expect(stale(write(0, 1), read(20, 99))).toBeUndefined();
  });
});

describe('the circumstances of a failure', () => {
  const point = (node: string, series: string, at: number, value: string | number) => ({
    node,
    series,
    at: at * MS,
    value,
  });
  const series = [
    point('db/1', 'role', 0, 'follower'),
    point('db/1', 'role', 100, 'leader'),
    point('db/1', 'term', 100, 1),
    point('db/2', 'role', 300, 'leader'),
    point('db/2', 'term', 300, 2),
  ];
  const partition = fault(9, {
    text: 'partition isolate(leader(db)) at 200ms for 200ms',
    from: 200 * MS,
    to: 400 * MS,
  });

  test('are the state of the responding node, the leader, and the active faults', () => {
    expect(circumstances({ series, faults: [partition] }, 350 * MS, 'db/1')).toBe(
      'At 0.35 s db/1 had role leader and term 1. ' +
        'db/1 was leader (since 0.1 s), db/2 was leader (since 0.3 s). ' +
        'Active faults: partition isolate(leader(db)) at 200ms for 200ms (hit db/1).',
    );
  });

  test('omit a gauge of a node without a role, unless it has changed', () => {
    const point = (at: number, value: number) => ({ at, node: 'lb/1', series: 'servers in rotation', value });
    const describeAt = (at: number) =>
      circumstances({ series: [point(0, 3), point(200 * MS, 2)], faults: [] }, at * MS, 'lb/1');
    expect(describeAt(100)).toBe('');
    expect(describeAt(300)).toContain('the value 2 for "servers in rotation"');
  });

  test('describe times before and after a fault', () => {
    const describeAt = (at: number) => circumstances({ series, faults: [partition] }, at * MS, 'db/1');
    expect(describeAt(50)).toMatch(/^At 0\.05 s db\/1 .*follower\. No node .*leader.* No fault .*yet\.$/);
    expect(describeAt(500)).toMatch(
      /No fault was active.* partition isolate.*\(hit db\/1\).* ended at 0\.4 s/,
    );
  });

  test('include a fault that ended during the operation', () => {
    const startingAt = (since: number) =>
      circumstances({ series: [], faults: [partition] }, 500 * MS, 'db/1', since * MS);
    expect(startingAt(390)).toMatch(/^Faults during the operation: partition isolate/);
    expect(startingAt(100)).toMatch(/^Faults during the operation: partition isolate/);
    expect(startingAt(410)).toMatch(/^No fault was active/);
  });

  test('include the lasting effects of faults that have ended', () => {
    const set = (ahead: number, at: number, gain = 0) =>
      fault(1, {
        text: `clock db/2 at ${at}ms`,
        kind: 'clock',
        nodes: ['db/2'],
        from: at * MS,
        to: at * MS,
        left: { clocks: [{ node: 'db/2', ahead, gain }] },
      });
    const describeAt = (...faults: ReturnType<typeof fault>[]) =>
      circumstances({ series: [], faults }, 500 * MS, 'db/1');
    expect(describeAt(set(-3000 * MS, 100))).toMatch(/clock of db\/2 .* 3\.00 s behind.* injected at 0\.1 s/);
    // Drift persists, but a clock that was reset is correct again.
    expect(describeAt(set(0, 100, 0.5))).toMatch(/clock of db\/2 .* 200 ms ahead/);
    expect(describeAt(set(-3000 * MS, 100), set(0, 200))).toMatch(/^No fault was active.* clock/);
    const crash = fault(1, {
      kind: 'crash',
      from: 50 * MS,
      to: 60 * MS,
      left: { records: [{ node: 'db/1', lost: 2 }] },
    });
    expect(describeAt(crash)).toMatch(/^2 unsynced writes of db\/1 .*lost .* 0\.05 s/);
    const request = fault(1, {
      kind: 'request',
      text: 'request db/1 (remove)',
      from: 0,
      to: 0,
      doneAt: 70 * MS,
    });
    expect(describeAt(request)).toMatch(/"request db\/1 \(remove\)" .*carried out at 0\.07 s/);
    expect(describeAt({ ...request, doneAt: 700 * MS })).not.toContain('carried out');
  });

  test('omit faults that had not started when the run stopped, or that found no target', () => {
    const later = fault(0, { from: 8000 * MS, to: 8000 * MS, nodes: [], notReached: true });
    const withoutTarget = fault(0, { from: 300 * MS, to: 300 * MS, nodes: [] });
    expect(circumstances({ series: [], faults: [later, withoutTarget] }, 300 * MS, 'db/1')).toBe(
      'No fault had been injected yet.',
    );
  });

  test('name only a few of thousands of nodes, the relevant ones first', () => {
    const nodes = Array.from({ length: 5000 }, (_, i) => `peer/${i}`);
    const text = circumstances({ series: [], faults: [{ ...partition, nodes }] }, 300 * MS, 'peer/4321');
    expect(text).toContain('(hit peer/4321, peer/0, peer/1, peer/2 and 4,996 more)');
  });

  test('are empty if nothing is known', () => {
    expect(circumstances({ series: [], faults: [] }, 0, 'db/1')).toBe('');
  });
});
