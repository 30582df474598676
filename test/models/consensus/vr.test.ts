/** Tests the rules of Viewstamped Replication one message at a time. Section numbers refer to the paper of 2012. */
import { expect, test } from 'vitest';
import type { State } from '../../../models/consensus/vr/types.js';
import { vr } from '../../../models/consensus/vr.js';
import { scripted } from './scripted.js';

const A = 0;
const B = 1;
const C = 2;

test('a backup appends entries in order, however they arrive (§4.1)', () => {
  const { write, hold, deliver, state } = scripted<State>(vr);
  write(A, 'a');
  const first = hold(A, B);
  write(A, 'b');
  deliver(A, B);
  expect(state(B).log).toEqual([]);
  first();
  expect(state(B).log).toMatchObject([{ value: 'a' }, { value: 'b' }]);
});

test('an entry needs the acknowledgements of f different backups (§4.1)', () => {
  const { write, deliver, hold, exchange, acknowledged } = scripted(vr, 'none', 5);
  write(A, 'a');
  deliver(A, B);
  const ok = hold(B, A);
  ok();
  ok();
  expect(acknowledged).toEqual([]);
  exchange(A, C);
  expect(acknowledged).toEqual(['a']);
});

test('the log of the latest normal view beats a longer log (§4.2)', () => {
  const { write, lose, fire, exchange, state } = scripted<State>(vr);
  write(A, 'a');
  write(A, 'b');
  lose();
  fire(B, 'timeout');
  exchange(B, C);
  write(B, 'c');
  exchange(B, C);
  lose();
  fire(C, 'timeout');
  exchange(A, C);
  expect(state(C).decided).toMatchObject([{ value: 'c' }]);
});

test('a duplicate of startView does not remove later entries', () => {
  const { fire, deliver, hold, write, exchange, state } = scripted<State>(vr);
  fire(B, 'timeout');
  deliver(B, C);
  deliver(C, B);
  const startView = hold(B, C, 'startView');
  startView();
  write(B, 'a');
  exchange(B, C);
  startView();
  expect(state(C).log).toMatchObject([{ value: 'a' }]);
});

test('a deposed primary replaces its uncommitted entries by state transfer (§5.2)', () => {
  const { write, lose, fire, exchange, state } = scripted<State>(vr);
  write(A, 'a');
  lose();
  fire(B, 'timeout');
  exchange(B, C);
  lose();
  write(B, 'b');
  exchange(A, B);
  expect(state(A)).toMatchObject({ role: 'follower', view: 1, log: [{ value: 'b' }] });
});

test('a recovering node needs f + 1 responses to its own nonce (§4.3)', () => {
  const { restart, deliver, hold, write, exchange, fire, state } = scripted<State>(vr);
  restart(C);
  deliver(C, A);
  deliver(C, B);
  const stale = [hold(A, C), hold(B, C)];
  restart(C);
  for (const each of stale) each();
  expect(vr.isRecovering!(state(C))).toBe(true);
  write(A, 'a');
  exchange(A, C);
  expect(vr.isRecovering!(state(C))).toBe(true);
  fire(C, 'tick');
  exchange(A, B, C);
  expect(state(C)).toMatchObject({ role: 'follower', log: [{ value: 'a' }] });
});

test('a recovering node takes no part in a view change (§4.3)', () => {
  const { restart, lose, fire, exchange, state } = scripted<State>(vr);
  restart(C);
  lose();
  fire(B, 'timeout');
  exchange(B, C);
  expect([state(B).role, state(C).role]).toEqual(['view-change', 'recovering']);
});
