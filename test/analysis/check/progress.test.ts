/** Progress: after the faults end, responses arrive at bounded intervals while requests are pending. */
import { describe, expect, test } from 'vitest';
import { evaluateProgress } from '../../../src/analysis/check/progress.js';
import type { FaultRecord } from '../../../src/analysis/run-record.js';
import type { ClientGroup } from '../../../src/sim/workload/client-group.js';
import { clientGroup, fault, record, scenario } from '../../support/runs.js';
import { type Brief, MS } from '../operations.js';

/** Evaluates the expectation on a run of one second. */
function evaluated(
  briefs: readonly Brief[],
  faults: readonly FaultRecord[] = [],
  group: Partial<ClientGroup> = {},
  within = 100,
) {
  const expectation = { kind: 'progress', text: '', client: 'app', within: within * MS } as const;
  const of = scenario([], { clients: [{ ...clientGroup('app'), ...group }] });
  return evaluateProgress(expectation, { scenario: of, record: record('1', briefs, { faults }) });
}

/** Builds one request every 10 ms from `from` to `to`. Requests within `stuck` end with `outcome`; others succeed. */
const requests = (
  from: number,
  to: number,
  stuck?: readonly [number, number],
  outcome: 'fail' | 'info' = 'info',
) =>
  Array.from({ length: (to - from) / 10 }, (_, i): Brief => {
    const at = from + 10 * i;
    const isStuck = stuck !== undefined && at >= stuck[0] && at < stuck[1];
    return isStuck ? { at, took: 50, outcome } : { at };
  });

const cut = (from: number, to: number, parts: Partial<FaultRecord> = {}): FaultRecord => ({
  ...fault(1),
  text: `cut at ${from} ms`,
  from: from * MS,
  to: to * MS,
  nodes: ['db/1'],
  ...parts,
});

describe('without faults', () => {
  test('a stall at the start of the run counts', () => {
    expect(evaluated(requests(0, 1000))).toMatchObject({ verdict: 'pass', value: MS, checked: 100 });
    expect(evaluated(requests(0, 1000, [0, 90])).verdict).toBe('pass');
    expect(evaluated(requests(0, 1000, [0, 150]))).toMatchObject({ verdict: 'fail', value: 151 * MS });
  });

  test('the longest stall determines the verdict', () => {
    expect(evaluated(requests(0, 1000, [400, 480])).verdict).toBe('pass');
    const stuck = evaluated(requests(0, 1000, [400, 600], 'fail'));
    expect(stuck).toMatchObject({ verdict: 'fail', value: 201 * MS, at: 500 * MS });
    expect(evaluated(requests(0, 1000, [600, 1000])).verdict).toBe('fail');
  });

  test('time without pending requests is not a stall', () => {
    expect(evaluated([...requests(0, 300), ...requests(700, 1000)]).verdict).toBe('pass');
    expect(evaluated(requests(0, 300)).verdict).toBe('pass');
  });

  test('nothing is checked if there are too few requests', () => {
    expect(evaluated([])).toMatchObject({ verdict: 'fail', checked: 0 });
    expect(evaluated(requests(0, 50))).toMatchObject({
      verdict: 'fail',
      checked: 0,
      reason: expect.stringMatching(/app .* 41\.0 ms.* 100 ms/),
    });
  });
});

describe('after faults', () => {
  test('stalls before the end of the last fault are ignored', () => {
    const faults = [cut(100, 300), cut(200, 500)];
    expect(evaluated(requests(0, 1000, [100, 560]), faults).verdict).toBe('pass');
    const slow = evaluated(requests(0, 1000, [100, 700]), faults);
    expect(slow).toMatchObject({ verdict: 'fail', value: 201 * MS, at: 600 * MS });
    expect(slow.reason).toMatch(
      /201 ms.* 0\.5 s to 0\.701 s.* 25 operations .*\(24 .* cut at 200 ms.* 0\.5 s.* 100 ms/,
    );
  });

  test('a fault that lasts until the end does not suspend the expectation', () => {
    const faults = [cut(100, 300), cut(200, 1000)];
    expect(evaluated(requests(0, 1000, [100, 350]), faults).verdict).toBe('pass');
    expect(evaluated(requests(0, 1000, [100, 500]), faults).verdict).toBe('fail');
  });

  test('a fault that affected no node is ignored', () => {
    expect(evaluated(requests(0, 1000, [400, 600]), [cut(650, 650, { nodes: [] })]).verdict).toBe('fail');
  });

  test('earlier requests may be lost, unless the client retries them', () => {
    const lost: Brief[] = [
      ...requests(0, 400),
      { at: 400, took: 500, outcome: 'info' },
      ...requests(900, 1000),
    ];
    const faults = [cut(300, 450)];
    expect(evaluated([...lost, { at: 890 }], faults).verdict).toBe('pass');
    expect(evaluated(lost, faults, { attempts: Infinity, timeout: 20 * MS })).toMatchObject({
      verdict: 'fail',
      value: 431 * MS,
    });
  });

  test('nothing is checked if too few requests follow the faults', () => {
    expect(evaluated(requests(0, 1000), [cut(100, 950)])).toMatchObject({ verdict: 'fail', checked: 0 });
    expect(evaluated(requests(0, 500), [cut(100, 450)])).toMatchObject({
      verdict: 'fail',
      checked: 0,
      reason: expect.stringMatching(/app sent requests .*\(0\.45 s\)/),
    });
  });
});

test('a slow sync that outlasts its fault is part of the fault', () => {
  const syncedAt = (ms: number) =>
    evaluated(requests(0, 1000, [100, 600]), [cut(100, 200, { syncedAt: ms * MS })]);
  expect(syncedAt(600).verdict).toBe('pass');
  expect(syncedAt(300).verdict).toBe('fail');
  expect(syncedAt(2000).checked).toBe(0);
});
