/** Tests the rules of Multi-Paxos one message at a time. Section numbers refer to Paxos Made Simple. */
import { expect, test } from 'vitest';
import type { State } from '../../../models/consensus/paxos/types.js';
import { paxos } from '../../../models/consensus/paxos.js';
import { scripted } from './scripted.js';

const A = 0;
const B = 1;
const C = 2;

function ledByA() {
  const cluster = scripted<State>(paxos);
  cluster.fire(A, 'timeout');
  cluster.exchange(A, B, C);
  return cluster;
}

test('a new leader proposes the reported commands, and fills the gaps with no-ops (§3)', () => {
  const { write, lose, deliver, fire, exchange, state } = ledByA();
  write(A, 'a');
  lose();
  write(A, 'b');
  deliver(A, B);
  lose();
  fire(C, 'timeout');
  exchange(B, C);
  expect(state(C).decided).toMatchObject([{ kind: 'noop' }, { value: 'b' }]);
});

test('of two votes for a slot, the one with the higher ballot is proposed (§2.2)', () => {
  const { write, lose, fire, exchange, restart, state } = ledByA();
  write(A, 'a');
  lose();
  restart(A);
  fire(B, 'timeout');
  exchange(B, C);
  write(B, 'b');
  lose();
  fire(A, 'timeout');
  exchange(A, B);
  expect(state(A).decided).toMatchObject([{ value: 'b' }]);
});

test('an acceptor keeps its promise and its votes across a restart (§2.5)', () => {
  const { write, exchange, restart, state } = ledByA();
  write(A, 'a');
  exchange(A, B);
  restart(B);
  expect(state(B)).toMatchObject({ promised: 1, votes: [{ ballot: 1, command: { value: 'a' } }] });
});

test('a proposer uses no ballot twice, even after a restart (§2.5)', () => {
  const { restart, fire, state } = ledByA();
  restart(A);
  fire(A, 'timeout');
  expect(state(A).ballot).toBe(4);
});

test('a leader whose own acceptor has promised a higher ballot starts a new one, if no other leader appears', () => {
  const { fire, deliver, lose, write, exchange, acknowledged } = ledByA();
  fire(B, 'timeout');
  deliver(B, A);
  lose();
  fire(A, 'timeout');
  exchange(A, C);
  write(A, 'a');
  exchange(A, C);
  expect(acknowledged).toEqual(['a']);
});

test('a duplicated response is not a second vote', () => {
  const { fire, exchange, write, deliver, hold, acknowledged } = scripted(paxos, 'none', 5);
  fire(A, 'timeout');
  exchange(A, B, C);
  write(A, 'a');
  deliver(A, B);
  const accepted = hold(B, A);
  accepted();
  accepted();
  expect(acknowledged).toEqual([]);
  exchange(A, C);
  expect(acknowledged).toEqual(['a']);
});

test('the leader repeats a lost proposal, and a follower fetches a decision that it missed (§2.3)', () => {
  const { write, lose, fire, exchange, state } = ledByA();
  write(A, 'a');
  lose();
  fire(A, 'tick');
  exchange(A, B);
  lose();
  fire(A, 'tick');
  exchange(A, C);
  expect(state(C)).toMatchObject({ votes: [], decided: [{ value: 'a' }] });
});

test('a retry that fills a second slot takes effect once', () => {
  const { write, exchange, state, acknowledged } = ledByA();
  write(A, 'a', 'append');
  write(A, 'a', 'append');
  exchange(A, B);
  expect(acknowledged).toEqual(['a', 'a']);
  expect(paxos.contents!(state(A))).toEqual([['x', ['a']]]);
});
