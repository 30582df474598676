/** The recorder stores operations as Jepsen does, orders them by real time, and includes them in the digest. */

import { describe, expect, test } from 'vitest';
import { createDigest } from '../../../src/kernel/digest.js';
import { OperationKinds } from '../../../src/model/operations.js';
import { createRecorder } from '../../../src/sim/workload/recorder.js';

function recorders() {
  const digest = createDigest();
  const positions = { next: 0 };
  const [a, b] = ['a', 'b'].map((name) => createRecorder(name, positions, digest, new OperationKinds()));
  return { a: a!, b: b!, digest };
}

describe('operations', () => {
  test('are open until they complete, and stay open if the outcome is info', () => {
    const { a, b } = recorders();
    const write = a.invoke(3, { f: 'write', key: 7, value: 1 }, 100, 90);
    const read = b.invoke(4, { f: 'read', key: 7 }, 110, 110);
    a.complete(write, 'info', null, 200, undefined, 'timeout');
    b.complete(read, 'ok', 1, 210, 'db/2', undefined);
    const shed = a.invoke(5, { f: 'read', key: 7 }, 220, 220);
    a.complete(shed, 'fail', null, 220, undefined, 'shed');
    a.invoke(6, { f: 'read', key: 7 }, 230, 230);
    expect(a.record().operations).toEqual([
      expect.objectContaining({
        id: 0,
        process: 3,
        f: 'write',
        key: 7,
        input: 1,
        output: null,
        outcome: 'info',
      }),
      expect.objectContaining({ id: 1, outcome: 'fail', output: null, start: 4, end: 5, error: 'shed' }),
      expect.objectContaining({ id: 2, outcome: 'info', end: Infinity, completedAt: undefined }),
    ]);
    expect(a.record().operations[0]).toMatchObject({
      start: 0,
      end: Infinity,
      intendedAt: 90,
      completedAt: 200,
    });
    expect(b.record()).toEqual({
      name: 'b',
      operations: [
        expect.objectContaining({
          id: 0,
          input: null,
          output: 1,
          outcome: 'ok',
          start: 1,
          end: 3,
          node: 'db/2',
        }),
      ],
    });
  });

  test('a failed or open operation has no output, whatever the reply contained', () => {
    const { a } = recorders();
    a.complete(a.invoke(0, { f: 'read' }, 1, 1), 'fail', 17, 2, 'db/1', undefined);
    expect(a.record().operations[0]!.output).toBeNull();
  });
});

test('every part of each request and response affects the digest', () => {
  const digestOf = (
    f: string,
    key: number,
    value: number,
    outcome: 'ok' | 'fail' | 'info',
    output: number,
    start = 1,
    end = 3,
  ) => {
    const { a, digest } = recorders();
    a.complete(a.invoke(0, { f, key, value }, start, 1), outcome, output, end, 'db/1', undefined);
    return digest.hex();
  };
  const all = [
    digestOf('write', 1, 1, 'ok', 1),
    digestOf('cas', 1, 1, 'ok', 1),
    digestOf('write', 2, 1, 'ok', 1),
    digestOf('write', 1, 2, 'ok', 1),
    digestOf('write', 1, 1, 'fail', 1),
    digestOf('write', 1, 1, 'info', 1),
    digestOf('write', 1, 1, 'ok', 2),
    digestOf('write', 1, 1, 'ok', 1, 2),
    digestOf('write', 1, 1, 'ok', 1, 1, 4),
  ];
  expect(new Set(all).size).toBe(all.length);
  expect(digestOf('write', 1, 1, 'ok', 1)).toBe(all[0]);
});
