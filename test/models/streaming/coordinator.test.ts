/** The rules of the transaction coordinator and the group coordinator for races that hunts rarely produce. */
import { expect, test } from 'vitest';
import { Group } from '../../../models/streaming/coordinator/group.js';
import { Transactions } from '../../../models/streaming/coordinator/transactions.js';

const SESSION = 10;
const TIMEOUT = 100;

/** The member a owns the only partition, and has added the offset 7 to its open transaction. */
function prepared() {
  const settings = { partitionsByTopic: { t: 1 }, sessionTimeout: SESSION, rebalanceTimeout: 1000 };
  const group = new Group({ ...settings, assignor: 'range', running: () => 1 });
  const join = (member: string, now: number) => group.join({ member, sequence: now, offsets: {} }, 0, now);
  join('a', 0);
  const transactions = new Transactions();
  const id = { producer: 'a', epoch: transactions.init('a', TIMEOUT) };
  expect(transactions.addOffsets({ ...id, member: 'a', offsets: { 't/0': 7 } }, group, 0)).toBe(id.epoch);
  return { join, transactions, id };
}

test('a new owner waits until the transaction with the offset has ended (KIP-447)', () => {
  const { join, transactions, id } = prepared();
  expect(join('b', SESSION + 1)).toEqual({ status: 'rebalancing' });
  transactions.commit(id);
  expect(join('b', SESSION + 2)).toMatchObject({ status: 'assigned', partitions: { 't/0': 7 } });
});

test('a repeated commit gets the same response, also after the producer was fenced (KIP-98)', () => {
  const { transactions, id } = prepared();
  expect(transactions.commit(id)).toBe(id.epoch + 1);
  transactions.init('a', TIMEOUT);
  expect(transactions.commit(id)).toBe(id.epoch + 1);
  expect(transactions.ended).toHaveLength(1);
});

test('a transaction that has timed out takes no more records and cannot commit (KIP-890)', () => {
  const { join, transactions, id } = prepared();
  expect(transactions.expire(TIMEOUT)).toBe(0);
  expect(transactions.addPartition(id, 'out/0', TIMEOUT)).toBe(true);
  expect(transactions.expire(TIMEOUT + 1)).toBe(1);
  expect(transactions.addPartition(id, 'out/0', TIMEOUT + 1)).toBe(false);
  expect(transactions.commit(id)).toBe('fenced');
  expect(join('b', TIMEOUT + 2)).toMatchObject({ partitions: { 't/0': null } });
});
