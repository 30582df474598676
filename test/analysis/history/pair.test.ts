import { describe, expect, it } from 'vitest';
import type { HistoryEvent, Json } from '../../../src/analysis/history/history.js';
import { pairOperations } from '../../../src/analysis/history/pair.js';

type Line = readonly [HistoryEvent['type'], number | string, string, Json?];
const events = (...lines: Line[]): HistoryEvent[] =>
  lines.map(([type, process, f, value = null], index) => ({
    index,
    type,
    process,
    f,
    value,
    time: index * 10,
  }));
const plain = { keyed: false, failed: 'dropped' as const };

describe('pairing', () => {
  it('joins invocations and completions of each process', () => {
    const history = events(
      ['invoke', 0, 'write', 1],
      ['invoke', 1, 'read'],
      ['ok', 0, 'write', 1],
      ['ok', 1, 'read', 1],
    );
    const { operations, problems, counts } = pairOperations(history, plain);
    expect(problems).toEqual([]);
    expect(counts).toEqual({ ok: 2, fail: 0, info: 0, skippedEvents: 0 });
    expect(operations).toMatchObject([
      {
        id: 0,
        f: 'write',
        input: 1,
        output: 1,
        outcome: 'ok',
        start: 0,
        end: 2,
        invokedAt: 0,
        completedAt: 20,
      },
      { id: 1, f: 'read', input: 1, output: 1, outcome: 'ok', start: 1, end: 3 },
    ]);
  });

  it('keeps an operation open if it never completed', () => {
    const { operations, counts } = pairOperations(
      events(['invoke', 0, 'write', 1], ['info', 0, 'write', 1], ['invoke', 1, 'read']),
      plain,
    );
    expect(operations).toMatchObject([
      { outcome: 'info', end: Infinity, output: null, completedAt: 10 },
      { outcome: 'info', end: Infinity, completedAt: undefined },
    ]);
    expect(counts.info).toBe(2);
  });

  it('drops failed operations, or keeps them as observed failures', () => {
    const history = events(['invoke', 0, 'cas', [1, 2]], ['fail', 0, 'cas', [1, 2]]);
    expect(pairOperations(history, plain)).toMatchObject({ operations: [], counts: { fail: 1 } });
    expect(pairOperations(history, { ...plain, failed: 'observed' }).operations).toMatchObject([
      { outcome: 'fail', end: 1 },
    ]);
  });

  it('treats a completion without an invocation as both, at its own position', () => {
    expect(pairOperations(events(['ok', 0, 'write', 3]), plain).operations).toMatchObject([
      { start: 0, end: 0, input: 3 },
    ]);
  });

  it('skips the nemesis, and keeps clients with names', () => {
    const history = events(
      ['info', 'nemesis', 'start'],
      ['info', 'nemesis', 'start'],
      ['invoke', 'app/1', 'read'],
      ['ok', 'app/1', 'read', 2],
    );
    expect(pairOperations(history, plain)).toMatchObject({
      operations: [{ process: 'app/1' }],
      counts: { skippedEvents: 2 },
    });
  });

  it('rejects a completion of a different operation', () => {
    const { problems } = pairOperations(events(['invoke', 0, 'read'], ['ok', 0, 'write', 1]), plain);
    expect(problems).toMatchObject([{ index: 1, received: 'a completion of write' }]);
  });

  it('takes keys from values or from a separate field', () => {
    const keyed = { keyed: true, failed: 'dropped' as const };
    const pairs = events(
      ['invoke', 0, 'get', ['x', null]],
      ['ok', 0, 'get', ['x', 'v']],
      ['invoke', 1, 'get', ['y']],
    );
    expect(pairOperations(pairs, keyed).operations).toMatchObject([
      { key: 'x', output: 'v' },
      { key: 'y', input: null },
    ]);
    const fields = pairs.map((event) => ({
      ...event,
      value: event.type === 'ok' ? 'v' : null,
      extra: { key: 'z' },
    }));
    expect(pairOperations(fields, keyed).operations).toMatchObject([{ key: 'z', output: 'v' }, { key: 'z' }]);
    expect(pairOperations(events(['invoke', 0, 'get', 'x']), keyed).problems).toMatchObject([{ index: 0 }]);
  });
});

describe('imperfectly recorded responses', () => {
  const paired = (...lines: Line[]) => {
    const { operations, problems, notes, beginsInTheMiddle } = pairOperations(events(...lines), plain);
    const rows = operations.map(({ f, output, outcome, start, end }) => [f, output, outcome, start, end]);
    return { rows, problems, notes: notes.join('; '), beginsInTheMiddle };
  };

  it('a late response completes the operation marked info, whatever its process did since', () => {
    const { rows, notes } = paired(
      ['invoke', 0, 'write', 1],
      ['info', 0, 'write', 1],
      ['invoke', 0, 'read'],
      ['ok', 0, 'write', 1],
      ['ok', 0, 'read', 7],
    );
    expect(rows).toEqual([
      ['write', 1, 'ok', 0, 3],
      ['read', 7, 'ok', 2, 4],
    ]);
    expect(notes).toMatch(/continued after an info.*1 operation completed after an info/);
  });

  it('a duplicate response counts once, even while the next operation is open', () => {
    const { rows, notes } = paired(
      ['invoke', 0, 'write', 1],
      ['ok', 0, 'write', 1],
      ['invoke', 0, 'write', 2],
      ['ok', 0, 'write', 1],
      ['ok', 0, 'write', 2],
    );
    expect(rows).toEqual([
      ['write', 1, 'ok', 0, 1],
      ['write', 2, 'ok', 2, 4],
    ]);
    expect(notes).toMatch(/repeats an earlier completion.*event 3, process 0/);
  });

  it('an operation without an invocation starts right after the previous one of its process', () => {
    const { rows, notes, beginsInTheMiddle } = paired(
      ['ok', 1, 'read', 5],
      ['invoke', 0, 'write', 1],
      ['ok', 0, 'write', 1],
      ['ok', 1, 'write', 2],
    );
    expect(rows).toEqual([
      ['read', 5, 'ok', 0, 0],
      ['write', 2, 'ok', 0.5, 3],
      ['write', 1, 'ok', 1, 2],
    ]);
    expect(notes).toContain('2 completions have no invocation in the file');
    expect(beginsInTheMiddle).toBe(true);
    expect(paired(['invoke', 0, 'read'], ['ok', 0, 'read', 5]).beginsInTheMiddle).toBe(false);
  });

  it('a response to a different request is reported', () => {
    const { rows, notes } = paired(['invoke', 0, 'write', 1], ['ok', 0, 'write', 'OK']);
    expect(rows).toEqual([['write', 'OK', 'ok', 0, 1]]);
    expect(notes).toContain('invoked write 1, completed write "OK"');
  });

  it('clients that share a process are distinguished by their requests', () => {
    const { rows, notes } = paired(
      ['invoke', 0, 'write', 1],
      ['invoke', 0, 'write', 2],
      ['ok', 0, 'write', 2],
      ['ok', 0, 'write', 1],
    );
    expect(rows).toEqual([
      ['write', 1, 'ok', 0, 3],
      ['write', 2, 'ok', 1, 2],
    ]);
    expect(notes).toContain('Give each concurrent client its own process');
    // The responses cannot be matched to the clients, so either operation may have begun first.
    const reads = paired(
      ['invoke', 0, 'read'],
      ['invoke', 0, 'read'],
      ['ok', 0, 'read', 1],
      ['ok', 0, 'read', 2],
    );
    expect(reads.rows.map(([, , , start]) => start)).toEqual([0, 0]);
  });

  it('an invocation that was written twice counts once', () => {
    const [one, other] = events(['invoke', 0, 'write', 1], ['ok', 0, 'write', 1]);
    const twice = [
      { ...one!, time: 5 },
      { ...one!, index: 1, time: 5 },
      { ...other!, index: 2 },
    ];
    const { operations, notes } = pairOperations(twice, plain);
    expect(operations).toHaveLength(1);
    expect(notes.join()).toContain('repeats an invocation');
  });
});
