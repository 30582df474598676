/** Raft with and without the leader's quorum check. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { evaluated, parsed } from '../../support/evaluated.js';
import { ROOT } from '../../support/repository.js';

const FILE = readFileSync(`${ROOT}/scenarios/consensus/raft-check-quorum.yaml`, 'utf8');
const OFF = { sweep: 'null', 'nodes.db.params.checkQuorum': 'false' };

test('without the check, a leader that reaches one follower blocks a connected majority', () => {
  const { verdicts, evaluations } = evaluated(FILE, OFF);
  expect(verdicts).toEqual(['pass', 'fail']);
  // Only the 2 s before the partition are served, out of 26 s.
  expect(evaluations[1]!.value).toBeLessThan(0.12);
});

test('with the check, the majority elects a new leader', () => {
  expect(evaluated(FILE, { sweep: 'null' }).verdicts).toEqual(['pass', 'pass']);
});

test('an isolated leader without the check serves no stale read under its lease', () => {
  const { verdicts } = evaluated(`
duration: 12s
nodes: { db: { model: consensus/raft, count: 3, params: { checkQuorum: false, reads: lease } } }
clients: { app: { count: 5, target: db, arrivals: poisson(50/s), keys: uniform(2), operations: { read: 50%, write: 50% }, timeout: 500ms } }
faults: [ { at: 3s, for: 5s, partition: isolate(leader(db)) } ]
expect: [ linearizable(app), invariant(db) ]`);
  expect(verdicts).toEqual(['pass', 'pass']);
});

test('the check of etcd cannot be turned off', () => {
  const text = FILE.replace('count: 5', 'count: 5, params: { like: etcd, checkQuorum: false }');
  expect(parsed(text.slice(0, text.indexOf('sweep:'))).ok).toBe(false);
});
