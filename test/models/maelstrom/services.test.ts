/** The rules are those of doc/services.md of jepsen-io/maelstrom. */
import { expect, test } from 'vitest';
import { services } from '../../../models/maelstrom/services/index.js';
import { createStreams } from '../../../src/kernel/random.js';

/** Returns a function that sends a body from a node, and returns the body of the response. */
function open(name: string) {
  const model = services.find((each) => each.name === `maelstrom/${name}`);
  const state = model.init();
  const random = createStreams('1').named(name);
  return (json, from = 0) => {
    const sent = [];
    model.on[json.type](
      state,
      { kind: json.type, json, from },
      { random, send: (_, message) => sent.push(message) },
    );
    return sent[0].json;
  };
}

const range = (length: number) => Array.from({ length }, (_, i) => i + 1);

test.each(['lin-kv', 'seq-kv'])('%s is a register for a single node', (name) => {
  const ask = open(name);
  expect(ask({ type: 'read', key: 1, msg_id: 4 })).toMatchObject({ type: 'error', code: 20, in_reply_to: 4 });
  expect(ask({ type: 'cas', key: 1, from: 0, to: 1 }).code).toBe(20);
  expect(ask({ type: 'cas', key: 1, from: 0, to: { a: 1, b: 2 }, create_if_not_exists: true }).type).toBe(
    'cas_ok',
  );
  expect(ask({ type: 'cas', key: 1, from: 0, to: 2 }).code).toBe(22);
  expect(ask({ type: 'cas', key: 1, from: { b: 2, a: 1 }, to: null }).type).toBe('cas_ok');
  expect(ask({ type: 'read', key: 1 })).toMatchObject({ type: 'read_ok', value: null });
  expect(ask({ type: 'read', key: '1' }).code).toBe(20);
});

/** What a second node reads after each write of the first. */
function readsOf(name: string): number[] {
  const ask = open(name);
  return range(100).map((value) => {
    ask({ type: 'write', key: 0, value });
    return ask({ type: 'read', key: 0 }, 1).value ?? 0;
  });
}

const isMonotonic = (values: number[]) => values.every((value, i) => value >= (values[i - 1] ?? 0));

test('lin-kv reads the latest value', () => {
  expect(readsOf('lin-kv')).toEqual(range(100));
});

test('seq-kv reads stale values, but never goes back', () => {
  expect(readsOf('seq-kv')).not.toEqual(range(100));
  expect(isMonotonic(readsOf('seq-kv'))).toBe(true);
});

test('a node that has changed seq-kv reads the latest values', () => {
  const ask = open('seq-kv');
  for (const value of range(50)) {
    ask({ type: 'write', key: 0, value });
    ask({ type: 'write', key: 1, value }, 1);
    expect(ask({ type: 'read', key: 0 }, 1).value).toBe(value);
  }
});

test('lww-kv goes back in time, and converges without writes', () => {
  expect(isMonotonic(readsOf('lww-kv'))).toBe(false);
  const ask = open('lww-kv');
  for (const value of range(10)) ask({ type: 'write', key: 0, value });
  const reads = range(300).map(() => ask({ type: 'read', key: 0 }).value);
  expect(new Set(reads.slice(-50)).size).toBe(1);
});

test('lin-tso counts up', () => {
  const ask = open('lin-tso');
  expect(range(3).map((from) => ask({ type: 'ts' }, from).ts)).toEqual([0, 1, 2]);
});
