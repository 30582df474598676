/** The rules of PBFT, message by message. Section numbers refer to Castro and Liskov, OSDI 1999. */
import { expect, test } from 'vitest';
import { quorumOf, type State, toleratedOf } from '../../../models/consensus/pbft/types.js';
import { pbft } from '../../../models/consensus/pbft.js';
import { scripted } from './scripted.js';

const [A, B, C, D] = [0, 1, 2, 3];

function cluster() {
  const nodes = scripted<State>(pbft, 'none', 4);
  return {
    ...nodes,
    executed: (node: number) =>
      nodes.state(node).decided.map((each) => (each.kind === 'noop' ? null : each.value)),
    /** B and C wait in vain for the write of z, and begin view 1 with D. */
    replacePrimary() {
      nodes.lose();
      for (const node of [B, C]) {
        nodes.write(node, 'z');
        nodes.fire(node, 'timeout');
      }
      nodes.exchange(B, C, D);
    },
  };
}

test('§3: two quorums share an honest node, and the honest nodes form a quorum', () => {
  for (let nodes = 1; nodes <= 20; nodes++) {
    expect(2 * quorumOf(nodes) - nodes).toBeGreaterThan(toleratedOf(nodes));
    expect(quorumOf(nodes)).toBeLessThanOrEqual(nodes - toleratedOf(nodes));
  }
});

test('§4.2: three of four nodes execute a request, and two do not', () => {
  const { write, exchange, executed } = cluster();
  write(A, 'a');
  exchange(A, B);
  expect([A, B].map(executed)).toEqual([[], []]);
  exchange(A, B, C);
  expect([A, B, C, D].map(executed)).toEqual([['a'], ['a'], ['a'], []]);
});

test('§4.3: the primary stops at the high-water mark until a checkpoint is stable', () => {
  const { write, exchange, executed, state } = cluster();
  for (const value of 'abcde') write(A, value);
  expect(state(A).assigned).toBe(4);
  exchange(A, B, C, D);
  expect(executed(A)).toEqual([...'abcde']);
  expect([...state(A).log.keys()]).toEqual([5]);
});

test('§4.4: a new view keeps a prepared request in its slot, and fills a gap with a no-op', () => {
  const { write, lose, deliver, replacePrimary, executed } = cluster();
  write(A, 'a');
  lose();
  write(A, 'b');
  deliver(A, B);
  deliver(A, C);
  deliver(B, C);
  replacePrimary();
  expect(executed(D)).toEqual([null, 'b', 'z']);
});

test('§4.4: a new view begins after the latest stable checkpoint', () => {
  const { write, exchange, fire, replacePrimary, executed, state } = cluster();
  for (const value of 'ab') write(A, value);
  exchange(A, B, C);
  replacePrimary();
  expect(state(D).stable.slot).toBe(2);
  fire(D, 'tick');
  exchange(B, C, D);
  expect(executed(D)).toEqual([...'abz']);
});

test('§4.5.2: one node cannot force a view change, and does not run ahead', () => {
  const { write, fire, exchange, state } = cluster();
  write(B, 'a');
  fire(B, 'timeout');
  exchange(A, B, C, D);
  expect([A, B, C, D].map((node) => state(node).view)).toEqual([0, 1, 0, 0]);
  expect(state(B).isTimerSet).toBe(false);
});
