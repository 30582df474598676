/**
 * Tests the rules of ZAB one message at a time. Phases refer to the paper of 2011. Each test that ends with `agreed`
 * violates agreement under one of the mutants in `test/zoo/catalogue/zab.yaml`, in the same order.
 */
import { expect, test } from 'vitest';
import type { State } from '../../../models/consensus/zab/types.js';
import { zab } from '../../../models/consensus/zab.js';
import { scripted } from './scripted.js';

const A = 0;
const B = 1;
const C = 2;

function cluster(count = 3) {
  const script = scripted<State>(zab, 'none', count);
  const { lose, fire, deliver, exchange, write, state, violations } = script;
  return {
    ...script,
    /** Establishes a leader with one follower. Earlier messages are lost. */
    elect(leader: number, follower: number) {
      lose();
      fire(leader, 'timeout');
      exchange(leader, follower);
    },
    /** Like `elect`, but stops when `newLeader` is in flight. */
    discover(leader: number, follower: number) {
      lose();
      fire(leader, 'timeout');
      for (let roundTrips = 0; roundTrips < 2; roundTrips++) {
        deliver(leader, follower);
        deliver(follower, leader);
      }
    },
    replicate(leader: number, follower: number, value: string) {
      write(leader, value);
      exchange(leader, follower);
    },
    /** The first heartbeat makes the follower synchronise, and the second makes it commit. */
    rejoin(leader: number, follower: number) {
      lose();
      for (let heartbeats = 0; heartbeats < 2; heartbeats++) {
        fire(leader, 'tick');
        exchange(leader, follower);
      }
    },
    /** Expects that no two nodes have disagreed, and that this node has decided these values. */
    agreed(node: number, ...values: string[]) {
      expect(violations).toEqual([]);
      expect(state(node).decided).toMatchObject(values.map((value) => ({ value })));
    },
  };
}

test('a follower appends proposals in order, however they arrive (phase 3)', () => {
  const { elect, write, hold, deliver, state } = cluster();
  elect(A, B);
  write(A, 'a');
  const first = hold(A, B);
  write(A, 'b');
  deliver(A, B);
  expect(state(B).history).toEqual([]);
  first();
  first();
  expect(state(B).history).toMatchObject([{ command: { value: 'a' } }, { command: { value: 'b' } }]);
});

test('a transaction needs the acknowledgements of a majority of different nodes (phase 3)', () => {
  const { fire, write, deliver, hold, exchange, acknowledged } = cluster(5);
  fire(A, 'timeout');
  exchange(A, B, C);
  write(A, 'a');
  deliver(A, B);
  const ack = hold(B, A);
  ack();
  ack();
  expect(acknowledged).toEqual([]);
  exchange(A, C);
  expect(acknowledged).toEqual(['a']);
});

test('a node promises an epoch only when the promise is durable (phase 1)', () => {
  const { stall, elect, state } = cluster();
  stall(B);
  elect(A, B);
  expect([state(A).role, state(B).acceptedEpoch]).toEqual(['discovery', 1]);
});

test('an epoch that a node has only accepted does not make its history the latest (ZOOKEEPER-335)', () => {
  const { elect, replicate, fire, deliver, agreed } = cluster();
  elect(A, B);
  replicate(A, B, 'a');
  fire(C, 'timeout');
  deliver(C, B);
  deliver(B, C);
  elect(C, B);
  replicate(C, B, 'b');
  agreed(C, 'a', 'b');
});

test('a promise survives a restart (phase 1)', () => {
  const { elect, discover, restart, replicate, exchange, agreed } = cluster();
  elect(A, C);
  discover(B, C);
  restart(C);
  replicate(A, C, 'a');
  exchange(B, C);
  replicate(B, C, 'b');
  agreed(B, 'b');
});

test('a node that rejoins removes the proposals that were skipped (ZOOKEEPER-1154)', () => {
  const { elect, write, replicate, rejoin, agreed } = cluster();
  elect(A, B);
  write(A, 'a');
  elect(B, C);
  replicate(B, C, 'b');
  rejoin(B, A);
  agreed(A, 'b');
});

test('a follower acknowledges a new leader only when the history is durable (ZOOKEEPER-4646)', () => {
  const { elect, write, restart, discover, stall, exchange, replicate, agreed } = cluster();
  elect(A, B);
  write(A, 'a');
  restart(A);
  discover(A, B);
  stall(B);
  exchange(A, B);
  restart(B);
  elect(B, C);
  replicate(B, C, 'b');
  agreed(B, 'b');
});

test('a crash never leaves the new epoch with an incomplete history (ZOOKEEPER-4643)', () => {
  const { elect, replicate, restart, discover, stall, deliver, agreed } = cluster();
  elect(A, B);
  replicate(A, B, 'a');
  restart(A);
  discover(A, C);
  stall(C);
  deliver(A, C);
  restart(C, 0.5);
  elect(C, B);
  replicate(C, B, 'b');
  agreed(C, 'a', 'b');
});

test('the history of the latest current epoch beats a later zxid (phase 1)', () => {
  const { elect, write, restart, replicate, agreed } = cluster();
  elect(A, C);
  write(A, 'a');
  elect(B, C);
  write(B, 'b');
  restart(A);
  elect(A, C);
  restart(B);
  elect(B, C);
  replicate(B, C, 'c');
  agreed(B, 'c');
});

test('of two nodes that propose the same epoch, only one leads (phase 1)', () => {
  const { fire, deliver, exchange, replicate, state, agreed } = cluster();
  for (const node of [A, B]) {
    fire(node, 'timeout');
    deliver(node, C);
    deliver(C, node);
  }
  expect([state(A).acceptedEpoch, state(B).acceptedEpoch]).toEqual([1, 1]);
  exchange(A, C);
  exchange(B, C);
  replicate(A, C, 'a');
  replicate(B, C, 'b');
  agreed(C, 'a');
});

test('a duplicate of newLeader does not remove later transactions (phase 2)', () => {
  const { discover, hold, exchange, replicate, elect, agreed } = cluster();
  discover(A, B);
  const newLeader = hold(A, B);
  newLeader();
  exchange(A, B);
  replicate(A, B, 'a');
  newLeader();
  elect(C, B);
  replicate(C, B, 'b');
  agreed(C, 'a', 'b');
});

test('the leader counts its own copy only when that is durable (phase 3)', () => {
  const { elect, stall, replicate, restart, agreed } = cluster();
  elect(A, B);
  stall(A);
  replicate(A, B, 'a');
  restart(A);
  elect(A, C);
  replicate(A, C, 'b');
  agreed(A, 'b');
});

test('a leader proposes nothing until a majority has its initial history (phase 2)', () => {
  const { elect, write, discover, restart, rejoin, agreed } = cluster();
  elect(A, C);
  write(A, 'a');
  discover(B, C);
  write(B, 'b');
  restart(A);
  elect(A, C);
  rejoin(A, B);
  agreed(B, 'a');
});

test('a proposal that arrived early is dropped with its epoch (phase 2)', () => {
  const { elect, write, lose, deliver, replicate, agreed } = cluster();
  elect(A, B);
  write(A, 'a');
  lose();
  write(A, 'b');
  deliver(A, B);
  elect(C, B);
  replicate(C, B, 'c');
  replicate(C, B, 'd');
  agreed(B, 'c', 'd');
});
