/** Plays the counterexamples of `docs/contributing/errata.md`. Each script violates agreement with the flaw, and only then. */
import { describe, expect, test } from 'vitest';
import { paxos } from '../../../models/consensus/paxos.js';
import type { State } from '../../../models/consensus/vr/types.js';
import { vr } from '../../../models/consensus/vr.js';
import { scripted } from './scripted.js';

const A = 0;
const B = 1;
const C = 2;

/** Matches the violation in which `node` decides `value` for slot 1, after `first` has decided `earlier`. */
const disagreement = (node: string, value: string, first: string, earlier: string) =>
  new RegExp(
    `^agreement: ${node} decided write\\("x", "${value}"\\).* slot 1, but ${first} had decided write\\("x", "${earlier}"\\)`,
  );

describe('Paxos Made Simple (Brooker 2021)', () => {
  /** @param isBehindGap whether the contested slot follows one that stays open */
  function play(flaw: string, isBehindGap = false) {
    const cluster = scripted(paxos, flaw);
    const { fire, exchange, lose, deliver, write, hold } = cluster;
    fire(A, 'timeout');
    exchange(A, B);
    lose();
    fire(B, 'timeout');
    deliver(B, A, 'prepare');
    deliver(A, B, 'promise');
    lose();
    if (isBehindGap) {
      write(A, 'c');
      write(B, 'd');
      lose();
    }
    write(A, 'a');
    const late = hold(A, C, 'accept');
    lose();
    write(B, 'b');
    exchange(B, C);
    lose();
    late();
    fire(A, 'timeout');
    exchange(A, C);
    return cluster;
  }

  test('a late accept request overwrites a chosen value', () => {
    const { violations, acknowledged } = play('accept-without-promise');
    expect(acknowledged).toEqual(['b']);
    expect(violations[0]).toMatch(disagreement('A', 'a', 'B', 'b'));
  });

  test('a decision counts even if an open slot keeps it from being applied', () => {
    const { violations, acknowledged } = play('accept-without-promise', true);
    expect(acknowledged).not.toContain('b');
    expect(violations[0]).toMatch(
      /A decided write\("x", "a"\).* slot 2, but B had decided write\("x", "b"\)/,
    );
  });

  test('an acceptor that raises its promise keeps the chosen value', () => {
    const { violations, state } = play('none');
    expect(violations).toEqual([]);
    expect(state(A)).toMatchObject({ role: 'leader', decided: [{ value: 'b' }] });
  });
});

describe('state transfer in VR (Vanlightly 2022)', () => {
  function play(flaw: string) {
    const cluster = scripted(vr, flaw);
    const { fire, exchange, lose, deliver, write } = cluster;
    write(A, 'a');
    exchange(A, C);
    lose();
    fire(B, 'timeout');
    deliver(B, A, 'startViewChange');
    deliver(A, B);
    lose();
    fire(B, 'tick');
    deliver(B, C, 'commit');
    lose();
    fire(C, 'timeout');
    exchange(A, C);
    write(C, 'b');
    exchange(A, C);
    return cluster;
  }

  test('a truncated log wins a view change, and a committed entry is lost', () => {
    const { violations, acknowledged } = play('state-transfer');
    expect(acknowledged).toEqual(['a', 'b']);
    expect(violations[0]).toMatch(disagreement('C', 'b', 'A', 'a'));
  });

  test('a node that waits for the new state keeps the entry', () => {
    const { violations, state } = play('none');
    expect(violations).toEqual([]);
    expect(state(C)).toMatchObject({ role: 'leader', decided: [{ value: 'a' }, { value: 'b' }] });
  });
});

describe('diskless recovery in VR (Michael et al. 2017)', () => {
  function play(flaw: string) {
    const cluster = scripted<State>(vr, flaw);
    const { fire, exchange, lose, write, hold, restart, state } = cluster;
    /** Restarts a node, and lets it recover. With the fix, that takes one view change more. */
    const recover = (node: number) => {
      lose();
      restart(node);
      exchange(A, B, C);
      if (state(node).role === 'recovering') {
        fire(A, 'timeout');
        exchange(A, B, C);
        fire(node, 'tick');
        exchange(A, B, C);
      }
      expect(state(node).role).toBe('follower');
    };
    fire(B, 'timeout');
    const fromB = hold(B, C);
    recover(B);
    fromB();
    const fromC = hold(C, B);
    recover(C);
    fromC();
    lose();
    write(A, 'a');
    exchange(A, C);
    write(B, 'b');
    exchange(B, C);
    return cluster;
  }

  test('two nodes forget a view change, and two primaries commit different entries', () => {
    const { violations, acknowledged } = play('diskless-recovery');
    expect(acknowledged).toEqual(['a', 'b']);
    expect(violations[0]).toMatch(disagreement('B', 'b', 'A', 'a'));
  });

  test('a node that stores its view does not return to an earlier one', () => {
    const { violations, acknowledged, state } = play('none');
    expect(violations).toEqual([]);
    expect(acknowledged).toEqual(['a']);
    expect([A, B, C].map((node) => state(node).view)).toEqual([3, 3, 3]);
  });
});
